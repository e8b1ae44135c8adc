// The tests that need the cluster of their lane and start servers on further ports.
import "../names.test.mjs";
import "../access.test.mjs";
import "../sign-on.test.mjs";
import "../forms.test.mjs";
import "../docs.test.mjs";
import "../secrets.test.mjs";
import "../experiments.test.mjs";
import "../clusters.test.mjs";
