/** Signs a submission. From protocol 7 on it has a header, which proves without the source who submitted what. */
import { encode } from "./codec.ts";
import type { ContestId, Hash } from "./ids.ts";
import { countersign } from "./messages/countersignature.ts";
import {
  HEADER_KIND,
  sourceHashOf,
  type Submission,
  submission,
  SUBMISSION_KIND,
  submissionHeader,
} from "./messages/evaluation.ts";
import type { Manifest } from "./messages/manifest.ts";
import { supports } from "./protocol-versions.ts";
import { type SignedMessage, type Signer, signMessage } from "./signing.ts";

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
  return { message: signMessage(signer, contest, SUBMISSION_KIND, encode(submission, body)), body };
}
