/** Writes the call of an operation for a shell: with curl, and with the program's own command line. Pure functions. */
import { durationText } from "../field-words.js";
import { curlOf, quoted } from "../http.js";
import { isBuiltIn, parametersOf } from "../routes.js";
import { HIDDEN, hiddenIn } from "../secrets.js";
import { textOf } from "../shapes.js";
import { effectOf } from "./facts.js";
import { isOpen } from "./schemes.js";
import { COMMANDS, DURATION_FLAGS } from "./vocabulary.js";

/** @typedef {import("./calls.js").Call} Call */

const NEXT_LINE = " \\\n  ";

/** Returns the path of a file, in a form that no program takes for a flag or for its input. @param {string} name */
const pathOf = (name) => (name.startsWith("-") ? `./${name}` : name);

/** Writes a call as a `curl` command. @param {Call} call */
export function curl(call) {
  const { address, request, headers, json, form, upload, saveAs } = call;
  const [invocation, ...rest] = curlOf(address, { ...request, headers, body: json }, false);
  const parts = [invocation, ...curlCredential(call), ...rest];
  if (form) parts.push(...form.fields.map((field) => curlField(field, form.isMultipart)));
  if (upload) parts.push(curlUpload(pathOf(upload), request.path));
  if (call.isStream) parts.push("--no-buffer");
  // Without `--fail`, the file would have the text of an error.
  if (saveAs) parts.push(`--fail -o ${saveAs}`);
  else if (call.hasAnswerHeaders) parts.push("--include");
  return parts.join(NEXT_LINE);
}

/** Returns the flags of curl for the credential of a call. @param {Call} call */
function curlCredential({ secretHeader, isBasic }) {
  if (isBasic) return ['-u "$API_USER:$API_PASSWORD"'];
  if (!secretHeader) return [];
  const { name, prefix, variable } = secretHeader;
  const start = `${name}: ${prefix}`;
  if (start === "Authorization: Bearer ") return [`--oauth2-bearer "$${variable}"`];
  const isPlain = /^[\w .:;=%-]*$/.test(start);
  return [isPlain ? `-H "${start}$${variable}"` : `-H ${quoted(start)}"$${variable}"`];
}

/**
 * Returns the flag of curl for a field of a form.
 * @param {import("./bodies.js").FormField} field
 * @param {boolean} isMultipart
 */
function curlField({ name, value }, isMultipart) {
  if (value instanceof File) {
    const path = pathOf(value.name);
    // curl reads options after a comma or a semicolon, unless the name is in double quotes.
    const word = /[,;"\\]|^ | $/.test(path) ? `"${path.replace(/["\\]/g, "\\$&")}"` : path;
    return `-F ${quoted(`${name}=@${word}`)}`;
  }
  // `-F` would read a file for a text that begins with `@` or `<`.
  if (isMultipart) return `--form-string ${quoted(`${name}=${value}`)}`;
  return `--data-urlencode ${quoted(`${encodeURIComponent(name)}=${value}`)}`;
}

/**
 * Returns the flag of curl for a file that is the whole body. `-T` does not hold the file in memory, but it expands
 * brackets, and adds the name of the file to a path that ends with a slash.
 * @param {string} file
 * @param {string} path
 */
const curlUpload = (file, path) =>
  /[[\]{}]/.test(file) || /\/(\?|$)/.test(path) ? `--data-binary ${quoted(`@${file}`)}` : `-T ${quoted(file)}`;

/** @param {string} name */
const kebabCase = (name) => name.replaceAll("_", "-");
/** Returns the two words of the command for an operation. @param {string} id */
const subcommandsOf = (id) => id.split(/\.(.*)/s, 2).map(kebabCase);

/**
 * Returns the words of the command that runs an operation. Only built-in operations have other words than their names, and
 * only if no operation of the program is in the way. The command line decides by the same rule.
 * @param {import("../routes.js").Operation} operation
 * @param {readonly import("./catalogue.js").Row[]} rows all operations of the server
 */
export function commandWordsOf(operation, rows) {
  const literal = subcommandsOf(operation.id);
  const preferred = isBuiltIn(operation) ? COMMANDS[operation.id]?.split(" ") : undefined;
  if (!preferred) return literal;
  const isInTheWay = (/** @type {import("./catalogue.js").Row} */ { name, is_own }) => {
    const [group, verb] = subcommandsOf(name);
    return is_own && group === preferred[0] && (group !== literal[0] || verb === preferred[1]);
  };
  return rows.some(isInTheWay) ? literal : preferred;
}

/**
 * Returns the flag and the unit of a parameter for which the command takes a duration such as `30s`.
 * @param {import("../routes.js").Operation} operation
 * @param {string} name
 */
const durationFlagOf = (operation, name) => (isBuiltIn(operation) ? DURATION_FLAGS[name] : undefined);

/** Writes a call for the program's own command line, which finds its credentials itself. @param {Call} call */
export function command(call) {
  const { address, cluster, mode, operation, values, upload, saveAs, names } = call;
  const pathNames = parametersOf(operation).flatMap(({ in: place, name }) => (place === "path" ? [name] : []));
  const hasWholeBody = !call.hasFields && call.request.body !== undefined && "body" in values;
  const piped = hasWholeBody && !upload ? call.request.body : undefined;
  /**
   * Returns a flag of the command itself, which has the prefix `arsenal-` if a field of the operation has the same
   * name.
   * @param {string} name
   */
  const commonFlag = (name) => (names.includes(name) && !pathNames.includes(name) ? `--arsenal-${name}` : `--${name}`);
  const positional = pathNames.map((name) => textOf(values[name]));
  // A positional argument that begins with a dash would be read as a flag, unless it follows `--`.
  const needsSeparator = positional.some((text) => text.startsWith("-"));
  const quotedPositional = positional.map(quoted);
  const subcommands = commandWordsOf(operation, call.rows ?? []);
  const invocation = [quoted(call.command), ...subcommands.map(quoted), ...(needsSeparator ? [] : quotedPositional)];
  const parts = [invocation.join(" ")];
  for (const [name, value] of Object.entries(values)) {
    if (pathNames.includes(name) || (hasWholeBody && name === "body")) continue;
    if (value === null) {
      // The form has null for a required field that is left empty, and no built-in operation tells null from an
      // absent field. Neither needs a flag.
      if (!call.requiredNames.includes(name) && !isBuiltIn(operation))
        parts.push(`${commonFlag("null")} ${quoted(flagNameOf(operation, name))}`);
    } else if (value !== HIDDEN) parts.push(...flagsOf(call, name, value));
    for (const place of hiddenIn(value, name)) parts.push(`${commonFlag("secret")} ${quoted(place)}`);
  }
  if (upload || piped !== undefined) parts.push(`${commonFlag("file")} ${upload ? quoted(pathOf(upload)) : "-"}`);
  // With a pipe on its standard input, the command cannot ask for a confirmation.
  if (piped !== undefined && effectOf(operation) === "destroys") parts.push(commonFlag("yes"));
  if (saveAs) parts.push(`${commonFlag("save")} ${saveAs}`);
  if (cluster) parts.push(`${commonFlag("cluster")} ${quoted(cluster)}`);
  if (mode) parts.push(commonFlag("simulated"));
  parts.push(`${commonFlag("server")} ${quoted(address.slice(0, -1))}`);
  if (needsSeparator) parts.push(`-- ${quotedPositional.join(" ")}`);
  const pipe = piped === undefined ? "" : `printf %s ${quoted(JSON.stringify(piped))} |\n`;
  return signInHint(call) + pipe + parts.join(NEXT_LINE);
}

/** Returns the comment that says how the command gets the credential of a caller. @param {Call} call */
function signInHint({ command, scheme }) {
  if (!scheme) return "";
  const [issuer] = scheme.issuedBy;
  const words = issuer ? subcommandsOf(issuer) : ["login", "--scheme", scheme.name];
  return `# Sign in once: ${[command, ...words].map(quoted).join(" ").replaceAll("\n", " ")}\n`;
}

/**
 * Returns the name of the flag for a field.
 * @param {import("../routes.js").Operation} operation
 * @param {string} name
 */
function flagNameOf(operation, name) {
  // Only the operations for the public have `--cover-text` for `coverText`.
  const words = isOpen(operation.about) ? name.replace(/(?<=[a-z])(?=[A-Z])/g, "-") : name;
  const flagName = kebabCase(words).toLowerCase();
  const place = parametersOf(operation).some((parameter) => parameter.name === name) ? "query" : "body";
  // `--help` belongs to the command itself, so a field of that name is prefixed with its place.
  return flagName === "help" ? `${place}-help` : flagName;
}

/**
 * Returns the flags of a command that pass one value.
 * @param {Call} call
 * @param {string} name
 * @param {unknown} value
 * @returns {string[]}
 */
function flagsOf({ operation, kindOf }, name, value) {
  const duration = durationFlagOf(operation, name);
  if (duration) {
    const text = typeof value === "number" ? durationText(value, duration.unit) : textOf(value);
    return [`--${duration.flag} ${quoted(text)}`];
  }
  const flag = quoted(`--${flagNameOf(operation, name)}`);
  const files = [value].flat().filter((item) => item instanceof File);
  if (files.length > 0) return files.map((file) => `${flag} ${quoted(pathOf(file.name))}`);
  // The command splits lists at commas, and reads values of no fixed type as JSON.
  const isWord = (/** @type {unknown} */ candidate) =>
    typeof candidate === "string" && /^[a-z_][\w.-]*$/i.test(candidate) && !/^(true|false|null)$/.test(candidate);
  if (Array.isArray(value) && kindOf(name) === "list" && value.length > 0 && value.every(isWord))
    return value.map((item) => `${flag} ${item}`);
  if (value === true && kindOf(name) === "choice") return [flag];
  const isText = isWord(value) || ["text", "choice"].includes(kindOf(name));
  const text = isText ? textOf(value) : JSON.stringify(value);
  return [`${flag}${value === false || text.startsWith("-") ? "=" : " "}${quoted(text)}`];
}
