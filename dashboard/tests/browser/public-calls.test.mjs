// The code that `/docs` writes for a program for the public, and the errors of a program that shapes them.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { startPublic } from "./visitor.mjs";

/** @typedef {import("./visitor.mjs").Visitor} Visitor */

const { visit, file } = await startPublic("gallery", 4543, { GALLERY_ERRORS: "1" });

visit("errors of another shape still mark their fields, and show their own", async (visitor) => {
  const { page, form, answer, run, sees, signIn } = visitor;
  await run("album.search", { words: "a", limit: 99 });
  await form.locator(".field", { hasText: "limit" }).locator(".wrong").waitFor();
  await page.getByRole("region", { name: "Errors" }).getByRole("link", { name: "Fault" }).waitFor();
  await sees("Other clients get the status and the type");
  await run("album.save", { "album-id": "many", title: "More" });
  await signIn("Token", { Token: "token-of-ada" });
  assert.match(await answer.getByLabel("Fields of the error").innerText(), /^allowed\s+3$/);
});

/** The program that runs the code of each language, with its flags. @type {Record<string, [string, ...string[]]>} */
const RUNNERS = { curl: ["sh", "-c"], TypeScript: [process.execPath, "--input-type=module", "--eval"] };
const PICTURE = { name: "a;b, c.png", mimeType: "image/png", buffer: Buffer.from([0xff, 0, 10, 13]) };

/**
 * Returns a function that runs the code on the page, in a folder that has the picture.
 * @param {Visitor} visitor @param {import("node:test").TestContext} t @param {string} language
 */
function terminalOf({ page, press }, t, language) {
  const folder = mkdtempSync(join(tmpdir(), "arsenal-calls-"));
  t.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, PICTURE.name), PICTURE.buffer);
  const env = {
    PATH: `${dirname(file)}:${process.env.PATH}`,
    HOME: folder,
    TOKEN: "token-of-ada",
    SESSION: "token-of-bo",
    API_KEY: "partner-with-print",
    API_USER: "cy",
    API_PASSWORD: "password-of-cy",
  };
  const [runner, ...flags] = RUNNERS[language] ?? assert.fail(language);
  /** @param {string} secret takes the place of `***` */
  const execute = async (secret = "") => {
    await press(language);
    const code = (await page.getByRole("group", { name: "Code" }).textContent())?.replace("***", secret);
    const { stdout, stderr } = await promisify(execFile)(runner, [...flags, code ?? ""], { env, cwd: folder });
    return stdout + stderr;
  };
  return { execute, saved: () => readFileSync(join(folder, "OUTPUT")) };
}

for (const language of Object.keys(RUNNERS))
  visit(`the calls for ${language} send credentials, forms and files, and save a file`, async (visitor, t) => {
    const { form, open, press, signIn } = visitor;
    const { execute, saved } = terminalOf(visitor, t, language);
    await open("picture.upload", { caption: "@a;b" });
    await form.getByLabel("pictures").setInputFiles(PICTURE);
    assert.match(await execute(), /a;b, c\.png.*@a;b/s);
    await open("picture.put", { name: "whole.png" });
    await form.getByLabel("body").setInputFiles(PICTURE);
    assert.match(await execute(), /length"?: ?4\b/);
    for (const path of [PICTURE.name, "whole.png"]) {
      await open("picture.download", { path });
      await execute();
      assert.deepEqual(saved(), PICTURE.buffer);
    }
    await open("account.open_session", { name: "a&b=c", password: "x" });
    assert.match(await execute("password-of-a&b=c"), /303.*session=token-of-a&b=c/s);
    await open("page.echo", { text: "/a&b" });
    assert.match(await execute(), /302.*location.{1,4}\/a&b/s);
    await open("print.order");
    assert.match(await execute(), /^"?print/);

    await open("account.greet", { theme: "it's; dark" });
    assert.match(await execute(), /Dear visitor.*it's; dark/s);
    await press("Sign in", form);
    await signIn("session", {});
    assert.match(await execute(), /Dear bo.*it's; dark/s);
    await press("Sign out", form);
    await press("Sign in", form);
    await signIn("Basic", { User: "somebody", Password: "else" });
    assert.match(await execute(), /Dear cy/);
  });
