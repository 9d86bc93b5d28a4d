/** Looks up the keys that this node holds or can derive. */
import { type Hash, invariant, type NodeId, type ProblemEntry } from "../../protocol/model/index.ts";
import type { LockedBundle } from "../../protocol/model/messages/manifest.ts";
import {
  channelKeyOf,
  type KeyAgreement,
  sourceKeyOf,
  sourceKeysOf,
  testsKeyOf,
} from "../../protocol/model/secrecy.ts";
import { type LockedTests, testRevisions } from "../../protocol/ledger/secrecy/tests.ts";
import type { Machine } from "../state.ts";

/** Called when the node starts as a sage, or becomes one. */
export function holdRootKeys(
  m: Machine,
  keys: readonly { readonly problem: string; readonly key: Uint8Array }[],
): void {
  for (const { problem, key } of keys) m.secrets.rootKeys.set(problem, key);
  m.secrets.readable = null;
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

export function agreementOf({ config }: Machine): KeyAgreement {
  invariant(config.keyAgreement !== undefined, "a contest with secrets needs `keyAgreement` in the configuration");
  return config.keyAgreement;
}

interface ChannelName {
  readonly problem: string;
  readonly submitter: NodeId;
  readonly keyIndex?: number | undefined;
}

/** The key that a submitter shares with a problem's judges. Undefined if this node is neither. */
export function channelFor(m: Machine, { problem, submitter, keyIndex = 0 }: ChannelName): Uint8Array | undefined {
  const named = sourceKeysOf(entryOf(m, problem))[keyIndex];
  if (named === undefined) return undefined;
  // A guest's view of this node has another `self`, but the same signer.
  const isOwn = submitter === m.config.signer.id;
  const key = isOwn ? undefined : sourceKeyFor(m, problem, keyIndex);
  if (!isOwn && key === undefined) return undefined;
  const shared = key === undefined ? agreementOf(m).own(named.id) : agreementOf(m).of(key, submitter);
  return channelKeyOf(shared, m.contest, problem, submitter);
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
