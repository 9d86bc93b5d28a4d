/**
 * C: a list is a pointer and its size, as on LeetCode. The grader is appended to the submission. The judge declares
 * `dikast_type_0` and so on as the types of the function's parameters, without their stars.
 */
import { CALLEE, type FunctionCode, REPLY } from "../../../protocol/model/functions/grader-contract.ts";
import {
  childOf,
  elementOf,
  isNode,
  type Kind,
  kindOf,
  nodesOf,
  type Signature,
  type ValueType,
} from "../../../protocol/model/functions/signature.ts";
import { C_HASH } from "./c-hash.ts";
import { C_RUNTIME, nodeFunctions } from "./c-runtime.ts";
import { forNodes, PLACEHOLDER, ZEROS } from "./types.ts";

const NUMBERS: Readonly<Partial<Record<Kind, string>>> = {
  int: "int",
  long: "long long",
  float: "double",
  bool: "bool",
};
const SCALARS: Readonly<Partial<Record<Kind, string>>> = {
  ...NUMBERS,
  string: "char*",
  optional: "char*",
  char: "char",
  ListNode: "struct ListNode*",
  TreeNode: "struct TreeNode*",
};
const SIZES = ["Size", "ColSizes", "Level3Sizes", "Level4Sizes"];
const NODES = {
  ListNode: "struct ListNode {\n    int val;\n    struct ListNode* next;\n};\n",
  TreeNode: "struct TreeNode {\n    int val;\n    struct TreeNode* left;\n    struct TreeNode* right;\n};\n",
};

/** C has no maps or tuples, and of its other types only a string can be null. */
export function existsInC(type: ValueType): boolean {
  if (type.depth > 0) return existsInC(elementOf(type));
  return type.scalar === "optional" ? kindOf(childOf(type)) === "string" : type.scalar in SCALARS;
}

const typeOf = ({ scalar, depth }: ValueType): string => `${SCALARS[scalar]}${"*".repeat(depth)}`;
const sizeNames = (name: string, { depth }: ValueType): string[] => SIZES.slice(0, depth).map((size) => name + size);

/** `int nameSize`, `int* nameColSizes` and so on. Those that a function fills in have one more star. */
function sizesOf(name: string, type: ValueType, stars = 0): string[] {
  return sizeNames(name, type).map((size, level) => `int${"*".repeat(level + stars)} ${size}`);
}

export function cCode(signature: Signature): FunctionCode {
  const { name, parameters, result, inPlace } = signature;
  const isTaken = (size: string): boolean => parameters.some((each) => each.name === size);
  const sizes = (stem: string, type: ValueType, stars: number): string[] =>
    sizesOf(sizeNames(stem, type).some(isTaken) ? `${stem}_` : stem, type, stars);
  const list = [
    ...parameters.flatMap((each) => [`${typeOf(each.type)} ${each.name}`, ...sizes(each.name, each.type, 0)]),
    ...(inPlace ? [] : sizesOf("return", result, 1)),
  ];
  const declaration = `${inPlace ? "void" : typeOf(result)} ${name}(${list.join(", ") || "void"})`;
  const notes = [
    result.depth > 0 && "// Return an array from malloc, and store its length in *returnSize.\n",
    result.depth > 1 && "// Store an array from malloc with the length of each row in *returnColSizes.\n",
    kindOf(result) === "string" && "// Return a literal or a string from malloc.\n",
  ];
  const ending = `${result.depth > 0 ? "\n    *returnSize = 0;" : ""}\n    return ${ZEROS[kindOf(result)] ?? "NULL"};`;
  const starter = `#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

${forNodes(signature, NODES)}${inPlace ? "" : notes.filter(Boolean).join("")}${declaration} {
    // ${PLACEHOLDER}${inPlace ? "" : ending}
}
`;
  return { declaration, starter, grader: graderOf(signature), nodes: NODES, modules: { "uthash.h": C_HASH } };
}

function read(type: ValueType, target: string, [size, ...inner]: readonly string[]): string {
  const kind = kindOf(type);
  if (isNode(kind)) return `dikast_get_${kind}(&${target});`;
  if (kind === "string") return `${target} = dikast_string();`;
  if (kind === "optional") return `${target} = dikast_int() ? dikast_string() : 0;`;
  if (kind === "char") return `{ dikast_int(); dikast_read(&${target}, 1); }`;
  // The submission may not have included stdbool.h.
  if (kind !== "list") return `dikast_get_number(${kind === "bool" ? "_Bool" : NUMBERS[kind]}, ${target})`;
  const i = `dikast_i${type.depth}`;
  // The spare element ends an array of chars like a string.
  const allocations = [target, ...inner].map((array) => `${array} = __builtin_calloc(${size} + 1, sizeof *${array});`);
  const each = read(
    elementOf(type),
    `${target}[${i}]`,
    inner.map((sizes) => `${sizes}[${i}]`),
  );
  return `{ ${size} = dikast_int(); ${allocations.join(" ")} for (int ${i} = 0; ${i} < ${size}; ${i}++) ${each} }`;
}

function write(type: ValueType, value: string, [size, ...inner]: readonly string[]): string {
  const kind = kindOf(type);
  if (isNode(kind)) return `dikast_put_${kind}(${value});`;
  // In C, comparisons have the type int, so 0 and 1 are its ordinary truth values.
  if (kind === "bool") return `dikast_put_as(dikast_put_truth, ${value} + 0);`;
  if (kind === "char")
    return `dikast_put_as(__builtin_choose_expr(sizeof ${value} == 1, dikast_put_char, dikast_put_signed), ${value});`;
  if (kind !== "list") return `dikast_put_number(${value});`;
  const i = `dikast_i${type.depth}`;
  const each = write(
    elementOf(type),
    `${value}[${i}]`,
    inner.map((sizes) => `(${sizes} ? ${sizes}[${i}] : 0)`),
  );
  return `if (${size} < 0 || (!${value} && ${size} > 0)) dikast_put("null"); else {
    dikast_put("[");
    for (int ${i} = 0; ${i} < ${size}; ${i}++) { if (${i} > 0) dikast_put(", "); ${each} }
    dikast_put("]");
  }`;
}

const declareSizes = (name: string, type: ValueType, count = "int"): string =>
  sizesOf(name, type)
    .map((each, level) => `${level === 0 ? each.replace("int", count) : each} = 0;`)
    .join(" ");

function graderOf(signature: Signature): string {
  const { result, inPlace } = signature;
  const passed: string[] = [];
  const reads = signature.parameters.map(({ type }, index) => {
    const name = `dikast_${index}`;
    const isDeclared = type.scalar in NUMBERS || type.scalar === "char";
    const own = isDeclared ? `dikast_type_${passed.length}${"*".repeat(type.depth)}` : typeOf(type);
    passed.push(name, ...sizeNames(name, type));
    return `${own} ${name} = 0; ${declareSizes(name, type)} ${read(type, name, sizeNames(name, type))}`;
  });
  const judged = inPlace ? "dikast_0" : "dikast_result";
  const resultSizes = declareSizes(judged, result, `dikast_type_${passed.length}`);
  if (!inPlace) passed.push(...sizeNames(judged, result).map((size) => `&${size}`));
  return `${C_RUNTIME}
#pragma GCC diagnostic error "-Wint-conversion"
#pragma GCC diagnostic error "-Wincompatible-pointer-types"
#pragma clang diagnostic ignored "-Wincompatible-pointer-types-discards-qualifiers"
#define dikast_put_as(integer, v) _Generic(v, _Bool: dikast_put_truth, char: dikast_put_char, float: dikast_put_double, double: dikast_put_double, \\
  long double: dikast_put_extended, __int128: dikast_put_wide, __uint128_t: dikast_put_extended, char*: dikast_put_string, \\
  const char*: dikast_put_string, default: __builtin_choose_expr(sizeof(v) == 8 && \\
  _Generic(v, unsigned long long: 1, default: __builtin_types_compatible_p(__typeof__(v), __SIZE_TYPE__)), dikast_put_unsigned, integer))(v)
#define dikast_put_number(v) dikast_put_as(dikast_put_signed, v)
#define dikast_get_number(T, to) { T v; dikast_read(&v, sizeof v); to = v; \\
  if (!((T)0.5 == 0.5 && (__typeof__(to))0.5 == 0.5) && ((T)to != v || (to < 0) != (v < 0))) dikast_refuse(); }
#define dikast_create(link) (*(link) = __builtin_calloc(1, sizeof **(link)), (*(link))->val = dikast_int())
${nodesOf(signature)
  .map((node) => nodeFunctions("static", `struct ${node}`)[node])
  .join("\n")}
int main(void) {
  (void)dikast_defined;
  dikast_int();
  ${reads.join("\n  ")}
  if (dikast_kind == ${REPLY.uncallable}) return dikast_reply();
  setvbuf(stdout, 0, _IOLBF, 0);
  ${inPlace ? "" : `${resultSizes} __auto_type ${judged} = `}${CALLEE}(${passed.join(", ")});
  ${write(result, judged, sizeNames(judged, result))}
  return dikast_reply();
}
`;
}
