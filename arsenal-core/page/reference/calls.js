/** Writes the call of an operation for a shell and for programs. Pure. */
import { curlOf, inBytes, quoted } from "../http.js";
import { foreignBodyOf, inputOf, parametersOf, requestOf } from "../routes.js";
import { HIDDEN, hiddenIn } from "../secrets.js";
import { resolve, shapeOf, textOf } from "../shapes.js";
import { exampleOf } from "./describe.js";
import { successOf } from "./facts.js";
import { JAVASCRIPT, literal, PYTHON, RUST } from "./literals.js";

/**
 * @typedef {object} Server
 * @property {string} address ends with a slash
 * @property {string} command the name of its command line
 * @property {string=} mode the header `Arsenal-Mode`, for a simulated cluster
 * @property {string=} cluster the header `Arsenal-Cluster`, for another cluster
 * @property {boolean=} isSignedIn true if the reader needed a token, so that a call may need one, too
 */
/** @typedef {ReturnType<typeof callOf>} Call */

const FILE = "FILE"; // stands for a body that is not JSON
const FOLLOW = "The answer is a run. Follow it with GET /api/v1/operations/runs/{id}.";

/**
 * All that the languages need to know. Required values that are missing get an example.
 * @param {import("./catalogue.js").Described} described @param {Record<string, unknown>} given @param {Server} server
 */
export function callOf({ operation, root }, given, server) {
  const { about } = operation;
  const { schema, hasFields } = inputOf(operation, (each) => resolve(each, root));
  const values = { ...given };
  for (const name of schema.required)
    if (values[name] === undefined)
      values[name] = schema.properties[name]["x-arsenal-secret"]
        ? HIDDEN
        : exampleOf(schema.properties[name], root, name, true);
  const request = requestOf(operation, values, hasFields);
  const upload = foreignBodyOf(operation);
  const { mediaType } = successOf(about, root);
  const isLocal = /^https?:\/\/(127\.[\d.]+|localhost|\[::1\])[:/]/.test(server.address);
  const isOpen = about.security?.some((/** @type {object} */ each) => Object.keys(each).length === 0) ?? true;
  return {
    ...server,
    operation,
    values,
    request,
    upload,
    hasFields,
    url: server.address + request.path.slice(1),
    /** True if the path has a needless percent-encoding, without which it is that of another operation. */
    isHidden: request.path !== requestOf({ ...operation, others: [] }, values, hasFields).path,
    names: Object.keys(schema.properties),
    kindOf: (/** @type {string} */ name) => shapeOf(resolve(schema.properties[name], root), root).kind,
    /** @type {Record<string, string>} */
    headers: {
      ...request.headers,
      ...(server.cluster && { "Arsenal-Cluster": server.cluster }),
      ...(server.mode && { "Arsenal-Mode": server.mode }),
      ...(upload && { "Content-Type": upload }),
    },
    hasToken: server.isSignedIn || Boolean(server.cluster) || !(isOpen && isLocal), // only callers on the machine of the server read without one
    isStream: Boolean(about["x-arsenal-stream"]),
    isRun: Boolean(about["x-arsenal-long"]),
    isJson: mediaType === "application/json",
  };
}

/** @param {readonly unknown[]} all */
const lines = (...all) =>
  all
    .flat()
    .filter((line) => typeof line === "string")
    .join("\n");

/** @param {Call} call */
function curl({ address, request, headers, hasToken, isStream, upload }) {
  const parts = curlOf(address, { ...request, headers }, hasToken);
  return [...parts, ...(upload ? [`--data-binary @${FILE}`] : []), ...(isStream ? ["--no-buffer"] : [])].join(
    " \\\n  ",
  );
}

/** @param {Call} call */
function command({ command, address, cluster, mode, operation, values, request, hasFields, upload, names, kindOf }) {
  const kebab = (/** @type {string} */ name) => name.replaceAll("_", "-");
  const parameters = parametersOf(operation);
  const inPath = parameters.filter((each) => each.in === "path").map(({ name }) => name);
  const isPiped = !hasFields && request.body !== undefined && "body" in values;
  const isDestructive =
    request.method === "DELETE" || (request.method !== "GET" && operation.about["x-arsenal-access"] === "admin");
  /** @param {string} name @param {unknown} value @returns {string[]} */
  const flags = (name, value) => {
    const plain = kebab(name).toLowerCase();
    const flag = quoted(
      `--${plain === "help" ? `${parameters.some((each) => each.name === name) ? "query" : "body"}-help` : plain}`,
    );
    // The command splits lists at commas, and reads values of no fixed type as JSON.
    const isWord = (/** @type {unknown} */ each) =>
      typeof each === "string" && /^[a-z_][\w.-]*$/i.test(each) && !/^(true|false|null)$/.test(each);
    if (Array.isArray(value) && kindOf(name) === "list" && value.length > 0 && value.every(isWord))
      return value.map((each) => `${flag} ${each}`);
    if (value === true && kindOf(name) === "choice") return [flag];
    const isText = isWord(value) || ["text", "choice"].includes(kindOf(name));
    const text = isText ? textOf(value) : JSON.stringify(value);
    return [`${flag}${value === false || text.startsWith("-") ? "=" : " "}${quoted(text)}`];
  };
  /** A flag of the command itself has a longer name if a parameter has its name. @param {string} name */
  const common = (name) => (names.includes(name) && !inPath.includes(name) ? `--arsenal-${name}` : `--${name}`);
  const positional = inPath.map((name) => textOf(values[name]));
  const isDashed = positional.some((text) => text.startsWith("-"));
  const words = positional.map(quoted);
  const parts = [
    [
      quoted(command),
      ...operation.id
        .split(/\.(.*)/s, 2)
        .map(kebab)
        .map(quoted),
      ...(isDashed ? [] : words),
    ].join(" "),
    ...Object.entries(values)
      .filter(([name, value]) => !inPath.includes(name) && value !== null && !(isPiped && name === "body"))
      .flatMap(([name, value]) => [
        ...(value === HIDDEN ? [] : flags(name, value)),
        ...hiddenIn(value, name).map((place) => `${common("secret")} ${quoted(place)}`),
      ]),
    ...(isPiped || upload ? [`${common("file")} ${upload ? FILE : "-"}`] : []),
    ...(isPiped && isDestructive ? [common("yes")] : []), // a pipe cannot answer the question
    ...(cluster ? [`${common("cluster")} ${quoted(cluster)}`] : []),
    ...(mode ? [common("simulated")] : []),
    `${common("server")} ${quoted(address.slice(0, -1))}`,
    ...(isDashed ? [`-- ${words.join(" ")}`] : []),
  ];
  return `${isPiped ? `printf %s ${quoted(JSON.stringify(request.body))} |\n` : ""}${parts.join(" \\\n  ")}`;
}

/** @param {Call} call */
function rust({ address, operation, values, request, headers, upload, hasToken, isHidden, isStream, isRun, isJson }) {
  const text = RUST.text;
  const isGet = request.method === "GET";
  const start = `Request::${isGet ? "get(" : `new(Method::${request.method}, `}${text(isHidden ? request.path : operation.path)})`;
  const steps = [
    ...parametersOf(operation)
      .filter((each) => each.in !== "header" && !isHidden)
      .flatMap(({ in: place, name }) =>
        [values[name] ?? []].flat().map((value) => `.${place}(${text(name)}, ${text(textOf(value))})`),
      ),
    ...Object.entries(headers)
      .filter(([name]) => name !== "Content-Type")
      .map(([name, value]) => `.header(${text(name)}, ${text(value)})`),
    ...(request.body === undefined ? [] : [`.json(serde_json::json!(${literal(request.body, RUST, "    ")}))`]),
    ...(upload ? [`.raw(${text(upload)}, std::fs::read(${text(FILE)})?)`] : []),
  ];
  return lines(
    `use arsenal_client::{Client, ${isGet ? "" : "Method, "}Request};`,
    isStream && "use futures_util::StreamExt;",
    "",
    `let client = Client::new(${text(address.slice(0, -1))})?${hasToken ? '\n    .with_token(&std::env::var("TOKEN")?)?' : ""};`,
    `let request = ${[start, ...steps].join("\n    ")};`,
    isRun && `// ${FOLLOW}`,
    isStream
      ? [
          "let mut events = client.events(&request).await?.value;",
          "while let Some(event) = events.next().await {",
          '    println!("{}", event?.data);',
          "}",
        ]
      : isJson
        ? ["let answer = client.call::<serde_json::Value>(&request).await?;", 'println!("{:#}", answer.value);']
        : "let answer = client.bytes(&request).await?;",
  );
}

/** The value of a header for Python and JavaScript, which send one byte for each character. @param {string} value */
const headerText = (value) =>
  JSON.stringify(inBytes(value)).replace(/[\x80-\xff]/g, (byte) => `\\x${byte.charCodeAt(0).toString(16)}`);

/** The headers as the entries of a dictionary. @param {Call} call @param {string | false} token the value of `Authorization` */
const entriesOf = ({ headers }, token) => [
  ...(token ? [`"Authorization": ${token}`] : []),
  ...Object.entries(headers).map(([name, value]) => `${JSON.stringify(name)}: ${headerText(value)}`),
];

/** @param {Call} call */
function python(call) {
  const { url, request, upload, hasToken, isHidden, isStream, isRun, isJson } = call;
  const headers = entriesOf(call, hasToken && '"Bearer " + os.environ["TOKEN"]');
  return lines(
    hasToken && "import os",
    "import requests",
    "",
    isHidden
      ? ["request = requests.Request(", `    "${request.method}",`]
      : `response = requests.${request.method.toLowerCase()}(`,
    `    ${PYTHON.text(url)},`,
    headers.length > 0 && `    headers={${headers.join(", ")}},`,
    request.body !== undefined && `    json=${literal(request.body, PYTHON, "    ")},`,
    upload && `    data=open("${FILE}", "rb"),`,
    isHidden
      ? [
          ").prepare()",
          "# requests removes the percent-encoding that tells this path from that of another operation.",
          `request.url = ${PYTHON.text(url)}`,
          `response = requests.Session().send(request${isStream ? ", stream=True" : ""})`,
        ]
      : [...(isStream ? ["    stream=True,"] : []), ")"],
    "response.raise_for_status()",
    isRun && `# ${FOLLOW}`,
    isStream
      ? ["for line in response.iter_lines():", "    print(line.decode())"]
      : `print(response.${isJson ? "json()" : "text"})`,
  );
}

/** JSON for `fetch`; as a text if it has a number that JavaScript would round. @param {unknown} body */
function bodyText(body) {
  const json = JSON.stringify(body);
  const isExact = JSON.stringify(JSON.parse(json)) === json;
  return isExact ? `JSON.stringify(${literal(body, JAVASCRIPT, "  ")})` : JAVASCRIPT.text(json);
}

/** @param {Call} call */
function typescript(call) {
  const { url, request, upload, hasToken, isStream, isRun, isJson } = call;
  const headers = entriesOf(call, hasToken && '"Bearer " + process.env.TOKEN');
  if (request.body !== undefined) headers.push('"Content-Type": "application/json"');
  const options = lines(
    request.method !== "GET" && `  method: "${request.method}",`,
    headers.length > 0 && ["  headers: {", ...headers.map((entry) => `    ${entry},`), "  },"],
    request.body !== undefined && `  body: ${bodyText(request.body)},`,
    upload && `  body: await readFile("${FILE}"),`,
  );
  return lines(
    upload && 'import { readFile } from "node:fs/promises";\n',
    `const url = ${JAVASCRIPT.text(url)};`,
    `const response = await fetch(url${options && `, {\n${options}\n}`});`,
    "if (!response.ok) throw new Error(await response.text());",
    isRun && `// ${FOLLOW}`,
    isStream
      ? ["for await (const text of response.body!.pipeThrough(new TextDecoderStream()))", "  console.log(text);"]
      : `console.log(await response.${isJson ? "json" : "text"}());`,
  );
}

/** @type {Record<string, (call: Call) => string>} */
export const LANGUAGES = { curl, Command: command, Rust: rust, Python: python, TypeScript: typescript };
