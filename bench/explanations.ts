/**
 * Explanations and stress tests against the native tools, on Linux. Times are wall-clock and processor time.
 *
 *     node bench/explanations.ts crash             a crash with its line, against g++ with sanitizers; target ≤0.5×
 *     node bench/explanations.ts stress            cases a second, against a shell loop; target ≥3×
 *     node bench/explanations.ts accepted FOLDER   the checked run of accepted C++ solutions, confirmed by g++
 *     node bench/explanations.ts run CHECKOUT      a Run that succeeds, against another version's; target ≤1×
 *
 * FOLDER holds problem packages at any depth. Each solution runs on its problem's samples and on its largest input
 * below 20 kB.
 */
import { spawnSync } from "node:child_process";
import { globSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { createWasmSandbox, type RunTask, type StressProgram } from "../sandbox/index.ts";
import { explainRun, questionOf } from "../sandbox/judging/index.ts";
import type { Language } from "../protocol/model/language.ts";
import { treeMs } from "./support/processes.ts";
import { median, round3 } from "./support/statistics.ts";

const [part, folder = "."] = process.argv.slice(2);
const work = mkdtempSync(join(tmpdir(), "dikast-explanations-"));
const sandbox = await createWasmSandbox({ workers: 1 });
const SANITIZERS = "-g -fsanitize=address,undefined";
/** A version manager's wrapper would start many times slower. */
const PYTHON = "/usr/bin/python3";

async function timed(body: () => unknown): Promise<{ wall: number; cpu: number }> {
  const [cpu, wall] = [treeMs(), performance.now()];
  await body();
  return { wall: performance.now() - wall, cpu: treeMs() - cpu };
}

const shell = (command: string, input: string | Uint8Array = "") =>
  spawnSync("bash", ["-c", command], { cwd: work, input, encoding: "utf8", maxBuffer: 1 << 26 });

function programOf(language: Language, name: string, text: string | Uint8Array): StressProgram {
  writeFileSync(join(work, name), text);
  return { language, sources: [{ name, bytes: Buffer.from(text) }] };
}

function taskOf(program: StressProgram, input: string | Uint8Array = ""): RunTask {
  return { ...program, stdin: Buffer.from(input), timeLimitMs: 1_000, memoryLimitMiB: 1_024, outputLimitMiB: 8 };
}

const HEAD = "#include <bits/stdc++.h>\nusing namespace std;\n";
const CRASHES = [
  "int main() { int n; cin >> n; vector<int> a; for (int i = 0; i < n; i++) cin >> a[i]; cout << a[0]; }",
  "int main() { int n; cin >> n; stack<int> s; map<int, int> m; m[n] = s.top(); cout << m.size(); }",
  "int main() { int n; cin >> n; vector<int> a(n); sort(a.begin(), a.end()); cout << n / a[0]; }",
];

async function crash(): Promise<void> {
  const rounds = Number(process.env["DIKAST_BENCH_ROUNDS"] ?? 5);
  await sandbox.warm(["cpp"]);
  const explain = async (text: string): Promise<void> => {
    const task = taskOf(programOf("cpp", "main.cpp", text), "3 1 2 3");
    const explanation = await explainRun(sandbox, task, questionOf("cpp", await sandbox.run(task)));
    if (explanation?.stack[0]?.line !== 3) throw new Error("the crash was not explained");
  };
  for (const text of CRASHES) await explain(HEAD + text);
  for (const text of CRASHES) {
    const pairs: Record<"own" | "native", Awaited<ReturnType<typeof timed>>>[] = [];
    for (let round = 0; round < rounds; round++) {
      // The comment keeps the compiled program out of the cache.
      const own = await timed(() => explain(`${HEAD}${text} // ${round}`));
      pairs.push({ own, native: await timed(() => shell(`g++ ${SANITIZERS} main.cpp -o main && ./main`, "3 1 2 3")) });
    }
    const ratio = (clock: "wall" | "cpu"): number =>
      round3(median(pairs.map(({ own, native }) => own[clock] / native[clock])));
    console.log(
      JSON.stringify({
        type: "crash",
        cpuMs: median(pairs.map(({ own }) => own.cpu)),
        cpu: ratio("cpu"),
        wall: ratio("wall"),
      }),
    );
  }
}

async function stress(): Promise<void> {
  const [ownCases, nativeCases] = [500, 50];
  const sum = `${HEAD}int main() { int n, x, s = 0; cin >> n; while (cin >> x) s += x; cout << s << endl; }`;
  const solution = programOf("cpp", "solution.cpp", sum);
  const generator = programOf(
    "python3",
    "gen.py",
    "import random, sys\nrandom.seed(int(sys.argv[1]))\nn = random.randint(1, 8)\nprint(n)\nprint(*(random.randint(1, 10) for _ in range(n)))\n",
  );
  shell("g++ -O2 solution.cpp -o solution && cp solution slow");
  for (const [brute, command] of [
    [programOf("python3", "slow.py", "input()\nprint(sum(map(int, input().split())))\n"), `${PYTHON} slow.py`],
    [programOf("cpp", "slow.cpp", `${sum}\n`), "./slow"],
  ] as const) {
    const search = async (cases: number): Promise<void> => {
      for (let firstSeed = 1; firstSeed <= cases; ) {
        const batch = { brute, generator, firstSeed, casesMax: cases + 1 - firstSeed };
        const { stress: found } = await sandbox.run({ ...taskOf(solution), stress: batch });
        if (found === undefined || found.failure || found.fault) throw new Error(JSON.stringify(found));
        firstSeed = found.nextSeed;
      }
    };
    await search(nativeCases);
    const own = await timed(() => search(ownCases));
    const loop = `for i in $(seq ${nativeCases}); do ${PYTHON} gen.py $i >in; ./solution <in >out; ${command} <in >ans; cmp -s out ans || break; done`;
    const native = await timed(() => shell(loop));
    const speedup = (clock: "wall" | "cpu"): number => round3(native[clock] / nativeCases / (own[clock] / ownCases));
    console.log(
      JSON.stringify({
        type: "stress",
        brute: brute.language,
        cpuMsPerCase: own.cpu / ownCases,
        cpu: speedup("cpu"),
        wall: speedup("wall"),
      }),
    );
  }
}

const SMALL_PROGRAMS = [
  [
    "cpp",
    "main.cpp",
    "//",
    `${HEAD}int main() { int n; cin >> n; vector<int> a(n); for (int& x : a) cin >> x; sort(a.begin(), a.end()); cout << a[0]; }`,
  ],
  ["python3", "main.py", "#", "input()\nprint(min(map(int, input().split())))"],
  [
    "javascript",
    "main.js",
    "//",
    'console.log(Math.min(...require("fs").readFileSync(0, "utf8").trim().split(/\\s+/)))',
  ],
] as const;

async function ordinaryRun(): Promise<void> {
  const rounds = Number(process.env["DIKAST_BENCH_ROUNDS"] ?? 15);
  const checkout = (await import(pathToFileURL(resolve(folder, "sandbox/index.ts")).href)) as {
    readonly createWasmSandbox: typeof createWasmSandbox;
  };
  const other = await checkout.createWasmSandbox({ workers: 1 });
  try {
    for (const [language, name, comment, text] of SMALL_PROGRAMS) {
      const ratios: number[] = [];
      const totals = [0, 0];
      // The first rounds warm up.
      for (let round = -3; round < rounds; round++) {
        const task = taskOf(programOf(language, name, `${text} ${comment} ${round}`), "3\n1 2 3\n");
        const walls = [0, 0];
        for (const side of round % 2 === 0 ? [0, 1] : [1, 0]) {
          const { wall, cpu } = await timed(async () => {
            const { verdict } = await [sandbox, other][side]!.run(task);
            if (verdict !== "AC") throw new Error(`${language}: ${verdict}`);
          });
          walls[side] = wall;
          if (round >= 0) totals[side]! += cpu;
        }
        if (round >= 0) ratios.push(walls[0]! / walls[1]!);
      }
      const figures = {
        cpuMs: round3(totals[0]! / rounds),
        cpu: round3(totals[0]! / totals[1]!),
        wall: round3(median(ratios)),
      };
      console.log(JSON.stringify({ type: "run", language, ...figures }));
    }
  } finally {
    await other.close();
  }
}

const UNDEFINED = new Set([
  "index",
  "empty-container",
  "overflow",
  "shift",
  "missing-return",
  "library-check",
  "null-pointer",
  "bad-address",
  "division-by-zero",
]);

async function accepted(): Promise<void> {
  const counts = { solutions: 0, runs: 0, reported: 0, confirmed: 0 };
  for (const file of globSync(join(folder, "**/submissions/accepted/*.{cc,cpp}")).sort()) {
    const root = join(dirname(file), "..", "..");
    const all = globSync(join(root, "data/**/*.in")).filter((input) => statSync(input).size < 20_000);
    const largest = all.toSorted((a, b) => statSync(b).size - statSync(a).size).slice(0, 1);
    const inputs = new Set([...all.filter((input) => input.includes("/sample/")), ...largest]);
    const program = programOf("cpp", "main.cpp", readFileSync(file));
    let hasEnded = false;
    for (const input of inputs) {
      const { verdict, explanation } = await sandbox.run({ ...taskOf(program, readFileSync(input)), build: "checked" });
      const isReported = UNDEFINED.has(explanation?.cause?.code ?? "");
      hasEnded ||= verdict === "AC" || isReported;
      counts.runs++;
      if (!isReported) continue;
      const flags = `-std=gnu++20 -w -DONLINE_JUDGE -D_GLIBCXX_ASSERTIONS ${SANITIZERS},bounds-strict -fno-sanitize-recover=all`;
      const { stderr } = shell(`ulimit -s 1000000; g++ ${flags} main.cpp -o main && ./main`, readFileSync(input));
      const native = /.*(?:runtime error|AddressSanitizer|Assertion).*/.exec(stderr)?.[0] ?? null;
      counts.reported++;
      if (native !== null) counts.confirmed++;
      console.log(JSON.stringify({ file, cause: explanation?.cause, line: explanation?.stack[0]?.line, native }));
      break;
    }
    if (counts.solutions % 20 === 19) console.error(JSON.stringify(counts));
    if (hasEnded) counts.solutions++;
    else console.log(JSON.stringify({ file, leftOut: "it ends normally on none of its inputs" }));
  }
  console.log(JSON.stringify({ type: "accepted", ...counts }));
}

try {
  const run = { crash, stress, accepted, run: ordinaryRun }[part ?? ""];
  if (run === undefined) throw new Error("name a part: crash, stress, accepted or run");
  await run();
} finally {
  await sandbox.close();
  rmSync(work, { recursive: true, force: true });
}
