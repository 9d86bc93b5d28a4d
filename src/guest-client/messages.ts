/** Builds and signs a guest's messages (`protocol/model/messages`). */
import { decode, encode, type Shape } from "../../protocol/model/codec.ts";
import type { ContestId, Hash, NodeId } from "../../protocol/model/ids.ts";
import { parseHash } from "../../protocol/model/ids.ts";
import type { Language } from "../../protocol/model/language.ts";
import { DISPUTE_KIND, dispute } from "../../protocol/model/messages/disputes.ts";
import { FILENAME, type Submission } from "../../protocol/model/messages/evaluation.ts";
import { GUEST_ENTRY_KIND, guestEntry } from "../../protocol/model/messages/guests.ts";
import { start, START_KIND } from "../../protocol/model/messages/jury.ts";
import type { Manifest } from "../../protocol/model/messages/manifest.ts";
import { decodePrintRequest, printFlagOf } from "../../protocol/contest/index.ts";
import { QUESTION_KIND, question } from "../../protocol/model/messages/orders.ts";
import { register } from "../../protocol/model/messages/registration.ts";
import { decodeMessage, MESSAGE_BYTES_MAX, type SignedMessage, signMessage } from "../../protocol/model/signing.ts";
import type { SubmissionView } from "../../sessions/index.ts";
import { NodeError } from "./transport.ts";
import { fromBase64 } from "../../protocol/model/base64.ts";
import { type GuestKey, secretBytes } from "./key.ts";
import { sealedSubmission } from "./secrets.ts";
import { countersign, type Countersigned } from "../../protocol/model/messages/countersignature.ts";
import { signSubmission } from "../../protocol/model/submission-header.ts";
import type { Unlogged } from "./memory.ts";

const NONCE_BYTES = 16;
/** Guests do not judge, so they have no judge profile. */
const NO_PROFILE = parseHash("0".repeat(64)) as Hash;

export interface SigningContext {
  readonly key: GuestKey;
  readonly contest: ContestId;
  readonly manifest: Manifest;
  /** The index of each problem's current source key, unless it is the first. */
  readonly sourceKeys?: ReadonlyMap<string, number>;
  /** The time on the contest clock. */
  readonly at: number;
  /** This browser's last submission for a problem. */
  readonly previousFor?: (problem: string) => Hash | undefined;
}

export function entryTo({ key, contest, at }: Omit<SigningContext, "manifest">, host: NodeId): SignedMessage {
  const body = countersign(key.login ?? key.pass, contest, guestEntry, { host, at });
  return signMessage(key.signer, contest, GUEST_ENTRY_KIND, encode(guestEntry, body));
}

export function registrationOf(
  { key, contest, at }: SigningContext,
  displayName: string,
  token: string | null,
  isUnofficial = false,
  division = "",
): SignedMessage {
  const capabilities = { languages: [], judgeProfile: NO_PROFILE, slots: 0 };
  const body = { at, displayName, role: "guest", capabilities, region: "", addresses: [], token } as const;
  return signMessage(
    key.signer,
    contest,
    "register",
    encoded(() =>
      encode(register, {
        ...body,
        addresses: [],
        ...(isUnofficial && { unofficial: true }),
        ...(division && { division }),
      }),
    ),
  );
}

export interface Program {
  readonly problem: string;
  readonly language: Language;
  readonly filename: string;
  readonly source: string;
  readonly companions?: readonly { readonly filename: string; readonly source: string }[];
  readonly idempotencyKey?: string | undefined;
}

export function submissionOf(
  context: SigningContext,
  program: Program,
): { readonly message: SignedMessage; readonly body: Submission } {
  const { key, contest, at, manifest } = context;
  const { language, filename, companions = [] } = program;
  const bad = [program, ...companions].find((file) => !FILENAME.test(file.filename));
  if (bad !== undefined)
    throw new NodeError("DIKAST_BAD_FILENAME", `${bad.filename} is not a valid file name`, { filename: bad.filename });
  const plain: Submission = {
    problem: problemId(manifest, program.problem),
    language,
    filename,
    source: fromBase64(program.source),
    companions: companions.map((file) => ({ filename: file.filename, source: fromBase64(file.source) })),
    nonce: secretBytes(NONCE_BYTES),
    at,
  };
  const body = sealedSubmission(context, plain, context.sourceKeys?.get(plain.problem) ?? 0);
  const previous = context.previousFor?.(plain.problem);
  return encoded(() => signSubmission({ signer: key.signer, login: key.login, contest, manifest }, body, previous));
}

/** People name a problem by its short name, or by its letter in either case. The host refuses any other name. */
function problemId({ problems }: Manifest, name: string): string {
  if (problems.some(({ id }) => id === name)) return name;
  return problems.find(({ label }) => label.toLowerCase() === name.toLowerCase())?.id ?? name;
}

/** The question is encrypted for the organizers and the guest. */
export function questionOf(
  { key, contest, at, manifest }: SigningContext,
  readers: readonly NodeId[],
  {
    problem: about,
    text,
    again = null,
  }: { readonly problem: string | null; readonly text: string; readonly again?: Hash | null },
): SignedMessage {
  const problem = about === null ? null : problemId(manifest, about);
  const box = key.box.seal(
    [...new Set([...readers, (key.login ?? key.signer).id])].sort(),
    new TextEncoder().encode(text),
  );
  const body = { nonce: secretBytes(NONCE_BYTES), at, problem, content: { type: "sealed", box }, again } as const;
  return signMessage(
    key.signer,
    contest,
    QUESTION_KIND,
    countersigned({ key, contest }, question, { ...body, ...printFlagOf(manifest, text) }),
  );
}

/** A question that this browser holds until a host has it. */
export interface UnsentQuestion {
  readonly id: Hash;
  readonly at: number;
  readonly problem: string | null;
  readonly text: string;
}

/** Only its author can read the stored message. Undefined for other messages, print requests and repeated questions. */
export function unsentQuestionIn({ id, message, view }: Unlogged, key: GuestKey): UnsentQuestion | undefined {
  const signed = view === null ? decodeMessage(fromBase64(message)) : undefined;
  const body = signed?.kind === QUESTION_KIND ? decode(question, signed.body, MESSAGE_BYTES_MAX) : undefined;
  if (body?.content.type !== "sealed" || body.again !== null) return undefined;
  const plain = key.box.open(body.content.box);
  const text = plain && new TextDecoder().decode(plain);
  if (text === undefined || decodePrintRequest(text) !== undefined) return undefined;
  return { id, at: body.at, problem: body.problem, text };
}

export function startOf({ key, contest, at }: SigningContext, startsAt?: number): SignedMessage {
  const body = { at, ...(startsAt !== undefined && { startsAt }) };
  return signMessage(key.signer, contest, START_KIND, countersigned({ key, contest }, start, body));
}

export function disputeOf({ key, contest, at }: SigningContext, view: SubmissionView, reason: string): SignedMessage {
  const body = { submission: view.submission, attempt: Math.max(1, view.attempt), at, reason };
  return signMessage(key.signer, contest, DISPUTE_KIND, countersigned({ key, contest }, dispute, body));
}

/** Encodes a body, with the login key's signature if the team has one. */
export function countersigned<Body extends Countersigned>(
  { key, contest }: Pick<SigningContext, "key" | "contest">,
  shape: Shape<Body>,
  body: NoInfer<Body>,
): Uint8Array {
  return encoded(() => encode(shape, countersign(key.login, contest, shape, body)));
}

/** Encoding fails if the user's text is too long. */
function encoded<Result>(encoding: () => Result): Result {
  try {
    return encoding();
  } catch (error) {
    throw new NodeError("DIKAST_TOO_LONG", error instanceof Error ? error.message : String(error));
  }
}

/** The view of an undelivered submission, as a node would report it. */
export function queuedView(id: Hash, submitter: NodeId, { problem, language, at }: Submission): SubmissionView {
  const nothing = {
    cluster: null,
    progress: null,
    verdict: null,
    scoreMicros: null,
    costMax: null,
    digest: null,
  } as const;
  const details = { memoryBytesMax: null, testsDone: null, tests: null, compileLog: null, refusal: null } as const;
  return {
    submission: id,
    phase: "queued",
    submitter,
    problem,
    language,
    sentAt: at as NonNullable<SubmissionView["sentAt"]>,
    receivedAt: null,
    settledAt: null,
    practice: false,
    rejudging: false,
    attempt: 0,
    voters: [],
    ...nothing,
    ...details,
  };
}
