/**
 * Signs and verifies a submission. From protocol 7 on it has a header, which proves without the source who submitted
 * what. The header has the hash of all the rest, so since protocol 8 its signature serves as the submission's too.
 */
import { equalBytes } from "./bytes.ts";
import { decode, encode } from "./codec.ts";
import type { ContestId, Hash } from "./ids.ts";
import { countersign } from "./messages/countersignature.ts";
import {
  HEADER_KIND,
  idOfHeader,
  sourceHashOf,
  type Submission,
  submission,
  SUBMISSION_BYTES_MAX,
  SUBMISSION_KIND,
  submissionHeader,
  submissionIdOf,
} from "./messages/evaluation.ts";
import type { Manifest } from "./messages/manifest.ts";
import { supports } from "./protocol-versions.ts";
import { type SignedMessage, type Signer, signMessage, type Verifier, verifyMessage } from "./signing.ts";

export interface Submitter {
  readonly signer: Signer;
  /** Present after the team's login has been reset. */
  readonly login?: Signer | undefined;
  readonly contest: ContestId;
  readonly manifest: Pick<Manifest, "protocol">;
}

export function signSubmission(
  { signer, login, contest, manifest }: Submitter,
  program: Submission,
  previous?: Hash,
): { readonly message: SignedMessage; readonly body: Submission } {
  const { problem, language, at } = program;
  let body = program;
  if (supports(manifest, "facts")) {
    const header = countersign(login, contest, submissionHeader, {
      problem,
      language,
      at,
      source: sourceHashOf(program),
      ...(previous && { previous }),
    });
    body = { ...program, header: signMessage(signer, contest, HEADER_KIND, encode(submissionHeader, header)) };
  }
  body = countersign(login, contest, submission, body);
  const [encoded, header] = [encode(submission, body), coveringHeaderOf(body)];
  if (header === undefined) return { message: signMessage(signer, contest, SUBMISSION_KIND, encoded), body };
  return { message: { kind: SUBMISSION_KIND, signer: signer.id, body: encoded, signature: header.signature }, body };
}

/** No header covers the signature of a login, which anyone could then spoil. */
function coveringHeaderOf({ header, login }: Submission): SignedMessage | undefined {
  return login === undefined ? header : undefined;
}

/** Like `verifyMessage`, but a submission may have its header's signature. */
export function verifySubmission(verifier: Verifier, contest: ContestId, message: SignedMessage): boolean {
  const body = message.kind === SUBMISSION_KIND ? decode(submission, message.body, SUBMISSION_BYTES_MAX) : undefined;
  const header = body && coveringHeaderOf(body);
  if (header === undefined || !equalBytes(header.signature, message.signature))
    return verifyMessage(verifier, contest, message);
  // A submission has its header's id only if that header is its signer's, and describes it.
  return submissionIdOf(message) === idOfHeader(header) && verifyMessage(verifier, contest, header);
}
