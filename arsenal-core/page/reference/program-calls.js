/** Writes the call of an operation as source code in Rust, Python and TypeScript. Pure functions. */
import { inBytes } from "../http.js";
import { parametersOf } from "../routes.js";
import { textOf } from "../shapes.js";
import { urlencoded } from "./bodies.js";
import { JAVASCRIPT, literal, PYTHON, RUST } from "./literals.js";

/** @typedef {import("./calls.js").Call} Call */
/** @typedef {import("./calls.js").SecretHeader} SecretHeader */
/** @typedef {import("./bodies.js").FormField} FormField */

const FOLLOW_RUN_HINT = "The answer is a run. Follow it with GET /api/v1/operations/runs/{id}.";
const RUST_USER = 'std::env::var("API_USER")?';
const RUST_PASSWORD = 'std::env::var("API_PASSWORD")?';

/**
 * Joins texts and lists of texts as lines. Other values are skipped, so a line can be written as `condition && text`.
 * @param {readonly unknown[]} parts
 */
const lines = (...parts) =>
  parts
    .flat()
    .filter((line) => typeof line === "string")
    .join("\n");

/** Writes a call as Rust code that uses `arsenal_client`. @param {Call} call */
export function rust(call) {
  if (call.form?.isMultipart) return rustMultipart(call, call.form.fields);
  const { address, operation, values, request, headers, secretHeader, json, form, upload } = call;
  const rustString = RUST.text;
  const isGet = request.method === "GET";
  const parameters = parametersOf(operation).filter(({ in: place }) => place === "path" || place === "query");
  const isWritten = call.isHidden || parameters.some((parameter) => parameter["x-arsenal-wildcard"]);
  const hasToken = secretHeader?.prefix === "Bearer ";
  const constructorCall = `Request::${isGet ? "get(" : `new(Method::${request.method}, `}${rustString(isWritten ? request.path : operation.path)})`;
  const builderCalls = lines(
    (isWritten ? [] : parameters).flatMap(({ in: place, name }) =>
      [values[name] ?? []].flat().map((value) => `.${place}(${rustString(name)}, ${rustString(textOf(value))})`),
    ),
    secretHeader && !hasToken && rustSecretHeader(secretHeader),
    call.isBasic && '.header("Authorization", format!("Basic {}", BASE64_STANDARD.encode(login)))',
    Object.entries(headers)
      .filter(([name]) => name !== "Content-Type")
      .map(([name, value]) => `.header(${rustString(name)}, ${rustString(value)})`),
    json !== undefined && `.json(serde_json::json!(${literal(json, RUST)}))`,
    form && `.raw("application/x-www-form-urlencoded", ${rustString(String(urlencoded(form.fields)))}.into())`,
    upload && `.raw(${rustString(headers["Content-Type"] ?? "")}, std::fs::read(${rustString(upload)})?)`,
  );
  return lines(
    `use arsenal_client::{Client, ${isGet ? "" : "Method, "}Request};`,
    call.isBasic && "use base64::prelude::*;",
    call.isStream && "use futures_util::StreamExt;",
    "",
    `let client = Client::new(${rustString(address.slice(0, -1))})?${hasToken ? '\n    .with_token(&std::env::var("TOKEN")?)?' : ""};`,
    call.isBasic && `let login = format!("{}:{}", ${RUST_USER}, ${RUST_PASSWORD});`,
    `let request = ${lines(constructorCall, builderCalls || undefined).replaceAll("\n", "\n    ")};`,
    call.isRun && `// ${FOLLOW_RUN_HINT}`,
    rustAnswer(call),
  );
}

/** Writes the method that adds a credential to a request in Rust. @param {SecretHeader} header */
function rustSecretHeader({ name, prefix, variable }) {
  const secret = `std::env::var("${variable}")?`;
  const value = prefix ? `format!(${RUST.text(`${prefix}{}`)}, ${secret})` : secret;
  return `.header(${RUST.text(name)}, ${value})`;
}

/** Writes the lines of Rust that send a request and use its answer. @param {Call} call */
function rustAnswer({ isStream, isJson, isRedirect, saveAs }) {
  if (isStream)
    return [
      "let mut events = client.events(&request).await?.value;",
      "while let Some(event) = events.next().await {",
      '    println!("{}", event?.data);',
      "}",
    ];
  if (saveAs)
    return ["let answer = client.send(&request).await?;", `std::fs::write("${saveAs}", answer.bytes().await?)?;`];
  if (isRedirect) return ["let answer = client.send(&request).await?;", 'println!("{:#?}", answer.headers());'];
  if (isJson)
    return ["let answer = client.call::<serde_json::Value>(&request).await?;", 'println!("{:#}", answer.value);'];
  return ["let answer = client.bytes(&request).await?;", 'println!("{}", String::from_utf8_lossy(&answer.value));'];
}

/**
 * Writes a call with a form of parts as Rust code. It uses reqwest, because `arsenal_client` builds no such forms.
 * @param {Call} call
 * @param {readonly FormField[]} fields
 */
function rustMultipart({ url, request, headers, secretHeader, isBasic, isRun, saveAs }, fields) {
  const parts = fields.map(({ name, value }) =>
    value instanceof File
      ? `    .file(${RUST.text(name)}, ${RUST.text(value.name)}).await?`
      : `    .text(${RUST.text(name)}, ${RUST.text(value)})`,
  );
  return lines(
    "// reqwest needs the features `multipart` and `stream`.",
    `${lines("let form = reqwest::multipart::Form::new()", parts)};`,
    "let response = reqwest::Client::new()",
    `    .${request.method.toLowerCase()}(${RUST.text(url)})`,
    secretHeader && `    ${rustSecretHeader(secretHeader)}`,
    isBasic && `    .basic_auth(${RUST_USER}, Some(${RUST_PASSWORD}))`,
    Object.entries(headers).map(([name, value]) => `    .header(${RUST.text(name)}, ${RUST.text(value)})`),
    "    .multipart(form)",
    "    .send().await?",
    "    .error_for_status()?;",
    isRun && `// ${FOLLOW_RUN_HINT}`,
    saveAs ? `std::fs::write("${saveAs}", response.bytes().await?)?;` : 'println!("{}", response.text().await?);',
  );
}

/**
 * Writes the value of a header as a literal for Python or JavaScript, which both send one byte for each character.
 * @param {string} value
 */
const headerText = (value) =>
  JSON.stringify(inBytes(value)).replace(/[\x80-\xff]/g, (byte) => `\\x${byte.charCodeAt(0).toString(16)}`);

/**
 * Writes the headers as the entries of a dictionary.
 * @param {Call} call
 * @param {(variable: string) => string} readVariable writes the expression for an environment variable
 */
function headerEntriesOf({ headers, secretHeader }, readVariable) {
  const entries = Object.entries(headers).map(([name, value]) => `${JSON.stringify(name)}: ${headerText(value)}`);
  if (!secretHeader) return entries;
  const { name, prefix, variable } = secretHeader;
  return [`${JSON.stringify(name)}: ${prefix && `${headerText(prefix)} + `}${readVariable(variable)}`, ...entries];
}

/** Writes a call as Python code that uses `requests`. @param {Call} call */
export function python(call) {
  const { url, request, json, form, upload, isBasic, isHidden, isStream, isRedirect, saveAs } = call;
  const headers = headerEntriesOf(call, (variable) => `os.environ["${variable}"]`);
  const sendOptions = [isStream || saveAs ? ["stream=True"] : [], isRedirect ? ["allow_redirects=False"] : []].flat();
  return lines(
    (call.secretHeader || isBasic) && "import os",
    "import requests",
    "",
    isHidden
      ? ["request = requests.Request(", `    "${request.method}",`]
      : `response = requests.${request.method.toLowerCase()}(`,
    `    ${PYTHON.text(url)},`,
    headers.length > 0 && `    headers={${headers.join(", ")}},`,
    isBasic && '    auth=(os.environ["API_USER"].encode(), os.environ["API_PASSWORD"].encode()),',
    json !== undefined && `    json=${literal(json, PYTHON, "    ")},`,
    form && [
      `    ${form.isMultipart ? "files" : "data"}=[`,
      ...form.fields.map((field) => `        ${pythonField(field, form.isMultipart)},`),
      "    ],",
    ],
    upload && `    data=open(${PYTHON.text(upload)}, "rb"),`,
    isHidden
      ? [
          ").prepare()",
          "# requests removes the percent-encoding that tells this path from that of another operation.",
          `request.url = ${PYTHON.text(url)}`,
          `response = requests.Session().send(${["request", ...sendOptions].join(", ")})`,
        ]
      : [...sendOptions.map((option) => `    ${option},`), ")"],
    "response.raise_for_status()",
    call.isRun && `# ${FOLLOW_RUN_HINT}`,
    pythonAnswer(call),
  );
}

/**
 * Writes a field of a form as a pair for `requests`. A part without a file name is text.
 * @param {FormField} field
 * @param {boolean} isMultipart
 */
function pythonField({ name, value }, isMultipart) {
  if (value instanceof File) return `(${PYTHON.text(name)}, open(${PYTHON.text(value.name)}, "rb"))`;
  return `(${PYTHON.text(name)}, ${isMultipart ? `(None, ${PYTHON.text(value)})` : PYTHON.text(value)})`;
}

/** Writes the lines of Python that use the answer. @param {Call} call */
function pythonAnswer({ isStream, isJson, isRedirect, saveAs }) {
  if (isStream) return ["for line in response.iter_lines():", "    print(line.decode())"];
  if (saveAs) return [`with open("${saveAs}", "wb") as file:`, "    file.writelines(response.iter_content(65536))"];
  if (isRedirect) return ["print(response.status_code, response.headers)"];
  return [`print(response.${isJson ? "json()" : "text"})`];
}

/** Writes a call as TypeScript code that uses `fetch`. @param {Call} call */
export function typescript(call) {
  const { url, request, json, form, upload, isBasic, isRedirect, saveAs } = call;
  const headers = headerEntriesOf(call, (variable) => `process.env.${variable}`);
  if (isBasic) headers.unshift('"Authorization": "Basic " + Buffer.from(login).toString("base64")');
  if (json !== undefined) headers.push('"Content-Type": "application/json"');
  const options = lines(
    request.method !== "GET" && `  method: "${request.method}",`,
    headers.length > 0 && ["  headers: {", ...headers.map((entry) => `    ${entry},`), "  },"],
    json !== undefined && `  body: ${bodyText(json)},`,
    form && "  body: form,",
    upload && `  body: await openAsBlob(${JAVASCRIPT.text(upload)}),`,
    isRedirect && '  redirect: "manual",',
  );
  const hasFiles = upload || form?.fields.some(({ value }) => value instanceof File);
  return lines(
    hasFiles && 'import { openAsBlob } from "node:fs";',
    saveAs && 'import { writeFile } from "node:fs/promises";',
    (hasFiles || saveAs) && "",
    `const url = ${JAVASCRIPT.text(url)};`,
    isBasic && 'const login = process.env.API_USER + ":" + process.env.API_PASSWORD;',
    form && [`const form = new ${form.isMultipart ? "FormData" : "URLSearchParams"}();`, ...form.fields.map(appended)],
    `const response = await fetch(url${options && `, {\n${options}\n}`});`,
    `if (${isRedirect ? "response.status >= 400" : "!response.ok"}) throw new Error(await response.text());`,
    call.isRun && `// ${FOLLOW_RUN_HINT}`,
    typescriptAnswer(call),
  );
}

/**
 * Writes the body for `fetch`. The body is a string literal if it has a number that JavaScript would round.
 * @param {unknown} body
 */
function bodyText(body) {
  const json = JSON.stringify(body);
  const isExact = JSON.stringify(JSON.parse(json)) === json;
  return isExact ? `JSON.stringify(${literal(body, JAVASCRIPT, "  ")})` : JAVASCRIPT.text(json);
}

/** Writes the statement of TypeScript that adds a field to a form. @param {FormField} field */
function appended({ name, value }) {
  const { text } = JAVASCRIPT;
  const content = value instanceof File ? `await openAsBlob(${text(value.name)}), ${text(value.name)}` : text(value);
  return `form.append(${text(name)}, ${content});`;
}

/** Writes the lines of TypeScript that use the answer. @param {Call} call */
function typescriptAnswer({ isStream, isJson, isRedirect, saveAs }) {
  if (isStream)
    return ["for await (const text of response.body!.pipeThrough(new TextDecoderStream()))", "  console.log(text);"];
  if (saveAs) return [`await writeFile("${saveAs}", Buffer.from(await response.arrayBuffer()));`];
  if (isRedirect) return ["console.log(response.status, response.headers);"];
  return [`console.log(await response.${isJson ? "json" : "text"}());`];
}
