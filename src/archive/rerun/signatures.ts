/**
 * Verifies the signatures on one submission and its result, without the contest's log. Whether the signers were the
 * judges that the lot gave is a question for `dikast audit`.
 */
import type { JudgedSubmission } from "../../../protocol/contest/index.ts";
import {
  codec,
  type ContestId,
  decodeMessage,
  equalBytes,
  type Hash,
  type Language,
  nobleVerifier,
  type NodeId,
  RESULT_KIND,
  signingDigest,
  type SourceFile,
  sourceFilesOf,
  type Statement,
  statement as statementShape,
  SUBMISSION_BYTES_MAX,
  SUBMISSION_KIND,
  submission as submissionShape,
  submissionIdOf,
  type VerdictCertificate,
} from "../../../protocol/model/index.ts";
import { RESULT_BYTES_MAX } from "../../../protocol/model/messages/evaluation.ts";
import { isConcealed, openFinding } from "../../../protocol/model/sealed-verdict.ts";
import { channelBySourceKey } from "../../../protocol/model/grants.ts";
import { openProgram, sharedSecret } from "../../../protocol/model/secrecy.ts";
import { verifyResult } from "../../../protocol/model/signing.ts";
import { verifySubmission } from "../../../protocol/model/submission-header.ts";

/** What a page shows of a submission, with the records that should prove it. */
export interface Evidence {
  readonly contest: Hash;
  readonly id: Hash;
  readonly submitter: NodeId;
  readonly problem: string;
  readonly language: Language;
  readonly files: readonly SourceFile[];
  /** Its entry on the scoreboard. Undefined if it does not count, or if the jury overrode the result. */
  readonly shown: JudgedSubmission | undefined;
  readonly signed: Uint8Array | undefined;
  readonly statement: Uint8Array;
  readonly votes: VerdictCertificate["votes"];
  readonly sourceKey: Uint8Array | undefined;
  readonly resultKey: Uint8Array | undefined;
}

type Finding = "valid" | "invalid" | "absent";

export interface Signatures {
  /** The contestant's signature on exactly these files. */
  readonly source: Finding;
  /** The judges' signatures on the result that the scoreboard shows. */
  readonly result: Finding;
  readonly judges: number;
}

/** Decrypts a result that was signed during a freeze. Undefined if it is malformed. */
export function statementOf({ statement, resultKey }: Evidence): Statement | undefined {
  const signed = codec.decode(statementShape, statement, RESULT_BYTES_MAX);
  if (signed?.sealed === undefined || !isConcealed(signed)) return signed;
  const finding = resultKey && openFinding(signed.sealed, resultKey);
  return finding && { ...signed, ...finding };
}

export function checkSignatures(evidence: Evidence): Signatures {
  const source =
    evidence.signed === undefined ? "absent" : isSourceSigned(evidence, evidence.signed) ? "valid" : "invalid";
  const result = !isResultSigned(evidence) ? "invalid" : evidence.votes.length === 0 ? "absent" : "valid";
  return { source, result, judges: new Set(evidence.votes.map(({ evaluator }) => evaluator)).size };
}

function isSourceSigned(
  { contest, id, submitter, problem, language, files, sourceKey }: Evidence,
  signed: Uint8Array,
): boolean {
  const message = decodeMessage(signed, SUBMISSION_BYTES_MAX + 1024);
  const body = message && codec.decode(submissionShape, message.body, SUBMISSION_BYTES_MAX);
  if (message?.kind !== SUBMISSION_KIND || body?.problem !== problem || body.language !== language) return false;
  if (message.signer !== submitter || submissionIdOf(message) !== id) return false;
  if (!verifySubmission(nobleVerifier, contest as ContestId, message)) return false;
  const owner = { contest: contest as ContestId, problem, submitter };
  const channel = sourceKey && channelBySourceKey(sharedSecret, owner, sourceKey, body);
  const program = channel === undefined ? body : openProgram(channel, body, SUBMISSION_BYTES_MAX);
  const own = program === undefined ? [] : sourceFilesOf(program);
  return (
    own.length === files.length &&
    own.every(
      ({ filename, source }, index) => filename === files[index]?.filename && equalBytes(source, files[index].source),
    )
  );
}

function isResultSigned(evidence: Evidence): boolean {
  const { contest, id, shown, votes } = evidence;
  const statement = statementOf(evidence);
  if (statement?.submission !== id) return false;
  if (shown !== undefined && figuresOf(shown) !== figuresOf(statement)) return false;
  const digest = signingDigest(RESULT_KIND, contest as ContestId, evidence.statement);
  return votes.every(({ evaluator, signature }) => verifyResult(nobleVerifier, digest, signature, evaluator));
}

function figuresOf({ verdict, scoreMicros, groupScoresMicros, testValues }: JudgedSubmission | Statement): string {
  return JSON.stringify([verdict, scoreMicros, groupScoresMicros, testValues]);
}
