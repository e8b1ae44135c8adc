import assert from "node:assert/strict";
import { test } from "node:test";
import { callerAsSubject, callerInWords } from "../../app/callers.js";

test("each kind of caller reads as English", () => {
  assert.equal(callerInWords("token"), "the admin token");
  assert.equal(callerInWords("token:ann"), "the token “ann”");
  assert.equal(callerInWords("user:Ada Byron via token:proxy"), "the user “Ada Byron”");
  assert.equal(callerInWords("remedy:stuck-handler"), "the remedy “stuck-handler”");
  assert.equal(callerAsSubject(undefined), "An unknown caller");
});

test("a name that a person has chosen cannot pass for a token", () => {
  assert.equal(callerInWords("sso:the admin token"), "the user “the admin token”");
  assert.equal(callerInWords("sso:token:ann"), "the user “token:ann”");
});

test("other names stay as they are", () => {
  assert.equal(callerAsSubject("constructor"), "constructor");
});
