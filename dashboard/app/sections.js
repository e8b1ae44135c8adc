/** Scrolls to the part of a page that the address names, as in `#/lab?section=faults`. */
import { place } from "./place.js";
import { computed, effect, onEnd } from "./view.js";

const wantedSection = computed(() => place.value.query.section);

/** Follows the address from now on. A section may appear only after its page has loaded its data. */
export function followSections() {
  effect(() => {
    const name = wantedSection.value;
    if (!name) return;
    const reveal = () => {
      const section = document.querySelector(`main [data-section="${CSS.escape(name)}"]:not([hidden])`);
      if (!section) return;
      observer.disconnect();
      section.scrollIntoView({ block: "nearest" });
    };
    const observer = new MutationObserver(reveal);
    observer.observe(document.body, { childList: true, subtree: true });
    onEnd(() => observer.disconnect());
    reveal();
  });
}
