/**
 * Loads the operations and types of a program. The list of operations has no schemas, and each operation has a small
 * document of its own, so that both load quickly in a large program too.
 */
import { cell } from "../view.js";

/**
 * @typedef {{ name: string, method: string, path: string, aliases: string[], summary: string, is_own: boolean, is_stream: boolean,
 *   is_long: boolean, is_deprecated: boolean, nodes?: string[] }} Row an entry of the list; `nodes` names the nodes that have the operation, if the answering node lacks it
 * @typedef {{ title: string, version: string, command: string, has_cluster: boolean, has_swagger: boolean, operations: Row[],
 *   is_for_outsiders?: boolean, schemes?: Record<string, any>, info?: Record<string, any> | null }} Index `info` is the head of the document, if the program has a public or a head
 * @typedef {{ operation: import("../routes.js").Operation, root: any }} Described an operation, and the document that its references point into
 * @typedef {ReturnType<typeof catalogueOf>} Catalogue
 */

/** @typedef {(request: import("../http.js").Request) => Promise<{ data: any }>} Send */

const INDEX_PATH = "/docs/index.json";

/**
 * Creates a catalogue that loads its documents on demand, and caches them.
 * @param {Send} send
 * @param {Send} sendQuietly never asks the reader for a token
 */
export function catalogueOf(send, sendQuietly = send) {
  const index = cell(/** @type {Index | undefined} */ (undefined));
  /** The whole OpenAPI document. It may have megabytes, and is loaded only for its types. */
  const whole = cell(/** @type {any} */ (undefined));
  /** The pending or finished request for each path. @type {Map<string, Promise<any>>} */
  const requests = new Map();
  /** The document of the operation that was opened last. @type {any} */
  let lastOpened;

  /** Requests a document once. After a failure, the next call tries again. @param {string} path */
  const fetchOnce = (path) => {
    const pending = requests.get(path) ?? send({ method: "GET", path }).then(({ data }) => data);
    requests.set(path, pending);
    pending.catch(() => requests.delete(path));
    return pending;
  };
  const documentOf = (/** @type {string} */ name) => fetchOnce(`/docs/operations/${encodeURIComponent(name)}`);
  const loadWhole = async () => {
    const root = await fetchOnce("/openapi.json");
    // yields to the browser after the long parse
    await new Promise((resolve) => setTimeout(resolve));
    whole.value = root;
    return root;
  };

  return {
    index,
    whole,
    loadWhole,
    /** Loads the list of operations into `index`. @returns {Promise<Index>} */
    load: async () => {
      const loaded = await fetchOnce(INDEX_PATH);
      index.value = loaded;
      return loaded;
    },
    /** Reads the list again. If the list has changed, all other cached documents are dropped. */
    async refresh() {
      const { data } = await sendQuietly({ method: "GET", path: INDEX_PATH });
      if (!data.operations || JSON.stringify(data) === JSON.stringify(index.peek())) return;
      requests.clear();
      requests.set(INDEX_PATH, Promise.resolve(data));
      lastOpened = undefined;
      index.value = data;
    },
    /** Loads an operation that is likely to be opened next. @param {string} name */
    prepare: (name) => void documentOf(name),
    /**
     * Returns the description of an operation.
     * @param {string} name
     * @returns {Promise<Described | undefined>}
     */
    async operation(name) {
      const root = await documentOf(name);
      lastOpened = root;
      // the first page of the dashboard needs only the list
      const { operationsOf } = await import("../routes.js");
      const [operation] = operationsOf(root);
      if (!operation) return undefined;
      // The paths of the other operations are needed to build a request that matches no other route.
      const sameMethod = index.peek()?.operations.filter(({ method }) => method === operation.method) ?? [];
      const others = sameMethod.flatMap(({ path, aliases }) => [path, ...aliases]);
      return { operation: { ...operation, others }, root };
    },
    /**
     * Returns a document that defines this type, or `undefined` if the program has no such type.
     * @param {string} name
     */
    async type(name) {
      const definesType = (/** @type {any} */ root) => Object.hasOwn(root?.components?.schemas ?? {}, name);
      const root = definesType(lastOpened) ? lastOpened : await loadWhole();
      return definesType(root) ? root : undefined;
    },
  };
}
