/** Before protocol 7 the log decides which submissions count and when, so these checkers follow its times. */
import type { Hash } from "../../../protocol/model/index.ts";
import { hasLots } from "../../contest/scenario.ts";
import { contestTime } from "../../world/clock.ts";
import { survivorsOf } from "../any-one-machine.ts";
import { type CheckerMaker, Violation } from "../checker.ts";
import { LASTING_REFUSALS } from "../liveness.ts";
import { longest } from "../one-log.ts";

/** A smaller gain is not logged (`sessions/submissions/attesting.ts`). */
const TOLERANCE_MS = 1000;
/** Working clocks differ by a fraction of this. */
const CLOCK_ERROR_MS = 2000;
const BLOCK_AGE_MS_MAX = 60_000;

/**
 * Part of invariant 13: every submission that had a receipt or an attestation on any branch is in the final log, and
 * counts no later than it did then.
 */
export const timesSurviveForks: CheckerMaker = ({ contest, isHonest }) => {
  const name = "13-one-log";
  // In an organized contest a command can void an attested submission. Invariant 15 covers those with receipts.
  if (!hasLots(contest.scenario) || contest.scenario.agenda !== undefined) return { name, kinds: [] };
  /** The earliest time that any honest node was promised for each submission. */
  const promised = new Map<Hash, number>();
  return {
    name,
    survivesForks: true,
    noticed(host, notice) {
      const { type } = notice;
      if (type !== "submission-accepted" && type !== "submission-attested" && type !== "submission-retimed") return;
      if (isHonest(host.index))
        promised.set(notice.submission, Math.min(notice.at, promised.get(notice.submission) ?? notice.at));
    },
    settled() {
      const watched = contest.world.hosts.filter((host) => isHonest(host.index) && host.status === "up");
      const ledger = longest(contest, watched)?.ledger;
      if (ledger === undefined) return;
      for (const [id, at] of promised) {
        const logged = ledger.submissions.get(id);
        const node = contest.plannedOf.get(id)?.node;
        if (node !== undefined && !isHonest(node)) continue;
        if (logged === undefined && node !== undefined)
          throw new Violation(name, `a submission of node ${node} had its time and is lost`);
        if (logged !== undefined && logged.at - at > TOLERANCE_MS)
          throw new Violation(name, `submission ${id.slice(0, 6)} of node ${node} lost ${logged.at - at} ms`);
      }
    },
  };
};

/** Part of invariant 18: no submission that a surviving machine accepted is lost, and the log keeps the true time. */
export const timesSurviveMishap: CheckerMaker = ({ contest }) => {
  const name = "18-any-one-machine";
  const { scenario, world } = contest;
  const { mishap } = scenario;
  if (mishap === undefined) return { name, kinds: [] };
  const refused = new Set<Hash>();

  function* missing(): Generator<string, undefined> {
    const up = world.hosts.filter(({ status }) => status === "up");
    const ledger = longest(contest, up)?.ledger;
    const survivors = survivorsOf(contest);
    const isRetimed = ledger?.administration.orders.some(({ action }) => action.type === "accept-time") === true;
    for (const { submission, planned, takenMs } of contest.taken) {
      const logged = ledger?.submissions.get(submission);
      if (logged === undefined && !refused.has(submission) && survivors.some(({ index }) => index === planned.node))
        yield `a submission of node ${planned.node} is lost`;
      if (logged !== undefined && !isRetimed && logged.at < contestTime(takenMs * 1000) - CLOCK_ERROR_MS)
        yield `a submission of node ${planned.node} counts from before it was made`;
    }
    return undefined;
  }

  return {
    name,
    survivesForks: true,
    noticed(_host, notice) {
      if (notice.type === "submission-refused" && LASTING_REFUSALS.has(notice.code)) refused.add(notice.submission);
    },
    committed({ index, block, message }) {
      const aheadMs = block.at - contestTime(world.now);
      // A second fault can leave the machine without anyone who could correct its clock.
      const mayBeAlone = scenario.faults.length > 0 && message.signer === contest.mishap.victim?.id;
      const excusedMs = mayBeAlone && mishap.type === "wrong-clock" ? Math.max(0, mishap.byMs) : 0;
      if (aheadMs > CLOCK_ERROR_MS + excusedMs)
        throw new Violation(name, `block ${index} is dated ${aheadMs} ms in the future`);
      if (aheadMs < -BLOCK_AGE_MS_MAX) throw new Violation(name, `block ${index} is dated ${-aheadMs} ms in the past`);
    },
    awaited: () => missing().next().value,
    settled() {
      for (const what of missing()) throw new Violation(name, what);
    },
  };
};

/** Part of invariant 12: a guest's submissions are judged once, even if its hosts die. */
export const guestsJudged: CheckerMaker = ({ contest, model }) => {
  const name = "12-guests-apart";
  const { ids, signed } = contest.guests;
  // In an organized contest a command can refuse a guest's submission. Invariant 15 covers those with receipts.
  if (ids.size === 0 || contest.scenario.agenda !== undefined) return { name, kinds: [] };
  return {
    name,
    settled() {
      for (const { guest, submission } of signed) {
        if ((model.submissions.get(submission)?.settled ?? "no") === "no")
          throw new Violation(name, `a submission of guest ${guest} was lost`);
      }
      const received = [...model.submissions.values()].filter(({ submitter }) => ids.has(submitter)).length;
      if (received !== signed.length)
        throw new Violation(name, `guests signed ${signed.length}, the log has ${received}`);
    },
  };
};
