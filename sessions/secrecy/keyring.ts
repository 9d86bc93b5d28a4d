/** Looks up the keys that this node holds or can derive. */
import { type Hash, hashOf, invariant, type ProblemEntry, STORED } from "../../protocol/model/index.ts";
import type { LockedBundle } from "../../protocol/model/messages/manifest.ts";
import {
  channelKeyOf,
  digestKeyOf,
  type KeyAgreement,
  sourceKeyOf,
  sourceKeysOf,
  testsKeyOf,
} from "../../protocol/model/secrecy.ts";
import { isDigestKeyedBySource, readerOf } from "../../protocol/ledger/secrecy/source-keys.ts";
import { isSolver } from "../../protocol/ledger/secrecy/solvers.ts";
import { type LockedTests, testRevisions, testsAt } from "../../protocol/ledger/secrecy/tests.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import { store } from "../effects.ts";
import type { Machine } from "../state.ts";

/** Called when the node starts as a sage, or becomes one. */
export function holdRootKeys(
  m: Machine,
  keys: readonly { readonly problem: string; readonly key: Uint8Array }[],
): void {
  for (const { problem, key } of keys) m.secrets.rootKeys.set(problem, key);
  m.secrets.readable = null;
}

/** The caller has found the key's hash in the log. */
export function keepKey(m: Machine, key: Uint8Array): void {
  m.secrets.keys.set(hashOf(key), key);
  store(m, { key: STORED.judgeKey + hashOf(key), value: key });
}

export function entryOf(m: Machine, problem: string): ProblemEntry | undefined {
  return m.manifest?.problems.find(({ id }) => id === problem);
}

function rootKeyFor(m: Machine, problem: string): Uint8Array | undefined {
  return m.secrets.rootKeys.get(problem) ?? m.live?.ledger.secrecy.rootKeys.get(problem);
}

export function sourceKeyFor(m: Machine, problem: string, index: number): Uint8Array | undefined {
  const named = sourceKeysOf(entryOf(m, problem))[index];
  const root = rootKeyFor(m, problem);
  if (named === undefined) return undefined;
  return root === undefined ? m.secrets.keys.get(named.hash) : sourceKeyOf(root, index);
}

export function testsKeyFor(m: Machine, problem: string, { content, keyHash }: LockedBundle): Uint8Array | undefined {
  const root = rootKeyFor(m, problem);
  if (root !== undefined) return testsKeyOf(root, content);
  return m.secrets.keys.get(keyHash) ?? m.live?.ledger.secrecy.publicKeys.get(keyHash);
}

/** The key of the digest in a result of this attempt. */
export function digestKeyFor(
  m: Machine,
  ledger: Ledger,
  logged: LedgerSubmission,
  attempt: number,
): Uint8Array | undefined {
  const { problem, assignments, keyIndex = 0 } = logged;
  if (isDigestKeyedBySource(ledger, logged)) return sourceKeyFor(m, problem, keyIndex);
  const { secretTests } = testsAt(ledger, problem, assignments[attempt - 1]?.revision);
  const testsKey = secretTests && testsKeyFor(m, problem, secretTests);
  return testsKey && digestKeyOf(testsKey);
}

export function agreementOf({ config }: Machine): KeyAgreement {
  invariant(config.keyAgreement !== undefined, "a contest with secrets needs `keyAgreement` in the configuration");
  return config.keyAgreement;
}

/** A logged submission, or the names of a channel between the submitter's own key and a source key. */
type ChannelName = Pick<LedgerSubmission, "problem" | "submitter"> & {
  readonly keyIndex?: number | undefined;
} & Partial<Pick<LedgerSubmission, "block" | "login">>;

/** The key that a submitter shares with the trusted judges. Undefined if this node is neither. */
export function channelFor(m: Machine, name: ChannelName): Uint8Array | undefined {
  const { problem, submitter, block, keyIndex = 0 } = name;
  const named = sourceKeysOf(entryOf(m, problem))[keyIndex];
  if (named === undefined) return undefined;
  // A guest's view of this node has another `self`, but the same signer.
  const isOwn = submitter === m.config.signer.id;
  const key = isOwn ? undefined : sourceKeyFor(m, problem, keyIndex);
  if (!isOwn && key === undefined) return undefined;
  const reader = block === undefined || m.live === null ? submitter : readerOf(m.live.ledger, { ...name, block });
  const shared = key === undefined ? agreementOf(m).own(named.id) : agreementOf(m).of(key, reader);
  return channelKeyOf(shared, m.contest, problem, submitter);
}

/** A solver can be given work at any moment, and the organizer's machines may be off by then. */
export function expectsWork({ live, self }: Machine, problem: string): boolean {
  return live !== null && isSolver(live.ledger, self, problem);
}

export interface LockedBundleView {
  readonly problem: string;
  readonly bundle: Hash;
  readonly content: Hash;
  /** Present if this node may be asked to judge with the bundle. */
  readonly key: Uint8Array | undefined;
}

/** Every locked bundle of the contest. The driver fetches all of them, and opens those whose key is here. */
export function lockedBundlesOf(m: Machine): readonly LockedBundleView[] {
  return (m.manifest?.problems ?? []).flatMap((entry) => {
    const problem = entry.id;
    const revisions: readonly LockedTests[] = m.live === null ? [entry] : testRevisions(m.live.ledger, problem);
    const view = (locked: LockedBundle | undefined, isInUse: boolean): readonly LockedBundleView[] => {
      if (locked === undefined) return [];
      const key = isInUse ? testsKeyFor(m, problem, locked) : undefined;
      return [{ problem, bundle: locked.bundle, content: locked.content, key }];
    };
    return revisions.flatMap(({ secretTests, finalTests }) => [...view(secretTests, true), ...view(finalTests, false)]);
  });
}
