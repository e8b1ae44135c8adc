// All browser tests in one process, so that they share a cluster and a browser: `node --test browser/all.mjs`.
// A single file runs as well: `node --test browser/pages.test.mjs`.
import "./pages.test.mjs";
import "./control.test.mjs";
import "./changes.test.mjs";
import "./names.test.mjs";
import "./children.test.mjs";
import "./sandboxes.test.mjs";
import "./remedies.test.mjs"; // before an alert about the same trouble is acknowledged
import "./health.test.mjs";
import "./profiles.test.mjs";
import "./access.test.mjs";
import "./sign-on.test.mjs";
import "./forms.test.mjs";
import "./docs.test.mjs";
import "./secrets.test.mjs";
import "./experiments.test.mjs";
import "./actors.test.mjs";
