/**
 * Trusted judges and solvers ask for the keys that the log entitles them to. Any holder answers, after checking the
 * entitlement in its own ledger. The log names the hash of every key, so a wrong key is never accepted.
 */
import { type BodyOf, concat, type Hash, hashOf, type NodeId, STORED } from "../../protocol/model/index.ts";
import { KEYS_SENT_MAX } from "../../protocol/model/messages/secrecy.ts";
import { sourceKeysOf } from "../../protocol/model/secrecy.ts";
import { isTrustedJudge } from "../../protocol/ledger/secrecy/judges.ts";
import { isSolver, solversOf } from "../../protocol/ledger/secrecy/solvers.ts";
import { currentSourceKey } from "../../protocol/ledger/secrecy/source-keys.ts";
import { testRevisions, testsAt } from "../../protocol/ledger/secrecy/tests.ts";
import { notify, send, sendAll } from "../effects.ts";
import { ACCEPT, ignore, reject, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import { inTurn, openParcel, parcelFor, trustedToAsk, workmatesOf } from "./delivery.ts";
import { entryOf, keepKey, sourceKeyFor, testsKeyFor } from "./keyring.ts";
import { lacksShare, restoreShare, sendShares, shareDueTo } from "./shares.ts";

const KEY_BYTES = 32;

interface NamedKey {
  readonly hash: Hash;
  /** Undefined if this node does not hold it. */
  readonly key: Uint8Array | undefined;
}

/** Spare source keys and final tests are included only once in use. */
function trustedJudgesKeys(m: Machine, { ledger }: Live, problem: string): readonly NamedKey[] {
  const sourceKeys = sourceKeysOf(entryOf(m, problem)).slice(0, currentSourceKey(ledger, problem) + 1);
  if (sourceKeys.length === 0) return [];
  const bundles = testRevisions(ledger, problem).flatMap(({ secretTests }) => secretTests ?? []);
  return [
    ...sourceKeys.map(({ hash }, index) => ({ hash, key: sourceKeyFor(m, problem, index) })),
    ...bundles.map((locked) => ({ hash: locked.keyHash, key: testsKeyFor(m, problem, locked) })),
  ];
}

/** The keys of a problem that `node` may have. A solver gets only the current tests, and only once it has work. */
function keysDueTo(m: Machine, live: Live, node: NodeId, problem: string): readonly NamedKey[] {
  const { ledger } = live;
  if (isTrustedJudge(ledger, node)) return trustedJudgesKeys(m, live, problem);
  const { secretTests } = testsAt(ledger, problem);
  if (secretTests === undefined || !isSolver(ledger, node, problem)) return [];
  const key = testsKeyFor(m, problem, secretTests);
  // This runs for every block, and looking for work takes longer.
  if (node === m.self && key !== undefined) return [];
  return workmatesOf(ledger, node, problem) === undefined ? [] : [{ hash: secretTests.keyHash, key }];
}

function lacksKey(m: Machine, live: Live, problem: string): boolean {
  return keysDueTo(m, live, m.self, problem).some(({ key }) => key === undefined);
}

/** Problems for which this node lacks a key or a share that it may have. */
export function lockedProblems(m: Machine, live: Live): readonly string[] {
  if (m.config.capabilities.slots === 0) return [];
  return live.basis.manifest.problems
    .map(({ id }) => id)
    .filter((id) => lacksShare(m, live, id) || lacksKey(m, live, id));
}

/** Asks one holder after the other. Returns whether anything is missing. */
export function requestKeys(m: Machine, live: Live): boolean {
  const problems = lockedProblems(m, live);
  if (problems.length === 0) {
    m.secrets.keyRequests = 0;
    return false;
  }
  const { ledger } = live;
  const turn = m.secrets.keyRequests;
  m.secrets.keyRequests += 1;
  const holders = new Set(trustedToAsk(m, ledger, turn));
  for (const problem of problems.filter((id) => lacksKey(m, live, id))) {
    // The other solvers make up for a workmate that is offline, or whose share is wrong.
    const others = turn === 0 ? [] : inTurn(m, solversOf(ledger, problem), turn);
    for (const solver of [...(workmatesOf(ledger, m.self, problem) ?? []), ...others]) holders.add(solver);
  }
  holders.delete(m.self);
  sendAll(m, holders, "key-request", { problems });
  return true;
}

export function onKeyRequest(m: Machine, live: Live, { problems }: BodyOf<"key-request">, signer: NodeId): Validity {
  const answers = [...new Set(problems)].map((problem) => {
    const held = keysDueTo(m, live, signer, problem).flatMap(({ key }) => (key === undefined ? [] : [key]));
    return { held, share: held.length > 0 ? undefined : shareDueTo(m, live, signer, problem) };
  });
  const keys = answers.flatMap(({ held }) => held).slice(0, KEYS_SENT_MAX);
  const shares = answers.flatMap(({ share }) => share ?? []);
  if (keys.length > 0) send(m, signer, "keys", parcelFor(m, signer, concat(...keys)));
  sendShares(m, signer, shares);
  return keys.length + shares.length === 0 ? ignore("not-entitled") : ACCEPT;
}

export function onKeys(m: Machine, live: Live, parcel: BodyOf<"keys">, signer: NodeId): Validity {
  const due = lockedProblems(m, live).flatMap((problem) => keysDueTo(m, live, m.self, problem));
  const wanted = new Set(due.map(({ hash }) => hash));
  if (wanted.size === 0) return ignore("known");
  const plain = openParcel(m, signer, parcel);
  if (plain === undefined) return reject("malformed");
  for (let from = 0; from < plain.length; from += KEY_BYTES) {
    const key = plain.slice(from, from + KEY_BYTES);
    if (wanted.has(hashOf(key)) && !m.secrets.keys.has(hashOf(key))) keepKey(m, key);
  }
  notify(m, { type: "keys-received" });
  return ACCEPT;
}

export function restoreKey(m: Machine, key: string, value: Uint8Array): void {
  if (key.startsWith(STORED.judgeKey)) m.secrets.keys.set(hashOf(value), value);
  if (key.startsWith(STORED.keyShare)) restoreShare(m, value);
}
