/**
 * Invariant 9: while enough other nodes are present, no verdict rests on a node that was quarantined or excluded before
 * its task was assigned. If no node lies, none is quarantined.
 */
import { type Block, DISPUTE_PANEL, type NodeId, type Statement } from "../../protocol/model/index.ts";
import { type CheckerMaker, Violation } from "./checker.ts";
import { Bans } from "./bans.ts";
import { commandsIn } from "./logged-facts.ts";

const NAME = "9-quarantine";

interface Resting {
  readonly index: number;
  /** The block that assigned the task. */
  readonly assigned: number;
  readonly submitter: NodeId;
  readonly statement: Pick<Statement, "submission" | "attempt" | "session" | "cluster">;
  readonly voters: readonly NodeId[];
}

export const quarantine: CheckerMaker = ({ contest, isHonest, maps, model }) => {
  const { scenario } = contest;
  /** The ranges of blocks in which a node's results do not count. */
  const suspended = new Map<NodeId, { readonly from: number; until: number }[]>();
  /** The block that each node is folding. */
  const folding = new Map<number, number>();
  /** The block that assigned each attempt. */
  const assignedAt = new Map<string, number>();
  /** The block that settled each attempt. An earlier certificate was void, because the fold had found it short. */
  const settledAt = new Map<string, number>();
  const isPeaceful =
    Object.keys(scenario.evaluatorRoles).length === 0 &&
    Object.keys(scenario.liars).length === 0 &&
    scenario.twin === null &&
    // A node that forgot its vote may give another one.
    !scenario.faults.some(({ type }) => type === "wipe");
  /** The block of each ban. It also concerns tasks that were assigned before. */
  const bannedAt = new Bans(contest);
  /** The block of each merged ban. It may be held, so it only counts towards a cluster with too few members. */
  const mergedBans = new Map<NodeId, number>();
  const isBarred = (node: NodeId, assigned: number, settled: number): boolean =>
    (bannedAt.get(node) ?? settled) < settled ||
    (suspended.get(node) ?? []).some(({ from, until }) => from < assigned && settled < until);
  const rests: Resting[] = [];
  const look = (index: number, block: Block): void => {
    for (const entry of block.entries) {
      if (entry.type === "assignment") assignedAt.set(`${entry.submission}/${entry.attempt}`, index);
      bannedAt.see(entry, block);
      for (const { action } of entry.type === "merge" ? commandsIn(entry, block.at) : [])
        if (action.type === "disqualify" && action.out && !mergedBans.has(action.node))
          mergedBans.set(action.node, index);
      if (entry.type !== "verdict" || entry.certificate.statement.cluster >= DISPUTE_PANEL) continue;
      const { statement, votes } = entry.certificate;
      const known = model.submissions.get(statement.submission);
      const assigned = assignedAt.get(`${statement.submission}/${statement.attempt}`);
      if (known?.first !== statement || assigned === undefined) continue;
      const voters = votes.map(({ evaluator }) => evaluator);
      rests.push({ index, assigned, submitter: known.submitter, statement, voters });
    }
  };
  return {
    name: NAME,
    noticed(host, notice) {
      if (!isHonest(host.index)) return;
      if (notice.type === "block-committed") folding.set(host.index, notice.index);
      if (notice.type === "verdict-settled") {
        const verdict = contest.stateOf(host)?.live?.ledger.submissions.get(notice.submission)?.verdict;
        if (verdict != null) settledAt.set(`${notice.submission}/${verdict.statement.attempt}`, verdict.block);
      }
      if (notice.type !== "quarantined" && notice.type !== "released" && notice.type !== "excluded") return;
      if (isPeaceful) throw new Violation(NAME, `no node lies, but one is ${notice.type}`);
      // Blocks may be folded several at a time: an exclusion is no later than the last of them.
      const index = notice.type === "excluded" ? (folding.get(host.index) ?? 0) : notice.index;
      const spans = suspended.get(notice.node) ?? [];
      suspended.set(notice.node, spans);
      const last = spans.at(-1);
      if (notice.type !== "released") {
        if (last === undefined || last.until < index) spans.push({ from: index, until: Number.POSITIVE_INFINITY });
      } else if (last !== undefined && last.from < index && last.until === Number.POSITIVE_INFINITY) last.until = index;
    },
    committed({ index, block }) {
      look(index, block);
    },
    settled() {
      for (const { index, assigned, submitter, statement, voters } of rests) {
        if (index < (settledAt.get(`${statement.submission}/${statement.attempt}`) ?? index)) continue;
        const clusters = maps.clustersOf(statement.session, statement.cluster);
        const stands = clusters.some((cluster) => {
          const free = cluster.filter((node) => node !== submitter && !isBarred(node, assigned, index));
          const counted = voters.filter((voter) => free.includes(voter));
          const surelyFree = free.filter((node) => (mergedBans.get(node) ?? index) >= index);
          return surelyFree.length * 2 <= cluster.length || counted.length * 2 > cluster.length;
        });
        if (!stands) throw new Violation(NAME, `block ${index} counts results of nodes that were suspended`);
      }
    },
  };
};
