// The form of each operation against the same request over plain HTTP. The input comes from the examples
// of `/docs/openapi.json`, so that new operations, and those of users, are tested as well.
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { resolve } from "../../app/shapes.js";
import { PATIENCE, until } from "./cluster.mjs";
import { cluster, scene, unlock } from "./stage.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {Record<string, any>} Schema */
/** @typedef {{ name: string, in: string, schema: Schema, example?: unknown }} Parameter */
/**
 * @typedef {object} Operation
 * @property {string} id @property {string} method @property {string} path @property {boolean} isStream
 * @property {Parameter[]} parameters those in the path and in the query
 * @property {{ schema: Schema, example?: any }=} body
 */
/** @typedef {{ parameters: Map<Parameter, unknown>, body?: any }} Input */
/** @typedef {{ method: string, path: string, body?: unknown }} Request */
/** @typedef {{ status: number, data: any }} Answer */

/** The keyword for the operation that lists the values of a schema. */
const VALUES = "x-arsenal-values";
/** The stream that certainly has events: those of the messages that `populate` sends. */
const TRACED = "trace.events";
/** Time limit in ms for a step of one operation, so that a broken form does not use up the time of all. */
const STEP_MS = 10_000 * PATIENCE;
/** After so many failures, the others are unlikely to say more. */
const FAILURES_MAX = 10;

/** Creates what the examples refer to. Returns the id of a counter. */
async function populate() {
  const { pid } = await cluster.call("POST", "/api/v1/processes", { blueprint: "counter" });
  await cluster.call("POST", `/api/v1/processes/${pid}/names`, { name: "example-name" });
  await cluster.call("POST", "/api/v1/supervisor/children", { name: "example", blueprint: "counter" });
  const children = [{ blueprint: "counter", count: 1 }];
  await cluster.call("POST", "/api/v1/cluster/sandboxes", { name: "example", children });
  await cluster.call("POST", "/api/v1/health/silences", {});
  await cluster.call("POST", "/api/v1/traces", { type: "Counter", duration_ms: 600_000 });
  await cluster.call("POST", `/api/v1/processes/${pid}/message`, { message: "get", mode: "call" });
  return String(pid);
}

/** The JSON body, with its schema resolved. @param {any} about @param {any} root @returns {Operation["body"]} */
function bodyOf({ requestBody }, root) {
  const body = requestBody?.content["application/json"];
  return body && { ...body, schema: resolve(body.schema, root) };
}

/** Reads the document with the examples. */
async function read() {
  const root = await cluster.call("GET", "/docs/openapi.json");
  /** @type {Operation[]} */
  const operations = Object.entries(root.paths).flatMap(([path, methods]) =>
    Object.entries(/** @type {Record<string, any>} */ (methods))
      .filter(([, about]) => about.operationId)
      .map(([method, about]) => ({
        id: about.operationId,
        method: method.toUpperCase(),
        path,
        isStream: Boolean(about["x-arsenal-stream"]),
        parameters: (about.parameters ?? []).filter((/** @type {Parameter} */ each) => /path|query/.test(each.in)),
        body: bodyOf(about, root),
      })),
  );
  return { root, operations };
}

/**
 * The optional fields that cannot be given together with the other fields of their operation. A schema does not say
 * that, but a dry run refuses it as the real call does.
 * @type {Record<string, readonly string[]>}
 */
const ALTERNATIVE_FIELDS = {
  "cluster.set_mode": ["node"],
  "sandbox.extend": ["forever"],
  "simulation.create_partition": ["from", "to"],
};

/**
 * The input of an operation: its examples, and values for the optional parts, which have no examples.
 * @param {Operation} operation @param {(schema: Schema) => unknown} sampleOf @returns {Input}
 */
function inputOf({ id, parameters, body }, sampleOf) {
  const given = parameters
    .map((each) => /** @type {const} */ ([each, each.example ?? sampleOf(each.schema)]))
    .filter(([, value]) => value !== undefined);
  const fields = Object.entries(body?.schema.properties ?? {})
    .filter(([name]) => !ALTERNATIVE_FIELDS[id]?.includes(name))
    .map(([name, schema]) => [name, sampleOf(schema)])
    .filter(([, value]) => value !== undefined);
  return { parameters: new Map(given), body: body && { ...Object.fromEntries(fields), ...body.example } };
}

/**
 * Returns a function that finds a value for a schema: a live one from the examples, or one that the schema
 * names. There is none for a text with a meaning, such as a time.
 * @param {any} root @param {readonly Operation[]} operations
 */
function sampler(root, operations) {
  const live = new Map(
    operations.flatMap(({ parameters }) => parameters.map((each) => [each.schema[VALUES], each.example])),
  );
  /** @param {Schema} given @returns {unknown} */
  const sampleOf = (given) => {
    const schema = resolve(given, root);
    const { examples, enum: words, oneOf = [], type, minimum = 1, items, minItems = 1 } = schema;
    const named = live.get(schema[VALUES]) ?? examples?.[0] ?? words?.[0] ?? oneOf[0]?.const;
    if (named !== undefined) return named;
    if (type === "boolean") return true;
    if (type === "integer" || type === "number") return schema.default ?? minimum; // the least timeout would be over at once
    const item = type === "array" ? sampleOf(items) : undefined;
    return item === undefined ? undefined : Array(minItems).fill(item);
  };
  return sampleOf;
}

/** The request of a client of plain HTTP. @param {Operation} operation @param {Input} input @returns {Request} */
function requestOf({ method, path }, { parameters, body }) {
  let filled = path;
  const query = new URLSearchParams();
  for (const [{ name, in: place }, value] of parameters)
    if (place === "path") filled = filled.replace(`{${name}}`, encodeURIComponent(String(value)));
    else for (const each of [value].flat()) query.append(name, String(each));
  return { method, path: query.size > 0 ? `${filled}?${query}` : filled, body };
}

/** What a request means to the server, whatever the order of its parts. @param {Request} request */
function meaningOf({ method, path, body }) {
  const { pathname, searchParams } = new URL(path, cluster.url);
  searchParams.sort();
  const isEmpty = body !== undefined && Object.keys(/** @type {object} */ (body)).length === 0; // the same as none
  return {
    method,
    path: pathname.split("/").map(decodeURIComponent),
    query: [...searchParams],
    body: isEmpty ? undefined : body,
  };
}

/** @param {string} text @param {string | null | undefined} type */
const parsed = (text, type) => (type?.includes("json") ? JSON.parse(text) : text);

/** Sends a request over plain HTTP; a change as a dry run. @param {Request} request @returns {Promise<Answer>} */
async function send({ method, path, body }) {
  const answer = await fetch(cluster.url + path, {
    method,
    headers: {
      Authorization: `Bearer ${cluster.token}`,
      ...(method !== "GET" && { "Arsenal-Dry-Run": "true" }),
      ...(body !== undefined && { "Content-Type": "application/json" }),
    },
    body: body === undefined ? null : JSON.stringify(body),
  });
  const type = answer.headers.get("Content-Type");
  if (type?.startsWith("text/event-stream")) {
    await answer.body?.cancel(); // it may never end
    return { status: answer.status, data: "" };
  }
  return { status: answer.status, data: parsed(await answer.text(), type) };
}

/** @typedef {{ name: string, message: string, isDuration: boolean }} Blame an error at the outermost field of this name */

/**
 * Runs in the page, in a single step, because there are hundreds: opens a form by its address, runs it, and
 * reads the answer and the errors at the fields.
 * @param {{ address: string, id: string, label: string, result: string, ms: number }} given `result` selects the answer
 */
async function runInPage({ address, id, label, result, ms }) {
  const end = performance.now() + ms;
  /** @template T @param {string} what @param {() => T} look @returns {Promise<NonNullable<T>>} */
  const until = async (what, look) => {
    for (;;) {
      const found = look();
      if (found) return found;
      if (performance.now() > end) throw new Error(`the page does not show ${what}`);
      await new Promise((done) => setTimeout(done, 5));
    }
  };
  if (location.hash !== address)
    await new Promise((done) => {
      addEventListener("hashchange", done, { once: true });
      location.hash = address;
    });
  const article = await until("the form", () => {
    const article = document.querySelector("main article");
    return article?.querySelector("h1")?.textContent === id ? article : undefined;
  });
  const answer = () => article.querySelector(`.answer :is(${result})`);
  const before = answer();
  const buttons = [...article.querySelectorAll("button")];
  (await until(`the button ${label}`, () => buttons.find(({ textContent }) => textContent === label))).click();
  const view = await until("an answer", () => (answer() === before ? undefined : answer()));
  // Long lists are shown in parts, and long parts are folded.
  for (let hidden; (hidden = view.querySelector("details.fold:not([open]), button.more"));) {
    const element = hidden;
    if (element.matches("button")) {
      const left = element.textContent;
      /** @type {HTMLElement} */ (element).click();
      await until("more rows", () => view.querySelector("button.more")?.textContent !== left);
      continue;
    }
    // A whole level at once: there may be hundreds.
    const folds = [...view.querySelectorAll("details.fold:not([open])")];
    const opened = folds.map((fold) => new Promise((done) => fold.addEventListener("toggle", done, { once: true })));
    for (const fold of folds) fold.setAttribute("open", "");
    await Promise.all(opened);
  }
  const text = view.textContent ?? "";
  /** @type {Blame[]} */
  const blames = [...article.querySelectorAll("form .wrong")].map((wrong) => {
    let name = "";
    for (let at = wrong.closest(".field"); at; at = at.parentElement?.closest(".field") ?? null)
      name = at.getAttribute("data-name") ?? "";
    return { name, message: wrong.textContent ?? "", isDuration: Boolean(wrong.closest(".typed-duration")) };
  });
  return { view: view.matches(".json-view") ? JSON.parse(text) : text, blames };
}

/** The address of a form with this input. @param {Operation} operation @param {Input} input */
function addressOf({ id }, { parameters, body }) {
  const values = { ...Object.fromEntries([...parameters].map(([{ name }, value]) => [name, value])), ...body };
  return `#/operations?${new URLSearchParams({ operation: id, with: JSON.stringify(values) })}`;
}

/** True if this path is one of the operation. @param {Operation} operation @param {string} path */
const isOf = ({ path: route }, path) =>
  new RegExp(`^${route.replaceAll(".", "\\.").replace(/\{\w+\}/g, "[^/]+")}$`).test(path.replace(/\?.*/, ""));

/** Runs the form of an operation with this input. @param {Page} page @param {Operation} operation @param {Input} input */
async function run(page, operation, input) {
  const { id, method } = operation;
  const isDry = method !== "GET";
  /** @param {import("playwright-core").Request} request */
  const isMeant = (request) => {
    const isSame = request.method() === method && isOf(operation, new URL(request.url()).pathname);
    return isSame && (request.headers()["arsenal-dry-run"] === "true") === isDry;
  };
  const [request, shown] = await Promise.all([
    // Not the next response: the form before may still wait for the values that it offers, from the same path.
    page.waitForRequest(isMeant, { timeout: STEP_MS }),
    page.evaluate(runInPage, {
      address: addressOf(operation, input),
      id,
      label: isDry ? "Dry run" : "Run",
      result: ".json-view, pre.json, .trouble",
      ms: STEP_MS,
    }),
  ]);
  const response = await request.response();
  assert.ok(response, "the request has no response");
  return {
    ...shown,
    request: { method, path: request.url().slice(cluster.url.length), body: request.postDataJSON() ?? undefined },
    answer: { status: response.status(), data: parsed(await response.text(), response.headers()["content-type"]) },
  };
}

/**
 * A value that breaks the rule of a schema; `undefined` if there is no rule.
 * @param {Schema} given @param {any} root @returns {unknown}
 */
function wrongFor(given, root) {
  const schema = resolve(given, root);
  const { minimum, maximum, type, pattern, maxLength, items, minItems = 1 } = schema;
  if (schema.enum || schema.oneOf?.every((/** @type {Schema} */ each) => "const" in each)) return "unknown-choice";
  if (type === "integer" || type === "number") {
    if (maximum !== undefined) return maximum + 1;
    return minimum === undefined ? undefined : minimum - 1;
  }
  if (type === "string" && pattern) return ["?", "\u0007"].find((text) => !new RegExp(pattern).test(text));
  if (type === "string" && maxLength) return "x".repeat(maxLength + 1);
  const item = type === "array" ? wrongFor(items, root) : undefined;
  return item === undefined ? undefined : Array(minItems).fill(item);
}

/**
 * The input with a wrong value wherever there is a rule, and the names of these values.
 * @param {Operation} operation @param {Input} input @param {any} root @returns {{ names: string[], wrong: Input }}
 */
function spoilt({ parameters, body }, input, root) {
  const values = parameters
    .map((each) => /** @type {const} */ ([each, wrongFor(each.schema, root)]))
    .filter(([, value]) => value !== undefined);
  const fields = Object.entries(body?.schema.properties ?? {})
    .map(([name, schema]) => [name, wrongFor(schema, root)])
    .filter(([, value]) => value !== undefined);
  return {
    names: [...values.map(([{ name }]) => name), ...fields.map(([name]) => String(name))],
    wrong: {
      parameters: new Map([...input.parameters, ...values]),
      body: body && { ...input.body, ...Object.fromEntries(fields) },
    },
  };
}

/** A text of the server as the page shows it. @param {string} text */
const withoutMarks = (text) => text.replaceAll("`", "");

/**
 * Runs a check for each operation, and reports all that fail, by name.
 * @param {readonly Operation[]} operations @param {(operation: Operation) => Promise<void>} check
 */
async function forEach(operations, check) {
  /** @type {string[]} */
  const failures = [];
  for (const operation of operations) {
    await check(operation).catch((error) => failures.push(`${operation.id}: ${error.message}`));
    if (failures.length === FAILURES_MAX) break;
  }
  assert.equal(failures.length, 0, `these forms fail:\n\n${failures.join("\n\n")}`);
}

/** The outermost field of a violation. Its `name` may be that of a whole body. @param {import("../../app/http.js").Violation} violation */
const fieldOf = ({ in: place, name, pointer }) => (place === "body" && pointer?.split("/")[1]) || name;

/**
 * Checks that a problem is shown, and each wrong value at its field.
 * @param {{ view: any, blames: Blame[] }} shown @param {any} problem
 */
function checkProblem({ view, blames }, { detail, violations = [] }) {
  assert.ok(view.includes(withoutMarks(detail)), `"${detail}" is not in "${view}"`);
  /** The field of a duration names its range in durations, where the server has numbers. @param {Blame} blame @param {string} message */
  const says = (blame, message) =>
    blame.isDuration
      ? /^must be (\d+(ms|s|m|h|d) to|at least|at most) \d+(ms|s|m|h|d)$/.test(blame.message)
      : blame.message.endsWith(withoutMarks(message));
  for (const { name, message } of violations.map((/** @type {any} */ each) => ({ ...each, name: fieldOf(each) })))
    assert.ok(
      blames.some((each) => each.name === name && says(each, message)),
      `"${message}" is not at the field ${name}: ${JSON.stringify(blames)}`,
    );
}

/**
 * Checks that a form sends the same request as plain HTTP for the same input, and shows what comes back.
 * @param {Page} page @param {Operation} operation @param {Input} input @returns {Promise<Answer>}
 */
async function compare(page, operation, input) {
  const plain = requestOf(operation, input);
  const [{ request, answer, ...shown }, expected] = await Promise.all([run(page, operation, input), send(plain)]);
  assert.deepEqual(meaningOf(request), meaningOf(plain));
  assert.deepEqual([answer.status, answer.data.code], [expected.status, expected.data.code]);
  if (answer.status < 400) assert.deepEqual(shown.view, answer.data);
  else checkProblem(shown, expected.data);
  return expected;
}

/**
 * The same for a stream, which a page receives through its WebSocket.
 * @param {Page} page @param {import("playwright-core").WebSocket} socket @param {Operation} operation @param {Input} input
 * @returns {Promise<Answer>}
 */
async function compareStream(page, socket, operation, input) {
  const plain = requestOf(operation, input);
  const expected = await send(plain);
  /** @type {{ watch: number, event?: unknown }[]} */
  const frames = [];
  const keep = (/** @type {{ payload: string | Buffer }} */ { payload }) => frames.push(JSON.parse(String(payload)));
  socket.on("framereceived", keep);
  const isMeant = (/** @type {{ payload: string | Buffer }} */ { payload }) =>
    isOf(operation, JSON.parse(String(payload)).path ?? "");
  const [frame, shown] = await Promise.all([
    socket.waitForEvent("framesent", { predicate: isMeant, timeout: STEP_MS }),
    page.evaluate(runInPage, {
      address: addressOf(operation, input),
      id: operation.id,
      label: "Follow",
      result: expected.status < 400 ? ".stream" : ".trouble",
      ms: STEP_MS,
    }),
  ]);
  const { path, watch } = JSON.parse(String(frame.payload));
  assert.deepEqual(meaningOf({ method: "GET", path }), meaningOf(plain));
  if (expected.status >= 400) checkProblem(shown, expected.data);
  else
    await until("the page shows the events that it has received", async () => {
      const views = await page.locator("main .stream .json-view").allTextContents();
      const events = frames.flatMap((each) => (each.watch === watch && "event" in each ? [each.event] : []));
      if (events.length === 0 && operation.id === TRACED) return false;
      return isDeepStrictEqual(views.map((text) => JSON.parse(text)).reverse(), events);
    });
  socket.off("framereceived", keep);
  return expected;
}

scene("each form does the same as plain HTTP", { at: "#/operations", isSignedIn: true, ms: 300_000 }, async (page) => {
  const counter = await populate();
  await unlock(page);
  const [socket] = await Promise.all([page.waitForEvent("websocket"), page.reload()]);
  const { root, operations } = await read();
  // The schema of a message depends on the actor, so the document has no example that fits.
  const message = operations.find(({ id }) => id === "process.message");
  if (message?.parameters[0]) message.parameters[0].example = counter;
  if (message?.body) message.body.example.message = "get";
  // This cluster is too young to remember the moment in the examples.
  const moments = operations.flatMap(({ parameters }) => parameters.filter(({ name }) => name === "at"));
  for (const each of moments) each.example = new Date().toISOString();
  // With the built-in operations, a description takes many seconds to unfold.
  const builtIn = operations
    .find(({ id }) => id === "clusters.describe")
    ?.parameters.find(({ name }) => name === "built_in");
  if (builtIn) builtIn.example = false;
  const sampleOf = sampler(root, operations);
  await forEach(operations, async (operation) => {
    const check = (/** @type {Input} */ input) =>
      operation.isStream ? compareStream(page, socket, operation, input) : compare(page, operation, input);
    const input = inputOf(operation, sampleOf);
    const { data } = await check(input);
    assert.deepEqual(data.violations ?? [], [], "the server refuses the examples");
    const { names, wrong } = spoilt(operation, input, root);
    if (names.length === 0) return;
    const { violations = [] } = (await check(wrong)).data;
    const reported = new Set(violations.map(fieldOf));
    assert.deepEqual(
      names.filter((name) => !reported.has(name)),
      [],
      "the server does not report these wrong values",
    );
  });
});
