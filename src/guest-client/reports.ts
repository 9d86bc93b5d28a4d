/** Keeps the test results and compiler messages that a guest was shown, because the next host may not have them. */
import type { SubmissionView } from "../../sessions/index.ts";
import type { GuestMemory } from "./memory.ts";

const NAME = "dikast/guest-reports";
/** For all contests together. Most of a browser's storage must stay free for drafts and waiting submissions. */
const CHARACTERS_MAX = 400_000;

interface Report extends Pick<SubmissionView, "tests" | "compileLog"> {
  /** The submission and its attempt. */
  readonly id: string;
  /** The time of the submission. The oldest are dropped first. */
  readonly at: number;
}

/** Stores the reports in the guest's own views, and fills in those that are missing. */
export function withReports(memory: GuestMemory, own: string, views: readonly SubmissionView[]): SubmissionView[] {
  const stored = memory.parsed(NAME);
  const reports = new Map((Array.isArray(stored) ? (stored as Report[]) : []).map((each) => [each.id, each]));
  let hasChanged = false;
  const filled = views.map((view) => {
    const { submission, attempt, submitter, verdict, tests, compileLog, receivedAt } = view;
    if (submitter !== own || verdict === null) return view;
    const id = `${submission}/${attempt}`;
    const report = reports.get(id);
    const isNew = report === undefined || (report.tests === null && tests !== null);
    // While a rejudging is open, the attempt and the report may not belong together.
    if (compileLog !== null && isNew && !view.rejudging) {
      reports.set(id, { id, at: receivedAt ?? 0, tests, compileLog });
      hasChanged = true;
    }
    // A rejudging can change the tests' results, but not what the compiler says.
    const earlier = (): Report | undefined =>
      [...reports.values()].find((each) => each.id.startsWith(`${submission}/`));
    return { ...view, tests: tests ?? report?.tests ?? null, compileLog: compileLog ?? earlier()?.compileLog ?? null };
  });
  if (!hasChanged) return filled;
  let size = 0;
  const newest = [...reports.values()].sort((a, b) => b.at - a.at);
  memory.write(NAME, JSON.stringify(newest.filter((each) => (size += JSON.stringify(each).length) <= CHARACTERS_MAX)));
  return filled;
}
