/** Finding a draft's lines in each compiler's output, and the page's sentences for the causes of failures. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { describeCause } from "../../protocol/model/explanation.ts";
import { compilerMarks } from "../../web/run/places.ts";
import { explanationTexts } from "../../web/texts/en/explanations.ts";

const LOGS = {
  "main.c": [
    "main.c:2:10: error: use of undeclared identifier 'x'\n    2 |   return x;\n",
    "use of undeclared identifier 'x'",
  ],
  "main.py": [
    "  File \"main.py\", line 2\n    if a\n        ^\nSyntaxError: expected ':'\n",
    "SyntaxError: expected ':'",
  ],
  "main.js": ["SyntaxError: unexpected token\n    at main.js:2:9\n", "SyntaxError: unexpected token"],
  "main.ts": ["main.ts: error (line 2): Unexpected token `=`\nlet a;\n", "Unexpected token `=`"],
  "Main.java": ["Main.java:2: error: cannot find symbol\n x++; } }\n ^\n1 error\n", "cannot find symbol"],
  "main.kt": ["main.kt:2:11: error: Unresolved reference 'x'.\n  println(x)\n", "Unresolved reference 'x'."],
  "main.go": ["other.go:1:1: undefined: y\nmain.go:2:15: undefined: x\n", "undefined: x"],
};

for (const [name, [log, text]] of Object.entries(LOGS))
  test(`marks: the error in ${name} has its line and its message`, () => {
    const found = compilerMarks(log, [{ name, text: "" }], true);
    assert.deepEqual(found, [{ file: name, line: 2, kind: "error", text }]);
  });

test("marks: the page and the terminal describe every cause in the same words", () => {
  const values = { container: "c", index: "1", size: "2", operation: "o", expression: "e", type: "t", amount: "3" };
  const more = { bits: 32, function: "f", message: "m", condition: "x", name: "n", exitCode: 4 };
  for (const [code, describe] of Object.entries(explanationTexts().causes))
    assert.equal(describe({ ...values, ...more }), describeCause({ code, ...values, ...more }));
});
