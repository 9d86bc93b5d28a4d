/** A problem as text: its limits, its statement and its samples. */
import type { ProblemPage, Sample } from "../../src/api/views/index.ts";
import type { ProblemText, ProblemView } from "../../src/node/runtime/index.ts";
import { INTERACTION_LEGEND, turnsText } from "../commands/judging/tried.ts";
import { CommandError, counted, printable, styled } from "./output.ts";
import { statementText } from "./statement-text.ts";
import { wrapText } from "./text-width.ts";
import { hinted } from "./command-scope.ts";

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

export interface ProblemLayout {
  readonly columns: number;
  /** English by default, or else the first. */
  readonly language?: string | undefined;
  /** Where a file of the package is on this machine, if the problem has been downloaded. */
  readonly pathOf?: (file: string) => string | undefined;
  /** Leaves out the title, the limits, the attachments and the samples that the statement does not place itself. */
  readonly isBodyOnly?: true;
}

/** @throws CommandError if there is no statement in the language */
export function problemText(page: ProblemPage, { columns, language, pathOf, isBodyOnly }: ProblemLayout): string {
  const { label, statements, samples, attachments } = page;
  const statement = statements.find((each) => each.language === (language ?? each.language));
  if (language !== undefined && statement === undefined)
    throw new CommandError(
      "DIKAST_NO_STATEMENT",
      `there is no statement in "${language}"; available languages: ${statements.map((each) => each.language).join(", ")}`,
    );
  const wrapped = (text: string): string => wrapText(printable(text), columns).join("\n");
  const saving = hinted(`\`dikast statement ${label} --out DIR\``);
  const placeOf = (file: string | undefined): string => {
    if (file === undefined) return "see it in the page, with `dikast web`";
    const saved = pathOf?.(file);
    return saved === undefined ? `${saving} saves it as ${file}` : `see ${saved}`;
  };
  const unplaced = new Map(samples.entries());
  const sample = (index: number): string => {
    const placed = unplaced.get(index);
    unplaced.delete(index);
    return placed === undefined ? "" : sampleText(placed, saving);
  };
  const body =
    statement?.format === "html"
      ? [
          ...doubtsOf(statement, placeOf).map(wrapped),
          statementText(statement.html, { columns, figure: placeOf, sample }),
        ].join("\n\n")
      : wrapped(statement ? `The statement is a PDF: ${placeOf(statement.file)}` : "The package has no statement.");
  if (isBodyOnly === true) return body;
  const attached = attachments.map(({ file }) => pathOf?.(file));
  const where = attached.includes(undefined) ? saving : attached.join(", ");
  return [
    `${styled("bold", printable(`${label}  ${statement?.title ?? page.name}`))}\n${wrapped(limitsText(page))}`,
    body,
    ...[...unplaced.keys()].map(sample),
    ...(attached.length === 0 ? [] : [wrapped(`${counted(attached.length, "attachment")}: ${where}`)]),
  ].join("\n\n");
}

function doubtsOf(
  { warnings, pdf }: { readonly warnings: readonly string[]; readonly pdf?: string },
  placeOf: (file: string) => string,
): string[] {
  if (warnings.length === 0) return [];
  const notice = "Parts of this statement could not be displayed";
  return [pdf === undefined ? `${notice}: ${warnings.join("; ")}` : `${notice}. Read the jury's PDF: ${placeOf(pdf)}`];
}

const verbatim = (text: string): string => printable(text.replaceAll("\r\n", "\n")).replace(/\n$/, "");

function sampleText(sample: Sample, saving: string): string {
  const title = styled("bold", `Sample ${printable(sample.name)}`);
  if (sample.type === "run") {
    const note = sample.cut ? `\n… shortened; ${printable(saving)} saves all of it` : "";
    return `${title}\ninput:\n${verbatim(sample.input)}\noutput:\n${verbatim(sample.answer)}${note}`;
  }
  const passes = [...new Set(sample.turns.map(({ pass }) => pass))];
  const texts = passes.map((pass) => {
    const turns = turnsText(sample.turns.filter((turn) => turn.pass === pass));
    return passes.length > 1 ? `pass ${pass}\n${turns}` : turns;
  });
  return [title, `${INTERACTION_LEGEND}:`, ...texts].join("\n");
}
