/** Saves a profile as a file, and opens a saved profile. */
import { call, Problem, withQuery } from "../api.js";
import { importField } from "../importing.js";
import { trouble } from "../parts.js";
import { link } from "../place.js";
import { save } from "../sandbox/files.js";
import { cell, html } from "../view.js";

const IMPORTS_PATH = "/api/v1/cluster/profile-imports";

/** Wraps an error in a `Problem`, unless the error already is one. @param {unknown} error */
const asProblem = (error) => (error instanceof Problem ? error : new Problem({ detail: String(error) }));

/**
 * Renders the buttons that save a profile in each format.
 * @param {string} path of the profile
 * @param {() => Record<string, unknown>} selection
 * @param {() => import("./tree.js").Profile | undefined} profile
 */
export function downloads(path, selection, profile) {
  const problem = cell(/** @type {Problem | undefined} */ (undefined));
  /** @param {string} format */
  const download = async (format) => {
    try {
      // Only a flame graph can show a baseline.
      const parameters = format === "svg" ? selection() : { of_node: selection().of_node };
      const { data } = await call({ method: "GET", path: withQuery(`${path}/export`, { format, ...parameters }) });
      const content = data.text ?? Uint8Array.from(atob(data.base64), (character) => character.charCodeAt(0));
      save(data.name, content, data.media_type);
      problem.value = undefined;
    } catch (error) {
      problem.value = asProblem(error);
    }
  };
  const saveAsJson = () => {
    const { kind, id } = profile()?.summary ?? {};
    save(`${kind}-${id}.json`, JSON.stringify(profile()), "application/json");
  };
  return html`
    <span class="exports" hidden=${() => !profile()?.stacks.length}><span class="note">Save as</span>
      <button @click=${() => download("svg")}>SVG</button><button @click=${() => download("pprof")}>pprof</button><button @click=${() => download("folded")}>Folded</button>
      <button title="You can open this file here again, for example after a restart" @click=${saveAsJson}>JSON</button>
      ${() => (problem.value ? trouble(problem.value) : null)}</span>`;
}

/** Renders the field that imports a saved profile, and then opens the profile. @param {() => void} reloadList */
export function opening(reloadList) {
  /**
   * Builds the body of an import. The file name is the default title, because the import would otherwise look like its
   * original in the list.
   * @param {any} json
   * @param {string} fileName
   */
  const bodyOf = (json, fileName) => {
    if (!json?.summary?.kind) return undefined;
    const title = json.summary.title ?? fileName;
    return { ...json, summary: { ...json.summary, title } };
  };
  const expected = "a profile that was saved as JSON";
  return importField({ label: "Open a profile saved as JSON", path: IMPORTS_PATH, expected, body: bodyOf }, (id) => {
    reloadList();
    location.hash = link("profiles", { profile: id });
  });
}
