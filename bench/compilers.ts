/**
 * Do C++ programs do here what they do with g++? Compiles and runs a folder's programs with both, on the same inputs,
 * and tells where they differ.
 *
 *     node bench/compilers.ts FOLDER [--results FILE] [--minutes N] [--lanes N] [--only TEXT] [--answers] [--compiles]
 *
 * FOLDER holds `NAME.cpp` (or `.cc`) and its inputs, `NAME.in` or `NAME.1.in`, `NAME.2.in`, …; without one, the input
 * is empty. Each program's outcome is a line of the results file. Programs that it has are passed over, so that a long
 * comparison can be done in parts.
 *
 * `--compiles` compares only whether they compile, in a fifth of the time. It runs nothing, and asks g++ only about
 * what the sandbox refuses.
 *
 * `--answers` is for solutions that a judge accepted: where one gives the expected answers (`NAME.1.ans`), g++ is not
 * asked, which saves half of the time.
 */
import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { extname, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import type { Sandbox } from "../sandbox/sandbox.ts";
import { createWasmSandbox } from "../sandbox/wasm/evaluator/index.ts";
import { WORK } from "./support/corpus.ts";
import { openNativeCpp, type Ran } from "./support/native-cpp.ts";
import { openSandboxCpp, type SourceChecker } from "./support/sandbox-cpp.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    results: { type: "string" },
    minutes: { type: "string", default: "9" },
    lanes: { type: "string", default: "1" },
    only: { type: "string", default: "" },
    answers: { type: "boolean", default: false },
    compiles: { type: "boolean", default: false },
  },
});
const [folder = ""] = positionals;
if (folder === "") throw new Error("name a folder with programs");
const results = resolve(values.results ?? join(folder, "results.jsonl"));
const TIME_MS = 10_000;

interface Outcome {
  readonly kind:
    | "equal"
    | "expected answer"
    | "compiles"
    | "refused by g++"
    /** The program has undefined behaviour, so any output is acceptable. */
    | "fault of the program"
    | "differs: compile"
    | "differs: output"
    | "differs: end";
  readonly detail?: unknown;
}

interface Test {
  readonly stdin: Uint8Array;
  readonly answer: string | undefined;
}

/** Numbers may differ in digits that no checker compares: the last ones of a `long double`. */
function areEqual(left: string, right: string): boolean {
  if (left === right) return true;
  const [these = [], those = []] = [left, right].map((text) => text.split(/\s+/u).filter((word) => word !== ""));
  if (these.length !== those.length) return false;
  return these.every((word, index) => {
    const other = those[index] ?? "";
    if (word === other) return true;
    if (!/^-?[\d.]+(?:e[+-]?\d+)?$/iu.test(word) || !word.includes(".")) return false;
    return Math.abs(Number(word) - Number(other)) <= 1e-9 * Math.max(1, Math.abs(Number(word)));
  });
}

/** A crash is a crash, whatever the system calls it; what was written before it does not matter. */
function isSame(native: Ran, here: Ran): boolean {
  if (here.end === "RE" && (native.end.startsWith("SIG") || Number(native.end) > 128)) return true;
  return here.end === native.end && areEqual(native.stdout, here.stdout);
}

/** Only programs that are rejected here go to g++, because accepting more than g++ does is harmless. */
async function compareCompiling(checker: SourceChecker, source: string): Promise<Outcome> {
  const log = await checker.refusal(source);
  if (log === undefined) return { kind: "compiles" };
  return (await gcc.accepts(source))
    ? { kind: "differs: compile", detail: log.slice(0, 2000) }
    : { kind: "refused by g++" };
}

async function compare(sandbox: Sandbox, file: string, tests: readonly Test[], lane: number): Promise<Outcome> {
  const source = join(folder, file);
  let native = values.answers ? undefined : await gcc.compile(source, lane);
  if (!values.answers && native === undefined) return { kind: "refused by g++" };
  let kind: Outcome["kind"] = "equal";
  for (const { stdin, answer } of tests) {
    const ours = await sandbox.run({
      language: "cpp",
      sources: [{ name: "main.cc", bytes: readFileSync(source) }],
      stdin,
      timeLimitMs: TIME_MS,
      memoryLimitMiB: 1024,
      outputLimitMiB: 32,
    });
    const here: Ran = {
      end: String(ours.exitCode ?? ours.verdict),
      stdout: Buffer.from(ours.stdout).toString("latin1"),
    };
    if (values.answers && here.end === "0" && answer !== undefined && areEqual(answer, here.stdout)) {
      kind = "expected answer";
      continue;
    }
    native ??= await gcc.compile(source, lane);
    if (native === undefined) return { kind: "refused by g++" };
    if (ours.verdict === "CE") return { kind: "differs: compile", detail: ours.compileLog.slice(0, 2000) };
    if (isSame(await native.run(stdin, TIME_MS), here)) continue;
    const judged = await (await native.optimized()).run(stdin, TIME_MS);
    if (isSame(judged, here)) continue;
    const fault = await native.fault(stdin, TIME_MS);
    const detail = {
      fault,
      input: Buffer.from(stdin).toString("latin1").slice(0, 300),
      "g++": [judged.end, judged.stdout.slice(0, 500)],
      here: [here.end, ours.trap ?? "", here.stdout.slice(0, 500)],
    };
    if (fault !== undefined) return { kind: "fault of the program", detail };
    return { kind: areEqual(judged.stdout, here.stdout) ? "differs: end" : "differs: output", detail };
  }
  return { kind };
}

type Line = Outcome & { readonly file: string };
const readResults = (): Line[] =>
  (existsSync(results) ? readFileSync(results, "utf8") : "")
    .split("\n")
    .flatMap((line) => (line === "" ? [] : [JSON.parse(line) as Line]));

const files = readdirSync(folder).sort();
const testsOf = (name: string): readonly Test[] => {
  const inputs = files.filter((each) => each.startsWith(`${name}.`) && each.endsWith(".in"));
  if (inputs.length === 0) return [{ stdin: new Uint8Array(0), answer: undefined }];
  return inputs.map((input) => {
    const answer = `${input.slice(0, -3)}.ans`;
    return {
      stdin: readFileSync(join(folder, input)),
      answer: files.includes(answer) ? readFileSync(join(folder, answer), "latin1") : undefined,
    };
  });
};

const done = new Set(readResults().map(({ file }) => file));
const programs = files.filter((file) => /^\.(?:cpp|cc|cxx)$/u.test(extname(file)) && file.includes(values.only));
const waiting = programs.filter((file) => !done.has(file));
const stopAt = Date.now() + Number(values.minutes) * 60_000;
const build = join(WORK, "compilers", String(process.pid));
mkdirSync(build, { recursive: true });
const gcc = openNativeCpp(build);
const cacheDirectory = join(WORK, "cache");
const checker = values.compiles ? openSandboxCpp(cacheDirectory) : undefined;
const sandbox = values.compiles ? undefined : await createWasmSandbox({ workers: 1, cacheDirectory });
async function work(lane: number): Promise<void> {
  for (let file = waiting.shift(); file !== undefined && Date.now() < stopAt; file = waiting.shift()) {
    const outcome =
      sandbox === undefined
        ? await compareCompiling(checker as SourceChecker, join(folder, file))
        : await compare(sandbox, file, testsOf(file.slice(0, -extname(file).length)), lane);
    appendFileSync(results, `${JSON.stringify({ file, ...outcome })}\n`);
    if (outcome.detail !== undefined) console.log(`${file}: ${outcome.kind}: ${JSON.stringify(outcome.detail)}`);
  }
}
try {
  await Promise.all(Array.from({ length: Number(values.lanes) }, (_, lane) => work(lane)));
} finally {
  await sandbox?.close();
  await checker?.close();
  rmSync(build, { recursive: true, force: true });
}
const counts = new Map<string, number>();
for (const { kind } of readResults()) counts.set(kind, (counts.get(kind) ?? 0) + 1);
const compared = readResults().length - (counts.get("refused by g++") ?? 0);
console.log(JSON.stringify({ type: "compilers", programs: programs.length, compared, ...Object.fromEntries(counts) }));
