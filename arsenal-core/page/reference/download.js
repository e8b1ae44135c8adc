/** Reads an answer that is a file, and offers it for saving. The page never shows or opens its content. */
import { Problem } from "../http.js";
import { html, onEnd } from "../view.js";
import { size } from "./columns.js";

/** The size of the largest file that the page takes, since the browser holds it until the reader saves it. */
const DOWNLOAD_BYTES_MAX = 2 ** 30;
/** A browser only saves this type. The address of a blob has the origin of the page, so HTML or SVG could act as the page. */
const HARMLESS_TYPE = "application/octet-stream";

/**
 * Reads the body of a response as a file.
 * @param {Response} response
 * @param {(bytes: number) => void} onProgress
 */
export async function readFile(response, onProgress) {
  let received = 0;
  const isTooLarge = () => Math.max(received, Number(response.headers.get("Content-Length"))) > DOWNLOAD_BYTES_MAX;
  const counter = new TransformStream({
    transform(chunk, controller) {
      received += chunk.byteLength;
      if (isTooLarge()) return controller.error();
      onProgress(received);
      controller.enqueue(chunk);
    },
  });
  const content = await new Response(response.body?.pipeThrough(counter)).blob().catch(() => {
    throw new Problem(
      isTooLarge()
        ? { title: "Too large", detail: `The page takes up to ${size(DOWNLOAD_BYTES_MAX)}. Use the call above.` }
        : { title: "The file is incomplete", detail: `The answer broke off after ${size(received)}.` },
    );
  });
  return new File([content], fileNameOf(response.headers.get("Content-Disposition"), response.url), {
    type: HARMLESS_TYPE,
  });
}

/**
 * Returns the name that the server suggests for a file, or else the end of its address.
 * @param {string | null} disposition
 * @param {string} url
 */
export function fileNameOf(disposition, url) {
  // Quoted texts are taken whole, so that a name cannot pass for a further parameter.
  const parameters = [...(disposition ?? "").matchAll(/;\s*([\w*]+)=(?:"((?:[^"\\]|\\.)*)"|([^;]*))/g)];
  const extended = parameters.find(([, name]) => name === "filename*")?.[3]?.replace(/^.*?'.*?'/, "");
  const [, , quoted, bare] = parameters.find(([, name]) => name === "filename") ?? [];
  const lastSegment = new URL(url).pathname.split("/").at(-1);
  const name = decoded(extended) || quoted?.replace(/\\(.)/g, "$1") || bare || decoded(lastSegment) || "download";
  return name.replace(/[/\\\p{Cc}\p{Bidi_Control}]/gu, "_");
}

/** Decodes a percent-encoded text. A malformed one stays as it is. @param {string} text */
function decoded(text = "") {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/**
 * Renders the link that saves a file.
 * @param {File} file
 * @param {string | null | undefined} mediaType the type that the server has named
 */
export function fileView(file, mediaType) {
  const address = URL.createObjectURL(file);
  onEnd(() => URL.revokeObjectURL(address));
  return html`<p><a href=${address} download=${file.name}>Save <b><bdi>${file.name}</bdi></b></a> <span class="note">${[size(file.size), mediaType].filter(Boolean).join(" · ")}</span></p>`;
}
