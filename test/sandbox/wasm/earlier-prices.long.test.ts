/** A contest that began with 0.10.0 keeps its figures. Those below were measured with that release. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { createWasmSandbox } from "../../../sandbox/wasm/evaluator/index.ts";

const CPP = `#include <bits/stdc++.h>
using namespace std;
int main() {
  int n;
  cin >> n;
  map<string, vector<int>> groups;
  unordered_map<int, deque<int>> queues;
  mt19937 random(1);
  double sum = 0;
  for (int i = 0; i < n; i++) {
    const int value = random() % 1000;
    if (value % 3 == 0) groups.erase(to_string(value / 3));
    else groups[to_string(value / 3)].push_back(i);
    if (i % 1000 == 0) queues[value].push_back(i);
    sum += pow(value, 0.3) + atan2(value, i) + fmod(i, 7.5);
  }
  cout << groups.size() << ' ' << queues.size() << ' ' << fixed << sum << endl;
}`;

const C = `#include <stdio.h>
#include <stdlib.h>
int main(void) {
  int n, *rows[7] = {0};
  scanf("%d", &n);
  for (int i = 0; i < n; i++) {
    free(rows[i % 7]);
    rows[i % 7] = calloc(1 + rand() % 50, sizeof(int));
    if (i % 100 == 0) printf("%d %.2f\\n", i + *rows[i % 7], i / 3.0);
  }
}`;

const PYTHON = `class Node:
    def __init__(self, value, rest):
        self.value, self.rest = value, rest
head, seed, counts = None, 1, {}
for i in range(int(input())):
    seed = seed * 48271 % 2147483647
    head = head.rest if head and seed % 3 == 0 else Node(seed, head)
    counts[seed % 100] = counts.get(seed % 100, 0) + 1
print(head.value, sorted(counts.values())[50])
`;

let sandbox;
before(async () => {
  sandbox = await createWasmSandbox({ workers: 1, shortLived: true });
});
after(() => sandbox.close());

async function run(language, name, source, prices) {
  const sources = [{ name, bytes: Buffer.from(source) }];
  const limits = { timeLimitMs: 2000, memoryLimitMiB: 64, outputLimitMiB: 1 };
  const ran = await sandbox.run({ language, sources, stdin: Buffer.from("50000\n"), ...limits, ...prices });
  assert.equal(ran.verdict, "AC", ran.compileLog);
  return ran;
}

for (const [language, name, source, cost, memoryBytes] of [
  ["cpp", "a.cpp", CPP, 2_113_430_747, 159_744],
  ["c", "a.c", C, 475_045_394, 81_920],
  ["python3", "a.py", PYTHON, 2_638_903_892, 31_457_280],
])
  test(`prices: ${language} in a contest of 0.10.0: the cost and memory of that release, unlike in a new one`, async () => {
    const today = await run(language, name, source, {});
    const earlier = await run(language, name, source, { plainBranches: true });
    assert.deepEqual([earlier.cost, earlier.memoryBytes], [cost, memoryBytes]);
    assert.deepEqual(today.stdout, earlier.stdout);
    assert.notEqual(today.cost, cost);
  });
