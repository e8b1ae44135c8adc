// The tests that need no cluster. This lane begins when one of the others has ended, and shares no port with them.
import "../public.test.mjs";
import "../public-calls.test.mjs";
import "../conduit.test.mjs";
import "../sign-on-habits.test.mjs";
import "../actors.test.mjs";
