/** Prints a problem: its limits, its statement as plain text, and its samples. */
import { statementFiles } from "../../protocol/model/statement-files.ts";
import type { Sample } from "../../src/api/operations/index.ts";
import type { ProblemText, ProblemView } from "../../src/node/runtime/index.ts";
import { INTERACTION_LEGEND, printTurns } from "../commands/judging/tried.ts";
import { CommandError, counted, forTerminal, isTerminal, print, printable, styled } from "./output.ts";
import { plainStatement, withLongLines } from "./statement-text.ts";

/** The API writes bytes as base64. */
export type SerializedStatement = Omit<ProblemText, "files"> & {
  readonly files: readonly { readonly path: string; readonly bytes: string }[];
};

export function limitsText({
  limits,
  timeFactors = {},
  fileIo,
  answers,
  function: task,
}: Omit<ProblemText, "files">): string {
  if (answers !== undefined) return `output-only, ${answers.length} inputs in attachments/inputs`;
  const seconds = (factor: number): string => `${Math.round(limits.timeMs * factor) / 1000} s`;
  const others = Object.entries(timeFactors).flatMap(([language, factor]) =>
    factor === 1 ? [] : [`${language}: ${seconds(factor)}`],
  );
  return [
    `time limit ${seconds(1)}${others.length === 0 ? "" : ` (${others.join(", ")})`}`,
    `memory limit ${limits.memoryMiB} MiB`,
    ...(task === undefined ? [] : [`write the function ${printable(task.signature)}`]),
    ...(fileIo?.input === undefined ? [] : [`input from ${printable(fileIo.input)}`]),
    ...(fileIo?.output === undefined ? [] : [`output to ${printable(fileIo.output)}`]),
  ].join(", ");
}

export function stateText({ state, chunksDone, chunksTotal, fault }: ProblemView): string {
  switch (state) {
    case "open":
      return "open";
    case "sealed":
      return "downloaded, locked until the start";
    case "fetching":
      return `downloading, ${Math.floor((100 * chunksDone) / Math.max(1, chunksTotal))} %`;
    case "wanted":
      return "not downloaded yet";
    case "failed":
      return `unavailable: ${printable(fault ?? "")}`;
  }
}

export function printStatement(
  statement: SerializedStatement,
  samples: readonly Sample[],
  language: string | undefined,
): void {
  const { label, name, files } = statement;
  print(styled("bold", `${printable(label)}  ${printable(name)}`));
  print(forTerminal(`${limitsText(statement)}\n`));
  const text = statementAsText(statement, language);
  print(isTerminal() ? forTerminal(withLongLines(text)) : text);
  for (const sample of samples) {
    print(styled("bold", `\nSample ${printable(sample.name)}`));
    if (sample.type === "interaction") {
      print(`${INTERACTION_LEGEND}:`);
      printTurns(sample.turns);
    } else print(`input:\n${printable(sample.input).trimEnd()}\noutput:\n${printable(sample.answer).trimEnd()}`);
  }
  const attachments = files.filter(({ path: file }) => file.startsWith("attachments/"));
  if (attachments.length > 0)
    print(`\n${counted(attachments.length, "attachment")}: dikast statement ${printable(label)} --out DIR`);
}

function statementAsText({ label, files }: SerializedStatement, language: string | undefined): string {
  const found = statementFiles(files.map((file) => file.path));
  const languages = [...new Set(found.map((each) => each.language))];
  const wanted = language ?? (languages.includes("en") ? "en" : languages[0]);
  const inLanguage = found.filter((each) => each.language === wanted);
  if (language !== undefined && inLanguage.length === 0)
    throw new CommandError(
      "DIKAST_NO_STATEMENT",
      `there is no statement in "${language}"; available languages: ${languages.join(", ")}`,
    );
  const readable = inLanguage.find(({ type }) => type !== "pdf");
  if (readable !== undefined)
    return plainStatement(decoded(files.find((file) => file.path === readable.path)?.bytes ?? ""), readable.type);
  if (inLanguage.length > 0) return `The statement is a PDF: dikast statement ${printable(label)} --out DIR`;
  return "The package has no statement.";
}

function decoded(base64: string): string {
  return printable(Buffer.from(base64, "base64").toString("utf8").replaceAll("\r\n", "\n"));
}
