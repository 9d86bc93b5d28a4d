/** The processor time that beginners' endless loops take to reach their limit in a warm sandbox. */
import type { Sandbox } from "../../sandbox/index.ts";
import { processorMs } from "../support/processes.ts";
import { type Comparison, geometricMean, importFrom, report, SIDES } from "./comparison.ts";

const LIMIT_MS = 250;
const WARMING_MS = 50;
const NAMES = { python3: "a.py", cpp: "a.cpp", javascript: "a.js" } as const;
const LOOPS: readonly (readonly [keyof typeof NAMES, string])[] = [
  ["python3", "while True: pass"],
  ["python3", "n = int(input())\ni = t = 0\nwhile i <= n:\n    t += i"],
  ["python3", "i = 0\nwhile i < 5:\n    print(i)"],
  ["python3", "while True:\n    try:\n        n = int(input())\n    except Exception:\n        pass"],
  ["python3", "import sys\nwhile sys.stdin.readline() != '0': pass"],
  ["python3", "def f(n): return n if n < 2 else f(n-1) + f(n-2)\nprint(f(90))"],
  ["python3", "x = 1\nwhile x > 0: x *= 2"],
  ["cpp", "int n, i = 1; long t = 0; cin >> n; while (i <= n) t += i; cout << t;"],
  ["cpp", "int n; cin >> n; while (n) cout << n << endl;"],
  ["cpp", 'int n = 1; while (n) scanf("%d", &n);'],
  ["javascript", "let i = 0, t = 0; while (i < 5) t += i;"],
];

async function sandboxOf(checkout: string): Promise<Sandbox> {
  const module = await importFrom<typeof import("../../sandbox/wasm/index.ts")>(checkout, "sandbox/wasm/index.ts");
  return await module.createWasmSandbox({ workers: 1, shortLived: true });
}

export async function endlessLoopsRow({ checkouts, isSmall }: Comparison): Promise<void> {
  const sandboxes = { base: await sandboxOf(checkouts.base), ours: await sandboxOf(checkouts.ours) };
  const ratios: number[] = [];
  for (const [language, text] of isSmall ? LOOPS.slice(0, 2) : LOOPS) {
    const source = language === "cpp" ? `#include <bits/stdc++.h>\nusing namespace std;\nint main() { ${text} }` : text;
    const sources = [{ name: NAMES[language], bytes: Buffer.from(source) }];
    const task = { language, sources, stdin: Buffer.from("5\n"), memoryLimitMiB: 256, outputLimitMiB: 8 };
    const timesLimit = { base: 0, ours: 0 };
    const outcomes = new Set<string>();
    for (const side of SIDES) await sandboxes[side].run({ ...task, timeLimitMs: WARMING_MS });
    for (const side of SIDES) {
      const before = processorMs(process.pid);
      const { verdict, cost, memoryBytes, stdout } = await sandboxes[side].run({ ...task, timeLimitMs: LIMIT_MS });
      timesLimit[side] = (processorMs(process.pid) - before) / LIMIT_MS;
      outcomes.add(`${verdict} ${cost} ${memoryBytes} ${stdout.length}`);
    }
    ratios.push(timesLimit.ours / timesLimit.base);
    report(`  ${JSON.stringify(text)}`, { timesLimit, isSameOutcome: outcomes.size === 1 });
  }
  for (const side of SIDES) await sandboxes[side].close();
  report("endless loops", { ratio: geometricMean(ratios) });
}
