/**
 * Audits an archive offline (protocol.md §10). It trusts only the contest's id, checks the records in file order, and
 * stops at the first failed check. Each part vouches for the next:
 *
 * 1. The contest's id is the hash of the manifest, which has the rules and names the sages.
 * 2. The `seats` record has the signed transfers of a sage's authority to other machines.
 * 3. The sages sign the member list, whose record is spelled `roster`, and the keys that decrypt the problems.
 * 4. The members sign the log. Folding it gives the `ledger`, with all verdicts and the scoreboard.
 * 5. The log and the manifest have the hashes of the sources and of the bundles, which hold the tests.
 *
 * A part is a run of records of one kind, and `RECORD` numbers the parts in their order. A bundle is an encrypted
 * problem package, whose record is followed by its chunks. Materials are reference solutions and editorials.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import {
  auditCommitted,
  type AuditedContest,
  auditedContest,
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
  decodeMessage,
  LOG_RANGE_BYTES_MAX,
  type Manifest,
  MESSAGE_BYTES_MAX,
  openManifest,
  problemKeys,
  memberListCertificate,
  MEMBER_LIST_BYTES_MAX,
  Seats,
  supports,
  type Verifier,
  verifyMessage,
} from "../../protocol/model/index.ts";
import {
  JUDGE_RECORD_BYTES_MAX,
  type JudgeRecord,
  judgeRecord,
  profileHash,
  profileOfRecord,
} from "../../protocol/model/judge-profile.ts";
import { BundleAudit } from "./bundle-audit.ts";
import { bundlesIn, packBundlesIn } from "./collect.ts";
import { checkFinalBoard } from "./final-results.ts";
import { Fault } from "./fault.ts";
import { ArchiveError, type ArchiveRecord, readArchive, RECORD, type RecordName } from "./format.ts";
import { MaterialAudit } from "./materials.ts";
import { isConcealed } from "../../protocol/model/sealed-verdict.ts";
import { isSecretLevel } from "../../protocol/model/secrecy.ts";
import { ContestSecrets } from "./secrets.ts";
import { titlesOf } from "./titles.ts";
import { withTitles } from "../../protocol/model/hidden-titles.ts";
import type { AuditedArchive, AuditOptions, AuditResult, StoredSubmission } from "./audit-types.ts";
import { compareResults, type ResultComparison } from "../../protocol/ledger/comparison/compare.ts";
import { SourceAudit } from "./source-audit.ts";

export type { AuditedArchive, AuditOptions, AuditResult, StoredSubmission };

/** A temporary directory for {@link AuditOptions.directory}, and how to remove it. */
export async function auditDirectory(): Promise<{ readonly directory: string; readonly cleanUp: () => Promise<void> }> {
  const directory = await mkdtemp(path.join(tmpdir(), "dikast-audit-"));
  return { directory, cleanUp: async () => await rm(directory, { recursive: true, force: true }) };
}

/** An invalid archive is a result, not an exception. @throws errors of the disk. */
export async function auditArchive(source: AsyncIterable<Uint8Array>, options: AuditOptions): Promise<AuditResult> {
  const audit = new ArchiveAudit(options);
  let current: Pick<ArchiveRecord, "offset" | "name"> | undefined;
  try {
    for await (const record of readArchive(source)) {
      current = record;
      await audit.onRecord(record);
      options.onProgress?.(record.offset);
    }
    current = undefined;
    await audit.onPart(undefined);
    return { ok: true, audited: audit.result() };
  } catch (error) {
    const blocks = audit.blocks();
    if (error instanceof Fault) {
      return {
        ok: false,
        blocks,
        fault: { ...error.fault, offset: current?.offset ?? -1, part: current?.name ?? "file" },
      };
    }
    if (error instanceof ArchiveError) {
      const { code, message, offset } = error;
      return { ok: false, blocks, fault: { code, reason: message, offset, part: "file" } };
    }
    throw error;
  }
}

const UNSIGNED_MATERIALS = "the archive includes reference solutions or editorials; no signature covers them";

class ArchiveAudit {
  readonly #options: AuditOptions;
  readonly #verifier: Verifier;
  #signatureCount = 0;
  /** The number in `RECORD` of the part that is being read. */
  #part = 0;
  #manifestBytes = new Uint8Array();
  #manifest: Manifest | undefined;
  #judge: JudgeRecord | undefined;
  #contest: ContestId | undefined;
  #seats: Seats | undefined;
  /** The log's audit so far. It begins with the member list. */
  #log: LogAudit | undefined;
  #keys = new Map<string, Uint8Array>();
  /** What the log says. It is set once the whole log has been read. */
  #contents: AuditedContest | undefined;
  #comparison: ResultComparison | null = null;
  #sources: SourceAudit | undefined;
  #bundles: BundleAudit | undefined;
  readonly #materials: MaterialAudit;
  readonly #remarks: string[] = [];

  constructor(options: AuditOptions) {
    this.#options = options;
    this.#materials = new MaterialAudit(options.directory);
    this.#verifier = {
      verify: (digest, signature, signer) => {
        this.#signatureCount += 1;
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
        return await this.#sources?.onSource(record.payload);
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

    // Bundles and chunks alternate, which is the only step back that is allowed.
    const isNextBundle = name === "bundle" && this.#part === RECORD.chunk;
    const isBack = part < this.#part && !isNextBundle;
    if (isBack) throw new Fault("order", `a ${name} record is out of order`);
    if (this.#part < RECORD.manifest && part > RECORD.manifest) throw new Fault("order", "there is no manifest");
    if (this.#part < RECORD.roster && part > RECORD.roster) throw new Fault("order", "there is no member list");

    // A part is complete when a later one begins.
    if (part > RECORD.log && this.#contents === undefined) this.#onLogEnd();
    if (part > RECORD.source && this.#part <= RECORD.source) this.#sources?.onEnd();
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

    // Verdicts may be encrypted. They are opened with the keys in the log, or with those that the caller has given.
    const secrets = new ContestSecrets(this.#log.ledger, this.#options.keys);
    if (secrets.wrongKeys.length > 0)
      throw new Fault("keys", `the given key of ${secrets.wrongKeys.join(", ")} belongs to another contest`);
    secrets.openFrozenVerdicts();

    this.#contents = auditedContest(this.#log);
    if (isSecretLevel(manifest)) this.#checkSecrets(manifest, this.#contents, secrets);
    // In older contests the fold has compared the scoreboards.
    else if (this.#log.ledger.facts.final !== null && this.#log.ledger.secrecy.sealed.size === 0)
      checkFinalBoard(this.#contents);
    if (supports(manifest, "facts")) this.#comparison = compareResults(this.#log.ledger);

    // The log says which bundles and sources must follow.
    this.#bundles = new BundleAudit({
      directory: this.#options.directory,
      manifest,
      contents: this.#contents,
      keys: this.#keys,
      secrets,
      wanted: [...bundlesIn(this.#manifestBytes, this.#contents), ...packBundlesIn(manifest)],
      remark: (text) => this.#remarks.push(text),
    });
    this.#sources = new SourceAudit({
      options: this.#options,
      verifier: this.#verifier,
      contest: this.#contestId(),
      manifest,
      ledger: this.#log.ledger,
      contents: this.#contents,
      secrets,
      comparison: this.#comparison,
      remark: (text) => this.#remarks.push(text),
    });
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
    const singleSigned = submissions.filter(({ voters }) => voters.length === 1).length;
    if (singleSigned > 0)
      this.#remarks.push(`verdicts signed by one trusted judge: ${singleSigned} of ${submissions.length}`);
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
      signatures: this.#signatureCount,
      sources: this.#sources?.present ?? 0,
      opened: this.#bundles?.opened ?? 0,
      bundles: this.#bundles?.seen ?? 0,
      packs: this.#bundles?.packs ?? [],
      remarks: this.#materials.stored.length === 0 ? this.#remarks : [...this.#remarks, UNSIGNED_MATERIALS],
      materials: this.#materials.stored,
      ledger: audit.ledger,
      kept: this.#sources?.sample ?? [],
      comparison: this.#comparison,
      differing: this.#sources?.differing ?? [],
    };
  }
}

function sorted(counts: ReadonlyMap<string, number>): readonly (readonly [string, number])[] {
  return [...counts].sort(([a], [b]) => (a < b ? -1 : 1));
}
