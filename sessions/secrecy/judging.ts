/** An evaluator's side of secrecy: it decrypts the source, and limits what its results and reports reveal. */
import {
  type EvaluationOutcome,
  type EvaluationRequest,
  type Hash,
  hashOfText,
  type NodeId,
  sourceFilesOf,
  type Statement,
  type Submission,
  type Task,
} from "../../protocol/model/index.ts";
import { channelByGrant, channelBySourceKey, oneTimeSecretOf, sealSource } from "../../protocol/model/grants.ts";
import { blurStatement, type MeterLimits, resultKeyOf, sealStatement } from "../../protocol/model/sealed-verdict.ts";
import {
  type Detail,
  isSecretLevel,
  keyIndexOf,
  openProgram,
  type Program,
  reportKeyOf,
  sealDetail,
  sourceKeysOf,
} from "../../protocol/model/secrecy.ts";
import { isTrustedJudge, keepsSecrets } from "../../protocol/ledger/secrecy/judges.ts";
import { isSolver } from "../../protocol/ledger/secrecy/solvers.ts";
import { currentSourceKey } from "../../protocol/ledger/secrecy/source-keys.ts";
import { testsAt } from "../../protocol/ledger/secrecy/tests.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import { ignore, type Validity } from "../routing.ts";
import type { EvaluationJob, Live, Machine } from "../state.ts";
import { grantFor } from "./grants.ts";
import { agreementOf, channelFor, digestKeyFor, entryOf, sourceKeyFor, testsKeyFor } from "./keyring.ts";
import type { CheckedGrant } from "./state.ts";
import { isFull } from "../../protocol/contest/index.ts";
import { hasTestValues } from "../../protocol/model/messages/manifest.ts";
import { verdictAlone } from "../../protocol/model/feedback.ts";

/** This node's own submission as it travels: encrypted for the problem's judges, if it has any. */
export function sealOwnSubmission(m: Machine, plain: Submission): Submission {
  const { problem } = plain;
  const index = m.live === null ? 0 : currentSourceKey(m.live.ledger, problem);
  const named = sourceKeysOf(entryOf(m, problem))[index];
  const channel = channelFor(m, { problem, submitter: m.self, keyIndex: index });
  if (named === undefined || channel === undefined) return plain;
  const owner = { contest: m.contest, problem, submitter: m.self };
  return { ...plain, ...sealSource(agreementOf(m), owner, channel, { id: named.id, index }, plain) };
}

/** The channel that a source is encrypted with, at its submitter and at the holders of the source key. */
function sourceChannelOf(m: Machine, submitter: NodeId, body: Submission): Uint8Array | undefined {
  const { problem, oneTimeKey, nonce } = body;
  const keyIndex = keyIndexOf(body) ?? 0;
  const owner = { contest: m.contest, problem, submitter };
  const sourceKey = sourceKeyFor(m, problem, keyIndex);
  if (sourceKey !== undefined) return channelBySourceKey(agreementOf(m).of, owner, sourceKey, body);
  const own = channelFor(m, { problem, submitter, keyIndex });
  const named = sourceKeysOf(entryOf(m, problem))[keyIndex];
  if (own === undefined || named === undefined || oneTimeKey === undefined) return own;
  return channelByGrant(agreementOf(m), owner, oneTimeSecretOf(own, nonce), named.id, body);
}

/**
 * The files of a submission. Undefined if this node has no key for it, or it does not decrypt. A grant opens a source
 * for the sandbox, and not for this node's user.
 */
export function programOf(m: Machine, submitter: NodeId, body: Submission, grant?: CheckedGrant): Program | undefined {
  const entry = entryOf(m, body.problem);
  if (entry?.sourceKey === undefined) return body;
  const channel = grant?.channel ?? sourceChannelOf(m, submitter, body);
  return channel && openProgram(channel, body, entry.sourceBytesMax);
}

/**
 * Trusted judges and panels are asked by the central leader. While tests are secret they run only what their own log
 * assigns, because even the duration of a run tells something about the tests.
 */
export function mayAskDirectly(m: Machine, live: Live, task: Task, signer: NodeId): Validity | undefined {
  if (live.leader?.leader !== signer) return ignore("not-the-leader");
  const { ledger, basis } = live;
  const problem = ledger.submissions.get(task.submission)?.problem;
  const problems = problem === undefined ? basis.manifest.problems.map(({ id }) => id) : [problem];
  const isJudge = isTrustedJudge(ledger, m.self) || problems.some((id) => isSolver(ledger, m.self, id));
  if (!isJudge) return ignore("not-a-judge");
  if (!keepsSecrets(ledger)) return undefined;
  const assigned = ledger.submissions.get(task.submission)?.assignments[task.attempt - 1];
  if (assigned === undefined) return ignore("not-logged-yet");
  const isOnPanel = assigned.jury?.includes(m.self) ?? isTrustedJudge(ledger, m.self);
  if (assigned.session !== task.session || assigned.cluster !== task.cluster || !isOnPanel)
    return ignore("not-assigned");
  return ledger.pending.has(task.submission) ? undefined : ignore("not-pending");
}

/** Every judge reaches this result for a source that does not decrypt with its one right key. */
export const UNREADABLE_SOURCE = {
  verdict: "CE",
  scoreMicros: 0,
  tests: [],
  compileLog: "The submission could not be decrypted, or it exceeds the size limit.",
  digest: hashOfText("dikast/3/unreadable-source"),
} as const;

/** What the sandbox must run for a job, or the outcome if there is nothing to run. */
export function evaluationOf(
  m: Machine,
  { ledger, basis }: Live,
  task: string,
  { submission, submitter, revision }: Pick<EvaluationJob, "submission" | "submitter" | "revision">,
): EvaluationRequest | EvaluationOutcome {
  const { problem, language } = submission;
  const { secretTests } = testsAt(ledger, problem, revision);
  const grant = grantFor(m, task.split("/")[0] as Hash, submitter, submission);
  if (isSecretLevel(basis.manifest)) {
    const hasTests = secretTests !== undefined && testsKeyFor(m, problem, secretTests) !== undefined;
    const hasSource = (grant ?? sourceKeyFor(m, problem, keyIndexOf(submission) ?? 0)) !== undefined;
    if (!hasTests || !hasSource) return { type: "abstained", reason: NO_KEY };
  }
  const program = programOf(m, submitter, submission, grant);
  if (program === undefined) return { type: "judged", result: UNREADABLE_SOURCE };
  const bundle = secretTests === undefined ? {} : { bundle: secretTests.bundle };
  return { task, problem, revision, language, files: sourceFilesOf(program), ...bundle };
}

export const NO_KEY = "this machine does not have the problem's keys yet";

/** A reason is free text, so only the sentence shows that it is this module's own and quotes nothing secret. */
function isMissingKey(reason: string): boolean {
  return reason === NO_KEY;
}

/** The statement as it may be signed and logged. Undefined if this node lacks the key that protects it. */
export function protectStatement(
  m: Machine,
  { ledger, basis }: Live,
  statement: Statement,
  limits: MeterLimits | undefined,
): Statement | undefined {
  const { rules } = basis.manifest;
  const logged = ledger.submissions.get(statement.submission);
  const problem = logged && entryOf(m, logged.problem);
  const isRanked = problem !== undefined && problem.optimization === undefined && isFull(rules, problem, statement);
  const ranked = isRanked ? logged?.measure : undefined;
  const told = rules.feedback === "verdict" ? verdictAlone(statement, rules, ranked) : statement;
  if (!isSecretLevel(basis.manifest)) return told;
  const digestKey = logged && digestKeyFor(m, ledger, logged, statement.attempt);
  if (logged === undefined || digestKey === undefined) return undefined;
  const blurred = blurStatement(told, digestKey, limits, ranked);
  if (logged.sealed !== true) return blurred;
  const channel = channelFor(m, logged);
  return channel && sealStatement(blurred, resultKeyOf(channel, logged.id), rules.type, hasTestValues(problem));
}

/** Whether the feedback level forbids reports on hidden tests. */
export function hidesTests({ basis, administration }: Live["ledger"]): boolean {
  return basis.manifest.rules.feedback === "verdict" && administration.finalized === null;
}

/** At a secret level, or if tests are hidden, the submitter gets the results of the samples only. */
export function protectDetail(m: Machine, { ledger }: Live, logged: LedgerSubmission, detail: Detail): Detail {
  const samples = samplesOf(detail);
  if (entryOf(m, logged.problem)?.sourceKey === undefined) return hidesTests(ledger) ? samples : detail;
  if (!ledger.maps.guests.has(logged.submitter)) return samples;
  const channel = channelFor(m, logged);
  const reportKey =
    channel === undefined ? m.secrets.grants.get(logged.id)?.reportKey : reportKeyOf(channel, logged.id);
  // A guest's report passes through rivals' nodes, and a compiler quotes the source.
  return reportKey === undefined ? { ...detail, tests: [], compileLog: "" } : sealDetail(reportKey, samples);
}

const SAMPLES_MAX = 100;

export function samplesOf(detail: Detail): Detail {
  return { ...detail, tests: detail.tests.filter(({ id }) => id.startsWith("sample/")).slice(0, SAMPLES_MAX) };
}

/** A failing validator may quote a test or a source, and the reason of an abstention can end up in the log. */
export function publicReason(m: Machine, reason: string): string {
  const mayQuote = m.manifest !== null && isSecretLevel(m.manifest) && !isMissingKey(reason);
  return mayQuote ? "the judge failed; the jury can open the submission for the details" : reason;
}
