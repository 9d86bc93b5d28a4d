/** What the page notices in a contestant's drafts, and how it adds up their grades. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { strayCharacters } from "../../web/editor/stray-characters.ts";
import { isUnsubmitted } from "../../web/editor/unsubmitted.ts";
import { termTotals } from "../../web/guest-views/term-total.ts";

const PASTED = {
  "curly quotes": ["python3", "print(“it’s”, ‘a’, „b“)", `print("it's", 'a', "b")`],
  "one curly quote": ["python3", 'print("a”)', 'print("a")'],
  "a comment sign in curly quotes": ["python3", "print(“#” * 3, ‘#’)", `print("#" * 3, '#')`],
  "spaces and a dash": ["python3", "\ufeffif a:\n\u00a0\u3000b\u200b = a // 2 – 1", "if a:\n  b = a // 2 - 1"],
  "a no-break space in a string": ["cpp", 'puts("a\u00a0b");', 'puts("a b");'],
  "a directive is not a comment": ["cpp", "#include “a.h”", '#include "a.h"'],
  "strings and comments stay": ["python3", 'print("“a” \\" –\u3000") # it’s\n"""\n‘b’\n"""'],
  "block comments stay": ["java", "/* “a”\n– */ char c = '’'; // ‘b’"],
  "an answer file stays": ["text", "“a”"],
};

for (const [name, [language, code, expected = code]] of Object.entries(PASTED))
  test(`stray characters: ${name}`, () => {
    const characters = code.split("");
    for (const { at, replacement } of strayCharacters(code, language)) characters[at] = replacement;
    assert.equal(characters.join(""), expected);
  });

const DRAFTS = {
  "no draft": [{}, false],
  "a draft of an earlier release": [{ cpp: { at: 1 } }, false],
  "a look at another language's template": [{ cpp: { at: 1, progress: "unsubmitted" }, c: { at: 2 } }, true],
  "submitted in another language": [
    { c: { at: 1, progress: "unsubmitted" }, go: { at: 2, progress: "submitted" } },
    false,
  ],
  "rewritten after submitting": [{ c: { at: 1, progress: "submitted" }, go: { at: 2, progress: "unsubmitted" } }, true],
};

for (const [name, [drafts, expected]] of Object.entries(DRAFTS))
  test(`unsubmitted work: ${name}`, () => {
    const storage = new Map(
      Object.entries(drafts).map(([language, draft]) => [`dikast/draft/lesson/sum/${language}`, JSON.stringify(draft)]),
    );
    assert.equal(
      isUnsubmitted((key) => storage.get(key) ?? null, "lesson", "sum"),
      expected,
    );
  });

const THREE = [
  [9, 10],
  [30, 50],
  [16, 20],
];
const TERMS = {
  weights: [
    {},
    [
      [9, 10, { weight: 2 }],
      [5, 10, { weight: 0 }],
      [1, 10],
    ],
    "19/30",
  ],
  "open and excused work": [
    {},
    [
      [9, 10],
      [0, 10, { isPending: true }],
      [2, 10, { isNotDue: true }],
      [0, 10, { isExcused: true }],
    ],
    "9/10",
  ],
  "a class's best two": [{ best: 2 }, THREE, "25/30"],
  "a club's best two": [{ best: 2, kind: "club" }, THREE, "46/70"],
  "solved problems among points": [
    {},
    [
      [9, 10],
      [1, 2, { term: { name: "9A", hasPoints: false } }],
    ],
    "109/210",
  ],
  "two classes": [
    {},
    [
      [9, 10],
      [1, 2, { term: { name: "Club" } }],
      [3, 4, { term: undefined }],
    ],
    "9/10,1/2",
  ],
};

for (const [name, [choices, results, expected]] of Object.entries(TERMS))
  test(`a pupil's total: ${name}`, () => {
    const term = { name: "9A", kind: "class", best: null, hasPoints: true, ...(choices as object) };
    const totals = termTotals(results.map(([points, possible, more]) => ({ points, possible, term, ...more })));
    assert.equal(totals.map(({ points, possible }) => `${points}/${possible}`).join(), expected);
  });
