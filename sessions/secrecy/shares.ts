/**
 * A solver gets the tests only when it is given work, and the organizer's machines may be off by then. So a trusted
 * judge deals each solver a share of their key, and solvers show their shares to one that the log has given work. Two
 * shares give the key, so none is dealt before the problem has enough solvers to be given work.
 */
import { type BodyOf, codec, type Hash, hashOf, type NodeId, STORED } from "../../protocol/model/index.ts";
import { keyFromShares, type Share, shareOf } from "../../protocol/model/key-shares.ts";
import { type KeyShare, keyShare, keyShares } from "../../protocol/model/messages/secrecy.ts";
import { contestantOf, nodeOf } from "../../protocol/ledger/clusters/mandates.ts";
import { isTrustedJudge } from "../../protocol/ledger/secrecy/judges.ts";
import { isSolver, SOLVERS_MIN } from "../../protocol/ledger/secrecy/solvers.ts";
import { testsAt } from "../../protocol/ledger/secrecy/tests.ts";
import type { Ledger, LedgerChange } from "../../protocol/ledger/state.ts";
import { notify, send, store } from "../effects.ts";
import { ACCEPT, ignore, reject, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import { decodeParcel, parcelFor, workmatesOf } from "./delivery.ts";
import { keepKey, testsKeyFor } from "./keyring.ts";

/** For each key. A new share is tried with each of the others. */
const SHARES_KEPT_MAX = 16;

/** The problems whose tests the solvers have, or could put together. */
export function problemsSharedWithSolvers({ secrecy }: Ledger): readonly string[] {
  return [...secrecy.solves].flatMap(([problem, solves]) => (solves.size >= SOLVERS_MIN ? [problem] : []));
}

/** The first solvers that are enough to judge, or none. */
function firstCluster(ledger: Ledger, problem: string): readonly NodeId[] {
  const nodes: NodeId[] = [];
  for (const contestant of ledger.secrecy.solves.get(problem)?.keys() ?? []) {
    const node = nodeOf(ledger, contestant);
    if (isSolver(ledger, node, problem)) nodes.push(node);
    if (nodes.length === SOLVERS_MIN) return nodes;
  }
  return [];
}

function ownShare(m: Machine, ledger: Ledger, keyHash: Hash): Uint8Array | undefined {
  return m.secrets.shares.get(keyHash)?.get(contestantOf(ledger, m.self));
}

export function lacksShare(m: Machine, { ledger }: Live, problem: string): boolean {
  const { secretTests } = testsAt(ledger, problem);
  if (secretTests === undefined || !isSolver(ledger, m.self, problem)) return false;
  const held = testsKeyFor(m, problem, secretTests) ?? ownShare(m, ledger, secretTests.keyHash);
  return held === undefined && firstCluster(ledger, problem).length > 0;
}

/** What this node may tell `node`: a trusted judge deals a solver its share, and a solver shows its own. */
export function shareDueTo(m: Machine, { ledger }: Live, node: NodeId, problem: string): KeyShare | undefined {
  const { secretTests } = testsAt(ledger, problem);
  if (secretTests === undefined || !isSolver(ledger, node, problem)) return undefined;
  const { keyHash } = secretTests;
  if (isTrustedJudge(ledger, m.self)) {
    if (firstCluster(ledger, problem).length === 0) return undefined;
    const [key, holder] = [testsKeyFor(m, problem, secretTests), contestantOf(ledger, node)];
    return key && { problem, keyHash, holder, value: shareOf(key, holder) };
  }
  if (workmatesOf(ledger, node, problem) === undefined) return undefined;
  const value = ownShare(m, ledger, keyHash);
  return value && { problem, keyHash, holder: contestantOf(ledger, m.self), value };
}

export function sendShares(m: Machine, to: NodeId, shares: readonly KeyShare[]): void {
  if (shares.length > 0) send(m, to, "shares", parcelFor(m, to, codec.encode(keyShares, shares)));
}

/**
 * The trusted judge whose verdict or confirmation makes a solver deals the share with that block. The solver's request
 * could come before the block does, and this machine may be off by the next one.
 */
export function dealShares(m: Machine, live: Live, changes: readonly LedgerChange[]): void {
  const { ledger } = live;
  if (!isTrustedJudge(ledger, m.self)) return;
  for (const id of changes.flatMap((change) => signedBy(m.self, change))) {
    const { submitter, problem } = ledger.submissions.get(id) ?? {};
    if (problem === undefined || submitter === undefined) continue;
    if (ledger.secrecy.solves.get(problem)?.get(submitter)?.submission !== id) continue;
    const [added, first] = [nodeOf(ledger, submitter), firstCluster(ledger, problem)];
    for (const solver of first.includes(added) ? first : [added]) {
      const share = shareDueTo(m, live, solver, problem);
      if (share !== undefined) sendShares(m, solver, [share]);
    }
  }
}

function signedBy(judge: NodeId, change: LedgerChange): readonly Hash[] {
  if (change.type === "confirmed") return change.by === judge ? change.submissions : [];
  const isVerdict = change.type === "settled" || change.type === "rejudged" || change.type === "heard";
  return isVerdict && change.submission.verdict?.voters.includes(judge) === true ? [change.submission.id] : [];
}

export function onShares(m: Machine, live: Live, parcel: BodyOf<"shares">, signer: NodeId): Validity {
  if (live.basis.manifest.evaluators !== "solvers") return ignore("no-solvers");
  const shares = decodeParcel(m, signer, parcel, keyShares);
  if (shares === undefined) return reject("malformed");
  let isNew = false;
  for (const share of shares) {
    if (!isWanted(m, live, share, signer)) continue;
    take(m, live, share);
    isNew = true;
  }
  return isNew ? ACCEPT : ignore("known");
}

/** A share cannot be checked alone. So no one may speak for another solver, and each gets one try. */
function isWanted(m: Machine, { ledger }: Live, { problem, keyHash, holder }: KeyShare, signer: NodeId): boolean {
  const { secretTests } = testsAt(ledger, problem);
  if (secretTests?.keyHash !== keyHash || testsKeyFor(m, problem, secretTests) !== undefined) return false;
  if (m.secrets.shares.get(keyHash)?.has(holder) === true) return false;
  if (holder === contestantOf(ledger, m.self)) return isTrustedJudge(ledger, signer);
  return holder === contestantOf(ledger, signer) && isSolver(ledger, signer, problem);
}

function take(m: Machine, { ledger }: Live, share: KeyShare): void {
  const { keyHash, holder, value } = share;
  const self = contestantOf(ledger, m.self);
  const known = sharesFor(m, keyHash);
  const key = keyWith([holder, value], [...known], keyHash);
  const oldest = [...known.keys()].find((each) => each !== self);
  if (known.size >= SHARES_KEPT_MAX && oldest !== undefined) known.delete(oldest);
  known.set(holder, value);
  if (holder === self) store(m, { key: STORED.keyShare + keyHash, value: codec.encode(keyShare, share) });
  if (key === undefined) return;
  keepKey(m, key);
  notify(m, { type: "keys-received" });
}

/** Some of the shares may be wrong, and the hash that the log names tells which two are right. */
function keyWith(added: Share, known: readonly Share[], keyHash: Hash): Uint8Array | undefined {
  return known.map((other) => keyFromShares([added, other])).find((key) => hashOf(key) === keyHash);
}

function sharesFor({ secrets }: Machine, keyHash: Hash): Map<NodeId, Uint8Array> {
  const shares = secrets.shares.get(keyHash) ?? new Map<NodeId, Uint8Array>();
  secrets.shares.set(keyHash, shares);
  return shares;
}

export function restoreShare(m: Machine, stored: Uint8Array): void {
  const share = codec.decode(keyShare, stored, stored.length);
  if (share !== undefined) sharesFor(m, share.keyHash).set(share.holder, share.value);
}
