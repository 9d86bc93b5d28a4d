/** `dikast trace`: the timeline of a submission. */
import type { Command } from "commander";
import type { Trace, TraceSpan } from "../../src/api/operations/index.ts";
import { formatMs } from "../../protocol/model/format.ts";
import { checked, withApi, withContestOf } from "../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { byPrefix } from "../support/admin-commands.ts";
import {
  counted,
  print,
  printable,
  printJson,
  printNote,
  shortId,
  styled,
  table,
  verdictText,
} from "../support/output.ts";
import { phaseText } from "../support/submissions.ts";
import { choiceText } from "../support/choice-text.ts";
import { type TitleOf, titlesAt } from "../support/problem-names.ts";

const SEARCHED_MAX = 10_000;
const NONE = "there are no submissions yet";

/** What the node is doing during each span. */
const WORDS: Readonly<Record<TraceSpan["name"], string>> = {
  deliver: "sends it to the leader",
  order: "replicates the receipt to the council",
  assign: "assigns it to a cluster",
  wait: "is busy with other submissions",
  evaluate: "compiles and runs it",
  certify: "certifies and logs the verdict",
  show: "updates the scoreboard",
};

export function registerTrace(program: Command): void {
  withSharedOptions(program.command("trace"))
    .description("show a submission's timeline across the network")
    .argument(
      "[submission]",
      "the submission's id, or a prefix of it (default: your latest, or else the contest's latest)",
    )
    .addHelpText(
      "after",
      `
Times are by the contest clock. Running nodes remember their part in the last 2,000 submissions, and share it with the
submitter and the organizers. For other people's submissions you see only what the contest log records.

Examples:
  dikast trace
  dikast trace 3fa2 --json
`,
    )
    .action(async (prefix: string | undefined, options: SharedOptions) => {
      await withApi(await withContestOf(prefix, options), async (api) => {
        const { submissions } = checked(await api.request({ type: "submissions", of: null, countMax: SEARCHED_MAX }));
        const { node } = await api.request({ type: "node" });
        const last = submissions.find(({ submitter }) => submitter === node) ?? submissions[0];
        if (last === undefined) return options.json === true ? printNote(`${NONE}\n`) : print(NONE);
        const { submission } =
          prefix === undefined ? last : byPrefix(submissions, (each) => each.submission, prefix, "submission");
        const { trace } = await api.call("trace", { submission });
        if (options.json === true) printJson({ type: "trace", ...trace });
        else print(formatTrace(trace, await titlesAt(api)));
      });
    });
}

function wordsOf(name: TraceSpan["name"], attempt: number | null): string {
  if (attempt === null || attempt === 1) return WORDS[name];
  return name === "assign" ? `assigns it again (attempt ${attempt})` : `${WORDS[name]} (attempt ${attempt})`;
}

function formatTrace({ submission, spans, silent, choices = [] }: Trace, titleOf: TitleOf): string {
  const { problem, language, verdict } = submission;
  const begun = spans[0]?.from ?? 0;
  const whole = spans.reduce((latest, { to }) => Math.max(latest, to), begun) - begun;
  const outcome = verdict === null ? phaseText(submission) : verdictText(verdict);
  // Empty spans appear only in `--json`.
  const rows = spans
    .filter(({ from, to }) => to > from)
    .map(({ name, node, displayName, attempt, from, to }) => [
      `+${formatMs(from - begun)}`,
      formatMs(to - from),
      printable(displayName === "" ? shortId(node) : displayName),
      wordsOf(name, attempt),
    ]);
  const header = ["at", "took", "node", "activity"].map((text) => styled("bold", text));
  const lines = [submission.submission, `${titleOf(problem)}, ${language}: ${outcome}, ${formatMs(whole)} total`, ""];
  lines.push(table([header, ...rows], [0, 1]));
  if (choices.length > 0) lines.push("");
  for (const { cluster, ...choice } of choices)
    lines.push(`assigned to cluster ${cluster}, which was ${choiceText(cluster, choice)}`);
  if (silent.length > 0) {
    const names = silent.map(shortId).join(", ");
    lines.push("", `${counted(silent.length, "node", "nodes")} took part but did not report: ${names}`);
  }
  return lines.join("\n");
}
