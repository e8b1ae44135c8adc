/** Fetches an access token by those flows of OAuth 2 that need no other origin, which the page may not call. */
import { Problem, problemOf, send } from "../http.js";

/** @typedef {{ label: string, name: string, isSecret?: boolean, isOptional?: boolean }} Input a field of a dialog */
/** @typedef {{ title: string, grant: string, inputs: Input[], url: URL, scopes: string[] }} Flow */

/** The flows without a visit to the provider, by their names in OpenAPI. @type {Record<string, Omit<Flow, "url" | "scopes">>} */
const FLOWS = {
  password: {
    title: "password",
    grant: "password",
    inputs: [
      { label: "User", name: "username" },
      { label: "Password", name: "password", isSecret: true },
      { label: "Client id", name: "client_id", isOptional: true },
      { label: "Client secret", name: "client_secret", isSecret: true, isOptional: true },
    ],
  },
  clientCredentials: {
    title: "client",
    grant: "client_credentials",
    inputs: [
      { label: "Client id", name: "client_id" },
      { label: "Client secret", name: "client_secret", isSecret: true },
    ],
  },
};

/**
 * Returns the flows of a scheme that the page can run.
 * @param {import("./schemes.js").Scheme} scheme
 * @param {string} address of the server
 * @returns {Flow[]}
 */
export const flowsOf = (scheme, address) =>
  Object.entries(scheme.flows).flatMap(([name, { tokenUrl, scopes = {} }]) => {
    const flow = FLOWS[name];
    if (!flow || !tokenUrl || !URL.canParse(tokenUrl, address)) return [];
    const url = new URL(tokenUrl, address);
    return url.origin === new URL(address).origin ? [{ ...flow, url, scopes: Object.keys(scopes) }] : [];
  });

/**
 * Requests an access token.
 * @param {Flow} flow
 * @param {Record<string, string>} values those of the flow's inputs, and `scope`
 * @returns {Promise<string>}
 */
export async function fetchToken({ url, grant }, values) {
  const given = Object.entries(values).filter(([, value]) => value !== "");
  const body = new URLSearchParams([["grant_type", grant], ...given]);
  const request = { method: "POST", path: url.pathname, body };
  // Without credentials, a challenge opens no dialog of the browser.
  const { data } = await send(url, request, { init: { credentials: "omit" } }).catch((failure) => {
    const document = /** @type {Record<string, any>} */ (problemOf(failure).document);
    throw new Problem({ detail: document.error_description ?? document.error, ...document });
  });
  if (typeof data?.access_token !== "string") throw new Problem({ detail: "The answer has no `access_token`." });
  return data.access_token;
}
