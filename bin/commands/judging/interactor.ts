/**
 * A scripted interactor. It lets a contestant try an interactive solution without the problem's own interactor, and
 * with replies that the samples do not cover.
 */
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import type { Sandbox, TestReport } from "../../../sandbox/index.ts";
import { readPackage } from "../../../problems/packages/index.ts";
import type { Program } from "./test-run.ts";

/**
 * In a file formatted like an `.interaction` sample, a `<` line is sent and a `>` line waits for a line from the
 * program. Any other file is sent all at once. The script then reads until the program closes its output.
 */
const INTERACTOR = `
const fs = require("fs");
const lines = fs.readFileSync(process.argv[2], "utf8").split("\\n");
if (lines.at(-1) === "") lines.pop();
const buffer = Buffer.alloc(4096);
let heard = "";
function readLine() {
  for (;;) {
    const end = heard.indexOf("\\n");
    if (end >= 0) { heard = heard.slice(end + 1); return true; }
    const count = fs.readSync(0, buffer);
    if (count === 0) return false;
    heard += buffer.toString("latin1", 0, count);
  }
}
const isScript = lines.length > 0 && lines.every((line) => /^[<>]|^-*$/.test(line));
for (const line of lines) {
  if (!isScript) fs.writeSync(1, line + "\\n");
  else if (line[0] === "<") fs.writeSync(1, line.slice(1) + "\\n");
  else if (line[0] === ">" && !readLine()) break;
}
while (readLine());
process.exit(42);
`;

export interface Interaction {
  readonly verdict: TestReport["verdict"] | "CE";
  readonly compileLog: string;
  readonly turns: readonly { readonly from: "judge" | "submission"; readonly text: string }[];
  /** Null if the program was stopped, usually because it was waiting for more input. */
  readonly exitCode: number | null;
  readonly errors: string;
  readonly remark: string;
}

export class ScriptedInteractor {
  readonly #directory: string;
  readonly #sandbox: Sandbox;
  readonly #program: Program;

  private constructor(directory: string, sandbox: Sandbox, program: Program) {
    this.#directory = directory;
    this.#sandbox = sandbox;
    this.#program = program;
  }

  static async of(sandbox: Sandbox, program: Program): Promise<ScriptedInteractor> {
    const directory = await mkdtemp(path.resolve(tmpdir(), "dikast-interactor-"));
    const files = {
      "problem.yaml": "name: jury\nvalidation: custom interactive\n",
      "output_validators/jury/jury.js": INTERACTOR,
      "data/sample/1.in": "",
      "data/sample/1.ans": "",
    };
    for (const [name, text] of Object.entries(files)) {
      const file = path.join(directory, name);
      await mkdir(path.dirname(file), { recursive: true });
      await writeFile(file, text);
    }
    return new ScriptedInteractor(directory, sandbox, program);
  }

  /**
   * Runs the program from the start. It is deterministic, so repeated runs with growing input look like one
   * conversation.
   */
  async talk(said: string, signal: AbortSignal): Promise<Interaction> {
    await writeFile(path.join(this.#directory, "data/sample/1.in"), said);
    const { problem, directory } = await readPackage(this.#directory);
    let report: TestReport | undefined;
    const result = await this.#sandbox.judge(
      { ...this.#program, problem, packageDirectory: directory, tests: "samples" },
      { signal, onTest: (found) => (report = found) },
    );
    const decoder = new TextDecoder();
    return {
      verdict: report?.verdict ?? result.verdict,
      compileLog: result.compileLog,
      turns: (report?.turns ?? []).map(({ from, bytes }) => ({ from, text: decoder.decode(bytes) })),
      exitCode: report?.exitCode ?? null,
      errors: decoder.decode(report?.stderr),
      remark: report?.remark ?? "",
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await rm(this.#directory, { recursive: true, force: true });
  }
}
