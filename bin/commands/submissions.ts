/** `dikast submissions`: the user's own submissions and their verdicts. */
import type { Command } from "commander";
import { formatMs } from "../../protocol/model/format.ts";
import type { Status, SubmissionView } from "../../sessions/index.ts";
import type { NodeInfo } from "../../src/api/operations/index.ts";
import { checked, withContestOf, withReading } from "../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { byPrefix } from "../support/admin-commands.ts";
import { print, printJson, table, verdictText } from "../support/output.ts";
import { noteIfSlow } from "../support/slow.ts";
import { namedTests, phaseText, pointsText, timeText, verdictLines } from "../support/submissions.ts";

const SHOWN_MAX = 10_000;

export function registerSubmissions(program: Command): void {
  withSharedOptions(program.command("submissions"))
    .description("list your submissions and their verdicts")
    .argument("[submission]", "show one submission with its tests and compiler output, by id or a prefix of it")
    .addHelpText(
      "after",
      `
Test results and compiler output are kept for your last 1,000 submissions. This works without a running node.

Examples:
  dikast submissions
  dikast submissions 3fa2
`,
    )
    .action(async (prefix: string | undefined, options: SharedOptions) => {
      await withReading(await withContestOf(prefix, options), async (api) => {
        const info = await api.request({ type: "node" });
        const request = api.request({ type: "submissions", of: info.node, countMax: SHOWN_MAX });
        const asked = checked(await noteIfSlow("no answer yet; still trying …", request));
        const all = asked.submissions.toReversed();
        const shown =
          prefix === undefined ? all : [byPrefix(all, ({ submission }) => submission, prefix, "submission")];
        if (options.json === true) {
          for (const submission of shown) printJson({ type: "submission", submission });
          return;
        }
        const { problems } = await api.request({ type: "problems" });
        const labels = new Map(problems.map(({ id, label }) => [id, label]));
        const { status } = await api.call("status", {});
        const [one] = shown;
        if (prefix !== undefined && one !== undefined) print(wholeOf(one, labels, info, status));
        else print(all.length === 0 ? "you have no submissions yet" : listText(all, labels, info, status));
      });
    });
}

type Labels = ReadonlyMap<string, string>;

/** The reason for waiting is a long sentence, so it stands below the table. */
export function listText(all: readonly SubmissionView[], labels: Labels, info: NodeInfo, status: Status): string {
  const reasons = new Set(all.filter(isWaiting).map(phaseText));
  return [table(all.map((each) => rowOf(each, labels, info, status))), ...reasons].join("\n\n");
}

function isWaiting({ verdict, waits }: SubmissionView): boolean {
  return verdict === null && waits !== undefined;
}

function rowOf(view: SubmissionView, labels: Labels, info: NodeInfo, status: Status): string[] {
  const { submission, problem, language } = view;
  const label = labels.get(problem) ?? "";
  const figures = [pointsText(view, info), timeText(view, info, status)];
  return [submission.slice(0, 8), timeOf(view), label, problem, language, outcomeOf(view), ...figures];
}

function outcomeOf(view: SubmissionView): string {
  if (isWaiting(view)) return "waiting";
  const outcome = view.verdict === null ? phaseText(view) : verdictText(view.verdict);
  const notes = [view.practice && view.verdict !== null ? "practice" : "", view.rejudging ? "being rejudged" : ""];
  const noted = notes.filter((note) => note !== "").join(", ");
  return noted === "" ? outcome : `${outcome} (${noted})`;
}

function wholeOf(view: SubmissionView, labels: Labels, info: NodeInfo, status: Status): string {
  const { submission, problem, language } = view;
  const tests = namedTests(view, status);
  const lines = [submission, `${labels.get(problem) ?? ""} ${problem}, ${language}, ${timeOf(view)}`];
  lines.push(...(view.verdict === null ? [phaseText(view)] : verdictLines(view, info, status)));
  if (tests.length > 0) {
    const rows = tests.map(({ id, verdict, cost }) => [
      id,
      verdictText(verdict),
      formatMs(cost / info.judge.costPerVirtualMs),
    ]);
    lines.push("", table(rows, [2]));
  }
  return lines.join("\n");
}

/** The time that counts. Until some other machine has confirmed one, the submitter's own is marked. */
function timeOf({ receivedAt, attestedAt, sentAt }: SubmissionView): string {
  const at = receivedAt ?? attestedAt ?? sentAt;
  const note = (receivedAt ?? attestedAt) === undefined ? " (not fixed yet)" : "";
  return at === null ? "" : new Date(at).toLocaleTimeString() + note;
}
