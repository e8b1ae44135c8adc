// The tests of a lane share a process, a cluster and a browser. They wait a lot, so two lanes run side by side.
import "../pages.test.mjs";
import "../frame.test.mjs";
import "../control.test.mjs";
import "../changes.test.mjs";
import "../children.test.mjs";
import "../entities.test.mjs";
import "../incidents.test.mjs";
import "../sandboxes.test.mjs";
import "../remedies.test.mjs"; // before an alert about the same trouble is acknowledged
import "../health.test.mjs";
import "../profiles.test.mjs";
