/**
 * Invariant for guests (protocol.md §2): their submissions are judged once, even if their hosts die, and they never
 * vote, lead, judge or sit on a council.
 */
import type { LogEntry, NodeId } from "../../protocol/model/index.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "12-guests-apart";

export const guestsApart: CheckerMaker = ({ contest, model }) => {
  const { ids, signed } = contest.guests;
  const refuse = (nodes: Iterable<NodeId>, what: string): void => {
    for (const node of nodes) if (ids.has(node)) throw new Violation(NAME, `a guest ${what}`);
  };
  if (ids.size === 0) return { name: NAME, kinds: [] };
  return {
    name: NAME,
    kinds: [],
    noticed(_host, notice) {
      if (notice.type === "session-started") refuse(notice.clusters.flat(), "is in a cluster");
      if (notice.type === "jury-drawn") refuse(notice.members, "is in a jury");
    },
    committed({ block, message }) {
      refuse([message.signer], "leads the contest");
      for (const entry of block.entries) for (const [nodes, what] of namedIn(entry)) refuse(nodes, what);
    },
    settled() {
      // In an organized contest a command can refuse a guest's submission. Invariant 15 covers those with receipts.
      if (contest.scenario.agenda !== undefined) return;
      const missing = contest.guests.unsettled();
      if (missing !== undefined) throw new Violation(NAME, missing);
      for (const { guest, submission } of signed) {
        const settled = model.submissions.get(submission)?.settled;
        if (settled === undefined || settled === "no")
          throw new Violation(NAME, `a submission of guest ${guest} was lost`);
      }
      const received = [...model.submissions.values()].filter(({ submitter }) => ids.has(submitter)).length;
      if (received !== signed.length)
        throw new Violation(NAME, `guests signed ${signed.length}, the log has ${received}`);
    },
  };
};

type Named = readonly (readonly [nodes: readonly NodeId[], what: string])[];

function namedIn(entry: LogEntry): Named {
  if (entry.type === "term") {
    const { council, certificate } = entry;
    return [
      [council, "sits in the council"],
      [certificate.votes.map(({ voter }) => voter), "elects a leader"],
    ];
  }
  if (entry.type === "council") return [[entry.council, "sits in the council"]];
  if (entry.type === "recovery") return [[entry.recovery.statement.council, "sits in the council"]];
  if (entry.type === "cluster-leader") {
    const { leader, votes } = entry.certificate;
    return [[[leader, ...votes.map(({ voter }) => voter)], "leads a cluster, or elects its leader"]];
  }
  if (entry.type !== "verdict") return [];
  return [[entry.certificate.votes.map(({ evaluator }) => evaluator), "judges"]];
}
