/** Style sheets that the first page does not need. */

/** Adds a file of `style/` to the document, and waits for it. @param {string} name */
export const loadSheet = (name) =>
  new Promise((done) => {
    const href = new URL(`style/${name}.css`, import.meta.url).href;
    document.head.append(
      Object.assign(document.createElement("link"), { rel: "stylesheet", href, onload: done, onerror: done }),
    );
  });
