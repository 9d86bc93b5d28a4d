/**
 * Finds out whether a peer is on another branch of the log, and which branch counts (protocol.md §5, "Forks"). A claim
 * proves nothing: the peer must show committed blocks, starting from the last block that both logs share.
 */
import { protocolBefore } from "../../protocol/ledger/upgrade.ts";
import { type Chain, commit, linkTail, newChain } from "../../protocol/ledger/chain.ts";
import { chooseBranch } from "../../protocol/ledger/fork-choice.ts";
import {
  type Branch,
  branchOf,
  type Fork,
  hashIn,
  hasRecovery,
  newLogHistory,
  recordBlock,
} from "../../protocol/ledger/forks.ts";
import { parseBlocks, type ParsedBlock } from "../../protocol/ledger/linked-block.ts";
import {
  type BodyOf,
  type Committed,
  type Hash,
  type Instant,
  type LogHead,
  type NodeId,
  type Recovery,
  STORED,
} from "../../protocol/model/index.ts";
import { isInFuture } from "../clock/doubt.ts";
import { emit, notify, send, setTimer, store } from "../effects.ts";
import { showOwnList } from "../joining/own-list.ts";
import { greet } from "../liveness/greeting.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { ForkProbe, Live, Machine, Rival } from "../state.ts";

export const FORK_TIMER = "fork";

/** Most forks are short, so the search for the common block starts close to the end and then steps back faster. */
const STEP_BACK = 8;
/** More of the other branch is checked, but not kept. It is fetched again after a switch. */
const RIVAL_BYTES_MAX = 16 * 1024 * 1024;
/** Limits how long one peer can keep this node from looking at another. */
const REQUESTS_MAX = 256;
/** A peer is not examined again for this many `deadMs`. */
const PAUSE = 4;
const REMEMBERED_MAX = 1000;

function hashAt({ chain, ledger }: Live, index: number): Hash | undefined {
  return hashIn(ledger.history, index, chain.committed.head);
}

export function forkAt(m: Machine, { ledger, basis, rules }: Live, index: number): Fork {
  const seats = m.joining.seats ?? ledger.administration.seats;
  return {
    index,
    common: ledger.history,
    manifest: basis.manifest,
    contest: m.contest,
    verifier: rules.verifier,
    seats,
  };
}

/** A peer says that this block is committed. Returns whether this node has committed another one in its place. */
export function checkHead(
  m: Machine,
  live: Live,
  peer: NodeId,
  { index, hash }: Pick<LogHead, "index" | "hash">,
): boolean {
  const own = hashAt(live, index);
  return own !== undefined && own !== hash && suspectFork(m, live, peer, index);
}

/** Something from this peer does not fit the log at this index or before.  Returns whether that is looked into. */
export function suspectFork(m: Machine, live: Live, peer: NodeId, index: number): boolean {
  const { forks, chain } = live;
  const isPaused = m.now < (forks.pausedUntil.get(peer) ?? 0);
  if (forks.probe !== null || forks.replay !== null || isPaused || peer === m.self) return true;
  forks.probe = { peer, from: 0, back: STEP_BACK, requests: 0, rival: null };
  request(m, forks.probe, Math.min(index, chain.committed.head.index) - STEP_BACK);
  return true;
}

function request(m: Machine, probe: ForkProbe, from: number): void {
  probe.from = Math.max(0, from);
  probe.requests += 1;
  send(m, probe.peer, "log-request", { from: probe.from, tail: false });
  setTimer(m, FORK_TIMER, m.timing.deadMs);
}

/** Also called when the peer has not answered in time. */
export function endProbe(m: Machine, live: Live): void {
  const { forks } = live;
  if (forks.probe === null) return;
  pause(m, live, forks.probe.peer);
  forks.probe = null;
}

function pause(m: Machine, { forks: { pausedUntil } }: Live, peer: NodeId): void {
  if (pausedUntil.size >= REMEMBERED_MAX) pausedUntil.clear();
  pausedUntil.set(peer, m.now + PAUSE * m.timing.deadMs);
}

/** A stranger's blocks are checked no more often than a probe would fetch them. A yes uses up its turn. */
export function mayExamine(m: Machine, live: Live, peer: NodeId): boolean {
  if (m.now < (live.forks.pausedUntil.get(peer) ?? 0)) return false;
  pause(m, live, peer);
  return true;
}

/** Returns whether the answer belongs to the running probe. */
export function onProbeAnswer(m: Machine, live: Live, range: BodyOf<"log-range">, signer: NodeId): boolean {
  const { probe } = live.forks;
  if (probe?.peer !== signer || probe.from !== range.from) return false;
  const found = readRival(live, probe.rival, range.committed);
  const mayAsk = probe.requests < REQUESTS_MAX;
  if (found === "earlier" && probe.from > 0 && mayAsk) {
    probe.back *= STEP_BACK;
    request(m, probe, probe.from - probe.back);
    return true;
  }
  if (typeof found !== "string") {
    probe.rival = found.rival;
    const hasMore = found.last >= probe.from && found.last < range.head.index;
    if (hasMore && mayAsk) {
      request(m, probe, found.last + 1);
      return true;
    }
  }
  const hasOtherStart = found === "earlier" || (range.head.index === -1 && range.head.hash !== live.basis.rosterHash);
  if (hasOtherStart && probe.from === 0) showOwnList(m, live, signer, false);
  endProbe(m, live);
  if (probe.rival !== null) decideFork(m, live, probe.rival, signer);
  return true;
}

/** Follows a peer's groups of blocks. `rival` stays null while they match this node's log. */
function readRival(
  live: Live,
  before: Rival | null,
  groups: readonly Committed[],
): { readonly rival: Rival | null; readonly last: number } | "earlier" | "invalid" {
  // The lot and the late joiners of the other branch are checked after a switch, when there is a ledger for it.
  const { verifier, contest, rulebook, rulebookOf, startOfTerm } = live.rules;
  let rival = before;
  const isRecovery = (found: Recovery): boolean => live.rules.isRecovery(found, (rival?.index ?? 0) - 1);
  const rules = { verifier, contest, rulebook, rulebookOf, isRecovery, startOfTerm, isCouncil: () => true };
  let last = -1;
  for (const group of groups) {
    const blocks = parseBlocks(group.blocks);
    if (blocks === undefined) return "invalid";
    last = blocks.at(-1)?.block.index ?? last;
    const first = rival === null ? blocks.find(({ block, hash }) => hashAt(live, block.index) !== hash) : undefined;
    if (first !== undefined) {
      const { index, previous } = first.block;
      if (hashAt(live, index - 1) !== previous) return "earlier";
      if (index > live.chain.committed.head.index) return "invalid";
      const common = groups.slice(0, groups.indexOf(group)).slice(-STEP_BACK);
      rival = {
        index,
        chain: chainBefore(live, first, blocks),
        history: newLogHistory(),
        common,
        groups: [],
        bytes: 0,
      };
    }
    if (rival === null) continue;
    const tail = linkTail(rules, rival.chain, blocks);
    if (tail === "stale") continue;
    // That branch may have had other electors by then. The blocks before their recovery must be enough to decide.
    if (tail === "unexpected-recovery" && rival.groups.length > 0) return { rival, last: -1 };
    const done = typeof tail === "string" ? tail : commit(rules, rival.chain, tail, group.acks);
    if (typeof done === "string") return "invalid";
    for (const { block } of done) recordBlock(rival.history, block);
    if (rival.bytes < RIVAL_BYTES_MAX) rival.groups.push(group);
    for (const { body } of group.blocks) rival.bytes += body.length;
  }
  return { rival, last };
}

/** The log up to the last common block. The council's signatures vouch for the term and leader of the next one. */
function chainBefore(live: Live, { block, message }: ParsedBlock, group: readonly ParsedBlock[]): Chain {
  const { councils, times } = live.ledger.history;
  const base = group.flatMap((each) => each.block.entries).find((entry) => entry.type === "recovery")?.recovery
    .statement.base;
  return newChain({
    head: { index: block.index - 1, term: block.term, hash: block.previous },
    councils: [councils.findLast(({ index }) => index < block.index)?.council ?? []],
    term: block.entries[0]?.type === "term" ? block.term - 1 : block.term,
    leader: message.signer,
    at: (times[block.index - 1] ?? 0) as Instant,
    base: base !== undefined && hashAt(live, base.index) === base.hash ? base.hash : block.previous,
    recovered: 0,
    protocol: protocolBefore(live.ledger, block.index),
  });
}

function decideFork(m: Machine, live: Live, rival: Rival, peer: NodeId): void {
  const fork = forkAt(m, live, rival.index);
  const ours = describeBranch(m, fork, { history: live.ledger.history, chain: live.chain });
  const switches = chooseBranch(fork, ours, describeBranch(m, fork, rival)) === "theirs";
  concludeFork(m, live, rival, peer, switches);
}

function describeBranch(
  m: Machine,
  fork: Fork,
  { history, chain: { committed } }: Pick<Rival, "history" | "chain">,
): Branch {
  return { ...branchOf(fork, history, committed.head), isMisdated: isInFuture(m, committed.at) };
}

function concludeFork(m: Machine, live: Live, rival: Rival, peer: NodeId, switches: boolean): void {
  report(m, live, rival, switches);
  if (switches) emit(m, { type: "branch-lost", rival });
  else {
    emit(m, { type: "blocks-dropped", rival });
    greet(m, live, [peer]);
  }
}

/** A peer has switched to this node's branch and shows what it dropped. */
export function onDroppedBlocks(
  m: Machine,
  live: Live,
  { committed, openTerm, end }: BodyOf<"dropped-blocks">,
  peer: NodeId,
): Validity {
  const found = live.forks.replay !== null ? "invalid" : readRival(live, null, committed);
  if (typeof found === "string" || found.rival === null) return ignore("no-fork");
  report(m, live, found.rival, false);
  // The next part follows the message's last group, even if only the review can verify that one.
  const groups = committed.slice(committed.indexOf(found.rival.groups[0] as Committed));
  const rival = end === undefined ? found.rival : { ...found.rival, groups, rest: { peer, end } };
  emit(m, { type: "blocks-dropped", rival, openTerm });
  return ACCEPT;
}

function report(m: Machine, live: Live, { index, history }: Rival, switched: boolean): void {
  const { forks } = live;
  const isNew = !forks.seen.includes(index);
  if (isNew && forks.seen.length < REMEMBERED_MAX) {
    forks.seen.push(index);
    store(m, { key: STORED.fork + String(index), value: new Uint8Array(1) });
  }
  const isOutage = hasRecovery(history) || hasRecovery(live.ledger.history, index);
  if (isNew || switched) notify(m, { type: "fork", index, switched, cause: isOutage ? "partition" : "lie" });
}
