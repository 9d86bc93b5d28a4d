/** Invariant 19: a node's submissions to one problem count in the order in which they were made. */
import { isPaused } from "../../../protocol/contest/index.ts";
import { isBeforeWindow } from "../../../protocol/ledger/administration/windows.ts";
import type { Ledger, LedgerSubmission } from "../../../protocol/ledger/state.ts";
import { type Hash, PROTOCOL, supports } from "../../../protocol/model/index.ts";
import { clockSpreadMs } from "../../contest/scenario.ts";
import { type CheckerMaker, Violation } from "../checker.ts";
import { LASTING_REFUSALS } from "../liveness.ts";
import { longest } from "../one-log.ts";

const NAME = "19-submission-order";
/** See `sessions/submissions/ordering.ts`. */
const CROWD_BURST = 1000;

/** Before protocol 6, a time that was attested during an unheard pause did not count (protocol.md §6.1). */
function isVoid(
  { administration: { timeline }, basis }: Ledger,
  { submitter }: LedgerSubmission,
  at?: number,
): boolean {
  if (at === undefined || supports(basis.manifest, "attestedInPause")) return false;
  return isPaused(timeline, at) || isBeforeWindow(timeline, submitter, at);
}

export const submissionOrder: CheckerMaker = ({ contest, isHonest }) => {
  const { scenario, world } = contest;
  /** Submissions that the organizer held up or moved. */
  const exempt = new Set<Hash>();
  const attested = new Map<Hash, number>();
  // Two submissions can get their times from different clocks.
  const clockErrorMs = clockSpreadMs(scenario);
  return {
    name: NAME,
    survivesForks: true,
    noticed(_host, notice) {
      if (notice.type === "submission-attested") attested.set(notice.submission, notice.at);
      if (notice.type !== "submission-refused") return;
      const isVoidInPause = !supports({ protocol: scenario.protocol ?? PROTOCOL }, "attestedInPause");
      const hasLostTime = isVoidInPause && notice.code === "paused" && attested.has(notice.submission);
      if (LASTING_REFUSALS.has(notice.code) || hasLostTime) exempt.add(notice.submission);
    },
    settled() {
      const ledger = longest(
        contest,
        world.hosts.filter((host) => isHonest(host.index) && host.status === "up"),
      )?.ledger;
      // With such a limit, one node stands for many contestants.
      if (ledger === undefined || (scenario.timing.submissionBurst ?? 0) >= CROWD_BURST) return;
      for (const { action } of ledger.administration.orders)
        if (action.type === "accept-time") exempt.add(action.submission);
      // A member's attestations lapse when it gives a seat back, or it could backdate submissions for ever.
      // Before protocol 5, a sage's do too.
      const doAllLapse = !supports(ledger.basis.manifest, "standbys");
      if (ledger.administration.seats.formerHolders().some((node) => doAllLapse || ledger.maps.members.has(node)))
        for (const id of attested.keys()) exempt.add(id);
      const last = new Map<string, LedgerSubmission>();
      for (const { submission, planned } of contest.taken) {
        const logged = ledger.submissions.get(submission);
        if (logged === undefined || logged.practice || exempt.has(submission) || !isHonest(planned.node)) continue;
        if (isVoid(ledger, logged, attested.get(submission))) continue;
        const queue = `${planned.node}/${planned.problem}`;
        const before = last.get(queue) ?? logged;
        if ((before.at - logged.at || before.index - logged.index) > clockErrorMs)
          throw new Violation(
            NAME,
            `${submission.slice(0, 6)} of node ${planned.node} counts ${before.at - logged.at} ms before the older ${before.id.slice(0, 6)}`,
          );
        last.set(queue, logged);
      }
    },
  };
};
