/** `dikast test --jury`: the user plays the interactor of an interactive problem. */
import process from "node:process";
import { createInterface } from "node:readline";
import type { Sandbox } from "../../../sandbox/index.ts";
import { EXIT_NOT_ACCEPTED, print, printable, verdictText } from "../../support/output.ts";
import { ScriptedInteractor, type Interaction } from "./interactor.ts";
import { readInput } from "./sandbox-choice.ts";
import type { Program } from "./test-run.ts";
import { INTERACTION_LEGEND, turnsText } from "./tried.ts";

const TURNS_SHOWN_MAX = 40;

const TALK_BYTES_MAX = 1024 * 1024;

/** @returns the exit code */
export async function interactFromFile(
  sandbox: Sandbox,
  program: Program,
  file: string,
  signal: AbortSignal,
): Promise<number> {
  const said = new TextDecoder().decode(await readInput(file, TALK_BYTES_MAX)).replaceAll("\r\n", "\n");
  await using interactor = await ScriptedInteractor.of(sandbox, program);
  const talk = await interactor.talk(said, signal);
  if (talk.verdict === "CE") return compileError(talk);
  print(`${INTERACTION_LEGEND}:`);
  print(turnsText(talk.turns, TURNS_SHOWN_MAX));
  return printOutcome(talk);
}

/** After each typed line the program runs again with all lines so far, and only its new output is shown. */
export async function interactByHand(sandbox: Sandbox, program: Program, signal: AbortSignal): Promise<number> {
  await using interactor = await ScriptedInteractor.of(sandbox, program);
  print(
    "You are the interactor. Type one line at a time, and press Ctrl-D to finish. Your program's lines start with >.",
  );
  let said = "";
  let shown = 0;
  let talk = await interactor.talk(said, signal);
  if (talk.verdict === "CE") return compileError(talk);
  const printNew = (): void => {
    const lines = talk.turns
      .filter(({ from }) => from === "submission")
      .flatMap(({ text }) => text.replace(/\n$/, "").split("\n"));
    for (const line of lines.slice(shown)) print(`> ${printable(line)}`);
    shown = lines.length;
  };
  printNew();
  const lines = createInterface({ input: process.stdin, output: process.stdout, prompt: "< ", terminal: false });
  signal.addEventListener("abort", () => lines.close());
  if (talk.exitCode === null) {
    if (process.stdin.isTTY) lines.prompt();
    for await (const line of lines) {
      said += `${line}\n`;
      if (!process.stdin.isTTY) print(`< ${printable(line)}`);
      talk = await interactor.talk(said, signal);
      printNew();
      if (talk.exitCode !== null) break;
      if (process.stdin.isTTY) lines.prompt();
    }
  }
  lines.close();
  return printOutcome(talk);
}

function compileError({ compileLog }: Interaction): number {
  process.stderr.write(`${printable(compileLog).trimEnd()}\n`);
  print(verdictText("CE"));
  return EXIT_NOT_ACCEPTED;
}

function printOutcome({ exitCode, errors, verdict, remark }: Interaction): number {
  if (errors !== "") process.stderr.write(`${printable(errors).trimEnd()}\n`);
  if (exitCode === 0) print("your program exited");
  else if (exitCode !== null) print(`your program exited with code ${exitCode}`);
  else if (verdict === "TLE" || verdict === "MLE" || verdict === "OLE") print(`your program was stopped: ${verdict}`);
  else print(`your program is waiting for more input${remark === "" ? "" : ` (${printable(remark)})`}`);
  return exitCode === 0 ? 0 : EXIT_NOT_ACCEPTED;
}
