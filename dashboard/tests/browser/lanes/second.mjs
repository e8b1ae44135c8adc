// It should take as long as the first lane. All tests that start servers on further ports belong here.
import "../names.test.mjs";
import "../access.test.mjs";
import "../sign-on.test.mjs";
import "../sign-on-habits.test.mjs";
import "../forms.test.mjs";
import "../docs.test.mjs";
import "../public.test.mjs";
import "../public-calls.test.mjs";
import "../conduit.test.mjs";
import "../secrets.test.mjs";
import "../experiments.test.mjs";
import "../clusters.test.mjs";
import "../actors.test.mjs";
