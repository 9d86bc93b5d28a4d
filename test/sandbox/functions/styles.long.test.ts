import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { FUNCTION_LANGUAGES } from "../../../problems/packages/functions/index.ts";
import { IS_FULL } from "../../support/forms.ts";
import { STYLES } from "./styles.ts";
import { compilesSlowly, useFunctions, withBody } from "./support.ts";

const { problem, judge, testStyles } = useFunctions();

/** Each sets a link to the root if `loops`, and otherwise to another node. The nodes' classes are not declared. */
const linking = (Node, link, other) => ({
  c: `void f(struct ${Node}* a, bool loops) { a.${link} = loops ? a : a.${other}; }`.replaceAll(".", "->"),
  cpp: `void f(${Node}* a, bool loops) { a.${link} = loops ? a : a.${other}; }`.replaceAll(".", "->"),
  python3: `def f(a, loops): a.${link} = a if loops else a.${other}`,
  javascript: `function f(a, loops) { a.${link} = loops ? a : a.${other}; }`,
  java: `class Solution { void f(${Node} a, boolean loops) { a.${link} = loops ? a : a.${other}; } }`,
  kotlin: `fun f(a: ${Node}, loops: Boolean) { a.${link} = if (loops) a else a.${other} }`.replaceAll(".", "!!."),
  go: `func f(a *${Node}, loops bool) { if loops { a.${link} = a } else { a.${link} = a.${other} } }`.replaceAll(
    /\.\w/g,
    (each) => each.toUpperCase(),
  ),
});

/** Each returns the root's child if that very node is the second argument, and otherwise null. */
const sharing = (Node, link) => ({
  c: `struct ${Node}* f(struct ${Node}* a, struct ${Node}* b) { return a->${link} == b ? b : 0; }`,
  cpp: `${Node}* f(${Node}* a, ${Node}* b) { return a->${link} == b ? b : 0; }`,
  python3: `def f(a, b): return b if a.${link} is b else None`,
  javascript: `const f = (a, b) => (a.${link} === b ? b : null);`,
  java: `${Node} f(${Node} a, ${Node} b) { return a.${link} == b ? b : null; }`,
  kotlin: `fun f(a: ${Node}, b: ${Node}) = if (a.${link} === b) b else null`,
  go: `func f(a, b *${Node}) *${Node} { if a.${link[0].toUpperCase()}${link.slice(1)} == b { return b }; return nil }`,
});

/** In the small form, a slow compiler gets either lists or trees. */
const sourcesFor = (Node, chosenNode, sources) =>
  Object.entries(sources).filter(([language]) => IS_FULL || Node === chosenNode || !compilesSlowly(language));

describe("function structures", () => {
  const inLists = [
    ["[1, 2, 3], [], pos = 1", "[2, 3]"],
    ["[1, 2, 3], [2], pos = 2", "[]"],
    ["[1, 2, 3, 4, 5, 6, 7, 8], pos = 4, [], pos = 1", "[2, 3, 4, 5, 6, 7, 8], pos = 3"],
  ];
  const inTrees = [
    ["[5, null, -7, 6], -7", "[-7, 6]"],
    ["[5, null, -7, 6], [-7, 6]", "[]"],
  ];
  for (const { Node, link, tests } of [
    { Node: "ListNode", link: "next", tests: inLists },
    { Node: "TreeNode", link: "right", tests: inTrees },
  ])
    for (const [language, source] of sourcesFor(Node, "ListNode", sharing(Node, link)))
      test(`${language}: arguments share a ${Node}`, async () => {
        const { verdict, said } = await judge(
          await problem(`f(a: ${Node}, b: ${Node}): ${Node}`, tests),
          language,
          source,
        );
        assert.deepEqual([verdict, said], ["AC", ""]);
      });

  const type =
    "tuple[map[string, int[]], map[long, bool], int?[], tuple[char, float][], ListNode[], TreeNode, string[]?]";
  const values = [
    '[{"b": [1], "a\\"": []}, {"7": true, "-1": false}, [1, null], [["x", 0.5]], [[1, 2], []], [1, null, 2, 3], []]',
    "({}, {3: True}, [], [], [None], [], None)",
  ];
  const members = [
    "[0].(map[string][]int)",
    "[1].(map[int64]bool)",
    "[2].([]*int)",
    "[3].([][]any)",
    "[4].([]*ListNode)",
    "[5].(*TreeNode)",
  ];
  const inGo = `last, _ := v[6].([]string); return ${members.map((each) => `v${each}`).join()}, last`;
  for (const language of FUNCTION_LANGUAGES.filter((each) => each !== "c"))
    test(`${language}: maps, tuples, nulls and nodes come back unchanged`, async () => {
      const made = await problem(
        `echo(v: ${type}): ${type}`,
        values.map((each) => [each, each]),
      );
      const { verdict, said } = await judge(
        made,
        language,
        withBody(made, language, language === "go" ? inGo : "return v;"),
      );
      assert.deepEqual([verdict, said], ["AC", ""]);
    });

  for (const [Node, link, other, changed] of [
    ["ListNode", "next.next", "next.next.next", "[1, 2, 4]"],
    ["TreeNode", "right.right", "left", "[1, 2, 3, 4, null, null, 2, null, null, 4]"],
  ])
    for (const [language, source] of sourcesFor(Node, "TreeNode", linking(Node, link, other)))
      test(`${language}: a ${Node} is changed in place, and a cycle is named`, async () => {
        const tests = [false, true].map((loops) => [`[1, 2, 3, 4], ${loops}`, changed]);
        const { reports, said } = await judge(
          await problem(`f(a: ${Node}, loops: bool): void`, tests),
          language,
          source,
        );
        assert.equal(reports.map(({ verdict }) => verdict).join(), "AC,AC,WA", said);
        assert.match(said, /has a cycle/);
      });
});

describe("function styles", () => testStyles(STYLES));
