/** `dikast trace`: a submission's way through the contest. */
import type { Command } from "commander";
import type { Trace, TraceSpan } from "../../src/api/operations/index.ts";
import { checked, withApi } from "../support/api.ts";
import { formatMs } from "../support/figures.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { byPrefix } from "../support/orders.ts";
import { counted, print, printable, printJson, shortId, styled, table, verdictText } from "../support/output.ts";
import { phaseText } from "../support/submissions.ts";

const SEARCHED_MAX = 10_000;

/** What the node does meanwhile. */
const WORDS: Readonly<Record<TraceSpan["name"], string>> = {
  deliver: "hands it in: until the leader has it",
  order: "leads: until the council keeps the receipt",
  assign: "leads: until a cluster is given it",
  wait: "has other work first",
  evaluate: "compiles and runs it",
  certify: "leads: from the last result that counts until the verdict is logged",
  show: "hears of the verdict: until it is on the board",
};

export function registerTrace(program: Command): void {
  withSharedOptions(program.command("trace"))
    .description("a submission's way with times, node by node, until it is on the board")
    .argument("[submission]", "the beginning of its id (default: the last one that this node knows)")
    .addHelpText(
      "after",
      `
Times are the contest clock's. Nodes remember their part of the last 2,000 submissions while they run, and tell it to the
submitter and to the organizers; of others' submissions you see what the log says.

Examples:
  dikast trace
  dikast trace 3fa2 --json
`,
    )
    .action(async (prefix: string | undefined, options: SharedOptions) => {
      await withApi(options, async (api) => {
        const { submissions } = checked(await api.request({ type: "submissions", of: null, countMax: SEARCHED_MAX }));
        const [last] = submissions;
        if (last === undefined) return print("nothing submitted yet");
        const { submission } =
          prefix === undefined ? last : byPrefix(submissions, (each) => each.submission, prefix, "submission");
        const { trace } = await api.call("trace", { submission });
        if (options.json === true) printJson({ type: "trace", ...trace });
        else print(textOf(trace));
      });
    });
}

function wordsOf(name: TraceSpan["name"], attempt: number | null): string {
  if (attempt === null || attempt === 1) return WORDS[name];
  return name === "assign"
    ? `leads: until it gives it out again (attempt ${attempt})`
    : `${WORDS[name]} (attempt ${attempt})`;
}

function textOf({ submission, spans, silent }: Trace): string {
  const { problem, language, verdict } = submission;
  const begun = spans[0]?.from ?? 0;
  const whole = spans.reduce((latest, { to }) => Math.max(latest, to), begun) - begun;
  const outcome = verdict === null ? phaseText(submission) : verdictText(verdict);
  // What took no time is for programs.
  const rows = spans
    .filter(({ from, to }) => to > from)
    .map(({ name, node, displayName, attempt, from, to }) => [
      `+${formatMs(from - begun)}`,
      formatMs(to - from),
      printable(displayName === "" ? shortId(node) : displayName),
      wordsOf(name, attempt),
    ]);
  const header = ["at", "took", "node", "what it does"].map((text) => styled("bold", text));
  const lines = [submission.submission, `${problem}, ${language}: ${outcome}, ${formatMs(whole)} in all`, ""];
  lines.push(table([header, ...rows], [0, 1]));
  if (silent.length > 0) {
    const names = silent.map(shortId).join(", ");
    lines.push("", `${counted(silent.length, "node", "nodes")} had to do with it and did not tell: ${names}`);
  }
  return lines.join("\n");
}
