/**
 * Invariant 3: "The first certificate in the log settles the submission" (protocol.md §6.7). Every node reports that
 * verdict, and reports it once. A submission with a receipt is eventually settled, or becomes a dead letter.
 * One that is logged from its header "keeps its time and its rulings" (§5), so a ruling settles it.
 */
import type { Hash } from "../../protocol/model/index.ts";
import { openedStatement } from "../contest/secrets.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "3-settled-once";

export const settledOnce: CheckerMaker = ({ contest, isHonest, model, history }) => {
  const received = new Set<Hash>();
  const verdicts = new Map<Hash, string>();
  const deadLetters = new Set<Hash>();
  const loggedDeadLetters = new Set<Hash>();
  const fromHeaders = new Set<Hash>();
  /** The submissions whose verdict was reported in one incarnation of a node. */
  const byIncarnation = new Map<string, Set<Hash>>();

  const record = (incarnation: string, id: Hash, verdict: string): void => {
    const before = verdicts.get(id) ?? verdict;
    if (before !== verdict) throw new Violation(NAME, `reported as ${before} and ${verdict}`);
    verdicts.set(id, verdict);
    const reported = byIncarnation.get(incarnation) ?? new Set();
    if (reported.has(id)) throw new Violation(NAME, `node ${incarnation} settled a submission twice`);
    byIncarnation.set(incarnation, reported.add(id));
  };

  return {
    name: NAME,
    kinds: [],
    committed({ block }) {
      for (const entry of block.entries) {
        if (entry.type === "dead-letter") loggedDeadLetters.add(entry.submission);
        if (entry.type === "receipt" && entry.dropped !== undefined) fromHeaders.add(entry.submission);
      }
    },
    noticed(host, notice, restarts = host.incarnation) {
      if (!isHonest(host.index)) return;
      const incarnation = `${host.index} in incarnation ${restarts}`;
      // A node that switches to this branch reports some of the common blocks again.
      if (notice.type === "log-replaced") byIncarnation.delete(incarnation);
      if (notice.type === "submission-accepted") received.add(notice.submission);
      if (notice.type === "dead-letter") deadLetters.add(notice.submission);
      // A verdict that this node cannot decrypt yet looks like a judge error, which no evaluator signs.
      if (notice.type === "verdict-settled" && notice.verdict !== "JE")
        record(incarnation, notice.submission, `${notice.verdict} of attempt ${notice.attempt}`);
    },
    settled() {
      const dismissed = new Set(history.signed("dismiss").map(({ command }) => command.submission));
      const ruledOn = new Set(history.signed("override").map(({ command }) => command.submission));
      for (const submission of model.submissions.values()) {
        const { id, first, settled } = submission;
        const needsVerdict = !dismissed.has(id) && !(fromHeaders.has(id) && ruledOn.has(id));
        if (received.has(id) && settled === "no" && needsVerdict)
          throw new Violation(NAME, "a submission with a receipt was never settled");
        if (deadLetters.has(id) && !loggedDeadLetters.has(id) && !dismissed.has(id))
          throw new Violation(NAME, "a dead letter was reported that is not in the log");
        const opened = first && openedStatement(contest, submission, first);
        const logged = opened === undefined ? "no verdict" : `${opened.verdict} of attempt ${opened.attempt}`;
        if ((verdicts.get(id) ?? logged) !== logged)
          throw new Violation(NAME, `reported ${verdicts.get(id)}, but the log says ${logged}`);
      }
    },
  };
};
