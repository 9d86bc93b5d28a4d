/**
 * The contest's log, read by a browser that trusts no node: the same functions as an auditor's (`src/ledger/audit.ts`). What a council has
 * acknowledged holds everything below it by its hashes, so that most signatures of others need no second look: a phone checks those that make
 * councils, and those of its own verdicts.
 */
import type { GuestReplyOf } from "../../src/api/operations/guests.ts";
import { auditCommitted, beginLogAudit, type LogAudit } from "../../src/ledger/audit.ts";
import { mapOf } from "../../src/ledger/clusters/history.ts";
import { parseBlocks } from "../../src/ledger/linked-block.ts";
import { decode } from "../../src/model/codec.ts";
import type { Hash, NodeId } from "../../src/model/ids.ts";
import { type Committed, committed, LOG_RANGE_BYTES_MAX } from "../../src/model/messages/log.ts";
import { ROSTER_BYTES_MAX, rosterCertificate } from "../../src/model/messages/roster.ts";
import { nobleVerifier, type Verifier } from "../../src/model/signing.ts";
import { fromBase64 } from "./bytes.ts";
import { type Contest, seatsOf } from "./host.ts";

export interface Checked {
  /** So many members of the cluster signed the same result, … */
  readonly signed: number;
  /** … of so many. */
  readonly of: number;
  /** What does not hold, in a sentence; null: everything does. */
  readonly fault: string | null;
}

export type ReadLog = (from: number) => Promise<GuestReplyOf<"log">>;

/** Entries whose signatures make councils, clusters and seats. */
const STRUCTURAL: ReadonlySet<string> = new Set([
  "term",
  "council",
  "map",
  "recovery",
  "authority",
  "admission",
  "evidence",
]);
/** The page stays quick: so much at a time. */
const AT_ONCE_MS = 12;

export class LogChecker {
  readonly #contest: Contest;
  readonly #guest: NodeId;
  readonly #read: ReadLog;
  /** The guest's own submissions, as the log has them. */
  readonly #own = new Set<Hash>();
  #audit: LogAudit | undefined;
  #isStrict = true;
  #isThrifty = true;
  #fault: string | null = null;
  /** One reading after the other. */
  #reading: Promise<void> = Promise.resolve();

  constructor(contest: Contest, guest: NodeId, read: ReadLog) {
    this.#contest = contest;
    this.#guest = guest;
    this.#read = read;
  }

  /** Reads the log as far as it goes and says what it makes of an own submission's verdict; undefined: the log has none yet. @throws NodeError */
  async check(submission: Hash): Promise<Checked | undefined> {
    const found = this.#checked(submission);
    if (found !== undefined) return found;
    const reading = this.#reading.catch(() => undefined).then(async () => await this.#follow());
    this.#reading = reading;
    await reading;
    return this.#checked(submission);
  }

  #checked(submission: Hash): Checked | undefined {
    if (this.#fault !== null) return { signed: 0, of: 0, fault: this.#fault };
    const { ledger } = this.#audit ?? {};
    const logged = ledger?.submissions.get(submission);
    const { verdict } = logged ?? {};
    if (ledger === undefined || logged === undefined || verdict == null) return undefined;
    const { session, cluster, attempt } = verdict.statement;
    const jury = logged.assignments[attempt - 1]?.jury;
    const members = jury ?? mapOf(ledger.maps, session)?.map.clusters[cluster] ?? [];
    return { signed: verdict.voters.length, of: members.length, fault: null };
  }

  async #follow(): Promise<void> {
    for (;;) {
      const next = (this.#audit?.chain.committed.head.index ?? -1) + 1;
      const { roster, groups, isCut } = await this.#read(next);
      if (this.#audit === undefined && !this.#begin(roster)) return;
      await this.#fold(groups);
      // Something does not fit: once more from the beginning, with every signature, before anybody is blamed.
      if (this.#audit === undefined) continue;
      if (!isCut || groups.length === 0 || this.#fault !== null) return;
    }
  }

  #begin(roster: string | null): boolean {
    const certificate = roster === null ? undefined : decode(rosterCertificate, fromBase64(roster), ROSTER_BYTES_MAX);
    if (certificate === undefined) return false;
    const { id, manifest, authorities } = this.#contest;
    const verifier: Verifier = {
      isCheap: true,
      verify: (digest, signature, signer) => !this.#isStrict || nobleVerifier.verify(digest, signature, signer),
    };
    this.#audit = beginLogAudit(verifier, id, manifest, seatsOf(manifest, authorities, id), certificate);
    if (this.#audit === undefined) this.#fault = "the sages did not sign this list of participants";
    return this.#audit !== undefined;
  }

  async #fold(groups: readonly string[]): Promise<void> {
    const audit = this.#audit as LogAudit;
    let since = performance.now();
    for (const [index, group] of groups.entries()) {
      const body = decode(committed, fromBase64(group), LOG_RANGE_BYTES_MAX);
      // The last one's acknowledgements hold for all before it.
      const isConcerned = body !== undefined && this.#concerns(body);
      this.#isStrict = isConcerned || index === groups.length - 1 || !this.#isThrifty;
      const fault = body === undefined ? { reason: "it is no part of a log" } : auditCommitted(audit, body);
      this.#isStrict = true;
      if (fault !== undefined && this.#isThrifty) {
        this.#isThrifty = false;
        this.#audit = undefined;
        return;
      }
      if (fault !== undefined) {
        this.#fault = `the log does not hold: ${fault.reason}`;
        return;
      }
      if (performance.now() - since < AT_ONCE_MS) continue;
      await new Promise((resolve) => setTimeout(resolve, 0));
      since = performance.now();
    }
  }

  /** Whether its signatures matter to this guest. */
  #concerns({ blocks }: Committed): boolean {
    const entries = (parseBlocks(blocks) ?? []).flatMap(({ block }) => block.entries);
    for (const entry of entries)
      if (entry.type === "receipt" && entry.submitter === this.#guest) this.#own.add(entry.submission);
    return entries.some(
      (entry) =>
        STRUCTURAL.has(entry.type) ||
        (entry.type === "receipt" && this.#own.has(entry.submission)) ||
        (entry.type === "verdict" && this.#own.has(entry.certificate.statement.submission)),
    );
  }
}
