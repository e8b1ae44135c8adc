/** The page of an operation: its description on one side; its call, form and answer on the other. */
import { list, many } from "../format.js";
import { jsonView } from "../json-view.js";
import { mark, prose } from "../notes.js";
import { bodyFormatOf, parametersOf } from "../routes.js";
import { resolve } from "../shapes.js";
import { cell, html, untracked } from "../view.js";
import { descriptionOf, exampleOf, membersOf } from "./describe.js";
import { errorsOf, factsOf, resultOf, successesOf } from "./facts.js";
import { tryOut } from "./form.js";
import { commandWordsOf } from "./shell-calls.js";
import { paragraphs } from "./text.js";
import { rules, tree, typeLabel } from "./tree.js";

/** @typedef {import("./tree.js").Context} Context */

const PARAMETER_SECTIONS = { path: "Path parameters", query: "Query parameters", header: "Headers", cookie: "Cookies" };
/** The description of a response for which the program has written none. */
const USUAL_DESCRIPTION = "The answer of the operation.";

/**
 * Renders the page of an operation.
 * @param {import("./catalogue.js").Described} described
 * @param {import("./page.js").Host} host
 */
export function operationView(described, host) {
  const { operation, root } = described;
  const { id, method, path, about } = operation;
  const context = { root, link: host.link };
  const index = host.catalogue.index.peek();
  const facts = factsOf(described, Boolean(index?.is_for_outsiders));
  const command = [index?.command ?? "arsenal", ...commandWordsOf(operation, index?.operations ?? [])].join(" ");
  return html`
    <header>
      <h1 tabindex="-1">${id}</h1>
      <p class="lead">${prose(about.summary)}</p>
      <p class="route"><b data-method=${method}>${method}</b><code>${path.split(/(\{[^}]+\})/).map((part, at) => (at % 2 ? html`<var>${part}</var>` : part))}</code></p>
      <p class="route"><b>Command</b><code>${command}</code></p>
      ${about.deprecated ? deprecationNotice(about, host) : null}
      ${() => availabilityNote(rowOf(host, id))}
    </header>
    <div class="described">
      <dl class="limits">${facts.map(({ title, value }) => html`<div><dt>${title}</dt><dd>${value}</dd></div>`)}</dl>
      ${about.description ? html`<div class="prose">${paragraphs(about.description)}</div>` : null}
      ${inputSections(operation, { ...context, isInput: true })}
    </div>
    <div class="beside">${tryOut(described, host)}</div>
    <div class="described">${resultSection(about, context)}<section aria-label="Response">${responses(about, context)}</section>${errorSection(about, context)}</div>`;
}

/**
 * Returns the entry of an operation in the current list of operations.
 * @param {import("./page.js").Host} host
 * @param {string} operation
 */
export const rowOf = ({ catalogue }, operation) =>
  catalogue.index.value?.operations.find(({ name }) => name === operation);

/**
 * Renders a note if only some nodes have an operation, or if no node has it.
 * @param {import("./catalogue.js").Row | undefined} row
 */
function availabilityNote(row) {
  if (!row)
    return html`<p class="notice" role="status">${mark("warning", "gone")}No node has this operation any more.</p>`;
  return row.nodes?.length ? html`<p class="note">Only on ${list(row.nodes)}.</p>` : null;
}

/**
 * Renders the notice of a deprecated operation, with its sunset date and its replacement.
 * @param {any} about
 * @param {import("./page.js").Host} host
 */
function deprecationNotice({ "x-arsenal-sunset": sunset, "x-arsenal-replaced-by": operation }, host) {
  const replacement = operation && html` Use <a href=${() => host.link({ operation })}>${operation}</a>.`;
  return html`<p class="notice">${mark("warning", "deprecated")}<span>Deprecated${sunset ? `, and may be removed from ${sunset} on` : ""}.${replacement}</span></p>`;
}

/**
 * Renders the parameters and the body of an operation.
 * @param {import("../routes.js").Operation} operation
 * @param {Context} context
 */
function inputSections(operation, context) {
  const parameters = Object.entries(PARAMETER_SECTIONS).map(([place, title]) => {
    const members = parametersOf(operation)
      .filter((parameter) => parameter.in === place)
      .map(({ name, schema, description, required = false }) => {
        return { name, isRequired: required, schema: { ...schema, ...(description && { description }) } };
      });
    return members.length > 0 && html`<section><h2>${title}</h2>${tree(members, context)}</section>`;
  });
  const format = bodyFormatOf(operation);
  if (!format) return parameters;
  const { kind, schema } = format;
  const mediaTypes = Object.keys(operation.about.requestBody.content).join(", ");
  return [
    parameters,
    html`
      <section>
        <h2>Body ${typeLabel(schema, context)}${mediaTypes === "application/json" ? null : html`<span>${mediaTypes}</span>`}</h2>
        ${kind === "file" ? html`<div class="prose">${paragraphs(schema.description)}</div>` : schemaView(schema, context)}
      </section>`,
  ];
}

/**
 * Renders the result of a long operation, which is one field of its run.
 * @param {any} about
 * @param {Context} context
 */
function resultSection(about, context) {
  const schema = resultOf(about, context.root);
  return (
    schema &&
    html`<section aria-label="Result"><h2>Result ${typeLabel(schema, context)}</h2>${schemaView(schema, context)}</section>`
  );
}

/**
 * Renders the responses to a successful request. A type that several of them have is explained at the first.
 * @param {any} about
 * @param {Context} context
 */
function responses(about, context) {
  const successes = successesOf(about, context.root);
  const hasSpecialKind = about["x-arsenal-stream"] || about["x-arsenal-long"] || successes.length > 1;
  const schemaTexts = successes.map(({ schema }) => JSON.stringify(schema));
  return successes.map(({ status, mediaType, schema, description, headers, isFile, isRedirect }, index) => {
    const isJson = mediaType === "application/json" && !isFile;
    const isTyped = schema !== undefined && (isJson || about["x-arsenal-stream"]);
    const isExplained = schemaTexts.indexOf(schemaTexts[index] ?? "") < index;
    const needsDescription = hasSpecialKind || (!isTyped && description !== USUAL_DESCRIPTION);
    const content = isRedirect ? "redirect" : isFile ? `file, ${mediaType}` : (mediaType ?? "no content");
    return html`
      <h2>Response <b data-status="ok">${status}</b>${isTyped ? typeLabel(schema, context) : null}${isJson ? null : html`<span>${content}</span>`}</h2>
      ${needsDescription ? html`<div class="prose">${paragraphs(description)}</div>` : null}
      ${headers.length > 0 ? html`<p class="note faint">Headers</p>${tree(headers, context)}` : null}
      ${isTyped && !isExplained && headers.length > 0 ? html`<p class="note faint">Body</p>` : null}
      ${isTyped && !isExplained ? schemaView(schema, context) : null}`;
  });
}

/**
 * Renders the schema of a body. The example is built only when the reader opens it.
 * @param {import("../shapes.js").Schema} unresolved
 * @param {Context} context
 */
function schemaView(unresolved, context) {
  const { root } = context;
  const schema = resolve(unresolved, root);
  const wasOpened = cell(false);
  return html`
    <div class="prose">${paragraphs(descriptionOf(schema))}</div>${rules(schema, context)}
    ${tree(membersOf(unresolved, root), context)}
    <details class="example" @toggle=${() => (wasOpened.value = true)}><summary>Example</summary>${() => wasOpened.value && untracked(() => jsonView(exampleOf(unresolved, root), "Example"))}</details>`;
}

/**
 * Renders the errors that the operation defines, followed by the general errors of all operations.
 * @param {any} about
 * @param {Context} context
 */
function errorSection(about, context) {
  const allErrors = errorsOf(about, context.root);
  const own = allErrors.filter(({ isOwn }) => isOwn);
  const usual = allErrors.filter(({ isOwn }) => !isOwn);
  const rows = (/** @type {ReturnType<typeof errorsOf>} */ listedErrors) =>
    html`<ul class="members codes">${listedErrors.map(({ status, code, text, fields }) => html`<li><b data-status="failed">${status}</b><div>${code ? html`<code>${code}</code>` : null}<p class="prose">${prose(text)}</p>${fields && tree(membersOf(fields, context.root), context)}</div></li>`)}</ul>`;
  return html`
    <section aria-label="Errors">
      <h2>Errors ${typeLabel(allErrors[0]?.type ?? { $ref: "#/components/schemas/Problem" }, context)}</h2>
      ${own.length > 0 ? rows(own) : null}
      <details><summary>${many(usual.length, "general error")}</summary>${rows(usual)}</details>
    </section>`;
}
