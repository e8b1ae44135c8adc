/** Finds out if a profile of a past moment can be shown. That needs the setting `always-profile`, and the role `operate`. */
import { madeUp } from "./api.js";
import { hasBuiltIn } from "./catalogue.js";
import { OTHER } from "./clusters/chosen.js";
import { watchObstacle } from "./profile/kinds.js";
import { present } from "./rewind.js";
import { caller, readRefusal, relayRefusal } from "./session.js";
import { computed } from "./view.js";

/** Returns a cell that is true if the link *What ran* can work. @param {() => boolean} isWanted */
export function watchAlwaysProfile(isWanted) {
  const mayAsk = computed(
    () =>
      isWanted() &&
      !madeUp() &&
      Boolean(hasBuiltIn("profile.create") && caller.value) &&
      !readRefusal("operate", "profile.create") &&
      !relayRefusal(OTHER),
  );
  const obstacle = watchObstacle(() =>
    mayAsk.value ? { kind: "cpu", at: new Date(present.peek()).toISOString() } : undefined,
  );
  return computed(() => mayAsk.value && !obstacle.value);
}
