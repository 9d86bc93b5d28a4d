/** What a package says of how its submissions run: read, and handed on to compilers and runners. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Program, RunInput, Runner, RunOutcome } from "../../../sandbox/engine.ts";
import { judge, type JudgeEngine } from "../../../sandbox/judging/index.ts";
import type { Language } from "../../../protocol/model/language.ts";
import type { JudgeResult } from "../../../protocol/model/verdict.ts";
import { readPackage } from "../../../problems/packages/index.ts";
import { packageFiles, writeFolder } from "../../support/folders.ts";

const MODERN = "problem_format_version: 2025-09\nname: N\nuuid: u\nlimits: { time_limit: 1 }\n";
const ENDED: RunOutcome = {
  status: { type: "exited", code: 0 },
  cost: 1,
  memoryBytes: 1,
  stdout: Buffer.from("1\n"),
  stderr: new Uint8Array(),
};

/** An engine that compiles everything, runs nothing, and remembers what it was given. */
class Recorder implements JudgeEngine, Runner {
  readonly runner = this;
  readonly digestFields = "exact";
  /** Names of the sources of each compilation, the main one first. */
  readonly compiled: (readonly string[])[] = [];
  /** What submissions got. */
  readonly inputs: RunInput[] = [];

  compile: JudgeEngine["compile"] = async (_language, sources) => {
    this.compiled.push(sources.map(({ name }) => name));
    return await Promise.resolve({ type: "compiled", program: { type: "python", sources }, log: "" });
  };

  costMaxFor = (_language: Language, timeMs: number): number => timeMs;

  run: Runner["run"] = async (_program: Program, input) => {
    this.inputs.push(input);
    return await Promise.resolve({ ...ENDED, writtenFiles: {} });
  };

  interact: Runner["interact"] = async (_submission, _limits, _interactor, _input, _max, _onSaid, own) => {
    if (own !== undefined) this.inputs.push(own);
    const interactor = { ...ENDED, status: { type: "exited", code: 42 }, writtenFiles: {} } as const;
    return await Promise.resolve({ submission: ENDED, interactor, endedFirst: "submission" });
  };
}

async function judged(
  yaml: string,
  more: Readonly<Record<string, string | Uint8Array>> = {},
  language: Language = "python3",
  names: readonly string[] = ["solution.py"],
): Promise<{ readonly engine: Recorder; readonly result: JudgeResult }> {
  await using folder = await writeFolder({ ...packageFiles(MODERN + yaml), ...more });
  const { problem } = await readPackage(folder.directory);
  const engine = new Recorder();
  const sources = names.map((name) => ({ name, bytes: new Uint8Array(1) }));
  const task = { language, sources, problem, packageDirectory: folder.directory, tests: "all" } as const;
  return { engine, result: await judge(task, engine) };
}

test("package settings: an included driver is the main file", async () => {
  const python = await judged("", { "include/python3/__main__.py": "import solution\n" });
  assert.deepEqual(python.engine.compiled, [["__main__.py", "solution.py"]]);
  const script = await judged("", { "include/javascript/main.js": "require('./solution.js')\n" }, "javascript", [
    "solution.js",
  ]);
  assert.deepEqual(script.engine.compiled, [["main.js", "solution.js"]]);
  // A contestant's own file of that name is ignored.
  const own = await judged("", { "include/python3/helper.py": "\n" }, "python3", ["a.py", "__main__.py"]);
  assert.deepEqual(own.engine.compiled, [["a.py", "__main__.py", "helper.py"]]);
});

test("package settings: arguments and files of a test reach interactive submissions, too", async () => {
  const files = {
    "output_validator/v.py": "pass\n",
    "data/secret/1.yaml": "args: [hello, '7']\n",
    "data/secret/1.files/words.txt": "a\n",
  };
  for (const yaml of ["", "type: pass-fail interactive\n", "type: [interactive]\n"]) {
    const { engine, result } = await judged(yaml, yaml === "" ? { ...files, "output_validator/v.py": "" } : files);
    const [input] = engine.inputs;
    assert.deepEqual(input?.args, ["hello", "7"], result.compileLog);
    assert.deepEqual(Object.keys(input?.files ?? {}), ["/program/words.txt"]);
  }
});

test("package settings: files may be written only where the package says so", async () => {
  assert.equal((await judged("")).engine.inputs[0]?.writableDirectory, undefined);
  assert.equal((await judged("allow_file_writing: true\n")).engine.inputs[0]?.writableDirectory, "/program/");
});

test("package settings: a language that the problem does not accept: CE with the reason, on every judge", async () => {
  const { result, engine } = await judged("languages: [cpp, java]\n");
  assert.deepEqual([result.verdict, result.compileLog], ["CE", "this problem takes cpp, java, not python3"]);
  assert.deepEqual(engine.compiled, []);
  assert.equal((await judged("languages: [python3, cobol]\n")).result.verdict, "AC");
  await assert.rejects(judged("languages: [cobol]\n"), /"languages" lists no language that dikast supports/);
});

test("package settings: a test saved in UTF-16 or with a mark: programs get plain text", async () => {
  const wide = new Uint8Array(Buffer.from("\uFEFF1\n", "utf16le"));
  const { engine, result } = await judged("", { "data/secret/1.in": wide, "data/secret/1.ans": "\uFEFF1\n" });
  assert.equal(Buffer.from(engine.inputs[0]?.stdin ?? []).toString(), "1\n");
  assert.equal(result.verdict, "AC");
});
