/**
 * Invariant 18: a contest survives the failure of any one machine. No submission waits a minute for its verdict, no
 * registration or submission that a surviving machine accepted is lost, the log keeps the true time, a damaged machine
 * repairs itself, and the organizer finalizes. Invariant 15 adds that nothing committed is lost, and invariant 6 that
 * the failed machine contradicts nothing that it has signed.
 */
import type { ParticipantState } from "../../sessions/index.ts";
import type { Hash, NodeId } from "../../protocol/model/index.ts";
import { hasFacts } from "../contest/scenario.ts";
import { contestTime } from "../world/clock.ts";
import type { Host } from "../world/host.ts";
import { type CheckerMaker, Violation } from "./checker.ts";
import { LASTING_REFUSALS } from "./liveness.ts";
import { longest } from "./one-log.ts";

const NAME = "18-any-one-machine";

const JUDGED_WITHIN_MS = 60_000;
/** Working clocks differ by a fraction of this. */
const CLOCK_ERROR_MS = 2000;

export const anyOneMachine: CheckerMaker = ({ contest }) => {
  const { scenario, world } = contest;
  const { mishap } = scenario;
  if (mishap === undefined) return { name: NAME, kinds: [] };
  const isDiskLost = mishap.type === "damaged" || mishap.type === "rolled-back";
  const comesBack = "downMs" in mishap || (mishap.type === "hung" && mishap.forMs !== null);
  const up = (): readonly Host[] => world.hosts.filter(({ status }) => status === "up");
  const survivors = (): readonly Host[] => up().filter((host) => !isDiskLost || host !== contest.mishap.victim);
  /** Since when each submission has waited for its verdict, with no rule against it. */
  let waiting = new Map<Hash, number>();
  const refused = new Set<Hash>();
  const registered = new Set<NodeId>();
  const fail = (what: string): never => {
    throw new Violation(NAME, `${what} (${mishap.type}: node ${contest.mishap.victim?.index ?? "none yet"})`);
  };

  function* missing(): Generator<string, undefined> {
    const ledger = longest(contest, up())?.ledger;
    if (ledger?.administration.finalized == null) yield "the contest is not finalized";
    if (comesBack && contest.mishap.victim?.status !== "up") yield "the machine has not come back";
    for (const host of up()) if (contest.stateOf(host)?.repair !== null) yield `node ${host.index} is still repairing`;
    const hosts = survivors();
    for (const { id, index } of hosts)
      if (registered.has(id) && ledger?.maps.members.has(id) !== true) yield `node ${index} has lost its registration`;
    // From protocol 7 on, the judge of results follows the submissions and their times.
    for (const { submission, planned, takenMs } of hasFacts(scenario) ? [] : contest.taken) {
      const logged = ledger?.submissions.get(submission);
      if (logged === undefined && !refused.has(submission) && hosts.some(({ index }) => index === planned.node))
        yield `a submission of node ${planned.node} is lost`;
      const isRetimed = ledger?.administration.orders.some(({ action }) => action.type === "accept-time") === true;
      if (logged !== undefined && !isRetimed && logged.at < contestTime(takenMs * 1000) - CLOCK_ERROR_MS)
        yield `a submission of node ${planned.node} counts from before it was made`;
    }
    return undefined;
  }

  return {
    name: NAME,
    survivesForks: true,
    noticed(host, notice) {
      if (notice.type === "submission-refused" && LASTING_REFUSALS.has(notice.code)) refused.add(notice.submission);
      if (contest.stateOf(host)?.admission != null) registered.add(host.id);
    },
    committed({ index, block, message }) {
      // The times of blocks no longer decide anything.
      if (hasFacts(scenario)) return;
      const aheadMs = block.at - contestTime(world.now);
      // A second fault can leave the machine without anyone who could correct its clock.
      const mayBeAlone = scenario.faults.length > 0 && message.signer === contest.mishap.victim?.id;
      const excusedMs = mayBeAlone && mishap.type === "wrong-clock" ? Math.max(0, mishap.byMs) : 0;
      if (aheadMs > CLOCK_ERROR_MS + excusedMs) fail(`block ${index} is dated ${aheadMs} ms in the future`);
      if (aheadMs < -JUDGED_WITHIN_MS) fail(`block ${index} is dated ${-aheadMs} ms in the past`);
    },
    checkpoint() {
      const nowMs = world.now / 1000;
      // With a second mishap, the minute begins when that one is over.
      if (scenario.faults.length > 0 && nowMs < scenario.safetyMs) return;
      const ids = survivors().flatMap((host) => unjudgedAt(contest.stateOf(host)));
      waiting = new Map(ids.map((id) => [id, waiting.get(id) ?? nowMs]));
      for (const [id, sinceMs] of waiting)
        if (nowMs - sinceMs >= JUDGED_WITHIN_MS) fail(`submission ${id.slice(0, 6)} has had no verdict for a minute`);
    },
    awaited: () => missing().next().value,
    settled() {
      for (const what of missing()) fail(what);
    },
  };
};

function unjudgedAt(state: ParticipantState | undefined): readonly Hash[] {
  if (state?.live == null) return [];
  const { submissions, pending } = state.live.ledger;
  const unlogged = [...state.outbox].filter(
    ([id, { refusal }]) => !submissions.has(id) && refusal !== "paused" && !LASTING_REFUSALS.has(refusal),
  );
  return [...unlogged, ...[...pending].filter(([, { verdict }]) => verdict === null)].map(([id]) => id);
}
