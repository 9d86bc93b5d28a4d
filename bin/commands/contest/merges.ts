/** What `dikast contest state` says about repaired forks. */
import type { MergeFinding, MergeView } from "../../../sessions/index.ts";
import { counted, printable, styled } from "../../support/output.ts";
import { formatTimeOfDay } from "../../../system/platform/index.ts";
import { hinted } from "../../support/command-scope.ts";

/** `--json` has all findings. */
const LINES_MAX = 20;

const FINDINGS: Readonly<Record<MergeFinding["type"], string>> = {
  "during-pause": "submitted during a pause; it counts",
  "after-end": "submitted after the earlier end; it counts",
  "old-login": "submitted with a login that was reset; it counts",
  "over-limit": "has more submissions than the limit; they count",
  "not-frozen": "its verdict was not encrypted for the freeze",
  "old-tests": "judged with replaced tests; see dikast rejudge",
  "after-finalization": "arrived after the finalization; kept as practice",
  "started-twice": "pressed Start on both sides; the first one counts",
  "command-failed": "could not be applied",
  "command-held": "comes from a removed machine; see dikast contest held",
  "both-moved-end": "both sides moved the end, and both changes apply",
};

export function mergeText(merge: MergeView): string {
  const { forkedAt, mergedAt, submissions, starts, questions, admissions, merged, waiting, findings, decisions } =
    merge;
  const commands = [...new Set(merged.map(({ command }) => command))].join(", ");
  const parts = [
    submissions > 0 && counted(submissions, "submission"),
    merged.length > 0 && `${counted(merged.length, "command")} (${commands})`,
    starts > 0 && counted(starts, "start"),
    questions > 0 && counted(questions, "question"),
    admissions > 0 && counted(admissions, "late joiner"),
  ].filter((part) => part !== false);
  const lines = [
    `The log was split after ${formatTimeOfDay(forkedAt)}, and merged at ${formatTimeOfDay(mergedAt)}.`,
    `  kept: ${parts.length === 0 ? "nothing new" : parts.join(", ")}`,
    ...(waiting === 0 ? [] : [`  ${counted(waiting, "command waits", "commands wait")} for verdicts`]),
    ...findings.slice(0, LINES_MAX).map((finding) => styled("yellow", `  ${findingText(finding)}`)),
    ...(decisions > LINES_MAX ? [`  and ${decisions - LINES_MAX} more; see --json`] : []),
  ];
  if (findings.some(({ submission }) => submission !== undefined))
    lines.push(hinted("  To change a result, use: dikast jury ID --override VERDICT"));
  return lines.join("\n");
}

function findingText({ type, displayName, submission, command, reason }: MergeFinding): string {
  const subject = [submission?.slice(0, 8), displayName, command].filter((part) => part !== undefined).join(" ");
  return printable([subject, hinted(FINDINGS[type]), reason].filter(Boolean).join(": "));
}
