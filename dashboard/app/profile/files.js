/** Saves a profile as a file, and opens one that was saved. */
import { call, Problem, withQuery } from "../api.js";
import { refusedNote, trouble } from "../parts.js";
import { link } from "../place.js";
import { save } from "../sandbox/files.js";
import { refusal } from "../session.js";
import { cell, html } from "../view.js";

const IMPORTS = "/api/v1/cluster/profile-imports";

/** @param {unknown} error */
const asProblem = (error) => (error instanceof Problem ? error : new Problem({ detail: String(error) }));

/** @param {string} path of the profile @param {() => Record<string, unknown>} sides @param {() => import("./tree.js").Profile | undefined} profile */
export function downloads(path, sides, profile) {
  const problem = cell(/** @type {Problem | undefined} */ (undefined));
  /** @param {string} format */
  const download = async (format) => {
    try {
      const { data } = await call({ method: "GET", path: withQuery(`${path}/export`, { format, ...sides() }) });
      const content = data.text ?? Uint8Array.from(atob(data.base64), (letter) => letter.charCodeAt(0));
      save(data.name, content, data.media_type);
      problem.value = undefined;
    } catch (error) {
      problem.value = asProblem(error);
    }
  };
  const whole = () => {
    const { kind, id } = profile()?.summary ?? {};
    save(`${kind}-${id}.json`, JSON.stringify(profile()), "application/json");
  };
  return html`
    <span class="exports" hidden=${() => !profile()}><span class="note">Save as</span>
      <button @click=${() => download("svg")}>SVG</button><button @click=${() => download("pprof")}>pprof</button><button @click=${() => download("folded")}>Folded</button>
      <button title="To open it again, for example after a restart" @click=${whole}>JSON</button>
      ${() => (problem.value ? trouble(problem.value) : null)}</span>`;
}

/** @param {() => void} again reads the list of profiles again */
export function opening(again) {
  const said = cell(/** @type {unknown} */ (null));
  /** @param {{ target: HTMLInputElement }} event */
  const open = async ({ target }) => {
    const [file] = target.files ?? [];
    const refused = refusal("operate", IMPORTS);
    said.value = refused ? refusedNote(refused) : null;
    try {
      if (!file || refused) return;
      const body = JSON.parse(await file.text());
      if (!body?.summary?.kind) throw new SyntaxError("no summary");
      // In the list, it would look like its original.
      body.summary.title ??= file.name;
      const { data } = await call({ method: "POST", path: IMPORTS, body });
      again();
      location.hash = link("profiles", { profile: data.id });
    } catch (error) {
      said.value =
        error instanceof SyntaxError
          ? html`<p class="wrong" role="alert"><bdi>${file?.name}</bdi> is not a profile that was saved as JSON.</p>`
          : trouble(asProblem(error));
    } finally {
      target.value = "";
    }
  };
  return html`<label class="opening note">Open a profile saved as JSON <input type="file" accept=".json" @change=${open}></label>${() => said.value}`;
}
