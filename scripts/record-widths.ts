/**
 * Records the widths and limits of the standard library as GCC has them on x86-64 Linux, for `widths.long.test.ts`. The
 * constants, types and functions of C come from GCC's own headers. Those of C++ are every combination of the classes
 * and uses below that compiles. Run it on such a machine, with gcc and g++ installed.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";

const TARGET = path.join(import.meta.dirname, "../test/sandbox/wasm/clang/widths");
const words = (text: string): string[] => text.trim().split(/\s+/);
const HEADERS = words("float inttypes limits math signal stddef stdint stdio stdlib string time uchar wchar wctype");
/** Strict ISO C hides these, but contestants use them. */
const POSIX = words(`random() lrand48() mrand48() nrand48(0) jrand48(0) strnlen(0,0) (ssize_t)0 (off_t)0 SSIZE_MAX
  LONG_BIT __SIZEOF_LONG__ __SIZEOF_POINTER__ 1L 1UL 4294967296 0xFFFFFFFF`);
const CONTAINERS = [
  ...words(
    "vector deque list set multiset unordered_set unordered_multiset queue stack priority_queue span valarray initializer_list",
  ).map((name) => `${name}<int>`),
  ...words("map multimap unordered_map unordered_multimap").map((name) => `${name}<int,int>`),
  ...words("string string_view vector<bool> array<int,3> bitset<70>"),
];
const USES =
  words(`x.size() x.length() x.count() x.count(1) x.erase(1) x.capacity() x.max_size() x.bucket_count() x.find('a')
  x.rfind('a') x.find_first_not_of('a') x.npos x._Find_first() x._Find_next(1) x.to_ulong() (x.end()-x.begin()) size(x) ssize(x)
  distance(x.begin(),x.end()) ranges::size(x) ranges::distance(x) ranges::count(x,1)`);
const ENGINES = words(
  "mt19937 mt19937_64 minstd_rand minstd_rand0 default_random_engine ranlux24 ranlux48 ranlux24_base knuth_b",
);
const CLASSES: readonly (readonly [type: string, uses: readonly string[]])[] = [
  ...CONTAINERS.map((type) => [type, USES] as const),
  ["stringstream", words("x.gcount() x.precision() x.width() (x.tellg()-x.tellg())")],
  ["shared_ptr<int>", ["x.use_count()"]],
  ["variant<int,char>", ["x.index()"]],
  ["timespec", words("x.tv_sec x.tv_nsec")],
  ["int*", words("(x-x) distance(x,x) count(x,x,1) ranges::distance(x,x) (unique(x,x)-x) (max_element(x,x)-x)")],
];
const HASHED =
  words(`-5 5u 1LL<<40 1.5 -0.0 1.5f 'a' string("hello,world") string_view("abc") optional<int>() optional<int>(-1)
  bitset<70>(12345) vector<bool>(5,true) vector<bool>(64,true) vector<bool>(99,true)`);
/** For these, the values are compared too. */
const VALUES = [
  ...ENGINES.flatMap((name) => [`${name}(5000000007)()`, `${name}::max()`]),
  ...HASHED.map((value) => `hash<decltype(${value})>()(${value})`),
  ...words(
    "long size_t ptrdiff_t intptr_t int_fast16_t uint_fast32_t streamoff string::size_type vector<int>::difference_type",
  ).map((type) => `numeric_limits<${type}>::max()`),
  ...words("nanoseconds seconds minutes hours days years").map((name) => `chrono::${name}::max().count()`),
  ...words("system steady high_resolution").map((name) => `chrono::${name}_clock::period::den`),
  ...words(`stol("5000000000") stoul("5000000000") size("abc") ssize("abc") ranges::size("abc") string::npos`),
];

const work = mkdtempSync(path.join(tmpdir(), "dikast-widths-"));
const run = (command: string, args: string, input = ""): string =>
  execFileSync(command, words(args), { cwd: work, input, encoding: "utf8" });
const captured = (text: string, pattern: RegExp): string[] =>
  [...new Set(Array.from(text.matchAll(pattern), ([, name = ""]) => name))].sort();

/** Prints a row of the table: the type of `x`, the expression, its type, and perhaps its value. */
function probe(type: string, expression: string, hasValue = false): string {
  const value = hasValue ? `to_string(${expression})` : '"-"';
  return `[](auto x) { if constexpr (requires { requires is_integral_v<decay_t<decltype(${expression})>>; }) {
    using T = decay_t<decltype(${expression})>;
    cout << ${JSON.stringify(`${type || "-"} ${expression} `)} << (is_signed_v<T> ? "i" : "u") << 8 * sizeof(T) << " " << ${value} << "\\n";
  } }(type_identity_t<${type || "int"}>{});`;
}

function record(name: string, probes: readonly string[]): void {
  run(
    "g++",
    "-std=gnu++20 -w -x c++ - -o probe",
    `#include <bits/stdc++.h>\nusing namespace std;\nint main() {\n${probes.join("\n")}\n}`,
  );
  writeFileSync(path.join(TARGET, name), run(path.join(work, "probe"), ""));
}

try {
  const includes = HEADERS.map((name) => `#include <${name}.h>\n`).join("");
  const gcc = (args: string): string => run("gcc", `-std=c17 ${args} -x c -`, includes);
  const constants = captured(
    gcc("-E -dM"),
    /^#define ((?!FLT_[MT]|L?DBL_[MT]|MB_CUR|TMP_)[A-Z]\w*_(?:MAX|MIN|BIT|SEC)|[A-Z]\w*_(?:DIG|EXP)|BUFSIZ|EOF) /gm,
  );
  const types = captured(gcc("-E -P"), /^typedef [\w ]+ ((?!fpos|mbstate|float|double)[a-z]\w*_t);/gm);
  gcc("-fsyntax-only -aux-info functions");
  const functions = captured(
    readFileSync(path.join(work, "functions"), "utf8"),
    /extern (?:long (?:unsigned )?int|(?!l*div|imaxdiv|wctrans|wctype)\w+_t) ([a-z]\w* \(.*\));/g,
  );
  const calls = functions.map((text) =>
    text.replace(/ \((.*)\)/, (_, list: string) => `(${list === "void" ? "" : list.replaceAll(/[^,]+/g, "0")})`),
  );
  record("c.txt", [
    ...constants.map((name) => probe("", name, true)),
    ...[...types.map((name) => `(${name})0`), ...calls, ...POSIX].map((each) => probe("", each, !each.includes("("))),
  ]);
  record("cpp.txt", [
    ...CLASSES.flatMap(([type, uses]) => uses.map((use) => probe(type, use))),
    ...VALUES.map((each) => probe("", each, true)),
  ]);
} finally {
  rmSync(work, { recursive: true, force: true });
}
