/**
 * Audits an archive offline (protocol.md §10). It trusts only the contest's id, checks the records in file order, and
 * stops at the first failed check.
 */
import { randomInt } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { earlierPricesOf } from "../../protocol/model/earlier-prices.ts";
import {
  auditCommitted,
  type AuditedContest,
  auditedContest,
  type AuditedSubmission,
  beginLogAudit,
  type LogAudit,
} from "../../sessions/index.ts";
import {
  authorities,
  AUTHORITIES_BYTES_MAX,
  codec,
  committed,
  type ContestId,
  contestIdOf,
  countersignatureHolds,
  decodeMessage,
  type Hash,
  LOG_RANGE_BYTES_MAX,
  type Manifest,
  MESSAGE_BYTES_MAX,
  openManifest,
  problemKeys,
  memberListCertificate,
  MEMBER_LIST_BYTES_MAX,
  Seats,
  type SignedMessage,
  type Submission,
  SUBMISSION_BYTES_MAX,
  SUBMISSION_KIND,
  submission as submissionShape,
  submissionIdOf,
  supports,
  type Verifier,
  TRUSTED,
  verifyMessage,
  sourceFilesOf,
  toHex,
} from "../../protocol/model/index.ts";
import {
  JUDGE_RECORD_BYTES_MAX,
  type JudgeRecord,
  judgeRecord,
  profileHash,
  profileOfRecord,
} from "../../protocol/model/judge-profile.ts";
import { letterText } from "../../protocol/model/swapped-problems.ts";
import { BundleAudit, problemDirectory } from "./bundle-audit.ts";
import { bundlesIn, packBundlesIn } from "./collect.ts";
import { checkFinalBoard, claimedVerdicts, uncertifiedFigures } from "./final-results.ts";
import { Fault } from "./fault.ts";
import { ArchiveError, type ArchiveRecord, readArchive, RECORD, type RecordName } from "./format.ts";
import { MaterialAudit } from "./materials.ts";
import { isConcealed } from "../../protocol/model/sealed-verdict.ts";
import { isSecretLevel } from "../../protocol/model/secrecy.ts";
import { ContestSecrets } from "./secrets.ts";
import { titlesOf } from "./titles.ts";
import { withTitles } from "../../protocol/model/hidden-titles.ts";
import type { AuditedArchive, AuditOptions, AuditResult, StoredSubmission } from "./audit-types.ts";
import { isFull } from "../../protocol/contest/index.ts";
import { hasTestValues, measureOf } from "../../protocol/model/messages/manifest.ts";
import { compareResults, type ResultComparison } from "../../protocol/ledger/comparison/compare.ts";
import type { Figures } from "../../protocol/model/messages/facts.ts";

export type { AuditedArchive, AuditOptions, AuditResult, StoredSubmission };

/** A temporary directory for {@link AuditOptions.directory}, and how to remove it. */
export async function auditDirectory(): Promise<{ readonly directory: string; readonly cleanUp: () => Promise<void> }> {
  const directory = await mkdtemp(path.join(tmpdir(), "dikast-audit-"));
  return { directory, cleanUp: async () => await rm(directory, { recursive: true, force: true }) };
}

/** An invalid archive is a result, not an exception. @throws errors of the disk. */
export async function auditArchive(source: AsyncIterable<Uint8Array>, options: AuditOptions): Promise<AuditResult> {
  const audit = new ArchiveAudit(options);
  let at: Pick<ArchiveRecord, "offset" | "name"> | undefined;
  try {
    for await (const record of readArchive(source)) {
      at = record;
      await audit.onRecord(record);
      options.onProgress?.(record.offset);
    }
    at = undefined;
    await audit.onPart(undefined);
    return { ok: true, audited: audit.result() };
  } catch (error) {
    const blocks = audit.blocks();
    if (error instanceof Fault) {
      return { ok: false, blocks, fault: { ...error.fault, offset: at?.offset ?? -1, part: at?.name ?? "file" } };
    }
    if (error instanceof ArchiveError) {
      const { code, message, offset } = error;
      return { ok: false, blocks, fault: { code, reason: message, offset, part: "file" } };
    }
    throw error;
  }
}

const ID_BYTES = 32;
const UNSIGNED_MATERIALS = "the archive includes reference solutions or editorials; no signature covers them";

class ArchiveAudit {
  readonly #options: AuditOptions;
  readonly #verifier: Verifier;
  #signatures = 0;
  #part = 0;
  #manifestBytes = new Uint8Array();
  #manifest: Manifest | undefined;
  #judge: JudgeRecord | undefined;
  #contest: ContestId | undefined;
  #seats: Seats | undefined;
  #log: LogAudit | undefined;
  #keys = new Map<string, Uint8Array>();
  #contents: AuditedContest | undefined;
  #wanted: readonly AuditedSubmission[] = [];
  #chosen = new Map<Hash, AuditedSubmission>();
  #comparison: ResultComparison | null = null;
  #differing = new Set<Hash>();
  /** Includes missing sources. */
  #sources = 0;
  #present = 0;
  #bundles: BundleAudit | undefined;
  readonly #materials: MaterialAudit;
  #secrets: ContestSecrets | undefined;
  readonly #kept: StoredSubmission[] = [];
  readonly #remarks: string[] = [];

  constructor(options: AuditOptions) {
    this.#options = options;
    this.#materials = new MaterialAudit(options.directory);
    this.#verifier = {
      verify: (digest, signature, signer) => {
        this.#signatures += 1;
        return options.verifier.verify(digest, signature, signer);
      },
    };
  }

  blocks(): number {
    return (this.#log?.chain.committed.head.index ?? -1) + 1;
  }

  async onRecord(record: ArchiveRecord): Promise<void> {
    // The reader allows this record only in the first position.
    if (record.name === "judge") return this.#onJudge(record.payload);
    await this.onPart(record.name);
    switch (record.name) {
      case "manifest":
        return this.#onManifest(record.payload);
      case "seats":
        return this.#onSeats(record.payload);
      case "roster":
        return this.#onMemberList(record.payload);
      case "keys":
        return this.#onKeys(record.payload);
      case "log":
        return this.#onLog(record.payload);
      case "source":
        return await this.#onSource(record.payload);
      case "bundle":
        return await this.#bundles?.onBundle(record.payload);
      case "chunk":
        return await this.#bundles?.onChunk(record.payload);
      case "material":
        return await this.#materials.onMaterial(record.payload);
      case "end":
    }
  }

  /** Checks the order of the parts. `undefined` stands for the end of the archive. */
  async onPart(name: RecordName | undefined): Promise<void> {
    // Materials follow everything that the contest itself recorded.
    const part = name === undefined || name === "material" ? RECORD.end : RECORD[name];
    const isSame = part === this.#part;
    if (isSame && part <= RECORD.keys) throw new Fault("order", `a second ${name} record`);
    const unfinished = this.#bundles?.unfinished;
    if (name === "chunk" && unfinished === undefined) throw new Fault("order", "a chunk does not belong to any bundle");
    if (name !== "chunk" && unfinished !== undefined) {
      throw new Fault("bundle-cut", `the bundle of ${unfinished} is truncated`);
    }
    const isBack = part < this.#part && !(name === "bundle" && this.#part === RECORD.chunk);
    if (isBack) throw new Fault("order", `a ${name} record is out of order`);
    if (this.#part < RECORD.manifest && part > RECORD.manifest) throw new Fault("order", "there is no manifest");
    if (this.#part < RECORD.roster && part > RECORD.roster) throw new Fault("order", "there is no member list");
    if (part > RECORD.log && this.#contents === undefined) this.#onLogEnd();
    if (part > RECORD.source && this.#part <= RECORD.source) this.#onSourcesEnd();
    if (part === RECORD.end && !isSame) this.#bundles?.onEnd();
    this.#part = part;
  }

  #onJudge(payload: Uint8Array): void {
    this.#judge = codec.decode(judgeRecord, payload, JUDGE_RECORD_BYTES_MAX);
    if (this.#judge === undefined) throw new Fault("judge", "the judge profile is malformed");
  }

  #onManifest(payload: Uint8Array): void {
    const message = decodeMessage(payload, MESSAGE_BYTES_MAX);
    if (message === undefined) throw new Fault("manifest", "the manifest is malformed");
    const contest = contestIdOf(message);
    if (this.#options.contest !== undefined && contest !== this.#options.contest) {
      throw new Fault("other-contest", `the archive belongs to contest ${contest}`);
    }
    const manifest = openManifest(this.#verifier, contest, message);
    if (manifest === undefined) throw new Fault("manifest", "the organizer's signature on the manifest is invalid");
    if (this.#judge !== undefined && profileHash(profileOfRecord(this.#judge)) !== manifest.judgeProfile)
      throw new Fault("judge", "the recorded judge profile is not the one that the manifest names");
    this.#contest = contest;
    this.#manifest = manifest;
    this.#manifestBytes = new Uint8Array(payload);
    this.#seats = new Seats(manifest);
  }

  /** The parts come in their order: the manifest was the first. */
  #contestId(): ContestId {
    if (this.#contest === undefined) throw new Fault("order", "there is no manifest");
    return this.#contest;
  }

  #onSeats(payload: Uint8Array): void {
    const value = codec.decode(authorities, payload, AUTHORITIES_BYTES_MAX);
    if (value === undefined) throw new Fault("seats", "the transfers of authority are malformed");
    for (const message of value.messages) {
      if (this.#seats?.apply(message, this.#verifier, this.#contestId()) !== true) {
        throw new Fault("seats", `a transfer of authority by ${message.signer} is invalid`);
      }
    }
  }

  #onMemberList(payload: Uint8Array): void {
    const certificate = codec.decode(memberListCertificate, payload, MEMBER_LIST_BYTES_MAX);
    const [contest, manifest, seats] = [this.#contest, this.#manifest, this.#seats];
    if (certificate === undefined || contest === undefined || manifest === undefined || seats === undefined)
      throw new Fault("roster", "the member list is malformed");
    this.#log = beginLogAudit(this.#verifier, contest, manifest, seats, certificate);
    if (this.#log === undefined) throw new Fault("roster", "no majority of the sages signed this member list");
  }

  #onKeys(payload: Uint8Array): void {
    const message = decodeMessage(payload, MESSAGE_BYTES_MAX);
    const value = message && codec.decode(problemKeys, message.body, 64 * 1024);
    if (message?.kind !== "problem-keys" || value === undefined) throw new Fault("keys", "the keys are malformed");
    if (!verifyMessage(this.#verifier, this.#contestId(), message)) {
      throw new Fault("keys", "the signature on the keys is invalid");
    }
    if (this.#seats?.wasSage(message.signer) !== true) throw new Fault("keys", "no sage signed the keys");
    for (const { problem, key } of value.keys) this.#keys.set(problem, key);
  }

  #onLog(payload: Uint8Array): void {
    const group = codec.decode(committed, payload, LOG_RANGE_BYTES_MAX + MESSAGE_BYTES_MAX);
    if (group === undefined || this.#log === undefined) throw new Fault("log", "the log is malformed");
    const fault = auditCommitted(this.#log, group);
    if (fault !== undefined) throw new Fault(fault.code, `block ${fault.block}: ${fault.reason}`);
  }

  #onLogEnd(): void {
    const manifest = this.#manifest;
    if (this.#log === undefined || manifest === undefined) throw new Fault("order", "there is no member list");
    const secrets = new ContestSecrets(this.#log.ledger, this.#options.keys);
    if (secrets.wrongKeys.length > 0)
      throw new Fault("keys", `the given key of ${secrets.wrongKeys.join(", ")} belongs to another contest`);
    secrets.openFrozenVerdicts();
    this.#secrets = secrets;
    this.#contents = auditedContest(this.#log);
    if (isSecretLevel(manifest)) this.#checkSecrets(manifest, this.#contents, secrets);
    // In older contests the fold has compared the scoreboards.
    else if (this.#log.ledger.facts.final !== null && this.#log.ledger.secrecy.sealed.size === 0)
      checkFinalBoard(this.#contents);
    if (supports(manifest, "facts")) this.#comparison = compareResults(this.#log.ledger);
    this.#bundles = new BundleAudit({
      directory: this.#options.directory,
      manifest,
      contents: this.#contents,
      keys: this.#keys,
      secrets,
      wanted: [...bundlesIn(this.#manifestBytes, this.#contents), ...packBundlesIn(manifest)],
      remark: (text) => this.#remarks.push(text),
    });
    this.#wanted = this.#contents.submissions;
    const { reexecute = 0, random = randomInt } = this.#options;
    const readable = this.#wanted.filter(({ problem }) => !secrets.isEncrypted(problem) || secrets.sourceKey(problem));
    if (this.#options.keepsDiffering === true) {
      const claims = claimedVerdicts(this.#log.ledger, this.#comparison?.differences ?? []);
      this.#differing = new Set(readable.map(({ id }) => id).filter((id) => claims.has(id)));
    }
    const judged = readable.filter(({ statement }) => statement !== null);
    for (const each of chosenOf(judged, reexecute, random)) this.#chosen.set(each.id, each);
  }

  /** The fold cannot check a final scoreboard while verdicts are encrypted, so that is done here. */
  #checkSecrets(manifest: Manifest, contents: AuditedContest, secrets: ContestSecrets): void {
    const { submissions } = contents;
    const locked = manifest.problems.filter(({ id }) => secrets.sourceKey(id) === undefined).map(({ label }) => label);
    if (locked.length > 0)
      this.#remarks.push(
        `the keys of ${locked.join(", ")} are not published: re-executing needs the organizer's key file (--keys)`,
      );
    const encrypted = submissions.filter(({ statement }) => statement !== null && isConcealed(statement)).length;
    if (encrypted > 0) this.#remarks.push(`verdicts that are still encrypted: ${encrypted}`);
    else checkFinalBoard(contents);
    const alone = submissions.filter(({ voters }) => voters.length === 1).length;
    if (alone > 0) this.#remarks.push(`verdicts signed by one trusted judge: ${alone} of ${submissions.length}`);
  }

  /** In the order of the receipts. */
  async #onSource(payload: Uint8Array): Promise<void> {
    if (payload.length === ID_BYTES) {
      this.#onMissing(toHex(payload) as Hash);
      return;
    }
    const message = decodeMessage(payload, SUBMISSION_BYTES_MAX + 1024);
    const body = message && codec.decode(submissionShape, message.body, SUBMISSION_BYTES_MAX);
    if (message?.kind !== SUBMISSION_KIND) throw new Fault("source", "a source is malformed");
    const id = submissionIdOf(message);
    const wanted = this.#wanted[this.#sources];
    if (wanted?.id !== id) {
      throw new Fault("source", `submission ${id} comes where ${wanted?.id ?? "none"} should`);
    }
    this.#sources += 1;
    this.#present += 1;
    if (!verifyMessage(this.#verifier, this.#contestId(), message)) {
      throw new Fault("source", `the submitter's signature on submission ${id} is invalid`);
    }
    const isSame =
      wanted.submitter === message.signer && wanted.problem === body?.problem && wanted.language === body.language;
    if (!isSame || body.login?.key !== wanted.login) return this.#onFalseReceipt(wanted);
    if (!countersignatureHolds(this.#verifier, this.#contestId(), submissionShape, body))
      return this.#onFalseReceipt(wanted);
    if (this.#chosen.has(id) || this.#differing.has(id)) await this.#keep(wanted, body, message);
  }

  /** A dishonest council can log one. That must not spoil the archive, unless the peers' verdict still counts. */
  #onFalseReceipt({ id, submitter, statement, override, practice }: AuditedSubmission): void {
    const text = `submission ${id} does not match its receipt`;
    const isRejected = statement?.cluster === TRUSTED && statement.verdict === "CE";
    const isRuledOn = override !== undefined || this.#log?.ledger.administration.disqualified.has(submitter) === true;
    if (statement === null || isRuledOn || isRejected)
      this.#remarks.push(`${text}, and no verdict of the peers counts for it`);
    // Nothing can be corrected or overridden after finalizing, and late submissions are still logged then.
    else if (practice) this.#remarks.push(`${text}, but it came after the end and is not on the scoreboard`);
    else throw new Fault("source", text);
  }

  /** A source that the exporter declared missing. One that is silently left out fails the audit. */
  #onMissing(id: Hash): void {
    const wanted = this.#wanted[this.#sources];
    if (wanted?.id !== id)
      throw new Fault("source", `submission ${id} is missing where ${wanted?.id ?? "none"} should come`);
    this.#sources += 1;
    const name = this.#contents?.names.get(wanted.submitter) ?? wanted.submitter;
    this.#remarks.push(
      `the source of submission ${id} (${name}, ${letterText(this.#manifest?.problems ?? [], wanted.problem)}) is missing: it cannot be re-executed`,
    );
  }

  async #keep(submission: AuditedSubmission, body: Submission, message: SignedMessage): Promise<void> {
    const program = this.#secrets?.open(message.signer, body);
    if (program === undefined) {
      if ((submission.statement?.verdict ?? "CE") === "CE") return;
      throw new Fault(
        "source",
        `submission ${submission.id} does not decrypt, but its verdict is not a compilation error`,
      );
    }
    const directory = path.join(this.#options.directory, "sources");
    await mkdir(directory, { recursive: true });
    const files: { readonly name: string; readonly file: string }[] = [];
    for (const [index, { filename, source }] of sourceFilesOf(program).entries()) {
      const file = path.join(directory, `${submissionIdOf(message)}.${index}`);
      await writeFile(file, source);
      files.push({ name: filename, file });
    }
    const finalFigures = this.#log && uncertifiedFigures(this.#log.ledger, submission.id);
    this.#kept.push({
      submission,
      ...(finalFigures && { finalFigures }),
      files,
      directory: problemDirectory(this.#options.directory, submission.problem, submission.revision),
      sourceKey: this.#secrets?.sourceKey(submission.problem, submission.keyIndex),
      ...(this.#manifest && rankedFigures(this.#manifest, submission.problem, finalFigures ?? submission.statement)),
      ...(this.#manifest && earlierPricesOf(this.#manifest)),
    });
  }

  #onSourcesEnd(): void {
    const all = this.#wanted.length;
    if (this.#sources === 0 && all > 0)
      this.#remarks.push("the archive holds no sources: no verdict can be re-executed");
    else if (this.#sources < all) {
      throw new Fault("source", `the source of submission ${this.#wanted[this.#sources]?.id ?? ""} is missing`);
    }
  }

  result(): AuditedArchive {
    const [contest, manifest, log, audit] = [this.#contest, this.#manifest, this.#contents, this.#log];
    if (contest === undefined || manifest === undefined || log === undefined || audit === undefined)
      throw new Fault("order", "the archive is incomplete");
    const titles = titlesOf(audit.ledger, this.#keys, this.#options.keys);
    return {
      contest,
      manifest,
      judge: this.#judge ?? null,
      log: { ...log, board: withTitles(log.board, titles) },
      titles,
      blocks: this.blocks(),
      terms: audit.terms,
      entries: Object.fromEntries(sorted(audit.entries)),
      voids: Object.fromEntries(sorted(audit.voids)),
      signatures: this.#signatures,
      sources: this.#present,
      opened: this.#bundles?.opened ?? 0,
      bundles: this.#bundles?.seen ?? 0,
      packs: this.#bundles?.packs ?? [],
      remarks: this.#materials.stored.length === 0 ? this.#remarks : [...this.#remarks, UNSIGNED_MATERIALS],
      materials: this.#materials.stored,
      ledger: audit.ledger,
      kept: this.#kept.filter(({ submission }) => this.#chosen.has(submission.id)),
      comparison: this.#comparison,
      differing: this.#kept.filter((each) => this.#differing.has(each.submission.id) && existsSync(each.directory)),
    };
  }
}

/** Which of a verdict's figures the scoreboard uses besides its score. */
function rankedFigures(
  { rules, problems }: Manifest,
  problem: string,
  statement: Figures | null,
): Pick<StoredSubmission, "measure" | "hasTestValues" | "addsSubtasks"> {
  const entry = problems.find(({ id }) => id === problem);
  const isRanked =
    entry !== undefined && entry.optimization === undefined && statement !== null && isFull(rules, entry, statement);
  return {
    measure: isRanked ? measureOf(rules) : undefined,
    hasTestValues: rules.type === "ioi" && hasTestValues(entry),
    addsSubtasks: rules.type === "ioi" && rules.scoreMode === "max_subtask",
  };
}

/** A uniform sample, by Floyd's algorithm. */
function chosenOf<T>(from: readonly T[], count: number | "all", random: (below: number) => number): readonly T[] {
  if (count === "all" || count >= from.length) return from;
  const chosen = new Set<number>();
  for (let top = from.length - count; top < from.length; top += 1) {
    const pick = random(top + 1);
    chosen.add(chosen.has(pick) ? top : pick);
  }
  return [...chosen].sort((a, b) => a - b).map((index) => from[index] as T);
}

function sorted(counts: ReadonlyMap<string, number>): readonly (readonly [string, number])[] {
  return [...counts].sort(([a], [b]) => (a < b ? -1 : 1));
}
