/**
 * Forms built from JSON Schema: a form offers what the server accepts. A form is built once, so
 * that its input survives updates of the page. Optional parts are built when they are added, so
 * that recursive schemas come to an end.
 */
import { aboutOf, amountOf, durationFault, durationText, durationUnitOf, labelOf, wordsOf } from "./field-words.js";
import { fold } from "./fold.js";
import { decidedBy, offersOf, schemaFor, sourceOf } from "./host.js";
import { complaint, files, told, withNull } from "./inputs.js";
import { prose } from "./notes.js";
import { guarded, HIDDEN, withoutSecrets } from "./secrets.js";
import { brief, fits, numberOf, onlyField, parseExactly, resolve, shapeOf, textOf, titleOf } from "./shapes.js";
import { cell, each, effect, html, onEnd, untracked } from "./view.js";

export { brief, resolve };

/** @typedef {import("./shapes.js").Schema} Schema */
/** @typedef {import("./shapes.js").Option} Option */
/**
 * @typedef {object} Field
 * @property {unknown} view
 * @property {() => unknown} value `undefined` if it is left out
 * @property {(value: any) => void} fill shows this value; `undefined` resets the field
 * @property {(path: readonly string[], message: string) => boolean} blame shows an error at this path; false if there is no such path
 * @property {() => void} forgive removes all errors
 * @property {boolean=} isLarge true if it has several inputs
 * @property {boolean=} isGroup true if one label cannot name all of it
 */
/**
 * @typedef {object} Place the position of a field
 * @property {Schema} root the document that references point into
 * @property {string} name @property {boolean} isRequired
 * @property {string=} id of the control, if a label names it
 * @property {number} depth
 * @property {string=} decidedBy the name of the field that determines the schema of this one
 * @property {((name: string) => unknown)=} sibling the value of another field of the same object
 * @property {boolean=} isRow true for one of several in a list, which shows only its main fields at first
 * @property {Record<string, unknown>=} fixed values of the same object that have no field
 * @property {boolean=} offersNull true if an optional field that may be null has a switch for that
 * @property {boolean=} isBuiltIn true if Arsenal defines the field, and not the program
 */

const DEPTH_MAX = 12; // deeper parts are typed as JSON
const SEGMENTS_MAX = 3; // this many short options are buttons, more are a list
const PICKS_MAX = 24;
let made = 0;

/** @param {Schema} schema @param {Schema} root @param {boolean} isRequired @param {string} name @returns {Field} */
export const field = (schema, root, isRequired = false, name = "") =>
  make(schema, { root, name, isRequired, depth: 0 });

/**
 * The fields of an object, the required ones first.
 * @param {Schema} schema @param {Schema} root @param {Record<string, unknown>} fixed values that have no field
 * @param {Pick<Place, "offersNull" | "isBuiltIn">} options @returns {Field}
 */
export const fields = (schema, root, fixed = {}, options = {}) =>
  object(resolve(schema, root), { root, name: "", isRequired: true, depth: 0, fixed, ...options });

/** @param {Schema} given @param {Place} place @returns {Field} */
function make(given, place) {
  const schema = resolve(given, place.root);
  const shape = shapeOf(schema, place.root);
  if (schema["x-arsenal-upload"]) return files(place, false);
  if (shape.kind === "list" && resolve(shape.items, place.root)["x-arsenal-upload"]) return files(place, true);
  if (schema["x-arsenal-secret"]) return secret(schema, place, shape);
  if (place.depth > DEPTH_MAX) return free(schema, place);
  const inner = { ...place, depth: place.depth + 1 };
  switch (shape.kind) {
    case "constant":
      return constant(shape.value);
    case "choice":
      return choice(shape.options, schema, place);
    case "variant":
      return place.isRequired
        ? variant(shape.variants, inner)
        : optional(place, () => variant(shape.variants, { ...inner, isRequired: true }));
    case "object":
      return place.isRequired
        ? object(schema, inner)
        : optional(place, () => object(schema, { ...inner, isRequired: true }));
    case "list":
      return list(shape.items, schema, inner);
    case "tuple":
      return place.isRequired
        ? tuple(shape.items, inner)
        : optional(place, () => tuple(shape.items, { ...inner, isRequired: true }));
    case "text":
      return line(schema, place);
    case "integer":
    case "number": {
      const unit = durationUnitOf(place, schema);
      return unit ? duration(schema, place, unit) : line(schema, place, shape.kind);
    }
    default:
      return place.decidedBy ? dependent(schema, inner) : free(schema, place);
  }
}

/** A tuple, as an object with the fields 1, 2, … @param {readonly Schema[]} items @param {Place} place */
const tuple = (items, place) =>
  object(
    {
      properties: Object.fromEntries(items.map((item, i) => [String(i + 1), item])),
      required: items.map((_, i) => String(i + 1)),
    },
    place,
    (value) => items.map((_, i) => value[i + 1] ?? null), // an empty part must not move the others
    (step) => String(Number(step) + 1),
  );

/** @param {unknown} value @returns {Field} */
const constant = (value) => ({ view: null, value: () => value, fill: () => {}, blame: () => false, forgive: () => {} });

/** @param {readonly Option[]} options @param {Schema} schema @param {Place} place @returns {Field} */
function choice(options, schema, place) {
  const wrong = complaint(place.id);
  const first = place.isRequired && options.length === 1 ? 0 : -1;
  const chosen = cell(first);
  /** A value from a link that is no option. It is kept, so that the server reports it. */
  const other = cell(/** @type {Option | undefined} */ (undefined));
  const usual = options.find(({ value }) => value === schema.default);
  const set = (/** @type {number} */ i) => {
    chosen.value = i;
    other.value = undefined;
    wrong.forgive();
  };
  const { id, label, about } = told(place);
  const isShort = options.length <= SEGMENTS_MAX && options.map(({ text }) => text).join("").length <= 26;
  const view = isShort
    ? html`
      <span class="segments" role="group" id=${id} aria-label=${label} aria-labelledby=${id && `${id}-name`} aria-describedby=${about}>${options.map(
        (option, i) => html`
        <button type="button" title=${option.hint || null} data-usual=${option === usual} aria-pressed=${() => String(chosen.value === i)} @click=${() => set(chosen.peek() === i && !place.isRequired ? -1 : i)}>${option.text}</button>`,
      )}${() => other.value && html`<button type="button" aria-pressed="true" @click=${() => set(first)}>${other.value.text}</button>`}</span>`
    : html`
      <select id=${id} aria-label=${label} aria-describedby=${about} aria-invalid=${() => Boolean(wrong.text.value) && "true"} @change=${(/** @type {any} */ event) => set(Number(event.target.value))}>
        <option value="-1" .selected=${() => chosen.value === -1}>${usual ? `${usual.text} (default)` : place.isRequired ? "select …" : "any"}</option>
        ${options.map(({ text, hint }, i) => html`<option value=${String(i)} title=${hint || null} .selected=${() => chosen.value === i}>${text}</option>`)}
        ${() => other.value && html`<option value="-1" selected>${other.value.text}</option>`}
      </select>`;
  const meaning = () => {
    const hint = options[chosen.value]?.hint;
    return hint && html`<p class="meaning">${prose(hint)}</p>`;
  };
  return {
    ...wrong,
    isGroup: isShort,
    value: () => (other.value ?? options[chosen.value])?.value,
    fill: (value) => {
      const i = options.findIndex((option) => textOf(option.value) === textOf(value));
      set(value === undefined ? first : i);
      if (i < 0 && value !== undefined && value !== null) other.value = { value, text: textOf(value), hint: "" };
    },
    view: [view, html`${meaning}`, wrong.view],
  };
}

const KIND_HINTS = { integer: "A whole number", number: "A number", text: "Text" };

/**
 * An input for text or a number. Known values are offered.
 * @param {Schema} schema @param {Place} place @param {"integer" | "number"=} kind @returns {Field}
 */
function line(schema, place, kind) {
  const wrong = complaint(place.id);
  const text = cell("");
  const source = kind || schema.writeOnly ? undefined : sourceOf(schema, place.name);
  const listId = source ? `offers-${made++}` : null;
  const isOpen = cell(false); // values are requested when the input gets the focus
  const { id, label, about } = told(place);
  // An input without an id has no visible label, so it says what it takes.
  const hint = schema.default ?? schema.examples?.[0] ?? (place.id ? "" : KIND_HINTS[kind ?? "text"]);
  const isEmptyAllowed = !kind && place.isRequired && !place.id && !schema.minLength;
  const input = (/** @type {any} */ event) => {
    text.value = event.target.value;
    wrong.forgive();
  };
  const isLong = !kind && !source && (schema.maxLength ?? 0) >= 1000;
  const view = isLong
    ? html`<textarea rows="3" id=${id} aria-label=${label} aria-describedby=${about} aria-invalid=${() => Boolean(wrong.text.value) && "true"} .value=${() => text.value} @input=${input}></textarea>`
    : html`
      <input type=${schema.writeOnly || schema.format === "password" ? "password" : "text"} inputmode=${kind === "integer" ? "numeric" : kind ? "decimal" : null} data-number=${Boolean(kind)}
        id=${id} aria-label=${label} aria-describedby=${about} aria-required=${place.isRequired && "true"} aria-invalid=${() => Boolean(wrong.text.value) && "true"}
        placeholder=${hint === "" ? null : String(hint)} spellcheck="false" autocomplete="off" autocapitalize="off" list=${listId}
        .value=${() => text.value} @focus=${() => (isOpen.value = true)} @input=${input}>`;
  const offers = source
    ? html`<datalist id=${listId}>${() => (isOpen.value ? offersOf(source).value.map(({ value, hint }) => html`<option value=${value}>${hint}</option>`) : null)}</datalist>`
    : null;
  return {
    ...wrong,
    // For a missing number, the server would list the limits of its type.
    blame: (path, message) =>
      wrong.blame(path, kind && place.isRequired && text.peek() === "" ? "is required" : message),
    value: () => {
      if (text.value !== "") return kind ? numberOf(text.value) : text.value;
      return schema.isNullable && place.isRequired ? null : isEmptyAllowed ? "" : undefined;
    },
    fill: (value) => {
      text.value = value === undefined || value === null ? "" : textOf(value);
      wrong.forgive();
    },
    view: [view, offers, wrong.view],
  };
}

/**
 * An input for a number that is typed as a duration, such as `30s`.
 * @param {Schema} schema @param {Place} place @param {string} unit that of the number @returns {Field}
 */
function duration(schema, place, unit) {
  const write = (/** @type {unknown} */ amount) => (typeof amount === "number" ? durationText(amount, unit) : amount);
  const textSchema = {
    isNullable: schema.isNullable,
    minLength: 1,
    default: write(schema.default ?? schema.examples?.[0]),
  };
  const inner = line(textSchema, place);
  const value = () => {
    const text = inner.value();
    return typeof text === "string" ? amountOf(text, unit) : text;
  };
  const fill = (/** @type {unknown} */ amount) => inner.fill(write(amount));
  /** Adds the unit to a bare number, so that the reader sees how it is understood. */
  const complete = () => {
    if (/^\s*[\d.]+\s*$/.test(String(inner.value()))) fill(value());
  };
  return {
    ...inner,
    value,
    fill,
    blame: (path, message) => inner.blame(path, durationFault(untracked(value), unit, schema) ?? message),
    view: html`<div class="typed-duration" @change=${complete}>${inner.view}</div>`,
  };
}

/**
 * One masked input for a secret. What is not a text is typed as JSON.
 * @param {Schema} schema @param {Place} place @param {import("./shapes.js").Shape} shape @returns {Field}
 */
function secret({ isNullable }, place, { kind }) {
  const inner = line({ writeOnly: true, isNullable }, place);
  const value = () => {
    const text = inner.value();
    try {
      return kind === "text" || typeof text !== "string" ? text : parseExactly(text);
    } catch {
      return text; // the server reports the error
    }
  };
  return { ...inner, value: () => guarded(value()) };
}

/** An input for any value, typed as JSON. @param {Schema} schema @param {Place} place @returns {Field} */
function free(schema, place) {
  const wrong = complaint(place.id);
  const text = cell("");
  const { id, label, about } = told(place);
  const isStructure = () => /^\s*[[{"]/.test(text.value);
  const value = () => {
    if (text.value.trim() === "") return place.isRequired && schema.isNullable ? null : undefined;
    try {
      return parseExactly(text.value);
    } catch {
      return text.value; // a plain word is a text; the server reports any other error
    }
  };
  const check = () => {
    if (isStructure() && typeof value() === "string" && !text.value.trim().startsWith('"'))
      wrong.blame([], "This is not valid JSON.");
  };
  return {
    ...wrong,
    value,
    fill: (next) => {
      text.value = next === undefined ? "" : JSON.stringify(next, null, typeof next === "object" ? 1 : 0);
      wrong.forgive();
    },
    view: [
      html`<textarea rows="2" class="code" id=${id} aria-label=${label} aria-describedby=${about} aria-invalid=${() => Boolean(wrong.text.value) && "true"} placeholder=${schema.type === "object" ? "{ } as JSON" : "JSON"} spellcheck="false"
        .value=${() => text.value} @change=${check} @input=${(/** @type {any} */ event) => {
          text.value = event.target.value;
          wrong.forgive();
        }}></textarea>`,
      wrong.view,
    ],
  };
}

/** An optional part, added and removed as a whole. @param {Place} place @param {() => Field} build @returns {Field} */
function optional(place, build) {
  const wrong = complaint(place.id);
  const inner = cell(/** @type {Field | undefined} */ (undefined));
  return {
    isLarge: true,
    isGroup: true,
    value: () => inner.value?.value(),
    fill: (value) => {
      inner.value = value === undefined || value === null ? undefined : untracked(build);
      inner.peek()?.fill(value);
    },
    blame: (path, message) => inner.peek()?.blame(path, message) || wrong.blame(path, message),
    forgive: () => {
      wrong.forgive();
      inner.peek()?.forgive();
    },
    view: [
      html`${() => {
        const innerField = inner.value;
        return innerField
          ? html`<div class="part">${innerField.view}<button class="plain remove" type="button" aria-label=${`Remove ${wordsOf(place.name)}`} title="Remove" @click=${() => (inner.value = undefined)}>×</button></div>`
          : html`<button type="button" class="add" @click=${() => (inner.value = untracked(build))}>Add ${wordsOf(place.name)}</button>`;
      }}`,
      wrong.view,
    ],
  };
}

/** The singular of a name: `child` for `children`. @param {string} name */
const one = (name) =>
  name === "children"
    ? "child"
    : name
        .replace(/ies$/, "y")
        .replace(/(ss|x|ch|sh)es$/, "$1")
        .replace(/(?<!s)s$/, "") || "value";

/** @param {Schema} items @param {Schema} schema @param {Place} place @returns {Field} */
function list(items, schema, place) {
  const item = resolve(items, place.root);
  const shape = shapeOf(item, place.root);
  if (shape.kind === "choice" && shape.options.every(({ value }) => typeof value === "string"))
    return picks(() => shape.options.map(({ text, hint }) => ({ value: text, hint })), schema, place, false);
  const source = shape.kind === "text" ? sourceOf(item, one(place.name)) : undefined;
  if (source) return picks(() => offersOf(source).value, schema, place, true);
  return rows(schema, place, (name) =>
    make(items, {
      ...place,
      id: undefined,
      name,
      isRequired: true,
      isRow: true,
      sibling: undefined,
      decidedBy: undefined,
    }),
  );
}

/**
 * A selection of known values. Others can be typed.
 * @param {() => readonly { value: string, hint: string }[]} known @param {Schema} schema @param {Place} place @param {boolean} isOpen @returns {Field}
 */
function picks(known, schema, place, isOpen) {
  const wrong = complaint(place.id);
  const chosen = cell(/** @type {string[]} */ ([]));
  const typed = cell("");
  const listId = `offers-${made++}`;
  const set = (/** @type {string[]} */ next) => {
    chosen.value = next;
    wrong.forgive();
  };
  const turn = (/** @type {string} */ value) =>
    set(chosen.peek().includes(value) ? chosen.peek().filter((each) => each !== value) : [...chosen.peek(), value]);
  const shown = () => {
    const offers = known().slice(0, PICKS_MAX);
    const others = chosen.value.filter((value) => !offers.some((offer) => offer.value === value));
    return [...offers, ...others.map((value) => ({ value, hint: "" }))];
  };
  const add = () => {
    const values = typed
      .peek()
      .split(/[\s,]+/)
      .filter((value) => value && !chosen.peek().includes(value));
    if (values.length > 0) set([...chosen.peek(), ...values]);
    typed.value = "";
  };
  const isMore = () =>
    isOpen &&
    (known().length === 0 || known().length > PICKS_MAX || !schema.maxItems || chosen.value.length < schema.maxItems);
  return {
    isGroup: true,
    blame: (path, message) =>
      wrong.blame(path.length > 0 ? [chosen.peek()[Number(path[0])] ?? path[0] ?? ""] : [], message),
    forgive: wrong.forgive,
    value: () =>
      typed.value.trim()
        ? [...chosen.value, typed.value.trim()]
        : chosen.value.length > 0
          ? chosen.value
          : place.isRequired && !schema.minItems
            ? []
            : undefined,
    fill: (value) => set([value ?? []].flat().map(textOf)),
    view: [
      html`
        <div class="picks">
          ${each(
            shown,
            ({ value }) => value,
            (offer) => {
              const { value, hint } = offer.peek();
              return html`<button type="button" title=${hint || null} aria-pressed=${() => String(chosen.value.includes(value))} @click=${() => turn(value)}><bdi>${value}</bdi></button>`;
            },
          )}
          ${
            isOpen
              ? html`<input hidden=${() => !isMore()} size="8" aria-label=${`Another ${wordsOf(one(place.name))}`} placeholder="another" spellcheck="false" autocomplete="off" list=${listId} .value=${() => typed.value}
                @input=${(/** @type {any} */ event) => (typed.value = event.target.value)} @change=${add} @keydown=${(
                  /** @type {KeyboardEvent} */ event,
                ) => {
                  if (event.key !== "Enter" || !typed.peek()) return;
                  event.preventDefault();
                  add();
                }}><datalist id=${listId}>${() => (known().length > PICKS_MAX ? known().map(({ value, hint }) => html`<option value=${value}>${hint}</option>`) : null)}</datalist>`
              : null
          }
        </div>`,
      wrong.view,
    ],
  };
}

/** @param {Schema} schema @param {Place} place @param {(name: string) => Field} build @returns {Field} */
function rows(schema, place, build) {
  const wrong = complaint(place.id);
  const items = cell(/** @type {{ id: number, field: Field }[]} */ ([]));
  const add = (/** @type {unknown} */ value = undefined) => {
    const field = untracked(() => build(one(place.name)));
    if (value !== undefined) field.fill(value);
    items.value = [...items.peek(), { id: made++, field }];
  };
  const least = place.isRequired && place.depth < DEPTH_MAX / 2 ? Math.min(schema.minItems ?? 0, 3) : 0;
  const begin = () => {
    items.value = [];
    for (let i = 0; i < least; i++) add();
  };
  begin();
  return {
    isLarge: true,
    isGroup: true,
    value: () =>
      items.value.length > 0 || place.isRequired ? items.value.map((item) => item.field.value() ?? null) : undefined,
    fill: (value) => {
      if (value === undefined) return begin();
      items.value = [];
      for (const each of [value ?? []].flat()) add(each);
    },
    blame: ([first, ...rest], message) =>
      items.peek()[Number(first)]?.field.blame(rest, message) || wrong.blame([], message),
    forgive: () => {
      wrong.forgive();
      for (const { field } of items.peek()) field.forgive();
    },
    view: [
      html`
        <div class="rows">
          ${each(
            () => items.value,
            ({ id }) => id,
            (item) => html`
            <div class="row"><div>${item.peek().field.view}</div><button class="plain remove" type="button" aria-label=${`Remove this ${wordsOf(one(place.name))}`} title="Remove" @click=${() => (items.value = items.peek().filter(({ id }) => id !== item.peek().id))}>×</button></div>`,
          )}
          <button type="button" class="add" hidden=${() => items.value.length >= (schema.maxItems ?? Infinity)} @click=${() => add()}>Add ${wordsOf(one(place.name))}</button>
        </div>`,
      wrong.view,
    ],
  };
}

/**
 * A map: the user chooses the names, and each has a value.
 * @param {Schema} values @param {Place} place @returns {Field}
 */
function map(values, place) {
  const pair = {
    type: "object",
    properties: { name: { type: "string", minLength: 1 }, value: values },
    required: ["name", "value"],
  };
  const inner = rows({}, { ...place, name: "entries" }, () =>
    make(pair, { ...place, id: undefined, name: "entry", isRequired: true }),
  );
  const entries = () => /** @type {{ name?: string, value?: unknown }[]} */ (inner.value() ?? []);
  const empty = shapeOf(resolve(values, place.root), place.root).kind === "text" ? "" : null;
  return {
    ...inner,
    value: () => {
      const given = entries().filter(({ name }) => name);
      return given.length > 0 || place.isRequired
        ? Object.fromEntries(given.map(({ name, value }) => [name, value ?? empty]))
        : undefined;
    },
    fill: (value) => inner.fill(Object.entries(value ?? {}).map(([name, each]) => ({ name, value: each }))),
    blame: ([name, ...rest], message) =>
      inner.blame(
        name === undefined ? [] : [String(entries().findIndex((entry) => entry.name === name)), "value", ...rest],
        message,
      ),
  };
}

/**
 * One of several variants, such as the messages of an actor.
 * @param {readonly Schema[]} variants @param {Place} place @returns {Field}
 */
function variant(variants, place) {
  const wrong = complaint(place.id);
  const first = place.depth <= 2 ? 0 : -1; // deeper variants may be recursive
  const chosen = cell(first);
  /** @type {Map<number, Field>} */
  const known = new Map();
  const opened = cell(/** @type {number[]} */ ([]));
  const at = (/** @type {number} */ i) => {
    const schema = variants[i];
    if (!schema) return undefined;
    const variantField = known.get(i) ?? untracked(() => named(schema, { ...place, id: undefined, isRequired: true }));
    if (!known.has(i)) {
      known.set(i, variantField);
      opened.value = [...opened.peek(), i];
    }
    return variantField;
  };
  const set = (/** @type {number} */ i) => {
    at(i);
    chosen.value = i;
    wrong.forgive();
  };
  at(chosen.peek());
  const { id, label, about } = told(place);
  return {
    isLarge: true,
    isGroup: true,
    value: () => known.get(chosen.value)?.value(),
    fill: (value) => {
      set(value === undefined ? first : variants.findIndex((each) => fits(each, place.root, value)));
      known.get(chosen.peek())?.fill(value);
    },
    blame: (path, message) => known.get(chosen.peek())?.blame(path, message) || wrong.blame(path, message),
    forgive: () => {
      wrong.forgive();
      known.get(chosen.peek())?.forgive();
    },
    view: [
      html`
        <div class="variant">
          <select id=${id} aria-label=${label && `Which ${label === "value" ? "form" : label}`} aria-labelledby=${id && `${id}-name`} aria-describedby=${about} @change=${(/** @type {any} */ event) => set(Number(event.target.value))}>
            <option value="-1" hidden=${() => first >= 0 && chosen.value >= 0} .selected=${() => chosen.value === -1}>select …</option>
            ${variants.map((each, i) => html`<option value=${String(i)} .selected=${() => chosen.value === i}>${titleOf(each, place.root, i)}</option>`)}
          </select>
          ${() => {
            const text = brief(variants[chosen.value]?.description);
            return text ? html`<p class="note">${prose(text)}</p>` : null;
          }}
          ${each(
            () => opened.value,
            (i) => i,
            (i) => html`<div hidden=${() => chosen.value !== i.peek()}>${known.get(i.peek())?.view}</div>`,
          )}
        </div>`,
      wrong.view,
    ],
  };
}

/**
 * A variant like `{"add": 5}` has the title `add` already, so only the 5 needs an input.
 * @param {Schema} schema resolved @param {Place} place @returns {Field}
 */
function named(schema, place) {
  const name = onlyField(schema);
  if (!name) return make(schema, place);
  const inner = make(schema.properties[name], { ...place, name });
  return {
    ...inner,
    value: () => ({ [name]: inner.value() ?? null }), // if empty, the server reports what is missing
    fill: (value) => inner.fill(value?.[name]),
    blame: (path, message) => inner.blame(path[0] === name ? path.slice(1) : path, message),
  };
}

/**
 * @param {Schema} schema resolved @param {Place} place
 * @param {(value: Record<string, unknown>) => unknown} pack @param {(step: string) => string} unpack
 * @returns {Field}
 */
function object(schema, place, pack = (value) => value, unpack = (step) => step) {
  const wrong = complaint(place.id);
  const names = Object.keys(schema.properties ?? {});
  /** @type {Map<string, Field>} */
  const known = new Map();
  const sibling = (/** @type {string} */ name) => (known.has(name) ? known.get(name)?.value() : place.fixed?.[name]);
  const isLate = (/** @type {string} */ name) => Number(Boolean(decidedBy(name, names))); // reads that field
  const all = names
    .toSorted((one, other) => isLate(one) - isLate(other))
    .map((name) => {
      const property = resolve(schema.properties[name], place.root);
      const isRequired = schema.required?.includes(name) ?? false;
      const id = `field-${made++}`;
      const by = decidedBy(name, names);
      const { root, depth, offersNull, isBuiltIn } = place;
      const propertyPlace = { root, name, isRequired, id, depth, sibling, offersNull, isBuiltIn, decidedBy: by };
      const input = make(property, propertyPlace);
      const propertyField = offersNull && property.isNullable && !isRequired ? withNull(input, propertyPlace) : input;
      known.set(name, propertyField);
      const label = labelOf(propertyPlace, property);
      return { name, label, isRequired, id, about: aboutOf(propertyPlace, property), field: propertyField };
    });
  const rank = (/** @type {typeof all[number]} */ { isRequired, field }) =>
    (isRequired ? 0 : 2) + (field.isLarge ? 1 : 0);
  const seen = all.filter(({ field }) => field.view !== null).toSorted((one, other) => rank(one) - rank(other));
  const isMinor = (/** @type {typeof all[number]} */ { isRequired, field }) =>
    !isRequired && Boolean(field.isLarge || field.isGroup);
  const minor = place.isRow && !seen.every(isMinor) ? seen.filter(isMinor) : [];
  const folded = minor.length > 1 ? fold(minor, html`<div class="fields">${minor.map(labelled)}</div>`) : undefined;
  const shape = shapeOf({ ...schema, oneOf: undefined, anyOf: undefined }, place.root);
  const others =
    shape.kind === "object" && shape.others
      ? map(shape.others, { ...place, isRequired: true, depth: place.depth + 1 })
      : undefined;
  return {
    isLarge: true,
    isGroup: true,
    value: () => {
      const given = all.map(({ name, field }) => [name, field.value()]).filter(([, value]) => value !== undefined);
      return pack({ .../** @type {object} */ (others?.value() ?? {}), ...Object.fromEntries(given) });
    },
    fill: (value) => {
      for (const { name, field } of all) field.fill(Array.isArray(value) ? value[Number(name) - 1] : value?.[name]);
      folded?.look();
      others?.fill(Object.fromEntries(Object.entries(value ?? {}).filter(([name]) => !known.has(name))));
    },
    blame: ([first, ...rest], message) => {
      if (first === undefined) return wrong.blame([], message);
      folded?.show(unpack(first));
      return known.get(unpack(first))?.blame(rest, message) || others?.blame([first, ...rest], message) || false;
    },
    forgive: () => {
      wrong.forgive();
      for (const { field } of all) field.forgive();
      others?.forgive();
    },
    view: [
      all.length > 0 || !others
        ? html`<div class="fields">${seen.filter((each) => !folded || !minor.includes(each)).map(labelled)}${folded?.view}</div>`
        : null,
      others?.view,
      wrong.view,
    ],
  };
}

/**
 * A field with its label and its description. The name in the JSON is added if the label is not that name; only the
 * reference of the API displays it.
 * @param {{ name: string, label: string, isRequired: boolean, id: string, about: ReturnType<typeof aboutOf>, field: Field }} given
 */
function labelled({ name, label, isRequired, id, about: { sentence, limits }, field }) {
  const jsonName = label.toLowerCase() === name.toLowerCase() ? null : html`<code class="json-name">${name}</code>`;
  return html`
    <div class="field" data-name=${name} data-needed=${isRequired} role=${field.isGroup ? "group" : null} aria-labelledby=${field.isGroup ? `${id}-name` : null}>
      ${field.isGroup ? html`<span class="name" id=${`${id}-name`}>${label}</span>` : html`<label class="name" for=${id} id=${`${id}-name`}>${label}</label>`}
      <div>${field.view}<p class="about" id=${`${id}-about`}>${jsonName}${isRequired ? html`<em>Required. </em>` : null}${prose(sentence)}${limits ? [" ", html`<span>${limits}</span>`] : null}</p></div>
    </div>`;
}

/**
 * A field whose schema depends on another field, such as the arguments of the selected blueprint.
 * @param {Schema} schema @param {Place} given @returns {Field}
 */
function dependent(schema, given) {
  const place = { ...given, id: undefined }; // the label names the group, so the input in it needs a name of its own
  const inner = cell(free(schema, place));
  const by = place.decidedBy ?? "";
  let isTyped = true;
  effect(() => {
    const value = place.sibling?.(by);
    const id = place.sibling?.("id");
    const stop = new AbortController();
    onEnd(() => stop.abort());
    const timer = setTimeout(async () => {
      const isGiven = typeof value === "string" && value !== "";
      const next = isGiven ? await schemaFor(place.name, by, value, id, stop.signal).catch(() => undefined) : undefined;
      if (stop.signal.aborted || (!next && isTyped)) return;
      const old = withoutSecrets(inner.peek().value); // the next form may not mask them
      const isKept = isTyped || !next || fits(resolve(next, next), next, old); // values of another form may not fit
      isTyped = !next;
      const made = untracked(() =>
        next
          ? make(next, { ...place, root: next, isRequired: true, isBuiltIn: false, decidedBy: undefined })
          : free(schema, place),
      );
      if (old !== undefined && old !== HIDDEN && isKept) made.fill(old);
      inner.value = made;
    }, 200);
    onEnd(() => clearTimeout(timer));
  });
  return {
    isLarge: true,
    isGroup: true,
    value: () => {
      const value = inner.value.value();
      const isEmpty = typeof value === "object" && value !== null && Object.keys(value).length === 0;
      // Without the schema, any field may be a secret.
      if (isTyped && textOf(value).includes(":")) return guarded(value);
      return isEmpty && !place.isRequired ? undefined : value;
    },
    fill: (value) => inner.peek().fill(value),
    blame: (path, message) => inner.peek().blame(path, message),
    forgive: () => inner.peek().forgive(),
    view: html`<div class="dependent">${() => inner.value.view}</div>`,
  };
}
