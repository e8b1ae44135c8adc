// The page `/docs` of a program for the public, as its users see it.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { findBarriers } from "./barriers.mjs";
import { startPublic } from "./visitor.mjs";

/** @typedef {import("./visitor.mjs").Visitor} Visitor */

const { visit, token } = await startPublic("gallery", 4542);
const ADA = { name: "ada", password: "password-of-ada" };

/** @param {Visitor} visitor */
async function signInAsAda({ run, sees }) {
  await run("account.sign_in", ADA);
  await sees("You are signed in with Token.");
}

/** Returns the headers of the request that a step sends to a path. @param {Visitor} visitor @param {string} path @param {() => Promise<unknown>} step */
async function headersOf({ page }, path, step) {
  const [response] = await Promise.all([page.waitForResponse((sent) => new URL(sent.url()).pathname === path), step()]);
  return response.request().allHeaders();
}

visit("an outsider sees nothing closed, and an operator sees it while signed in", async (visitor) => {
  const { page, dialog, press } = visitor;
  await page.getByRole("heading", { level: 1, name: "Gallery" }).waitFor();
  await page.getByText("Pictures and albums.").waitFor();
  const closed = page.locator("nav [data-operation='statistics.show']");
  assert.equal(await closed.count(), 0);
  const texts = await page.evaluate(async () => {
    const texts = [document.body.textContent];
    for (const { hash, dataset } of document.querySelectorAll(/** @type {"a"} */ ("nav .group:not(.divider ~ *) a"))) {
      location.hash = hash;
      while (document.querySelector("article h1")?.textContent !== dataset.operation)
        await new Promise((done) => setTimeout(done, 5));
      for (const tab of document.querySelectorAll(/** @type {"button"} */ (".tabs button"))) {
        tab.click();
        await Promise.resolve();
        texts.push(document.querySelector("article")?.textContent ?? "");
      }
    }
    return texts;
  });
  assert.ok(texts.length > 100);
  for (const text of texts) assert.doesNotMatch(text ?? "", /[Rr]ole|token of|data directory|undefined|\[object /);

  await page.goto("/docs/#/operations/statistics.show");
  await page.getByText("This program has no operation").waitFor();
  await press("For operators");
  await dialog.getByLabel("Token").fill(token);
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { level: 1, name: "statistics.show" }).waitFor();
  await press("Run");
  await visitor.sees("7");
  // The token of an operator is no credential of the program.
  await visitor.run("account.show");
  await dialog.getByRole("heading", { name: "Sign in to Gallery" }).waitFor();
  await press("Cancel");
  await press("Sign operator out");
  await closed.waitFor({ state: "detached" });
});

visit(
  "an operation shows its callers, its effect, its names in the contract, and all its responses",
  async (visitor) => {
    const { page, open } = visitor;
    const fact = (/** @type {string} */ title) => page.locator(`.described dt:text-is("${title}") + dd`).textContent();
    await open("account.sign_in");
    const facts = await Promise.all(["Who may call", "Effect", "Operation id", "Tags"].map(fact));
    assert.deepEqual(facts, ["everybody", "changes", "SignIn", "Accounts and sessions"]);
    await open("print.order");
    assert.deepEqual(
      [await fact("Who may call"), await fact("Scopes")],
      ["callers who are signed in with X-Api-Key or OAuth2", "print"],
    );
    await open("album.save");
    assert.match(
      await page.getByRole("region", { name: "Response" }).innerText(),
      /200.*201.*Location.*X-Album-Count/s,
    );
    await page
      .getByRole("region", { name: "Errors" })
      .getByText("The number of albums that a member may have.")
      .waitFor();
  },
);

visit("a sign-in by an operation lasts for the tab, and goes only to operations with its scheme", async (visitor) => {
  const { page, form, dialog, press, run, sees } = visitor;
  await run("account.sign_in", { ...ADA, password: "wrong" });
  await sees("the name or the password is wrong");
  await press("Dry run");
  await sees("It would run");
  assert.equal(await dialog.count(), 0);
  await signInAsAda(visitor);
  await page.reload();
  assert.equal((await headersOf(visitor, "/me", () => run("account.show"))).authorization, "Token token-of-ada");
  await sees("ada");
  assert.doesNotMatch(await page.locator("body").innerText(), /token-of-ada/);
  await run("album.follow");
  await sees('"ada"');
  assert.equal((await headersOf(visitor, "/size", () => run("statistics.publish"))).authorization, undefined);
  assert.equal((await headersOf(visitor, "/prints", () => run("print.order"))).authorization, undefined);
  await press("Cancel");

  await run("account.greet");
  await sees("Dear ada");
  await press("Sign out", form);
  await press("Run");
  await sees("Dear visitor");
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([sessionStorage, localStorage])), /token-of-ada/);
});

visit("a refusal asks for a token or a key, and the request is then repeated", async (visitor) => {
  const { dialog, form, press, run, sees, signIn } = visitor;
  await run("account.show");
  await signIn("Token", { Token: "wrong" });
  await dialog.getByText("the credentials are wrong").waitFor();
  await signIn("Token", { Token: "Token token-of-bo" });
  await sees("bo");
  await run("print.order");
  await signIn("X-Api-Key", { Key: "partner-with-browse" });
  await sees("403");
  await press("Sign out", form);
  await press("Run");
  await signIn("OAuth2", { Token: "partner-with-print" });
  await sees("200");
});

visit("the page fetches a token of OAuth 2 from its own origin", async (visitor) => {
  const { page, dialog, run, sees, signIn } = visitor;
  await page.route("**/docs/operations/print.order", async (route) => {
    const document = await (await route.fetch()).text();
    await route.fulfill({ json: JSON.parse(document.replace("https://id.example.org/token", "/oauth/token")) });
  });
  await page.route("**/oauth/token", (route) =>
    route.request().postData() === "grant_type=client_credentials&client_id=press&client_secret=s%26&scope=print"
      ? route.fulfill({ json: { access_token: "partner-with-print" } })
      : route.fulfill({ status: 400, json: { error: "invalid_client" } }),
  );
  await run("print.order");
  await signIn("OAuth2: client", { "Client id": "press", "Client secret": "wrong" });
  await dialog.getByText("invalid_client").waitFor();
  await signIn("OAuth2: client", { "Client secret": "s&" });
  await sees("200");
});

visit("a password is asked for by the page and not by the browser, and is not stored", async (visitor) => {
  const { page, run, sees, signIn } = visitor;
  const [refusal] = await Promise.all([page.waitForResponse("**/me"), run("account.show")]);
  assert.match((await refusal.allHeaders())["www-authenticate"] ?? "", /^Token (?!.*Basic)/s);
  await signIn("Basic", { User: "Łucja", Password: "password-of-Łucja" });
  await sees("Łucja");
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([sessionStorage, localStorage])), /Basic/);
});

visit("a session cookie signs in, and is withheld after the sign-out", async (visitor) => {
  const { page, form, press, run, sees, signIn } = visitor;
  await run("account.open_session", ADA);
  await sees("You are signed in with session.");
  await sees("303");
  await run("album.change", { "album-id": "a" });
  await sees("200");
  await run("account.greet", { theme: "dark; ü" });
  await sees("Dear ada");
  await sees('"dark; ü"');
  const cookieNames = (await page.context().cookies()).map(({ name }) => name);
  assert.deepEqual(cookieNames, ["session"]);

  await press("Sign out", form);
  await press("Run");
  await form.getByText("the page withholds all cookies").waitFor();
  await run("account.show");
  await signIn("Token", { Token: "token-of-bo" });
  await sees("bo");
  await press("Sign out", form);
  await press("Run");
  await signIn("session", {});
  await sees("ada");
});

visit("files are uploaded in a form and as a whole body, and come back as downloads", async (visitor) => {
  const { page, form, answer, open, press, run, sees } = visitor;
  const buffer = Buffer.from([0xff, 0, ...Buffer.from("<script>alert(1)</script>")]);
  await signInAsAda(visitor);
  await open("picture.upload", { caption: "<b>Two</b>" });
  await press("Run");
  await form.locator(".field", { hasText: "pictures" }).locator(".wrong").waitFor();
  const files = ["a.html", "ü b.png"].map((name) => ({ name, mimeType: "text/html", buffer }));
  await form.getByLabel("pictures").setInputFiles(files);
  await press("Run");
  await answer.getByRole("row", { name: /ü b\.png.*<b>Two<\/b>/ }).waitFor();

  await run("picture.put", { name: "whole.bin" });
  await form.locator(".wrong", { hasText: "is required" }).waitFor();
  await form.getByLabel("body").setInputFiles(files.slice(1));
  await press("Run");
  await sees(`"length": ${buffer.length}`);

  const downloads = [{ path: "a.html" }, { path: "ü b.png" }, { path: "whole.bin", save_as: "ö;x.bin" }];
  for (const values of downloads) {
    await run("picture.download", values);
    const [download] = await Promise.all([page.waitForEvent("download"), answer.getByRole("link").click()]);
    assert.equal(download.suggestedFilename(), values.save_as ?? values.path);
    assert.deepEqual(readFileSync(await download.path()), buffer);
  }
  // A reader may also open the address of the link, which has the origin of the page.
  await run("picture.download", { path: "a.html" });
  const address = await answer.getByRole("link").getAttribute("href");
  await Promise.all([page.waitForEvent("download"), page.evaluate((url) => location.assign(url ?? ""), address)]);

  await run("picture.download", { path: "a/../../me" });
  await form.getByText("browsers remove it from a path").waitFor();
  await run("picture.archive", { breaks: true });
  await answer.getByRole("alert").waitFor();
});

visit("a member follows and cancels a long run", async (visitor) => {
  const { press, run, sees } = visitor;
  await signInAsAda(visitor);
  await run("album.export");
  await sees("albums of ada");
  await run("album.export", { seconds: 600 });
  await press("Cancel");
  await sees(/Cancell/);
  await run("operation.list_runs");
  await sees("2 rows");
});

visit("answers show their headers, text stays text, and a redirect is not followed", async (visitor) => {
  const { page, answer, run, sees } = visitor;
  await signInAsAda(visitor);
  await run("album.save", { "album-id": "new", title: "New" });
  await answer.getByLabel("Headers").getByText("/albums/new").waitFor();
  await run("album.like", { "album-id": "a:b" });
  await sees("The answer has no body.");
  await run("page.start");
  await sees("<!doctype html><title>Gallery</title>");
  await run("report.table", { name: "q 1" });
  await sees(/^name\s+q 1\s*$/);
  await run("report.text", { name: "q.csv" });
  await sees(/^q\.csv$/);
  /** @type {string[]} */
  const paths = [];
  page.on("response", (response) => paths.push(new URL(response.url()).pathname));
  await run("page.echo", { text: "/me/deletion" });
  await sees("302");
  await run("account.show");
  await sees("ada");
  assert.ok(!paths.includes("/me/deletion"), String(paths));
});

visit("null is sent apart from an absent field, and what destroys is confirmed", async (visitor) => {
  const { form, answer, open, press, run, sees } = visitor;
  await signInAsAda(visitor);
  await open("album.change", { "album-id": "a", year: null });
  await press("Run");
  await sees(/^a (\w+) \1 Some\(None\)$/);
  await press("null", form.locator(".field", { hasText: "year" }));
  await press("null", form.locator(".field", { hasText: "coverText" }));
  await press("Run");
  await sees(/^a \w+ \w+\(None\) None$/);

  await run("account.delete");
  await press("Cancel", answer);
  await press("Dry run");
  await sees("It would run");
  await press("Run");
  await press("Run it");
  await sees("ada");
});

visit("axe-core finds no barriers in light and dark, wide and on a phone", async (visitor) => {
  const { page, dialog, run, sees, signIn } = visitor;
  const check = async () => {
    for (const scheme of /** @type {const} */ (["light", "dark"]))
      assert.equal((await findBarriers(page, scheme)).join("\n"), "", `${scheme}, ${page.url()}`);
    const isWider = (/** @type {Element[]} */ parts) => parts.some((part) => part.scrollWidth > part.clientWidth);
    assert.ok(!(await page.locator("article, body > header").evaluateAll(isWider)), "the page scrolls sideways");
  };
  await page.getByRole("region", { name: "Ways to sign in" }).waitFor();
  await check();
  await page.setViewportSize({ width: 360, height: 740 });
  await run("album.change", { "album-id": "a", year: null });
  await dialog.waitFor();
  await check();
  await signIn("Token", { Token: "token-of-ada" });
  await sees("200");
  await check();
});
