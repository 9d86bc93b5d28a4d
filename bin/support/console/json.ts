/** The output of `dikast join --json`: the node's notices, and the frozen verdicts that only a login can read. */
import { currentTime } from "../../../system/clock/index.ts";
import type { Notice, SubmissionView } from "../../../sessions/index.ts";
import type { Follow } from "../../../src/host/follow.ts";
import type { RunningNode } from "../../../src/node/runtime/index.ts";
import { printNoticeJson } from "../output.ts";
import { NodeNames } from "./names.ts";
import { TeamConsole, type TeamSource } from "./team.ts";

/** `cluster` is null if the team's host is ahead of this node's log. */
type Settled = Omit<Extract<Notice, { readonly type: "verdict-settled" }>, "cluster"> & {
  readonly cluster: number | null;
};

export function followAsJson(node: RunningNode, served: TeamSource, follow: Follow): void {
  // Outside the freeze, both the node and the team's client report the team's verdict, in either order.
  const printed = new Set<string>();
  const printOnce = (notice: Settled): void => {
    if (!printed.has(notice.submission)) printNoticeJson(notice);
    printed.add(notice.submission);
  };
  follow((notice) => {
    const isTeams = notice.type === "verdict-settled" && (notice as Settled).submitter === served.teamLogin.team?.id;
    if (isTeams) printOnce(notice as Settled);
    else printNoticeJson(notice);
  });
  const now = (): number => currentTime() + node.status().clock.offsetMs;
  void new TeamConsole(served, new NodeNames(node), now, (_text, view) => {
    const notice = view && noticeOf(view, node);
    if (notice !== undefined) printOnce(notice);
  });
}

function noticeOf(view: SubmissionView, { state }: RunningNode): Settled | undefined {
  const { submission, submitter, problem, attempt, verdict, scoreMicros, voters, receivedAt, settledAt } = view;
  if (view.phase !== "settled" || verdict === null || scoreMicros === null) return undefined;
  const cluster = state.live?.ledger.submissions.get(submission)?.assignments[attempt - 1]?.cluster ?? null;
  const tookMs = (settledAt ?? 0) - (receivedAt ?? 0);
  return {
    type: "verdict-settled",
    submission,
    submitter,
    problem,
    attempt,
    cluster,
    verdict,
    scoreMicros,
    voters,
    tookMs,
  };
}
