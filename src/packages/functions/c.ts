/** C: a list is a pointer and its size, as on LeetCode. The grader is appended to the submission. */
import { CALLEE, type FunctionCode } from "../../model/functions/grader-contract.ts";
import { elementOf, type Signature, type ValueType } from "../../model/functions/signature.ts";
import { listsIn, listsRead, PLACEHOLDER, readerOf, VALUE_HEADER, writerOf, ZEROS } from "./types.ts";

const SCALARS = { int: "int", long: "long long", float: "double", bool: "bool", string: "char*" };
const SIZES = ["Size", "ColSizes", "Level3Sizes", "Level4Sizes"];

const typeOf = ({ scalar, depth }: ValueType): string => SCALARS[scalar] + "*".repeat(depth);
/** The submission may not have included stdbool.h. */
const builtInTypeOf = (type: ValueType): string => typeOf(type).replace("bool", "_Bool");
const sizeNames = (name: string, { depth }: ValueType): string[] => SIZES.slice(0, depth).map((size) => name + size);

/** `int nameSize`, `int* nameColSizes` and so on. Those that a function fills in have one more star. */
function sizesOf(name: string, type: ValueType, stars = 0): string[] {
  return sizeNames(name, type).map((size, level) => `int${"*".repeat(level + stars)} ${size}`);
}

export function cCode(signature: Signature): FunctionCode {
  const { name, parameters, result } = signature;
  const isTaken = (size: string): boolean => parameters.some((each) => each.name === size);
  const sizes = (stem: string, type: ValueType, stars: number): string[] =>
    sizesOf(sizeNames(stem, type).some(isTaken) ? `${stem}_` : stem, type, stars);
  const list = [
    ...parameters.flatMap((each) => [`${typeOf(each.type)} ${each.name}`, ...sizes(each.name, each.type, 0)]),
    ...sizesOf("return", result, 1),
  ];
  const declaration = `${typeOf(result)} ${name}(${list.join(", ") || "void"})`;
  const notes = [
    result.depth > 0 && "// Return an array from malloc, and store its length in *returnSize.\n",
    result.depth > 1 && "// Store an array from malloc with the length of each row in *returnColSizes.\n",
    result.depth === 0 && result.scalar === "string" && "// Return a literal or a string from malloc.\n",
  ];
  const starter = `#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

${notes.filter(Boolean).join("")}${declaration} {
    // ${PLACEHOLDER}
    ${result.depth > 0 ? "*returnSize = 0;\n    return NULL" : `return ${ZEROS[result.scalar]}`};
}
`;
  return { declaration, starter, grader: graderOf(signature) };
}

const isFlat = ({ scalar, depth }: ValueType): boolean => depth === 1 && scalar !== "string";

function read(type: ValueType, target: string, sizes: readonly string[]): string {
  if (type.depth === 0 && type.scalar !== "string") return `dikast_read(&${target}, sizeof ${target});`;
  return `${target} = ${readerOf(type)}(${sizes.map((size) => `&${size}`).join(", ")});`;
}

function write(type: ValueType, value: string, sizes: readonly string[]): string {
  if (type.depth === 0 && type.scalar !== "string") return `fwrite(&${value}, sizeof ${value}, 1, stdout);`;
  return `${writerOf(type)}(${[value, ...sizes].join(", ")});`;
}

function listReader(type: ValueType): string {
  const inner = sizeNames("a", type).slice(1);
  const each = read(
    elementOf(type),
    "a[i]",
    inner.map((size) => `(*${size})[i]`),
  );
  return `${builtInTypeOf(type)} ${readerOf(type)}(${sizesOf("a", type, 1).join(", ")}) {
  int n = *aSize = dikast_length();
  ${builtInTypeOf(type)} a = __builtin_malloc(n * sizeof *a);
  ${inner.map((size) => `*${size} = __builtin_malloc(n * sizeof **${size});`).join(" ")}
  ${isFlat(type) ? "dikast_read(a, n * sizeof *a);" : `for (int i = 0; i < n; i++) ${each}`}
  return a;
}`;
}

function listWriter(type: ValueType): string {
  const inner = sizeNames("a", type).slice(1);
  const each = write(
    elementOf(type),
    "a[i]",
    inner.map((size) => `${size} ? ${size}[i] : 0`),
  );
  return `void ${writerOf(type)}(${[`${builtInTypeOf(type)} a`, ...sizesOf("a", type)].join(", ")}) {
  int n = a || aSize == 0 ? aSize : -1;
  fwrite(&n, 4, 1, stdout);
  ${isFlat(type) ? "if (n > 0) fwrite(a, sizeof *a, n, stdout);" : `for (int i = 0; i < n; i++) ${each}`}
}`;
}

/** Reads in large blocks, because a call of `fread` costs more than a short row. C++ uses this too. */
export const BLOCK_READER = `static char dikast_block[1 << 16];
static unsigned dikast_at, dikast_end;
static inline void dikast_read(void* target, unsigned n) {
  char* to = (char*)target;
  while (n > dikast_end - dikast_at) {
    unsigned rest = dikast_end - dikast_at;
    __builtin_memcpy(to, dikast_block + dikast_at, rest);
    to += rest, n -= rest, dikast_at = 0;
    dikast_end = fread(dikast_block, 1, sizeof dikast_block, stdin);
    if (dikast_end == 0) __builtin_trap();
  }
  __builtin_memcpy(to, dikast_block + dikast_at, n);
  dikast_at += n;
}
static int dikast_length(void) { int n; dikast_read(&n, 4); return n; }
static const unsigned char dikast_header[] = {${VALUE_HEADER}};`;

const declare = (name: string, type: ValueType): string =>
  [`${builtInTypeOf(type)} ${name}`, ...sizesOf(name, type)].map((each) => `${each} = 0;`).join(" ");

function graderOf(signature: Signature): string {
  const { result } = signature;
  const locals = signature.parameters.map(({ type }, index) => ({ name: `dikast_${index}`, type }));
  const resultSizes = sizeNames("dikast_result", result);
  const passed = [
    ...locals.flatMap(({ name, type }) => [name, ...sizeNames(name, type)]),
    ...resultSizes.map((size) => `&${size}`),
  ];
  // Other headers could clash with the submission's own `abs` or `strlen`.
  return `#include <stdio.h>
#pragma GCC diagnostic error "-Wimplicit-function-declaration"
#pragma GCC diagnostic error "-Wint-conversion"
#pragma GCC diagnostic error "-Wincompatible-pointer-types"
#pragma clang diagnostic ignored "-Wincompatible-pointer-types-discards-qualifiers"
${BLOCK_READER}
char* dikast_read_string0(void) {
  int n = dikast_length();
  char* s = __builtin_malloc(n + 1);
  dikast_read(s, n);
  s[n] = 0;
  return s;
}
void dikast_write_string0(const char* s) {
  int n = s ? (int)__builtin_strlen(s) : -1;
  fwrite(&n, 4, 1, stdout);
  if (s) fwrite(s, 1, n, stdout);
}
${listsRead(signature).map(listReader).join("\n")}
${listsIn([result]).map(listWriter).join("\n")}
int main(void) {
  dikast_length();
  ${locals.map(({ name, type }) => `${declare(name, type)} ${read(type, name, sizeNames(name, type))}`).join("\n  ")}
  ${declare("dikast_result", result)}
  setvbuf(stdout, 0, _IOLBF, 0);
  dikast_result = ${CALLEE}(${passed.join(", ")});
  fflush(stdout);
  setvbuf(stdout, 0, _IOFBF, 0);
  fwrite(dikast_header, 1, sizeof dikast_header, stdout);
  ${write(result, "dikast_result", resultSizes)}
  fflush(stdout);
  return 0;
}
`;
}
