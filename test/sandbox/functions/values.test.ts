import assert from "node:assert/strict";
import { test } from "node:test";
import { bind, outlined } from "../../../sandbox/judging/functions/version-1/binding.ts";
import { compareResult } from "../../../sandbox/judging/functions/call.ts";
import { splitOutput } from "../../../sandbox/judging/functions/wire.ts";
import { isSameResult, parseResultRules } from "../../../protocol/model/functions/comparison.ts";
import { CALLEE, REPLY, REPLY_MARK } from "../../../protocol/model/functions/grader-contract.ts";
import { formatSignature, parseSignature } from "../../../protocol/model/functions/signature.ts";
import { formatBriefly, formatCall, formatValue } from "../../../protocol/model/functions/formatting.ts";
import { CycleError, parseArguments, parseReturned, parseValue } from "../../../protocol/model/functions/values.ts";
import { fc } from "../../support/properties.ts";
import { BOUNDARIES, textOf, valueOf } from "./arbitraries.ts";

const types = fc.record({ scalar: fc.constantFrom(...Object.keys(BOUNDARIES)), depth: fc.nat(4) });
const typedValues = types.chain((type) => valueOf(type).map((value) => [type, value]));
const typeOf = (text) => parseSignature(`f(): ${text}`).result;
const called = (parameters, text) => {
  const signature = parseSignature(`f(${parameters}): int`);
  return formatCall(signature, parseArguments(text, signature));
};
const replyWith = (bytes) => Buffer.from([...REPLY_MARK, REPLY.value, ...bytes]);

test("function values: text and bytes keep every value, and printed text stays apart", () => {
  fc.assert(
    fc.property(typedValues, ([type, value]) => {
      const text = textOf(value, type);
      const whole = replyWith(parseValue(text, type).bytes());
      const { reply, printed } = splitOutput(Buffer.from([97, 255, ...whole, 98]), type, 1e6);
      assert.deepEqual([formatValue(reply.value), [...printed]], [text, [97, 255, 98]]);
      assert.equal(splitOutput(whole.subarray(0, -1), type, 1e6).reply.type, "absent");
    }),
  );
});

test("function values: a reply that claims a huge list is refused unread", () => {
  assert.equal(splitOutput(replyWith([255, 255, 255, 127]), { scalar: "int", depth: 1 }, 1e6).reply.type, "too-large");
});

test("function signatures: Python's spelling is read, and mistakes are named", () => {
  assert.equal(
    formatSignature(parseSignature("def f(a: list[List[str]],b:double) -> bool:")),
    "f(a: string[][], b: float): bool",
  );
  const canonical = "f(a: map[string, int[]], b: TreeNode, c: int[]?, d: int[]): tuple[int?, char][]";
  const pasted =
    "def f(self, a: Dict[str, List[int]], b: 'Optional[TreeNode]', c: list[int] | None, d: Tuple[int, ...],) -> list[(int?, char)]:";
  for (const text of [canonical, pasted]) assert.equal(formatSignature(parseSignature(text)), canonical);
  for (const [text, message] of [
    ["f(a: int)", /the result's type/],
    ["f(int a): int", /as a name and a type/],
    ["f(a: int, a: int): int", /two parameters/],
    ["größe(): int", /not a valid name/],
    ["f(a: int): void", /must change its first parameter/],
    ["f(): dict[str]", /"dict\[str\]" is not a type/],
    ["f(): map[float, int]", /keys of a map/],
    ["f(): int | str", /one type, or null/],
    ["f(): int[][][][][]", /nested 4 deep/],
  ])
    assert.throws(() => parseSignature(text), message);
});

test("function arguments: mistakes are named", () => {
  const signature = parseSignature("f(a: int[], s: string): int");
  for (const [text, message] of [
    ["[1]", /s is missing/],
    ['[1], "", 3', /there are more/],
    ['[1 2], ""', /a: expected a comma or \]/],
    ['[1.5], ""', /an integer/],
    ['[2147483648], ""', /32 bits/],
    ["[], “a”", /straight quotes/],
    ['[], "a', /no closing quote/],
    ['[], "\\u0000"', /U\+0000/],
    ['[], "\\ud800"', /surrogate/],
    ['[], "\\d"', /not an escape/],
    ['s = "", a = []', /comes next, not s/],
    ["[", /found nothing/],
  ])
    assert.throws(() => parseArguments(text, signature), message);
});

test("function results: order and tolerance", () => {
  for (const [args, got, expected, isSame, named] of [
    ["", "[1, 2]", "[2, 1]", false],
    ["float_tolerance 0.01", "1005", "1000", false, "int"],
    ["", "{1: 'a', 2: 'bc'}", '{"2": "bc", "1": "a"}', true, "map[int, str]"],
    ["", "{1: 'a', 2: 'b'}", "{2: 'a', 1: 'b'}", false, "map[int, str]"],
    ["any_order_nested", "[(1, 2)]", "[(2, 1)]", false, "tuple[int, int][]"],
    ["any_order", "[1, null]", "[None, 1]", true, "int?[]?"],
    ["", "[1, 2, null, null]", "[1, 2]", true, "TreeNode"],
    ["any_order", "[1, 2, 3]", "[1, 3, 2]", false, "TreeNode"],
    ["", "[1, 2], pos = 0", "[1, 2], pos = 1", false, "ListNode"],
    ["", "[1, 2, 3, 2], pos = 2", "[1, 2, 3], pos = 1", true, "ListNode"],
    ["any_order", "[[1], pos = 0, [1]]", "[[1], [1], pos = 0]", true, "ListNode[]"],
    ["", "-0", "0", true],
    ["", "0.30000000000000004", "0.3", false],
    ["any_order", "[10, 9]", "[9, 10]", true],
    ["any_order", "[1, 1, 2]", "[1, 2, 2]", false],
    ["any_order", "[[1, 2]]", "[[2, 1]]", false],
    ["any_order_nested", "[[1, 2], []]", "[[], [2, 1]]", true],
    ["float_tolerance 0.01", "1005", "1000", true],
    ["float_absolute_tolerance 0.01", "1005", "1000", false],
    ["float_tolerance 0.01", "1", "Infinity", false],
    ["any_order float_tolerance 0.01", "[[1.001, 2], [1, 3]]", "[[1, 2], [1, 3]]", true],
    ["any_order float_tolerance 0.01", "[[1.001, 2], [1, 2]]", "[[1, 2], [1, 3]]", false],
  ]) {
    const rules = parseResultRules(args.split(" ").filter(Boolean));
    const type = typeOf(named ?? `float${"[]".repeat(got.search(/[^[]/))}`);
    assert.equal(isSameResult(parseValue(got, type), parseValue(expected, type), rules), isSame, `${args}: ${got}`);
  }
});

test("function values: mistakes in structures are named", () => {
  for (const [type, text, message] of [
    ["TreeNode", "[1, null, null, 2]", /element 3 of the tree has no parent/],
    ["map[int, int]", '{1: 1, "1": 2}', /key 1 occurs twice/],
    ["tuple[int, int]", "(1, 2, 3)", /has 2 members/],
    ["char", '"ab"', /one ASCII character/],
    ["int[]", "null", /a list in brackets/],
  ])
    assert.throws(() => parseValue(text, typeOf(type)), message);
});

test("function arguments: they can share the nodes of the first one", () => {
  assert.equal(called("a: TreeNode, b: TreeNode[]", "a = [3, null, -1], b = [-1, [4]]"), "f([3, null, -1], [-1, [4]])");
  assert.equal(called("a: ListNode, k: int", "a = [7, 7], pos = 1, k = 2"), "f([7, 7], pos = 1, 2)");
  assert.equal(called("a: ListNode", "a = [7], pos = -1"), "f([7])");
  assert.equal(called("a: ListNode, pos: int", "a = [7], pos = 5"), "f([7], 5)");
  for (const [parameters, text, message] of [
    ["a: TreeNode, b: TreeNode", "[1, 2], 3", /b: the first argument has no node 3/],
    ["a: TreeNode, b: TreeNode", "[1, 2, 2], 2", /several nodes 2/],
    ["a: TreeNode", "1", /a list in brackets/],
    ["a: ListNode, b: ListNode", "[1], [1, 2], pos = 1", /no node at pos = 1/],
    ["k: int, a: ListNode", "1, [1], pos = 0", /as the first argument/],
  ])
    assert.throws(() => called(parameters, text), message);
  assert.throws(() => parseReturned("ListNode[1], pos = 0", typeOf("ListNode"), 0), CycleError);
});

test("function results: a value of another type is never converted", () => {
  for (const [type, text] of [
    ["int", "3.5"],
    ["int", "1e-4000"],
    ["int", "1e10"],
    ["int", "true"],
    ["long", "9.223372036854776e18"],
    ["ListNode", "[1]"],
    ["TreeNode", "ListNode[1]"],
    ["int[][]", "[Set[1]]"],
    ["map[int, int]", '{"1": 1}'],
  ])
    assert.throws(() => parseReturned(text, typeOf(type), 1), /expected/, text);
});

test("function results: the exact value of a float counts as that float", () => {
  const type = typeOf("float");
  const factorialOf25 = parseReturned("15511210043330985984000000", type, 0);
  assert.ok(isSameResult(factorialOf25, parseValue("1.5511210043330986e+25", type), parseResultRules([])));
});

test("function results: a difference that the shortened list hides is named", () => {
  const signature = parseSignature("f(): int[][]");
  const row = Array.from({ length: 500 }, () => 0);
  const result = parseValue(JSON.stringify([row, row.with(400, 7)]), signature.result);
  const report = { ending: "returned", returned: formatBriefly(result), printed: "" };
  const { advice } = compareResult({ signature, result, report }, Buffer.from(JSON.stringify([row, row])), []);
  assert.deepEqual(advice, { code: "element", index: "[1][400]", got: "7", expected: "0" });
});

test("function binding of 0.5.0: the function is found wherever it is declared", () => {
  for (const [language, source, callee] of [
    ["cpp", "struct Dsu { int f(int) { return 0; } };\nauto f(int a) -> int { return a; }", "::f"],
    ["cpp", "namespace mine { int f(int a) { return '}'; } }", "::mine::f"],
    ["cpp", "struct Solution { int f(int); };\nint Solution::f(int a) { return a; }", "(new ::Solution())->f"],
    [
      "java",
      "class A { int f() { return 0; } }\nclass Solution { /* static */ int f() throws Exception { return 1; } }",
      "new Solution().f",
    ],
    ["java", 'class Übung { String s = "}"; static int f()\n{ if (f() > 0) { } return 1; } }', "Übung.f"],
    ["kotlin", "data class P(val x: Int)\nobject Solution { fun f() = 1 }", "Solution.f"],
    ["kotlin", "class Solution { companion object { fun f(): Int { return 1 } } }", "Solution.f"],
  ]) {
    const [{ bytes }] = bind(language, outlined({ name: "a", bytes: Buffer.from(source) }, language), "f", CALLEE);
    assert.equal(String(bytes).split("\n").at(-1), callee, source);
  }
});
