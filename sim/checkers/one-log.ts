/**
 * Invariant 13: whatever forked on the way, all honest nodes end on one log, and someone was told of the fork. Every
 * submission that had a receipt or an attestation on any branch is in that log, and counts no later than it did then.
 */
import type { ParticipantState } from "../../sessions/index.ts";
import type { Hash } from "../../protocol/model/index.ts";
import type { ContestWorld } from "../contest/contest-world.ts";
import { hasFacts, hasLots } from "../contest/scenario.ts";
import { losesData } from "../faults/mishap.ts";
import type { Host } from "../world/host.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "13-one-log";

/** A smaller gain is not logged (`sessions/submissions/attesting.ts`). */
const TOLERANCE_MS = 1000;

export const oneLog: CheckerMaker = ({ contest, isHonest, fork }) => {
  /** The earliest time that any honest node was promised for each submission. */
  const promised = new Map<Hash, number>();
  let isReported = false;
  const survivorsBlocks = new Map<number, string>();
  let haveSurvivorsForked = false;
  return {
    name: NAME,
    survivesForks: true,
    noticed(host, notice) {
      if (!isHonest(host.index)) return;
      isReported ||= notice.type === "fork";
      if (notice.type === "block-committed" && host.index !== contest.scenario.mishap?.victim) {
        haveSurvivorsForked ||= (survivorsBlocks.get(notice.index) ?? notice.hash) !== notice.hash;
        survivorsBlocks.set(notice.index, notice.hash);
      }
      if (
        notice.type !== "submission-accepted" &&
        notice.type !== "submission-attested" &&
        notice.type !== "submission-retimed"
      )
        return;
      promised.set(notice.submission, Math.min(notice.at, promised.get(notice.submission) ?? notice.at));
    },
    settled() {
      if (!hasLots(contest.scenario)) return;
      const watched = contest.world.hosts.filter((host) => isHonest(host.index) && host.status === "up");
      const split = divergence(contest, watched);
      if (split !== undefined) throw new Violation(NAME, split);
      const ledger = longest(contest, watched)?.ledger;
      if (ledger === undefined) return;
      // A node that crashes before its block is durable forgets that it was ever on the other branch.
      const mayBeForgotten =
        contest.scenario.faults.some(({ type }) => type.startsWith("crash") || type === "churn" || type === "stop") ||
        contest.scenario.leftDown.length > 0;
      // A machine that was alone on its branch can take that branch with it.
      const mayBeLost = losesData(contest.scenario.mishap) && !haveSurvivorsForked;
      if (fork.index !== null && !isReported && !mayBeForgotten && !mayBeLost)
        throw new Violation(NAME, `no one was told of the fork at block ${fork.index}`);
      // From protocol 7 on, the judge of results follows the submissions and their times.
      if (hasFacts(contest.scenario)) return;
      // In an organized contest a command can void an attested submission. Invariant 15 covers those with receipts.
      if (contest.scenario.agenda !== undefined) return;
      for (const [id, at] of promised) {
        const logged = ledger.submissions.get(id);
        const node = contest.plannedOf.get(id)?.node;
        if (node !== undefined && !isHonest(node)) continue;
        if (logged === undefined && node !== undefined)
          throw new Violation(NAME, `a submission of node ${node} had its time and is lost`);
        if (logged !== undefined && logged.at - at > TOLERANCE_MS) {
          throw new Violation(NAME, `submission ${id.slice(0, 6)} of node ${node} lost ${logged.at - at} ms`);
        }
      }
    },
  };
};

export function longest(
  contest: ContestWorld,
  hosts: readonly Host[],
): NonNullable<ParticipantState["live"]> | undefined {
  const lives = hosts.flatMap((host) => contest.stateOf(host)?.live ?? []);
  return lives.toSorted((a, b) => b.chain.committed.head.index - a.chain.committed.head.index)[0];
}

/** In words, if the log of one of these nodes is not the beginning of the longest one. */
export function divergence(contest: ContestWorld, hosts: readonly Host[]): string | undefined {
  const main = hasLots(contest.scenario) ? longest(contest, hosts) : undefined;
  if (main === undefined) return undefined;
  const end = main.chain.committed.head;
  const stray = hosts.find((host) => {
    const head = contest.stateOf(host)?.live?.chain.committed.head;
    return (
      head !== undefined &&
      head.hash !== (head.index === end.index ? end.hash : main.ledger.history.previous[head.index + 1])
    );
  });
  return stray && `node ${stray.index} is on another branch of the log`;
}
