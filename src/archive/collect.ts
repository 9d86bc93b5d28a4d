/** Turns a node's store and bundles into the records of an archive. */
import { currentTime } from "../../system/clock/index.ts";
import type { ExternalIdOf } from "../../protocol/contest/export/index.ts";
import { resultsAgeOf } from "../../protocol/ledger/results-age.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { ResultsAge } from "../../protocol/model/results-age.ts";
import type { Appearance } from "../../protocol/contest/index.ts";
import {
  authorities,
  AUTHORITIES_BYTES_MAX,
  block,
  BLOCK_BYTES_MAX,
  codec,
  committed,
  type Committed,
  contestIdOf,
  decodeMessage,
  fromHex,
  type Hash,
  LOG_RANGE_BYTES_MAX,
  type Manifest,
  manifest as manifestShape,
  MANIFEST_BYTES_MAX,
  type NodeId,
  MEMBER_LIST_BYTES_MAX,
  memberListCertificate,
  Seats,
  type SourceFile,
  sourceFilesOf,
  STORED,
  submission,
  type Submission,
  SUBMISSION_BYTES_MAX,
} from "../../protocol/model/index.ts";
import {
  auditCommitted,
  type AuditedContest,
  beginLogAudit,
  type LogAudit,
  validateReadAccess,
} from "../../sessions/index.ts";
import { isEarlierProtocol } from "../../protocol/model/protocol-versions.ts";
import type { BundleFiles } from "../node/bundles/index.ts";
import { fastVerifier } from "../node/identity/index.ts";
import { KEY_END, type Store } from "../node/store/index.ts";
import { ArchiveError, type ArchiveRecord } from "./format.ts";
import type { Revision } from "../../protocol/ledger/administration/state.ts";
import type { LockedBundle, PackEntry, PublicBundle } from "../../protocol/model/messages/manifest.ts";
import { keyIndexOf } from "../../protocol/model/secrecy.ts";
import type { ProblemKeys } from "../node/packing/index.ts";
import { groupsUpTo, isIntact, type KnownLog } from "./known-log.ts";
import { inSlices, type OnExportProgress } from "./progress.ts";
import { ContestSecrets, type SourceOpener } from "./secrets.ts";

export interface ArchiveParts {
  /** Without the sources, nothing can be re-executed. */
  readonly sources: boolean;
  readonly bundles: boolean;
  /** The language packs come with the bundles, unless this is false. The manifest names them either way. */
  readonly packs?: boolean | undefined;
}

export interface ArchiveSource {
  /** What the session machine stored: keys `session/…`. */
  readonly store: Store;
  readonly files: BundleFiles;
  /** The store's owner. Only organizers' nodes export sources during the contest. If absent, nothing is withheld. */
  readonly reader?: NodeId;
  /** A running node's, so that a zip or an archive needs no second ledger in memory. */
  readonly knownLog?: (() => KnownLog | null) | undefined;
  /** The time of the export. The default is now. */
  readonly at?: number;
  /** Called for each source that this node lacks. The archive lists it as missing. */
  readonly onMissing?: (submission: Hash, isErased: boolean) => void;
  readonly onProgress?: OnExportProgress | undefined;
  /** Called once the log has been read. */
  readonly onAge?: (age: ResultsAge) => void;
  /** Colours, medals and team affiliations from contest.yaml. */
  readonly appearance?: () => Promise<Appearance | null>;
  /** The ids that only organizers have. They never go into an archive. */
  readonly externalIds?: () => Promise<ExternalIdOf>;
  /** A sage's root keys, which open encrypted sources and frozen verdicts. They never go into an archive. */
  readonly rootKeys?: () => ProblemKeys;
}

type NewRecord = Pick<ArchiveRecord, "name" | "payload">;

const LOG_PREFIX = STORED.log;
const BODY_PREFIX = STORED.body;
const READ_BYTES = 4 * 1024 * 1024;

/** @throws ArchiveError when the node lacks something that belongs in it. */
export async function* recordsOf(source: ArchiveSource, parts: ArchiveParts): AsyncGenerator<NewRecord> {
  const { store, files } = source;
  const manifest = await valueOf(store, STORED.manifest);
  const memberList = await valueOf(store, STORED.roster);
  if (manifest === undefined || memberList === undefined)
    throw lacks("this node does not have the contest's member list yet");
  const seats = await valueOf(store, STORED.seats);
  const audit = auditOf(manifest, seats, memberList);
  const judge = await valueOf(store, STORED.judge + audit.ledger.basis.manifest.judgeProfile);
  if (judge !== undefined) yield { name: "judge", payload: judge };
  yield { name: "manifest", payload: manifest };
  if (seats !== undefined && (codec.decode(authorities, seats, AUTHORITIES_BYTES_MAX)?.messages.length ?? 0) > 0) {
    yield { name: "seats", payload: seats };
  }
  yield { name: "roster", payload: memberList };
  const keys = await valueOf(store, STORED.problemKeys);
  if (keys !== undefined) yield { name: "keys", payload: keys };
  const { ledger, received, revisions, age } = yield* logRecordsOf(source, audit);
  assertMayExport({ ledger }, source, parts.sources);
  source.onAge?.(age);
  if (parts.sources) yield* sourcesOf(source, received);
  if (parts.bundles) yield* bundlesOf(files, bundlesIn(manifest, { revisions }));
  if (parts.bundles && parts.packs !== false) yield* bundlesOf(files, packBundlesIn(audit.ledger.basis.manifest));
}

/** What the rest of an archive needs from the log that it has. A running node's ledger is further by then. */
interface LogContents {
  readonly ledger: Ledger;
  readonly received: readonly Hash[];
  readonly revisions: AuditedContest["revisions"];
  readonly age: ResultsAge;
}

function contentsOf(ledger: Ledger): LogContents {
  const revisions = new Map(Array.from(ledger.administration.revisions, ([problem, list]) => [problem, [...list]]));
  return { ledger, received: [...ledger.submissions.keys()], revisions, age: resultsAgeOf(ledger) };
}

async function* logRecordsOf(source: ArchiveSource, audit: LogAudit): AsyncGenerator<NewRecord, LogContents> {
  const { store, onProgress } = source;
  const known = source.knownLog?.();
  const contents = known && contentsOf(known.ledger);
  if (known && contents && (await isIntact(audit.ledger.basis.contest, known.head, groupsIn(store, onProgress)))) {
    const groups = groupsUpTo(known.head, groupsIn(store));
    for (let step = await groups.next(); step.value !== true; step = await groups.next()) {
      if (step.value === false) throw lacks("the log was replaced during the export; try again");
      yield { name: "log", payload: codec.encode(committed, step.value) };
    }
    return contents;
  }

  // If the disk differs from what the node knows, the audit says what is wrong with it.
  for await (const group of logOf(store, audit, onProgress))
    yield { name: "log", payload: codec.encode(committed, group) };
  return contentsOf(audit.ledger);
}

/** Everything is checked before it is exported, because an invalid archive proves nothing. */
function auditOf(manifestBytes: Uint8Array, seatsBytes: Uint8Array | undefined, memberListBytes: Uint8Array): LogAudit {
  const message = decodeMessage(manifestBytes);
  const manifest = message && codec.decode(manifestShape, message.body, MANIFEST_BYTES_MAX);
  const certificate = codec.decode(memberListCertificate, memberListBytes, MEMBER_LIST_BYTES_MAX);
  if (message === undefined || manifest === undefined || certificate === undefined)
    throw lacks("the stored member list is damaged");
  const contest = contestIdOf(message);
  const seats = new Seats(manifest);
  const transfers = seatsBytes && codec.decode(authorities, seatsBytes, AUTHORITIES_BYTES_MAX);
  for (const each of transfers?.messages ?? []) seats.apply(each, fastVerifier, contest);
  const audit = beginLogAudit(fastVerifier, contest, manifest, seats, certificate);
  if (audit === undefined) throw lacks("the stored member list is invalid");
  return audit;
}

/** @throws ArchiveError if a participant's node must not export this yet. */
function assertMayExport(
  audit: Pick<LogAudit, "ledger">,
  { reader, at = currentTime() }: ArchiveSource,
  sources: boolean,
): void {
  const fault = reader === undefined ? undefined : validateReadAccess(audit, reader, at);
  const where = "export from the organizer's node or a sage's (--data-dir)";
  if (fault === "frozen")
    throw refused(
      `the scoreboard is frozen, and this export would reveal hidden verdicts; ${where}, or see \`dikast recover\` if it is lost`,
    );
  if (fault === "running" && sources)
    throw refused(
      `the contest runs, and a participant's node exports other people's submissions only after it; ${where}, or leave them out (--no-sources)`,
    );
}

/**
 * For an export of all sources. A contest of an earlier protocol stays paused or frozen for good, so its contestant
 * gets her own unjudged work instead of a refusal, and `onlyOf` names her.
 * @throws ArchiveError if the log is damaged, or this reader may not see the sources yet.
 */
export async function ledgerIn(
  source: ArchiveSource,
): Promise<{ readonly ledger: Ledger; readonly open: SourceOpener; readonly onlyOf?: NodeId }> {
  const ledger = source.knownLog?.()?.ledger ?? (await readableLogIn(source)).audit.ledger;
  const { open } = new ContestSecrets(ledger, source.rootKeys?.());
  const { reader, at = currentTime() } = source;
  const isWithheld = reader !== undefined && validateReadAccess({ ledger }, reader, at) !== undefined;
  if (isWithheld && isEarlierProtocol(ledger.basis.manifest)) return { ledger, open, onlyOf: reader };
  assertMayExport({ ledger }, source, true);
  return { ledger, open };
}

/** A store's log with the frozen verdicts that its owner can decrypt. @throws ArchiveError when it is damaged. */
export async function readableLogIn({
  onAge,
  onProgress,
  store,
  rootKeys,
}: Pick<ArchiveSource, "store" | "rootKeys" | "onAge" | "onProgress">): Promise<{
  readonly audit: LogAudit;
  readonly open: SourceOpener;
}> {
  const audit = await logIn(store, onProgress);
  onAge?.(resultsAgeOf(audit.ledger));
  const secrets = new ContestSecrets(audit.ledger, rootKeys?.());
  secrets.openFrozenVerdicts();
  return { audit, open: secrets.open };
}

/** A store's log before its first block. @throws ArchiveError when there is none, or it is damaged. */
export async function beginningIn(store: Store): Promise<LogAudit> {
  const [manifest, seats, memberList] = await Promise.all(
    [STORED.manifest, STORED.seats, STORED.roster].map((key) => valueOf(store, key)),
  );
  if (manifest === undefined || memberList === undefined)
    throw lacks("this node does not have the contest's member list yet");
  return auditOf(manifest, seats, memberList);
}

/** A store's log, checked and folded. @throws ArchiveError when it is damaged. */
export async function logIn(store: Store, onProgress?: OnExportProgress): Promise<LogAudit> {
  const audit = await beginningIn(store);
  for await (const _ of logOf(store, audit, onProgress));
  return audit;
}

/** Undefined if this node does not have it, or cannot decrypt it. */
export async function sourceOf(
  store: Store,
  id: Hash,
  open: SourceOpener = unlessEncrypted,
): Promise<readonly SourceFile[] | undefined> {
  const stored = await storedSubmission(store, id);
  const program = stored && open(stored.submitter, stored.body);
  return program && sourceFilesOf(program);
}

export async function isSourceErased(store: Store, id: Hash): Promise<boolean> {
  return isErased(await valueOf(store, BODY_PREFIX + id));
}

/** An erased source is empty. */
function isErased(stored: Uint8Array | undefined): boolean {
  return stored?.length === 0;
}

export async function storedSubmission(
  store: Store,
  id: Hash,
): Promise<{ readonly submitter: NodeId; readonly body: Submission } | undefined> {
  const encoded = await valueOf(store, BODY_PREFIX + id);
  const message = encoded && decodeMessage(encoded, SUBMISSION_BYTES_MAX + 1024);
  const body = message && codec.decode(submission, message.body, SUBMISSION_BYTES_MAX);
  return message && body && { submitter: message.signer, body };
}

const unlessEncrypted: SourceOpener = (_submitter, body) => (keyIndexOf(body) === undefined ? body : undefined);

async function* logOf(store: Store, audit: LogAudit, onProgress?: OnExportProgress): AsyncGenerator<Committed> {
  for await (const group of groupsIn(store, onProgress)) {
    const fault = auditCommitted(audit, group);
    if (fault !== undefined) throw lacks(`the stored log is invalid at block ${fault.block}: ${fault.reason}`);
    yield group;
  }
}

/** Committed groups, each without blocks that an earlier one holds. */
async function* groupsIn(store: Store, onProgress?: OnExportProgress): AsyncGenerator<Committed> {
  let next = 0;
  const report = (): void => onProgress?.({ step: "log", done: next, total: null });
  for await (const value of inSlices(valuesFrom(store, LOG_PREFIX), report)) {
    const group = codec.decode(committed, value, LOG_RANGE_BYTES_MAX);
    if (group === undefined) throw lacks("the stored log is damaged");
    const fresh: Committed["blocks"][number][] = [];
    for (const message of group.blocks) {
      const opened = codec.decode(block, message.body, 4 * BLOCK_BYTES_MAX);
      if (opened === undefined) throw lacks("the stored log is damaged");
      if (opened.index < next) continue;
      next = opened.index + 1;
      fresh.push(message);
    }
    if (fresh.length > 0) yield { blocks: fresh, acks: group.acks };
  }
}

/** A missing source is replaced by the submission's id, so the archive itself says what it lacks. */
async function* sourcesOf(
  { store, onMissing, onProgress }: ArchiveSource,
  received: readonly Hash[],
): AsyncGenerator<NewRecord> {
  const report = (done: number): void => onProgress?.({ step: "sources", done, total: received.length });
  for await (const id of inSlices(received, report)) {
    const stored = await valueOf(store, BODY_PREFIX + id);
    const payload = isErased(stored) ? undefined : stored;
    if (payload === undefined) onMissing?.(id, isErased(stored));
    yield { name: "source", payload: payload ?? fromHex(id) };
  }
}

async function* bundlesOf(files: BundleFiles, wanted: readonly WantedBundle[]): AsyncGenerator<NewRecord> {
  for (const { problem, bundle } of wanted) {
    const known = await files.index(bundle);
    if (known === undefined || !(await files.isComplete(bundle))) {
      throw lacks(`the bundle of ${problem} is not at this node yet; wait for it, or leave the bundles out`);
    }
    yield { name: "bundle", payload: known.encoded };
    for await (const chunk of files.chunks(bundle)) yield { name: "chunk", payload: chunk };
  }
}

export interface WantedBundle {
  readonly problem: string;
  /** Revision 0 is the manifest's. */
  readonly revision: number;
  readonly bundle: Hash;
  readonly sealed: boolean;
  /** Present if the bundle holds secret tests, which the statement key does not open. */
  readonly locked?: LockedBundle;
  /** Present if it is an earlier bundle, whose public tests this revision has kept. */
  readonly kept?: PublicBundle;
  /** Whether another bundle holds this revision's tests instead. */
  readonly isStatementOnly?: boolean;
  /** Present if the bundle is a language pack. `problem` then is its name in messages. */
  readonly pack?: PackEntry;
}

/** They follow the problems' bundles. */
export function packBundlesIn({ packs = [] }: Manifest): readonly WantedBundle[] {
  return packs.map((pack) => ({
    problem: `the ${pack.language} pack`,
    revision: 0,
    bundle: pack.bundle,
    sealed: false,
    pack,
  }));
}

/** In the order of the archive: the manifest's, then the revisions. */
export function bundlesIn(
  manifestMessage: Uint8Array,
  { revisions }: Pick<AuditedContest, "revisions">,
): readonly WantedBundle[] {
  const message = decodeMessage(manifestMessage);
  const value = message && codec.decode(manifestShape, message.body, MANIFEST_BYTES_MAX);
  const problems = value?.problems ?? [];
  const first = problems.flatMap(({ id, openBundle, ...bundles }) => [
    ...(openBundle === null ? [] : [{ problem: id, revision: 0, bundle: openBundle, sealed: false }]),
    ...sealedBundlesOf(id, 0, bundles),
  ]);
  const later = problems.flatMap(({ id }) =>
    (revisions.get(id) ?? []).flatMap((bundles, index) => sealedBundlesOf(id, index + 1, bundles)),
  );
  return [...first, ...later];
}

/** Final tests are in the archive once they have run, as the secret tests of a revision. */
function sealedBundlesOf(
  problem: string,
  revision: number,
  { sealedBundle, secretTests, publicTests }: Pick<Revision, "sealedBundle" | "secretTests" | "publicTests">,
): readonly WantedBundle[] {
  const about = { problem, revision, sealed: true };
  const statementOnly = (secretTests ?? publicTests) === undefined ? {} : { isStatementOnly: true };
  return [
    ...(sealedBundle === null ? [] : [{ ...about, bundle: sealedBundle, ...statementOnly }]),
    ...(secretTests === undefined ? [] : [{ ...about, bundle: secretTests.bundle, locked: secretTests }]),
    ...(publicTests === undefined ? [] : [{ ...about, bundle: publicTests.bundle, kept: publicTests }]),
  ];
}

export async function valueOf(store: Store, key: string): Promise<Uint8Array | undefined> {
  const [record] = await store.read({ from: key, to: `${key}\u0000`, countMax: 1 });
  return record?.value;
}

export async function* valuesFrom(store: Store, prefix: string): AsyncGenerator<Uint8Array> {
  for (let from = prefix; ; ) {
    const records = await store.read({ from, to: prefix + KEY_END, countMax: 256, bytesMax: READ_BYTES });
    for (const { value } of records) yield value;
    const last = records.at(-1);
    if (last === undefined) return;
    from = `${last.key}\u0000`;
  }
}

function lacks(message: string): ArchiveError {
  return new ArchiveError("DIKAST_ARCHIVE_INCOMPLETE", message, 0);
}

function refused(message: string): ArchiveError {
  return new ArchiveError("DIKAST_ARCHIVE_REFUSED", message, 0);
}
