// Signs up, signs in and writes an article, through the types that openapi-typescript has generated from the document.

import assert from "node:assert/strict";
import createClient from "openapi-fetch";

/**
 * Writes an article as a new user.
 * @param {string} baseUrl The address of the server, as the document gives it.
 * @param {import("./schema.js").components["schemas"]["NewUser"]} user
 * @param {import("./schema.js").components["schemas"]["NewArticle"]} article
 */
export async function writeAsNewUser(baseUrl, user, article) {
  /** @type {import("openapi-fetch").Client<import("./schema.js").paths>} */
  const client = createClient({ baseUrl });

  const registered = await client.POST("/users", { body: { user } });
  assert.equal(registered.data?.user.username, user.username);
  const repeated = await client.POST("/users", { body: { user } });
  assert.deepEqual(repeated.error?.errors, { username: ["has already been taken"] });

  const signedIn = await client.POST("/users/login", { body: { user: { email: user.email, password: user.password } } });
  assert(signedIn.data, JSON.stringify(signedIn.error));
  const headers = { Authorization: `Token ${signedIn.data.user.token}` };

  const created = await client.POST("/articles", { headers, body: { article } });
  assert(created.data, JSON.stringify(created.error));
  assert.equal(created.data.article.body, article.body);
}
