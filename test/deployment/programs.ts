/** Programs whose output, cost and memory must be the same on every system. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { start } from "../support/command.ts";

const RECURSION = `#include <cmath>
#include <cstdio>
long long depth(long long n) {
  if (n == 0) return 0;
  long long below = depth(n + 1);
  if (below % 7 == 3) std::puts("");
  return below + n;
}
int main() {
  long long n;
  std::scanf("%lld", &n);
  std::printf("%lld %a %f\\n", depth(n), std::pow(1.1, n % 97 + 0.5), std::sqrt(double(n)));
}
`;

/** x64 and arm64 give a NaN different signs, and only arm64 fuses a multiplication with an addition by default. */
const PORTABLE_C = `#include <math.h>
#include <stdio.h>
#include <string.h>
long long depth(long long n) {
  if (n == 0) return 0;
  long long below = depth(n - 1);
  if (below == 2) puts("");
  return below + n;
}
int main(void) {
  double zero, sum = 0;
  scanf("%lf", &zero);
  for (int i = 1; i < 2000; i++) sum += sin(i + zero) * pow(i, 0.3) + log(i);
  double values[] = {sum, zero / zero, sqrt(zero - 1), (float)zero * INFINITY, fmin(zero, -zero)};
  for (int i = 0; i < 5; i++) {
    unsigned long long bits;
    memcpy(&bits, &values[i], 8);
    printf("%llx %f %d\\n", bits, values[i], (int)values[i]);
  }
  printf("%lld\\n", depth(1000000 + (long long)zero));
}
`;

const FLOATS_JS = `let zero = 0, sum = 0;
for (let i = 1; i < 2000; i++) sum += Math.sin(i) * Math.pow(i, 0.3) + Math.log(i);
const values = new Float64Array([sum, zero / zero, Math.sqrt(zero - 1), Infinity * zero, Math.random()]);
console.log(new BigUint64Array(values.buffer).join(), new Date().toString());`;
const FLOATS_PY = `import math, random, struct, time
total = sum(math.sin(i) * i ** 0.3 for i in range(1, 5000))
print(struct.pack(">dd", total, math.inf - math.inf).hex(), hash("a"), random.random(), time.time())`;
const DEEP_JS = "const depth = (n) => (n === 0 ? 0 : depth(n - 1) + n);\nconsole.log(depth(100000));";
const DEEP_PY = `import sys
sys.setrecursionlimit(10 ** 6)
def depth(n):
    return 0 if n == 0 else depth(n - 1) + n
print(depth(100000))`;

/** Floating point, NaN and deep recursion in each built-in language. */
export const PORTABLE_PROGRAMS = {
  "portable.py": { verdict: "AC", source: `${FLOATS_PY}\n${DEEP_PY}` },
  "portable.js": { verdict: "AC", source: `${FLOATS_JS}\n${DEEP_JS}` },
  "portable.ts": { verdict: "AC", source: `${FLOATS_JS}\n${DEEP_JS.replace("(n)", "(n: number): number")}` },
  "portable.c": { verdict: "AC", source: PORTABLE_C, input: "0" },
  "portable.cpp": { verdict: "AC", source: PORTABLE_C, input: "0" },
};

export const PROGRAMS = {
  ...PORTABLE_PROGRAMS,
  "floats.js": { verdict: "AC", source: FLOATS_JS },
  "floats.py": { verdict: "AC", source: FLOATS_PY },
  "shallow.cpp": { verdict: "AC", source: RECURSION, input: "-1000" },
  // This needs more than the usual stack of a thread on Windows.
  "deep.cpp": { verdict: "AC", source: RECURSION, input: "-9500000" },
  "endless.cpp": { verdict: "RE", source: RECURSION, input: "1" },
};

/** Writes the program into `folder`, and compares what `elsewhere` makes of it with a run in this checkout. */
export async function assertSameRun(
  name: string,
  folder: string,
  elsewhere: (args: (prefix: string) => string[]) => Promise<object>,
) {
  const { verdict, source, input = "" } = PROGRAMS[name];
  // One name for each language, so that equal sources are compiled once.
  const file = `main${path.extname(name)}`;
  writeFileSync(path.join(folder, file), source);
  writeFileSync(path.join(folder, "input.txt"), input);
  const args = (prefix) => ["run", prefix + file, "--stdin", `${prefix}input.txt`, "--json"];
  const runs = await Promise.all([start(args(`${folder}/`), {}, 600_000).ended, elsewhere(args)]);
  const [here, there] = runs.map(({ lines, stderr }) => {
    const { verdict, cost, memoryBytes, stdout } = lines.at(-1) ?? assert.fail(stderr);
    return { verdict, cost, memoryBytes, stdout };
  });
  assert.deepEqual([here.verdict, here.cost > 0], [verdict, true]);
  assert.deepEqual(there, here, JSON.stringify(runs[1].lines.at(-1)).slice(0, 1000));
}
