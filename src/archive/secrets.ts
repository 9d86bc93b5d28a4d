/** Decrypts a contest's sources and frozen verdicts for exports and audits, with the problems' root keys. */
import { openVerdicts } from "../../protocol/ledger/secrecy/freeze.ts";
import { isDigestKeyedBySource, readerOf } from "../../protocol/ledger/secrecy/source-keys.ts";
import { problemOf, testsAt } from "../../protocol/ledger/secrecy/tests.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import { channelBySourceKey } from "../../protocol/model/grants.ts";
import { type Hash, hashOf, type NodeId, type Submission } from "../../protocol/model/index.ts";
import type { LockedBundle } from "../../protocol/model/messages/manifest.ts";
import { resultKeyOf } from "../../protocol/model/sealed-verdict.ts";
import {
  channelKeyOf,
  digestKeyOf,
  keyIndexOf,
  openProgram,
  type Program,
  sharedSecret,
  sourceKeyOf,
  testsKeyOf,
} from "../../protocol/model/secrecy.ts";
import { fastSharedPoint } from "../node/identity/index.ts";
import type { ProblemKeys } from "../node/packing/index.ts";

/** Returns a submission's files, or undefined if they are encrypted and cannot be opened. */
export type SourceOpener = (submitter: NodeId, submission: Submission) => Program | undefined;

const agree = (key: Uint8Array, peer: NodeId): Uint8Array => sharedSecret(key, peer, fastSharedPoint);

export class ContestSecrets {
  readonly #ledger: Ledger;
  readonly #roots: Map<string, Uint8Array>;
  /** Problems for which a key was given that is not this contest's. */
  readonly wrongKeys: string[] = [];

  /** Uses the keys that the log has published, and those of a sage or a chosen auditor. */
  constructor(ledger: Ledger, given: ProblemKeys = new Map()) {
    this.#ledger = ledger;
    this.#roots = new Map(ledger.secrecy.rootKeys);
    for (const { id, rootKeyHash } of ledger.basis.manifest.problems) {
      const key = given.get(id);
      if (key === undefined || rootKeyHash === undefined) continue;
      if (hashOf(key) === rootKeyHash) this.#roots.set(id, key);
      else this.wrongKeys.push(id);
    }
  }

  /** Undefined if the problem's sources are not encrypted, or its key is not known. */
  sourceKey(problem: string, index = 0): Uint8Array | undefined {
    const root = this.#roots.get(problem);
    return root === undefined || !this.isEncrypted(problem) ? undefined : sourceKeyOf(root, index);
  }

  isEncrypted(problem: string): boolean {
    return problemOf(this.#ledger, problem)?.sourceKey !== undefined;
  }

  testsKey(problem: string, { content, keyHash }: LockedBundle): Uint8Array | undefined {
    const root = this.#roots.get(problem);
    return root === undefined ? this.#ledger.secrecy.publicKeys.get(keyHash) : testsKeyOf(root, content);
  }

  /** The key of the digest in a submission's result on this revision of the tests. */
  digestKey(id: Hash, revision: number): Uint8Array | undefined {
    const logged = this.#ledger.submissions.get(id);
    if (logged === undefined || !this.isEncrypted(logged.problem)) return undefined;
    if (isDigestKeyedBySource(this.#ledger, logged)) return this.sourceKey(logged.problem, logged.keyIndex);
    const { secretTests } = testsAt(this.#ledger, logged.problem, revision);
    const testsKey = secretTests && this.testsKey(logged.problem, secretTests);
    return testsKey && digestKeyOf(testsKey);
  }

  readonly open: SourceOpener = (submitter, submission) => {
    const entry = problemOf(this.#ledger, submission.problem);
    if (entry?.sourceKey === undefined) return submission;
    const key = this.sourceKey(entry.id, keyIndexOf(submission));
    const owner = { contest: this.#ledger.basis.contest, problem: entry.id, submitter };
    const channel = key && channelBySourceKey(agree, owner, key, submission);
    return channel && openProgram(channel, submission, entry.sourceBytesMax);
  };

  /** Changes the ledger as the sages' order would. No further block may be folded into it. */
  openFrozenVerdicts(): void {
    const { secrecy, submissions } = this.#ledger;
    const keys = [...secrecy.sealed].flatMap((id: Hash) => {
      const logged = submissions.get(id);
      const channel = logged && this.#channel(logged);
      return channel === undefined ? [] : [{ submission: id, key: resultKeyOf(channel, id) }];
    });
    openVerdicts(this.#ledger, keys);
  }

  #channel(logged: LedgerSubmission): Uint8Array | undefined {
    const { problem, submitter, keyIndex } = logged;
    const key = this.sourceKey(problem, keyIndex);
    if (key === undefined) return undefined;
    return channelKeyOf(agree(key, readerOf(this.#ledger, logged)), this.#ledger.basis.contest, problem, submitter);
  }
}
