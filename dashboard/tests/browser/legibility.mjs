// Finds text that a person cannot read: squeezed into a thin column, cut off, or printed over other text.

/** @typedef {import("playwright-core").Page} Page */

/**
 * Returns one line for each illegible text on the page, such as `squeezed: "Stuck::handle" in div.stack > ol > li`.
 * @param {Page} page
 * @returns {Promise<string[]>}
 */
export const findIllegibleText = (page) => page.evaluate(inspectDocument);

/** Runs in the browser, so it must not use anything outside of its own body. */
function inspectDocument() {
  /** A text of at least three lines is squeezed if its lines have fewer characters than this, on average. */
  const CHARACTERS_PER_LINE_MIN = 8;
  /** A shortened text needs this width in px, even if a tooltip has the rest. */
  const SHORTENED_WIDTH_MIN = 24;
  /** Widths are rounded, so boxes may exceed each other by this many px. */
  const TOLERANCE = 2;
  /** The box of a line is higher than its letters, so this share of its height may be covered. */
  const LEADING_SHARE = 0.35;

  /** @typedef {{ left: number, right: number, top: number, bottom: number }} Box */
  /**
   * @typedef {object} Line
   * @property {Text} text
   * @property {Box} inScroller the part that scrolling can bring into view
   * @property {Box} onScreen the part that is in view
   * @property {Element | undefined} scroller the nearest ancestor that scrolls
   * @property {Element | undefined} layer the nearest ancestor that covers what is behind it
   */

  const widthOf = (/** @type {Box} */ box) => box.right - box.left;
  const heightOf = (/** @type {Box} */ box) => box.bottom - box.top;
  /** @param {Box} one @param {Box} other @returns {Box} */
  const intersection = (one, other) => ({
    left: Math.max(one.left, other.left),
    right: Math.min(one.right, other.right),
    top: Math.max(one.top, other.top),
    bottom: Math.min(one.bottom, other.bottom),
  });

  /** @type {Map<Element, { element: Element, style: CSSStyleDeclaration, box: Box }[]>} */
  const knownAncestors = new Map();
  /**
   * Returns an element and the ancestors that can clip it, the innermost first.
   * @param {Element | null} element
   * @returns {{ element: Element, style: CSSStyleDeclaration, box: Box }[]}
   */
  function ancestorsOf(element) {
    if (!element) return [];
    const known = knownAncestors.get(element);
    if (known) return known;
    const style = getComputedStyle(element);
    const outer = style.position === "fixed" ? [] : ancestorsOf(element.parentElement);
    const ancestors = [{ element, style, box: element.getBoundingClientRect() }, ...outer];
    knownAncestors.set(element, ancestors);
    return ancestors;
  }

  /** Returns false for hidden text, and for text that is meant only for screen readers. @param {Element} element */
  const isMeantToBeSeen = (element) =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
    !element.closest("textarea, select, .skip") &&
    ancestorsOf(element).every(({ style }) => style.clipPath !== "inset(50%)");

  const wordsOf = (/** @type {string} */ text) => text.replace(/[\s`]+/g, " ").trim();
  /** @param {Text} text */
  function describe(text) {
    const path = ancestorsOf(text.parentElement)
      .slice(0, 4)
      .map(({ element }) => [element.localName, ...element.classList].join("."));
    return `"${wordsOf(text.data).slice(0, 50)}" in ${path.reverse().join(" > ")}`;
  }

  /** Returns true if a tooltip has the whole text. @param {Text} text */
  const hasTooltip = (text) =>
    wordsOf(text.parentElement?.closest("[title]")?.getAttribute("title") ?? "").includes(wordsOf(text.data));

  /** @param {Text} text @param {DOMRect[]} boxes */
  function isSqueezed(text, boxes) {
    const lineCount = new Set(boxes.map(({ top }) => Math.round(top))).size;
    const keepsBreaks = ancestorsOf(text.parentElement)[0]?.style.whiteSpace.startsWith("pre");
    const intendedBreaks = keepsBreaks ? text.data.split("\n").length - 1 : 0;
    return lineCount - intendedBreaks >= 3 && wordsOf(text.data).length / lineCount < CHARACTERS_PER_LINE_MIN;
  }

  /**
   * Clips one line of a text by its ancestors.
   * @param {Text} text @param {Box} box
   * @returns {Line & { isCut: boolean }}
   */
  function clip(text, box) {
    let inScroller = box;
    let onScreen = box;
    /** @type {Element | undefined} */
    let scroller;
    /** @type {Element | undefined} */
    let layer;
    let scrollsSideways = false;
    let scrollsDown = false;
    let isCut = false;
    const ancestors = ancestorsOf(text.parentElement);
    // A list that renders only its visible rows sticks to a scroller, and moves the rows itself.
    const isInVirtualList = ancestors.some(({ style }) => style.position === "sticky" && style.overflowY === "hidden");
    for (const { element, style, box: frame } of ancestors) {
      const isOpaque = style.backgroundColor.startsWith("rgb(");
      if (isOpaque && ["fixed", "sticky", "absolute"].includes(style.position)) layer ??= element;
      const clips = style.overflowX !== "visible" && !["inline", "contents"].includes(style.display);
      if (!clips) continue;
      // Nobody looks for text beside the page, even though the page can be scrolled there.
      scrollsSideways ||= /auto|scroll/.test(style.overflowX) && element.localName !== "main";
      scrollsDown ||= /auto|scroll/.test(style.overflowY) || isInVirtualList;
      const rest = intersection(inScroller, frame);
      isCut ||= !scrollsSideways && widthOf(rest) < widthOf(box) - TOLERANCE;
      isCut ||= !scrollsDown && heightOf(rest) < heightOf(box) * (1 - LEADING_SHARE);
      if (/auto|scroll/.test(style.overflow)) scroller ??= element;
      if (!scroller) inScroller = rest;
      onScreen = intersection(onScreen, frame);
    }
    return { text, inScroller, onScreen, scroller, layer, isCut };
  }

  /** @param {Line} one @param {Line} other */
  function overlap(one, other) {
    if (one.text === other.text || one.layer !== other.layer) return false;
    const part = one.scroller === other.scroller ? "inScroller" : "onScreen";
    const shared = intersection(one[part], other[part]);
    const lineHeight = Math.min(heightOf(one.inScroller), heightOf(other.inScroller));
    return widthOf(shared) > TOLERANCE && heightOf(shared) > Math.max(TOLERANCE, lineHeight * LEADING_SHARE);
  }

  /** @type {Set<string>} */
  const faults = new Set();
  /** @type {Line[]} */
  const lines = [];
  const range = document.createRange();
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const text = /** @type {Text} */ (walker.currentNode);
    if (!text.data.trim() || !text.parentElement || !isMeantToBeSeen(text.parentElement)) continue;
    range.selectNodeContents(text);
    const boxes = [...range.getClientRects()].filter(({ width }) => width > 0);
    if (isSqueezed(text, boxes)) faults.add(`squeezed: ${describe(text)}`);
    const clipped = boxes.map((box) => clip(text, box));
    if (clipped.some(({ isCut }) => isCut)) {
      const shownWidth = Math.max(...clipped.map(({ inScroller }) => widthOf(inScroller)));
      const isWholeTooltip = wordsOf(text.parentElement.closest("[title]")?.textContent ?? "") === wordsOf(text.data);
      const isTooShort = isWholeTooltip && shownWidth < SHORTENED_WIDTH_MIN;
      if (!hasTooltip(text) || isTooShort) faults.add(`cut off: ${describe(text)}`);
    }
    lines.push(...clipped);
  }

  lines.sort((one, other) => one.inScroller.top - other.inScroller.top);
  lines.forEach((line, index) => {
    for (let next = index + 1; next < lines.length; next++) {
      const later = /** @type {Line} */ (lines[next]);
      if (later.inScroller.top >= line.inScroller.bottom) break;
      if (overlap(line, later)) faults.add(`overlapping: ${describe(line.text)} and ${describe(later.text)}`);
    }
  });
  return [...faults];
}
