/** At a secret level the host may be a rival's machine, so the browser encrypts and decrypts for the guest. */
import type { SubmissionView } from "../../sessions/index.ts";
import { fromHex } from "../../protocol/model/bytes.ts";
import { oneTimeChannelOf, oneTimeSecretOf, sealSource } from "../../protocol/model/grants.ts";
import type { ContestId, NodeId } from "../../protocol/model/ids.ts";
import { sourceBytesOf, sourceFilesOf, type Submission } from "../../protocol/model/messages/evaluation.ts";
import type { Manifest } from "../../protocol/model/messages/manifest.ts";
import { openFinding, resultKeyOf } from "../../protocol/model/sealed-verdict.ts";
import {
  channelKeyOf,
  keyAgreement,
  openDetail,
  openProgram,
  sharedSecret,
  sourceKeysOf,
} from "../../protocol/model/secrecy.ts";
import { NodeError, type ReplyOf } from "./transport.ts";
import { type GuestKey, secretBytes } from "./key.ts";
import type { GuestKeys } from "../../protocol/ledger/secrecy/grants.ts";
import { type JudgedSubmission, withOverride } from "../../protocol/contest/index.ts";
import { openRuling } from "../../protocol/model/sealed-ruling.ts";
import { previewOfAnswers } from "../../protocol/model/answers.ts";

export interface SecretContext {
  readonly key: GuestKey;
  readonly contest: ContestId;
  readonly manifest: Manifest;
}

/** A key agreement takes a phone tens of milliseconds, and there is one for each problem. */
const channels = new WeakMap<GuestKey, Map<string, Uint8Array>>();

function channelOf(
  { key, contest }: SecretContext,
  problem: string,
  sourceKey: NodeId,
  secret: Uint8Array,
): Uint8Array {
  const known = channels.get(key) ?? new Map<string, Uint8Array>();
  channels.set(key, known);
  const name = `${contest}/${problem}/${sourceKey}/${key.readingSecrets.indexOf(secret)}`;
  const channel = known.get(name) ?? channelKeyOf(sharedSecret(secret, sourceKey), contest, problem, key.signer.id);
  known.set(name, channel);
  return channel;
}

/** Tries the problem's source keys in turn, with each of the guest's keys. A ciphertext opens under one pair only. */
function firstOpened<T>(
  context: SecretContext,
  problem: string,
  open: (channel: Uint8Array, sourceKey: NodeId) => T | undefined,
): T | undefined {
  for (const { id } of sourceKeysOf(context.manifest.problems.find((each) => each.id === problem)))
    for (const secret of context.key.readingSecrets) {
      const opened = open(channelOf(context, problem, id, secret), id);
      if (opened !== undefined) return opened;
    }
  return undefined;
}

/** @throws NodeError for what the host would refuse if it could read the submission */
export function sealedSubmission(context: SecretContext, plain: Submission, keyIndex: number): Submission {
  const { problems } = context.manifest;
  const problem = problems.find(({ id }) => id === plain.problem);
  if (problem === undefined && problems.some(({ sourceKey }) => sourceKey !== undefined))
    throw new NodeError("DIKAST_UNKNOWN_PROBLEM", `there is no problem ${plain.problem}`);
  // A host that names a key which does not exist must not get the source unencrypted.
  const index = sourceKeysOf(problem)[keyIndex] === undefined ? 0 : keyIndex;
  const id = sourceKeysOf(problem)[index]?.id;
  if (problem === undefined || id === undefined) return plain;
  if (sourceBytesOf(plain) > problem.sourceBytesMax)
    throw new NodeError("DIKAST_SOURCE_TOO_LARGE", `at most ${problem.sourceBytesMax} bytes are allowed`, {
      bytesMax: problem.sourceBytesMax,
    });
  const names = sourceFilesOf(plain).map(({ filename }) => filename);
  if (new Set(names).size !== names.length) throw new NodeError("DIKAST_BAD_FILENAME", "two files have the same name");
  const { key, contest } = context;
  const channel = channelOf(context, problem.id, id, key.readingSecrets[0]);
  const owner = { contest, problem: problem.id, submitter: key.signer.id };
  return { ...plain, ...sealSource(keyAgreement(key.secret), owner, channel, { id, index }, plain) };
}

/** One for each of the guest's keys, since the submission may be older than the login. */
export function grantingKeysOf(context: SecretContext, problem: string): readonly GuestKeys[] {
  const { key, manifest } = context;
  const named = sourceKeysOf(manifest.problems.find(({ id }) => id === problem));
  return key.readingSecrets.map((secret) => ({
    curve: keyAgreement(key.secret),
    channelFor: (index) => named[index] && channelOf(context, problem, named[index].id, secret),
    secretBytes,
  }));
}

/** Fills in the frozen verdict and the sample results, which the host passes on encrypted. */
export function openedView(context: SecretContext, view: SubmissionView): SubmissionView {
  const { sealedVerdict, sealedDetail, sealedOverride, ...shown } = view;
  if ((sealedVerdict ?? sealedDetail) === undefined) return view;
  const { submission, problem } = view;
  const finding = sealedVerdict
    ? firstOpened(context, problem, (channel) => openFinding(fromHex(sealedVerdict), resultKeyOf(channel, submission)))
    : undefined;
  const detail =
    sealedDetail && firstOpened(context, problem, (channel) => openDetail(channel, submission, fromHex(sealedDetail)));
  const ruling =
    sealedOverride &&
    firstOpened(context, problem, (channel) =>
      openRuling(fromHex(sealedOverride.box), resultKeyOf(channel, submission)),
    );
  return withOverride(
    { ...shown, ...finding, ...(detail ? { tests: detail.tests, compileLog: detail.compileLog } : {}) },
    context.manifest.problems.find(({ id }) => id === view.problem),
    ruling && { ...ruling, at: sealedOverride.at },
  );
}

/** The host lists the guest's frozen submissions as pending. */
export function withOwnVerdicts(
  submissions: readonly JudgedSubmission[],
  frozen: ReadonlyMap<string, SubmissionView>,
): readonly JudgedSubmission[] {
  return submissions.map((each) => {
    const { verdict = null, scoreMicros = null, override, testValues } = frozen.get(each.id) ?? {};
    if (each.verdict !== undefined || verdict === null) return each;
    const awarded = override?.pointsMicros == null ? {} : { awardedMicros: override.pointsMicros };
    return {
      ...each,
      verdict,
      scoreMicros: scoreMicros ?? 0,
      ...(testValues && !override && { testValues }),
      ...awarded,
    };
  });
}

type Source = ReplyOf<"source">;

/** The guest's own files, from the encrypted submission that the host has stored. @throws NodeError */
export function openedFiles(context: SecretContext, sealed: NonNullable<Source["encrypted"]>): Source["files"] {
  const body = { source: fromHex(sealed.source), nonce: fromHex(sealed.nonce) };
  const { key, contest } = context;
  const owner = { contest, problem: sealed.problem, submitter: key.signer.id };
  const program = firstOpened(context, sealed.problem, (channel, sourceKey) => {
    const oneTime = oneTimeChannelOf(keyAgreement(key.secret), owner, oneTimeSecretOf(channel, body.nonce), sourceKey);
    // Release 0.11.0 encrypted with the guest's own channel.
    return openProgram(oneTime, body, Number.POSITIVE_INFINITY) ?? openProgram(channel, body, Number.POSITIVE_INFINITY);
  });
  if (program === undefined) throw new NodeError("DIKAST_NO_SOURCE", "the source from the host could not be decrypted");
  return sourceFilesOf(program).flatMap(
    ({ filename, source }) =>
      previewOfAnswers(source) ?? { filename, text: new TextDecoder().decode(source), bytes: source.length },
  );
}
