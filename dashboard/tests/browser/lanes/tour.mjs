// The tour of all pages, which has a fleet and ports of its own. This lane begins when two of the others have ended.
import "../legibility.test.mjs";
