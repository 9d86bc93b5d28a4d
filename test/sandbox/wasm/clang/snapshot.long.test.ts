/** Sources that clang takes in a snapshot must not be able to tell, but by the time that it takes. */
import assert from "node:assert/strict";
import { after, describe, test } from "node:test";
import { thinned } from "../../../support/forms.ts";
import { type CompiledAndRun, type CompileJob, ClangWorker } from "./harness.ts";

const HEAD = "#include <bits/stdc++.h>\nusing namespace std;\n";
/** Changes nothing but the way that a source takes. */
const USUAL_WAY = "\n// __INCLUDE_LEVEL__\n";
const SORTING = `${HEAD}vector<int> edges[200005];
int main() {
  int n;
  cin >> n;
  vector<long long> all(n);
  for (auto& each : all) cin >> each;
  sort(all.rbegin(), all.rend());
  assert(edges[n].empty());
  cout << __FILE__ << ':' << __LINE__ << ' ' << all[0] << endl;
}`;
const SORTS_PAIRS = `int main() {
  vector<pair<int, int>> all = {{1, 1}, {2, 2}};
  sort(all.begin(), all.end(), less<pair<int, int>>());
  cout << all[0].first << max(all[0], all[1]).first;
}`;

const seen = (outcome: CompiledAndRun): object => ({ ...outcome, compileMs: 0 });

describe("the compiler snapshot", () => {
  const worker = new ClangWorker();
  after(() => worker.close());
  const run = (source: string, more: Partial<CompileJob> = {}): Promise<CompiledAndRun> =>
    worker.run({ files: { "a.cc": source }, ...more });
  const outputOf = async (source: string, more: Partial<CompileJob> = {}): Promise<string> => {
    const outcome = await run(source, more);
    return outcome.type === "ran" ? outcome.stdout : outcome.log;
  };

  // Limits count steps, so these hold on every machine.
  for (const [name, source, timeMs] of [
    ["an empty program", "int main() {}", 175],
    ["a program that sorts, with a large array of vectors", SORTING, 700],
  ] as const)
    test(`clang: ${name}: compiles within ${timeMs} virtual ms, half of what the usual way needs`, async () => {
      assert.equal((await run(source, { run: false, compileLimits: { timeMs } })).type, "compiled");
      const usual = await run(source + USUAL_WAY, { compileLimits: { timeMs: 2 * timeMs } });
      assert.match(usual.log, /took too long/);
    });

  const BOTH_WAYS = [
    ["a program that names its file and line", SORTING],
    ["a byte order mark, and lines of Windows", `\uFEFF${SORTING.replaceAll("\n", "\r\n")}`],
    ["a long, which needs a prologue", `${HEAD}int main() { long x = 1L << 40; printf("%ld %d", x, __LINE__); }`],
    ["warnings", `${HEAD}int f() {}\nint main() { int n = 2; int a[n]; a[0] == 1; }`],
    ["an error in a template of the library", `${HEAD}struct P {};\nint main() { set<P> all; all.insert({}); }`],
    [
      "a constant of many steps",
      "constexpr int f() { int s = 0; while (s < 5000) s++; return s; }\nint a[f()];\nint main() {}",
    ],
  ] as const;
  for (const [name, source] of thinned(BOTH_WAYS, 4))
    test(`clang: ${name}: the same messages, program and run both ways`, async () => {
      const more = { stdin: "2 4 5" };
      assert.deepEqual(seen(await run(source, more)), seen(await run(source + USUAL_WAY, more)));
    });

  test("clang: a missing last brace: it is reported at the end of the contestant's file", async () => {
    assert.match(await outputOf("int main() {\n  return 0;"), /^a\.cc:2:12: error: expected '}'/);
  });

  test("clang: names of files with spaces, quotes and other letters: are the program's own", async () => {
    for (const name of ["моё решение.cpp", 'a"b.cpp', "ahead.cc", "ahead"]) {
      const files = { [name]: "#include <cstdio>\nint main() { puts(__FILE__); }" };
      assert.equal(await outputOf("", { files }), `${name}\n`);
    }
  });

  const PAIR = "pair<int, int>";
  const BACKWARDS = "{ return a.first > b.first; }";
  for (const [name, own, expected] of [
    ["an overload in std", `namespace std { bool operator<(const ${PAIR}& a, const ${PAIR}& b) ${BACKWARDS} }`, "21"],
    [
      "a specialization",
      `template <> constexpr bool std::less<${PAIR}>::operator()(const ${PAIR}& a, const ${PAIR}& b) const ${BACKWARDS}`,
      "22",
    ],
    ["a partial specialization", `template <class T> struct std::allocator_traits<allocator<pair<T, T>>> {};`, "error"],
  ] as const)
    test(`clang: ${name}, for types that the snapshot has instantiated: counts`, async () => {
      assert.ok((await outputOf(`${HEAD}${own}\n${SORTS_PAIRS}`)).includes(expected));
    });

  test("clang: a source that includes itself: is the main file", async () => {
    const source =
      '#if __INCLUDE_LEVEL__\nint f() { return 3; }\n#else\n#include <cstdio>\n#include __FILE__\nint main() { printf("%d", f()); }\n#endif';
    assert.equal(await outputOf(source), "3");
  });

  test("clang: macros and declarations of one source: are gone for the next", async () => {
    assert.equal(await outputOf(`${HEAD}#define LEFT 1\nint left_over = 4;\nint main() { cout << left_over; }`), "4");
    assert.equal(
      await outputOf(`${HEAD}#ifndef LEFT\nchar left_over = 'x';\n#endif\nint main() { cout << left_over; }`, {
        compileLimits: { timeMs: 250 },
      }),
      "x",
    );
  });

  test("clang: a source that includes the compiler's own files: the result is the same with and without a snapshot", async (t) => {
    const fresh = new ClangWorker();
    t.after(() => fresh.close());
    const asks = '#if __has_include("/kit/ahead.cc")\n#warning there\n#endif\nint main() {}';
    const logOf = async (source: string): Promise<string> => (await fresh.run({ files: { "a.cc": source } })).log;
    const before = await logOf(asks + USUAL_WAY);
    await logOf("int main() {}");
    assert.equal(await logOf(asks + USUAL_WAY), before);
  });

  test("clang: a limit of memory below the snapshot's: the source compiles", async () => {
    assert.equal(await outputOf(`${HEAD}${SORTS_PAIRS}`, { compileLimits: { memoryMiB: 96 } }), "12");
  });
});
