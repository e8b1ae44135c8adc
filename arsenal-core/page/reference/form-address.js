/** Connects a form with the address of the page. */
import { withoutSecrets } from "../secrets.js";
import { parseExactly } from "../shapes.js";
import { effect, onEnd, untracked } from "../view.js";
import { withoutFiles } from "./bodies.js";

/**
 * Keeps the input of a form in the address, without its secrets and files, so that the address can be shared.
 * @param {string} id
 * @param {import("../schema.js").Field} form
 * @param {import("./page.js").Host} host
 */
export function keepInAddress(id, form, host) {
  let addressInput = host.place.peek().with;
  const fill = () => {
    try {
      const values = parseExactly(addressInput ?? "{}");
      form.fill(typeof values === "object" && values !== null ? values : {});
    } catch {
      form.fill({}); // the address may be truncated
    }
  };
  fill();
  // A link may lead to the same operation with another input.
  effect(() => {
    const text = host.place.value.with;
    if (text === undefined || text === addressInput) return;
    addressInput = text;
    untracked(fill);
  });
  let isInitialRun = true;
  effect(() => {
    const text = JSON.stringify(withoutFiles(withoutSecrets(form.value)));
    // The first run only subscribes to the fields. Later runs write the address once the typing has paused.
    if (isInitialRun) {
      isInitialRun = false;
      return;
    }
    const timer = setTimeout(() => {
      addressInput = text === "{}" ? undefined : text;
      host.choose({ operation: id, with: addressInput });
    }, 300);
    onEnd(() => clearTimeout(timer));
  });
}
