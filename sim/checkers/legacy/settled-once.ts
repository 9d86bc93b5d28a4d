/**
 * Invariant 3: a submission has one receipt time and one settled verdict, and one with a receipt is eventually settled.
 * All nodes must agree on it, and a submission that its own node accepted is never lost, even if all nodes are killed
 * at once.
 */
import { decodeBody, type Hash, type Statement } from "../../../protocol/model/index.ts";
import { hasLots } from "../../contest/scenario.ts";
import { type CheckerMaker, Violation } from "../checker.ts";
import { commandsIn, mergedReceiptsIn } from "../logged-facts.ts";
import { openedStatement } from "../../contest/secrets.ts";

const NAME = "3-settled-once";

export const receivedAndSettledOnce: CheckerMaker = ({ contest, isHonest, model }) => {
  /** What honest nodes have reported: one receipt time and one outcome per submission. */
  const receipts = new Map<Hash, number>();
  const outcomes = new Map<Hash, string>();
  /** The outcomes that were reported in one incarnation of a node. */
  const byIncarnation = new Map<string, Set<Hash>>();
  /** Dead letters that the log took up again, and submissions whose time an attestation or a merge may have moved. */
  const retried = new Set<Hash>();
  const attested = new Set<Hash>();
  /** A command can void a receipt that was on its way, and the submission then gets another one. */
  const loggedTimes = new Set<string>();
  const certified = new Map<Hash, readonly Statement[]>();
  const buried = new Set<Hash>();
  const dismissed = new Set<Hash>();
  const isOrganized = contest.scenario.agenda !== undefined;
  const record = (incarnation: string, submission: Hash, outcome: string): void => {
    if (retried.has(submission) || dismissed.has(submission)) {
      outcomes.delete(submission);
      return;
    }
    const before = outcomes.get(submission);
    if (before !== undefined && before !== outcome) throw new Violation(NAME, `reported as ${before} and ${outcome}`);
    outcomes.set(submission, outcome);
    let reported = byIncarnation.get(incarnation);
    if (reported === undefined) byIncarnation.set(incarnation, (reported = new Set()));
    if (reported.has(submission)) throw new Violation(NAME, `node ${incarnation} settled a submission twice`);
    reported.add(submission);
  };
  /**
   * The model does not know which entries a command voids, so in an organized contest any logged outcome may be the one
   * that counts. A receipt counts if an honest node has reported it.
   */
  const checkOrganized = (): void => {
    for (const submission of model.submissions.values()) {
      const { id } = submission;
      const statements = (certified.get(id) ?? []).map((each) => openedStatement(contest, submission, each));
      const logged = statements.map((each) => `${each.verdict} of attempt ${each.attempt}`);
      if (buried.has(id) || dismissed.has(id)) logged.push("a dead letter");
      if (receipts.has(id) && logged.length === 0)
        throw new Violation(NAME, "a submission with a receipt was never settled");
      const reported = outcomes.get(id);
      if (reported !== undefined && !logged.includes(reported))
        throw new Violation(NAME, `reported ${reported}, but the log says ${logged.join(" and ")}`);
    }
  };
  return {
    name: NAME,
    committed({ block }) {
      for (const entry of block.entries) {
        const [first] = entry.type === "attested" ? entry.messages : [];
        const id = first && decodeBody("attestation", first.body)?.submission;
        if (id !== undefined) attested.add(id);
        for (const { submission } of mergedReceiptsIn(entry)) attested.add(submission);
        for (const { action } of commandsIn(entry, block.at)) {
          if (action.type === "accept-time") attested.add(action.submission);
          if (action.type === "dismiss") dismissed.add(action.submission);
        }
        if (entry.type === "receipt") loggedTimes.add(`${entry.submission}/${entry.at}`);
        if (entry.type === "verdict") {
          const { statement } = entry.certificate;
          certified.set(statement.submission, [...(certified.get(statement.submission) ?? []), statement]);
        }
        // The organizer has had a dead letter judged again.
        if (entry.type === "dead-letter") buried.add(entry.submission);
        if (entry.type === "assignment" && isOrganized && buried.has(entry.submission)) retried.add(entry.submission);
      }
    },
    noticed(host, notice, restarts = host.incarnation) {
      if (!isHonest(host.index)) return;
      if (notice.type === "dead-letter-retried") retried.add(notice.submission);
      const incarnation = `${host.index} in incarnation ${restarts}`;
      // A node that switches to this branch reports some of the common blocks again.
      if (notice.type === "log-replaced") byIncarnation.delete(incarnation);
      if (notice.type === "submission-accepted") {
        const before = receipts.get(notice.submission);
        if (before !== undefined && before !== notice.at && !hasLots(contest.scenario))
          throw new Violation(NAME, "two receipt times of one submission");
        receipts.set(notice.submission, notice.at);
      } else if (notice.type === "verdict-settled") {
        // A verdict that this node cannot decrypt yet looks like a judge error, which no evaluator signs.
        if (notice.verdict !== "JE")
          record(incarnation, notice.submission, `${notice.verdict} of attempt ${notice.attempt}`);
      } else if (notice.type === "dead-letter") record(incarnation, notice.submission, "a dead letter");
    },
    settled() {
      for (const [id, at] of receipts) {
        const isLogged = isOrganized ? loggedTimes.has(`${id}/${at}`) : model.submissions.get(id)?.at === at;
        if (!isLogged && !attested.has(id)) throw new Violation(NAME, "a receipt was reported that is not in the log");
      }
      if (isOrganized) return checkOrganized();
      for (const submission of model.submissions.values()) {
        const verdict = submission.first && openedStatement(contest, submission, submission.first);
        if (submission.settled === "no") throw new Violation(NAME, "a submission with a receipt was never settled");
        const logged = verdict === undefined ? "a dead letter" : `${verdict.verdict} of attempt ${verdict.attempt}`;
        const reported = retried.has(submission.id) ? undefined : outcomes.get(submission.id);
        if (reported !== undefined && reported !== logged)
          throw new Violation(NAME, `reported ${reported}, but the log says ${logged}`);
      }
      for (const { submission, planned } of contest.taken) {
        const isLost = !model.submissions.has(submission);
        if (isLost && isHonest(planned.node) && !contest.scenario.leftDown.includes(planned.node)) {
          throw new Violation(NAME, `a submission of node ${planned.node} was lost`);
        }
      }
    },
  };
};
