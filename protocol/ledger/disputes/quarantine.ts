/**
 * Quarantine (protocol.md §9). An evaluator that has repeatedly contradicted verdicts, and that no panel has ruled on,
 * is put on probation. Its results do not count until enough of them, each committed before any reveal, match the
 * verdicts.
 */
import {
  type Block,
  codec,
  COMMITMENT_SET_BYTES_MAX,
  COMMITMENT_SET_KIND,
  commitmentOf,
  commitmentSet,
  type EntryOf,
  type Hash,
  type NodeId,
  RESULT_KIND,
  rule,
  type SignedMessage,
  statement as statementShape,
  type Verifier,
  verifyMessage,
} from "../../model/index.ts";
import { judgesOf, teamOf } from "../clusters/history.ts";
import type { Ledger, LedgerChange } from "../state.ts";
import type { LedgerSubmission } from "../submission.ts";
import { majorityOf } from "../certificates/quorum.ts";
import { sameFinding } from "./finding.ts";

/** The number of contradicted verdicts that leads to quarantine. A single one may come from a dishonest cluster. */
const FAULTS_MAX = 2;
/** The number of correct results on probation that ends a quarantine. */
const TRIALS_MAX = 3;

export function isQuarantined({ quarantine }: Ledger, node: NodeId): boolean {
  return quarantine.trials.has(node);
}

/** Records a signed result that contradicts a verdict. */
export function addFault(ledger: Ledger, node: NodeId, submission: Hash, index: number): readonly LedgerChange[] {
  const { faults, trials, suspended } = ledger.quarantine;
  let known = faults.get(node);
  if (known === undefined) faults.set(node, (known = new Set()));
  known.add(submission);
  // Another wrong result resets the probation.
  trials.get(node)?.clear();
  if (known.size < FAULTS_MAX || ledger.excluded.has(node) || trials.has(node)) return [];
  trials.set(node, new Set());
  suspended.set(node, index);
  return [{ type: "quarantined", node, index }];
}

/** Called when a panel confirms the node's result. */
export function clearFault(ledger: Ledger, node: NodeId, submission: Hash, index: number): readonly LedgerChange[] {
  const known = ledger.quarantine.faults.get(node);
  known?.delete(submission);
  const isFree = (known?.size ?? 0) < FAULTS_MAX;
  return isFree && isQuarantined(ledger, node) ? release(ledger, node, index) : [];
}

function release(ledger: Ledger, node: NodeId, index: number): readonly LedgerChange[] {
  const { faults, trials, suspended } = ledger.quarantine;
  faults.delete(node);
  trials.delete(node);
  suspended.delete(node);
  return [{ type: "released", node, index }];
}

/** A proven lie suspends the node permanently. */
export function suspendVotes(ledger: Ledger, node: NodeId, index: number): void {
  const { quarantine } = ledger;
  quarantine.faults.delete(node);
  quarantine.trials.delete(node);
  if (!quarantine.suspended.has(node)) quarantine.suspended.set(node, lastTrustedBlock(ledger, index));
}

/** A leader could otherwise put a friend's task into the very block that excludes its accomplices. */
export const lastTrustedBlock = rule((_ledger: Ledger, excludedIn: number): number => {
  return excludedIn - 1;
});

/**
 * The members whose results count for a task assigned in block `index`: all except the submitter and those suspended
 * earlier. If too few would be left for a majority, those on probation count too, because a disputable verdict is
 * better than none. Proven liars do not: the task goes to another cluster or to the organizer's machines instead.
 */
export function electorate(
  ledger: Ledger,
  members: readonly NodeId[],
  submitter: NodeId,
  index: number,
): readonly NodeId[] {
  const { quarantine, maps } = ledger;
  const others = members.filter((member) => teamOf(maps, member) !== submitter);
  const free = others.filter((member) => !((quarantine.suspended.get(member) ?? Number.POSITIVE_INFINITY) < index));
  if (free.length >= majorityOf(members.length)) return free;
  return widenedElectorate(ledger, others, free);
}

export const widenedElectorate = rule(
  ({ excluded }: Ledger, others: readonly NodeId[], free: readonly NodeId[]): readonly NodeId[] => {
    return others.filter((member) => free.includes(member) || !excluded.has(member));
  },
);

/** The nodes whose results count for a task. A task that is not in the log yet is treated as the newest. */
export function electorsOf(
  ledger: Ledger,
  submission: Hash,
  attempt: number,
  members: readonly NodeId[],
  submitter: NodeId,
) {
  const index = ledger.submissions.get(submission)?.assignments[attempt - 1]?.index ?? Number.POSITIVE_INFINITY;
  return electorate(ledger, members, submitter, index);
}

type Trial = Pick<EntryOf<"trial">, "set" | "result">;

/** Returns why a probation result proves nothing. Signatures are not checked here. */
export function validateTrial(ledger: Ledger, { set, result }: Trial): string | undefined {
  const node = result.signer;
  const passed = ledger.quarantine.trials.get(node);
  const since = ledger.quarantine.suspended.get(node);
  if (passed === undefined || since === undefined) return "not-quarantined";
  const statement = result.kind === RESULT_KIND ? codec.decode(statementShape, result.body, 2048) : undefined;
  const frozen =
    set.kind === COMMITMENT_SET_KIND ? codec.decode(commitmentSet, set.body, COMMITMENT_SET_BYTES_MAX) : undefined;
  if (statement === undefined || frozen === undefined) return "malformed";
  const { submission: id, attempt, session, cluster } = statement;
  const isOfTask =
    frozen.submission === id && frozen.attempt === attempt && frozen.session === session && frozen.cluster === cluster;
  const submission = ledger.submissions.get(id);
  const assigned = submission?.assignments[attempt - 1];
  if (!isOfTask || submission === undefined || assigned?.session !== session || assigned.cluster !== cluster) {
    return "other-task";
  }
  if (assigned.index <= since || passed.has(id)) return "known";
  return validateResult(ledger, submission, { node, statement, frozen, set, result });
}

function validateResult(
  ledger: Ledger,
  { submitter, verdict, assignments }: LedgerSubmission,
  {
    node,
    statement,
    frozen,
    set,
    result,
  }: Trial & {
    readonly node: NodeId;
    readonly statement: codec.ShapeOf<typeof statementShape>;
    readonly frozen: codec.ShapeOf<typeof commitmentSet>;
  },
): string | undefined {
  const members = judgesOf(ledger.maps, assignments[statement.attempt - 1]) ?? [];
  if (!members.includes(node) || !members.includes(set.signer) || set.signer === node) return "not-a-member";
  if (teamOf(ledger.maps, node) === submitter || verdict === null || verdict.voters.includes(node))
    return "not-on-trial";
  if (verdict.statement.attempt !== statement.attempt || !sameFinding(verdict.statement, statement))
    return "other-result";
  // It committed together with the nodes that decided the verdict, so it cannot have seen their results.
  const committed = new Map(frozen.commitments.map((each) => [each.evaluator, each.commitment]));
  const isInTime = verdict.voters.every((voter) => committed.has(voter));
  return isInTime && committed.get(node) === commitmentOf(result) ? undefined : "not-committed";
}

export function applyTrial(
  ledger: Ledger,
  entry: EntryOf<"trial">,
  { index }: Block,
  verifier: Verifier,
): readonly LedgerChange[] {
  const { set, result } = entry;
  const fault = validateTrial(ledger, entry);
  if (fault !== undefined) return [{ type: "void", entry: "trial", fault }];
  const isGenuine = (message: SignedMessage): boolean => verifyMessage(verifier, ledger.basis.contest, message);
  if (!isGenuine(set) || !isGenuine(result)) return [{ type: "void", entry: "trial", fault: "forged" }];
  const statement = codec.decode(statementShape, result.body, 2048);
  const passed = ledger.quarantine.trials.get(result.signer);
  if (statement === undefined || passed === undefined) return [];
  passed.add(statement.submission);
  return passed.size < TRIALS_MAX ? [] : release(ledger, result.signer, index);
}
