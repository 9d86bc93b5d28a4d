/**
 * The keys and ciphers that keep tests, sources and frozen verdicts secret (docs/guides/secrecy.md).
 *
 * Each problem has one random root key, which only sages hold. Its statement key, the keys of its locked bundles and
 * its source key are hashes of the root key. A submitter and the holders of the source key share a *channel key*, by
 * Diffie-Hellman between the submitter's identity and the source key. The keys of each source (`grants.ts`), of its
 * test details and of its frozen verdict follow from that.
 */
import { xchacha20, xchacha20poly1305 } from "@noble/ciphers/chacha.js";
import * as secp from "@noble/secp256k1";
import { concat, equalBytes, fromHex, toHex } from "./bytes.ts";
import { bytes, decode, encode, list, type ShapeOf, struct, text } from "./codec.ts";
import { hashBytesOf, hashOf } from "./hashing.ts";
import { type ContestId, type Hash, type NodeId, nodeIdOfPublicKey, publicKeyOf } from "./ids.ts";
import {
  COMPANIONS_MAX,
  detail,
  DETAIL_BYTES_MAX,
  FILENAME,
  hasDistinctNames,
  SUBMITTED_BYTES_MAX,
  sourceBytesOf,
  type Submission,
  TRIMMED_DETAIL_BYTES,
} from "./messages/evaluation.ts";
import {
  type Manifest,
  type ProblemEntry,
  type PublicBundle,
  type SourceKey,
  SPARE_SOURCE_KEYS,
} from "./messages/manifest.ts";
import type { SharedPoint } from "./sealed-box.ts";
import { invariant } from "./errors.ts";
import { withholdsStatements } from "./messages/manifest.ts";
import { unlessMalformed } from "./decoding.ts";

const encoder = new TextEncoder();

/** Whether only trusted judges and solvers evaluate, so that tests, sources and frozen verdicts are encrypted. */
export function isSecretLevel({ evaluators }: { readonly evaluators?: Manifest["evaluators"] | undefined }): boolean {
  return evaluators === "organizers" || evaluators === "solvers";
}

/** Every bundle that the manifest names for a problem. */
export function bundlesOfProblem({ openBundle, sealedBundle, secretTests, finalTests }: ProblemEntry): readonly Hash[] {
  return [openBundle, sealedBundle, secretTests?.bundle, finalTests?.bundle].flatMap((bundle) => bundle ?? []);
}

/**
 * The key has a fixed length and the purpose ends at a NUL, so different arguments never hash the same bytes. SHA-256's
 * padding contains NUL bytes and a context may not, so no derived key is a length extension of another.
 */
export function deriveKey(key: Uint8Array, purpose: string, context = ""): Uint8Array {
  invariant(!context.includes("\0"), "the context of a key has no NUL");
  return hashBytesOf(concat(encoder.encode(`dikast/3/${purpose}\0`), key, encoder.encode(context)));
}

/** Opens the bundle that everyone reads from the start. A problem without secrets has a single key. */
export function statementKeyOf(root: Uint8Array, problem: { readonly rootKeyHash?: Hash | undefined }): Uint8Array {
  return problem.rootKeyHash === undefined ? root : deriveKey(root, "statement");
}

/**
 * Opens a replaced statement. The order that replaces it carries a key for all to read. With individual windows that is
 * only half of the key, and the problem's first statement key is the other half. The same holds for a replacement
 * from before the start (`isEarly`).
 */
export function revisedKeyOf(
  manifest: Partial<Manifest>,
  logged: Uint8Array,
  statementKey: Uint8Array | undefined,
  isEarly = false,
): Uint8Array | undefined {
  if (!isEarly && !withholdsStatements(manifest)) return logged;
  return statementKey && deriveKey(statementKey, "revision", toHex(logged));
}

/** Opens the earlier bundle in which a corrected statement has left the public tests. */
export function publicTestsKeyOf(
  manifest: Partial<Manifest>,
  { key, isEarly }: PublicBundle,
  statementKey: Uint8Array | undefined,
): Uint8Array | undefined {
  return key === undefined ? statementKey : revisedKeyOf(manifest, fromHex(key), statementKey, isEarly);
}

/** Opens a locked bundle. Each content has its own key, so replaced tests get a new one. */
export function testsKeyOf(root: Uint8Array, content: Hash): Uint8Array {
  return deriveKey(root, "tests", content);
}

/** Keys the digests of results. Every judge of these tests can derive it, and it does not open them. */
export function digestKeyOf(testsKey: Uint8Array): Uint8Array {
  return deriveKey(testsKey, "digest-key");
}

/** The secp256k1 secret key for which a problem's sources are encrypted. */
export function sourceKeyOf(root: Uint8Array, index = 0): Uint8Array {
  return deriveKey(root, "source", index === 0 ? "" : `${index}`);
}

/** What the manifest says about the source keys. The simulator passes its own `idOf`. */
export function namedSourceKeys(
  root: Uint8Array,
  idOf = publicIdOf,
): Required<Pick<ProblemEntry, "sourceKey" | "spareSourceKeys">> {
  const named = (index: number): SourceKey => {
    const key = sourceKeyOf(root, index);
    return { id: idOf(key), hash: hashOf(key) };
  };
  return { sourceKey: named(0), spareSourceKeys: Array.from({ length: SPARE_SOURCE_KEYS }, (_, at) => named(at + 1)) };
}

/** A problem's source keys by index. Empty if its sources are not encrypted. */
export function sourceKeysOf(problem: ProblemEntry | undefined): readonly SourceKey[] {
  return problem?.sourceKey === undefined ? [] : [problem.sourceKey, ...(problem.spareSourceKeys ?? [])];
}

export function publicIdOf(secretKey: Uint8Array): NodeId {
  return nodeIdOfPublicKey(secp.getPublicKey(secretKey, true));
}

const JUDGE_TOKEN_PREFIX = "judge-";

/** The token of the judges' invite. A sage derives it from the first problem's root key, or from its seat's secret. */
export function judgeTokenOf(root: Uint8Array): string {
  return JUDGE_TOKEN_PREFIX + toHex(deriveKey(root, "judge-invite").subarray(0, 16));
}

export function isJudgeToken(token: string | null): token is string {
  return token?.startsWith(JUDGE_TOKEN_PREFIX) === true;
}

export function judgeProofOf(token: string, node: NodeId): Hash {
  return hashOf(encoder.encode(`dikast/3/judge-proof\0${token}/${node}`));
}

/** Diffie-Hellman. It is passed to the machines, as signatures are, so that the simulator can replace it. */
export interface KeyAgreement {
  /** The 32-byte secret that this node's identity shares with a peer. */
  readonly own: (peer: NodeId) => Uint8Array;
  /** The same for another secret key that this node holds. */
  readonly of: (secretKey: Uint8Array, peer: NodeId) => Uint8Array;
  /** The public half of such a key. @throws if the bytes are no secret key */
  readonly idOf: (secretKey: Uint8Array) => NodeId;
}

const nobleSharedPoint: SharedPoint = (secretKey, publicKey) => secp.getSharedSecret(secretKey, publicKey, true);

/** The secret that two keys share. @throws if the peer's id is not a point of the curve. */
export function sharedSecret(secretKey: Uint8Array, peer: NodeId, sharedPoint = nobleSharedPoint): Uint8Array {
  return hashBytesOf(sharedPoint(secretKey, publicKeyOf(peer)));
}

const GENERATOR = secp.Point.BASE.toBytes(true);

export function keyAgreement(secretKey: Uint8Array, sharedPoint = nobleSharedPoint): KeyAgreement {
  const of = (key: Uint8Array, peer: NodeId): Uint8Array => sharedSecret(key, peer, sharedPoint);
  const idOf = (key: Uint8Array): NodeId => nodeIdOfPublicKey(sharedPoint(key, GENERATOR));
  return { own: (peer) => of(secretKey, peer), of, idOf };
}

export function channelKeyOf(shared: Uint8Array, contest: ContestId, problem: string, submitter: NodeId): Uint8Array {
  return deriveKey(shared, "channel", `${contest}/${problem}/${submitter}`);
}

/** Encrypts keys, shares or grants on their way between the two keys that have this shared secret. */
export function parcelKeyOf(shared: Uint8Array, contest: ContestId, nonce: Uint8Array): Uint8Array {
  return deriveKey(shared, "keys", `${contest}/${toHex(nonce)}`);
}

/** Callers derive a new key for each plaintext, so the nonce can be constant. */
const NONCE = new Uint8Array(24);

export function encryptOnce(key: Uint8Array, plain: Uint8Array): Uint8Array {
  return xchacha20poly1305(key, NONCE).encrypt(plain);
}

/** Undefined if the key is wrong or the bytes were changed. */
export function decryptOnce(key: Uint8Array, box: Uint8Array): Uint8Array | undefined {
  return unlessMalformed(() => xchacha20poly1305(key, NONCE).decrypt(box));
}

const TAG_BYTES = 16;

/**
 * Deterministic encryption: evaluators with equal results produce equal bytes. The tag is a keyed hash of the
 * plaintext and serves as the nonce, so a ciphertext opens under one key only.
 */
export function encryptDeterministic(key: Uint8Array, plain: Uint8Array): Uint8Array {
  const tag = tagOf(key, plain);
  return concat(tag, streamed(key, tag, plain));
}

export function decryptDeterministic(key: Uint8Array, box: Uint8Array): Uint8Array | undefined {
  if (box.length < TAG_BYTES) return undefined;
  const tag = box.subarray(0, TAG_BYTES);
  const plain = streamed(key, tag, box.subarray(TAG_BYTES));
  return equalBytes(tag, tagOf(key, plain)) ? plain : undefined;
}

function tagOf(key: Uint8Array, plain: Uint8Array): Uint8Array {
  return deriveKey(key, "tag", hashOf(plain)).subarray(0, TAG_BYTES);
}

function streamed(key: Uint8Array, tag: Uint8Array, input: Uint8Array): Uint8Array {
  return xchacha20(deriveKey(key, "stream", toHex(tag)), NONCE, input);
}

export type Program = Pick<Submission, "filename" | "source" | "companions">;

const sourceFile = { filename: text(100, FILENAME), source: bytes(SUBMITTED_BYTES_MAX) };
const program = struct({ ...sourceFile, companions: list(struct(sourceFile), COMPANIONS_MAX) });

/** The file name of an encrypted submission names its source key. The real names are inside the ciphertext. */
function sealedFilename(keyIndex: number): string {
  return keyIndex === 0 ? "sealed" : `sealed.${keyIndex}`;
}

/** The index of the source key that a submission is encrypted for, or undefined if it names none. */
export function keyIndexOf({ filename }: Pick<Submission, "filename">): number | undefined {
  for (let index = 0; index <= SPARE_SOURCE_KEYS; index += 1) if (filename === sealedFilename(index)) return index;
  return undefined;
}

/** Room for 32 file names, their encoding and the cipher's tag. */
export const SEALING_OVERHEAD_BYTES = 5 * 1024;

/** The largest `source` of a submission as it travels. */
export function sentBytesMax(problem: Pick<ProblemEntry, "sourceBytesMax" | "sourceKey">): number {
  return problem.sourceBytesMax + (problem.sourceKey === undefined ? 0 : SEALING_OVERHEAD_BYTES);
}

/** `nonce` is the submission's own. */
export function sealProgram(
  channel: Uint8Array,
  nonce: Uint8Array,
  { filename, source, companions }: Program,
  keyIndex = 0,
): Program {
  const plain = encode(program, { filename, source, companions });
  return {
    filename: sealedFilename(keyIndex),
    source: encryptOnce(programKeyOf(channel, nonce), plain),
    companions: [],
  };
}

/** Undefined if it does not decrypt, or breaks a limit that the leader could not check. */
export function openProgram(
  channel: Uint8Array,
  sealed: Pick<Submission, "source" | "nonce">,
  bytesMax: number,
): Program | undefined {
  const plain = decryptOnce(programKeyOf(channel, sealed.nonce), sealed.source);
  const opened = plain && decode(program, plain, SUBMITTED_BYTES_MAX);
  return opened !== undefined && sourceBytesOf(opened) <= bytesMax && hasDistinctNames(opened) ? opened : undefined;
}

function programKeyOf(channel: Uint8Array, nonce: Uint8Array): Uint8Array {
  return deriveKey(channel, "program", toHex(nonce));
}

export type Detail = ShapeOf<typeof detail>;

/** Encrypts one submission's test results and nothing else, so that it can be given to the judges. */
export function reportKeyOf(channel: Uint8Array, submission: Hash): Uint8Array {
  return deriveKey(channel, "detail", submission);
}

/** A guest's test results and compiler output pass through other contestants' nodes, which must not read them. */
export function sealDetail(reportKey: Uint8Array, plain: Detail): Detail {
  const { submission, attempt } = plain;
  const encoded = encode(detail, plain);
  // The length would reveal whether the program compiled, and on which sample it failed.
  const length = Math.ceil((encoded.length + 1) / DETAIL_BLOCK_BYTES) * DETAIL_BLOCK_BYTES;
  const padded = new Uint8Array(length);
  padded.set(concat(encoded, fromHex("80")));
  const sealed = encryptDeterministic(reportKey, padded);
  return { submission, attempt, tests: [], compileLog: "", sealed };
}

const DETAIL_BLOCK_BYTES = 20 * 1024;

/** CBOR writes the length of a shorter string in fewer bytes. */
const FILLER_BYTES_MIN = 256;

/**
 * What {@link sealDetail} has made of `plain`, up to the mark at which its padding begins. A relay or an eavesdropper
 * sees a message's length, so all are filled up to the same one. Undefined if the report is too long for that.
 */
export function trimmedDetail(plain: Detail, padded: Detail): Detail | undefined {
  const { sealed } = padded;
  invariant(sealed !== undefined, "only an encrypted detail has padding");
  const length = TAG_BYTES + encode(detail, plain).length + 1;
  const trimmed = { ...padded, sealed: sealed.slice(0, length), sealedBytes: sealed.length };

  const shortest = encode(detail, { ...trimmed, filler: new Uint8Array(FILLER_BYTES_MIN) });
  const spareBytes = TRIMMED_DETAIL_BYTES - shortest.length;
  return spareBytes < 0 ? undefined : { ...trimmed, filler: new Uint8Array(FILLER_BYTES_MIN + spareBytes) };
}

export function openDetail(channel: Uint8Array, submission: Hash, sealed: Uint8Array): Detail | undefined {
  const padded = decryptDeterministic(reportKeyOf(channel, submission), sealed);
  return padded && decode(detail, padded.subarray(0, padded.lastIndexOf(0x80)), DETAIL_BYTES_MAX);
}

/**
 * The padding is zeros, so its ciphertext is the key stream, which a holder of the key can compute again. This cuts it
 * off for storage. What is left is still encrypted, but its length is no longer hidden.
 */
export function withoutDetailPadding(channel: Uint8Array, submission: Hash, sealed: Uint8Array): Uint8Array {
  if (sealed.length <= TAG_BYTES) return sealed;
  const padding = withDetailPadding(channel, submission, sealed.subarray(0, TAG_BYTES), sealed.length);
  let length = sealed.length;
  while (length > TAG_BYTES && sealed[length - 1] === padding[length - 1]) length -= 1;
  return sealed.subarray(0, length);
}

/** Undoes {@link withoutDetailPadding}, given the original length. */
export function withDetailPadding(channel: Uint8Array, submission: Hash, cut: Uint8Array, length: number): Uint8Array {
  if (cut.length >= length) return cut;
  const tag = cut.subarray(0, TAG_BYTES);
  const sealed = concat(tag, streamed(reportKeyOf(channel, submission), tag, new Uint8Array(length - TAG_BYTES)));
  sealed.set(cut);
  return sealed;
}
