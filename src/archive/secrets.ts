/** Decrypts a contest's sources and frozen verdicts for exports and audits, with the problems' root keys. */
import { openVerdicts } from "../../protocol/ledger/secrecy/freeze.ts";
import { problemOf } from "../../protocol/ledger/secrecy/tests.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import { type Hash, hashOf, type NodeId, type Submission } from "../../protocol/model/index.ts";
import type { LockedBundle } from "../../protocol/model/messages/manifest.ts";
import { resultKeyOf } from "../../protocol/model/sealed-verdict.ts";
import {
  channelKeyOf,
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

  readonly open: SourceOpener = (submitter, submission) => {
    const entry = problemOf(this.#ledger, submission.problem);
    if (entry?.sourceKey === undefined) return submission;
    const channel = this.#channel(entry.id, submitter, keyIndexOf(submission));
    return channel && openProgram(channel, submission, entry.sourceBytesMax);
  };

  /** Changes the ledger as the sages' order would. No further block may be folded into it. */
  openFrozenVerdicts(): void {
    const { secrecy, submissions } = this.#ledger;
    const keys = [...secrecy.sealed].flatMap((id: Hash) => {
      const logged = submissions.get(id);
      const channel = logged && this.#channel(logged.problem, logged.submitter, logged.keyIndex);
      return channel === undefined ? [] : [{ submission: id, key: resultKeyOf(channel, id) }];
    });
    openVerdicts(this.#ledger, keys);
  }

  #channel(problem: string, submitter: NodeId, keyIndex = 0): Uint8Array | undefined {
    const key = this.sourceKey(problem, keyIndex);
    if (key === undefined) return undefined;
    return channelKeyOf(sharedSecret(key, submitter, fastSharedPoint), this.#ledger.basis.contest, problem, submitter);
  }
}
