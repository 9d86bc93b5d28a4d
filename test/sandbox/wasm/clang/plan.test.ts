/** Which attempts a failed compilation leads to. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { extensionsFor } from "../../../../sandbox/wasm/clang/gnu-extensions.ts";
import { trySteps, tryWordings } from "../../../../sandbox/wasm/clang/plan.ts";
import { mayComeFromSnapshot } from "../../../../sandbox/wasm/clang/snapshot.ts";

const error = (text, line = 3) => `a.cc:${line}:5: error: ${text}\n`;
const clash = (name) =>
  `${error(`reference to '${name}' is ambiguous`)}a.cc:2:5: note: candidate found by name lookup\n/usr/include/c++/v1/x.h:8:1: note: candidate found by name lookup\n`;
const TYPO = error("use of undeclared identifier 'x'", 9);
const outcomeOf = (log) => ({ ok: log === undefined, log: Buffer.from(log ?? "") });

/** The compiler answers with these logs, and then succeeds. */
function attemptsFor(includesEverything, logs, source = "int main() {}") {
  const attempts = [];
  const first = { source, prologue: "", renamed: [], extensions: [], standard: "gnu++23", readsHeaders: false };
  trySteps(
    first,
    {
      name: "a.cc",
      includesEverything: () => includesEverything,
      extensionsFor: (errors) => extensionsFor(errors, source, "cpp"),
    },
    ({ renamed, extensions, standard, readsHeaders }) => {
      attempts.push(readsHeaders ? `headers of ${standard}` : (renamed[0] ?? extensions.at(-1) ?? "usual"));
      return outcomeOf(logs[attempts.length - 1]);
    },
  );
  return attempts.join(", ");
}

const member = (name) => error(`no member named '${name}__' in 'std::set<int>'`);
const WIDTH = error("no member named '__bit_width' in namespace 'std'; did you mean 'bit_width'?");

for (const [what, includesEverything, logs, attempts] of [
  ["a typo", true, [TYPO], "usual"],
  ["a wrong constructor", true, [error("no matching constructor for initialization of 'P'")], "usual"],
  ["a name of GCC's and a typo", true, [WIDTH + TYPO, TYPO], "usual, bit.h"],
  ["a name that its extension does not provide", true, [WIDTH, WIDTH], "usual, bit.h"],
  ["a typo that resembles a name of GCC's", true, [error("no member named '__bit_widht' in namespace 'std'")], "usual"],
  ["a header of GCC's", true, [error("'tr1/array' file not found"), WIDTH], "usual, headers, bit.h"],
  ["a misspelled header", true, [error("'bits/stdc+++.h' file not found")], "usual"],
  ["a name that clashes in every standard", true, [clash("count")], "usual"],
  ["a name of a newer standard", true, [clash("span")], "usual, span"],
  ["such a name and a typo", true, [clash("erase") + TYPO, member("erase") + TYPO], "usual, erase"],
  ["such a name that is also a member", true, [clash("erase"), member("erase")], "usual, erase, headers of gnu++20"],
  ["a name that its own headers lack", false, [clash("count"), TYPO], "usual, count"],
  ["one that is also a member", false, [clash("count"), member("count"), TYPO], "usual, count, headers of gnu++23"],
] as const)
  test(`compile plan: ${what}: ${attempts}`, () => assert.equal(attemptsFor(includesEverything, logs), attempts));

test("compile plan: a source that hides y1 from the headers reads them itself", () => {
  assert.equal(attemptsFor(true, [clash("y1"), clash("y1")], "#undef y1"), "usual, y1, headers of gnu++20");
});

test("compile plan: a member's name that its own headers have too: they are not read", () => {
  const logs = [clash("size"), member("size"), TYPO];
  assert.equal(attemptsFor(false, logs, "#include<vector>\nint main() {}"), "usual, size");
  assert.equal(attemptsFor(false, logs, "#if 0\n#include<vector>\n#endif"), "usual, size, headers of gnu++23");
});

test("compile plan: a source that forges ever new clashes gets eight attempts", () => {
  const logs = Array.from({ length: 50 }, (_, index) => clash(`name${index}`));
  assert.equal(attemptsFor(false, logs).split(", ").length, 8);
});

for (const [what, logs, tried] of [
  ["an error of the program's own", { wide: TYPO, middle: TYPO, plain: TYPO }, "wide plain"],
  ["errors that depend on the types", { wide: error("a"), plain: error("b") }, "wide plain middle"],
  ["a program that compiles only as it is", { wide: TYPO, middle: TYPO }, "wide plain middle plain"],
] as const)
  test(`compile plan: ${what}: the wordings are ${tried}`, () => {
    const wordings = [];
    tryWordings(["wide", "middle", "plain"], (wording) => wordings.push(wording) && outcomeOf(logs[wording]));
    assert.equal(wordings.join(" "), tried);
  });

for (const [text, isRepeated] of [
  ["'a.cc' file not found", true],
  ["'conio.h' file not found", false],
  ["case value is not a constant expression", true],
  ["static assertion failed due to requirement 'std::integral_constant<bool, false>::value'", false],
] as const)
  test(`compile plan: ${text}: is ${isRepeated ? "repeated without the snapshot" : "final"}`, () =>
    assert.equal(mayComeFromSnapshot(error(text), "a.cc"), isRepeated));
