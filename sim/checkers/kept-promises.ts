/**
 * The root of invariant 6: an honest node never signs two contradictory statements, even across crashes, so it cannot
 * be framed. It casts one vote per (scope, session, round), signs one block per (term, index), acknowledges nothing
 * below a promised term, and reports no log head below one that it acknowledged.
 */
import {
  ACK_KIND,
  type Ack,
  ack,
  append,
  type Block,
  block,
  BLOCK_BYTES_MAX,
  codec,
  type Committed,
  committed,
  ELECTION_BYTES_MAX,
  equalBytes,
  type LeaderCertificate,
  leaderCertificate,
  LOG_RANGE_BYTES_MAX,
  logRange,
  type NodeId,
  MESSAGE_BYTES_MAX,
  type SignedMessage,
  signingDigest,
  termOf,
  VOTE_KIND,
  type Vote,
  vote,
} from "../../protocol/model/index.ts";
import type { SageNotice } from "../../sage/index.ts";
import { voteIn } from "../../protocol/ledger/certificates/leader.ts";
import { losesData } from "../faults/mishap.ts";
import { bodyHash } from "./body-hash.ts";
import { type CheckerMaker, Violation } from "./checker.ts";
import { isBelow, Pledges } from "./pledges.ts";

const NAME = "6-kept-promises";
const SMALL_BYTES_MAX = 4096;

export const keptPromises: CheckerMaker = ({ contest, isHonest, contradicted, fork, excuses }) => {
  const votes = new Map<string, string>();
  const blocks = new Map<string, Uint8Array>();
  /** Highest term in which each node voted for a central leader. */
  const promised = new Map<number, number>();
  /** The highest block each node acknowledged. */
  const held = new Map<number, { readonly term: number; readonly index: number }>();
  const seen = new WeakSet<Uint8Array>();
  /**
   * A cut-off sage that runs from a copy made before the start cannot know of that start. It signs a second member
   * list, under which terms and blocks are numbered afresh. A lone laptop that runs from its backup may likewise have
   * no one to tell it what it has signed since.
   */
  const victim = contest.scenario.faults.length > 0 ? contest.scenario.mishap?.victim : undefined;
  let formerStart: number | undefined;
  let hasStartedTwice = false;

  /** A dishonest node's contradiction is only recorded, because it may break what its voters rely on. */
  const contradicts = (node: number, what: string): void => {
    if (contradicted.has(node) || excuses("old-copy", node === victim && hasStartedTwice)) return;
    if (isHonest(node)) throw new Violation(NAME, what);
    contradicted.add(node);
  };

  /** What dishonest nodes have signed. */
  const pledges = new Map<number, Pledges>();
  const pledgesOf = (node: number): Pledges => {
    let known = pledges.get(node);
    if (known === undefined) pledges.set(node, (known = new Pledges()));
    return known;
  };

  /** @param isAlone it has elected itself with no other vote, so no one relies on its promise */
  const voted = (
    node: number,
    cast: Pick<Vote, "cluster" | "session" | "round" | "candidate">,
    isAlone = false,
  ): void => {
    const ballot = `${node}: ${cast.cluster ?? "central"}/${cast.session}/${cast.round}`;
    const other = votes.get(ballot);
    if (other !== undefined && other !== cast.candidate) contradicts(node, `two votes of node ${ballot}`);
    votes.set(ballot, cast.candidate);
    if (cast.cluster === null && !isAlone) {
      promised.set(node, Math.max(promised.get(node) ?? -1, termOf(cast.session, cast.round)));
    }
  };
  /** A central vote reports the voter's log head, which must include everything that it acknowledged. */
  const sealed = (node: number, cast: Pick<Vote, "session" | "round" | "head" | "dropped">): void => {
    if (!isHonest(node)) {
      if (pledgesOf(node).seal(cast)) contradicted.add(node);
      return;
    }
    const most = held.get(node);
    // A resent old vote describes the past.
    if (most === undefined || cast.head === null || termOf(cast.session, cast.round) <= most.term) return;
    if (!isBelow(cast.head, most) || contradicted.has(node) || excuses("dropped-vote", cast.dropped === true)) return;
    // A sage must be able to vote after it has left a branch, and cannot be accused of it.
    const host = contest.world.hosts[node];
    const isSage = host !== undefined && contest.stateOf(host)?.joining.seats?.wasSage(host.id) === true;
    if (excuses("sage-forgets-branch", fork.hasRecovery && isSage)) return;
    const what = `${cast.head.term}/${cast.head.index} after it held ${most.term}/${most.index}`;
    throw new Violation(NAME, `node ${node} seals ${what}`);
  };
  const acknowledged = (node: number, body: Pick<Ack, "term" | "index">): void => {
    if (!isHonest(node)) {
      if (pledgesOf(node).acknowledge(body)) contradicted.add(node);
      return;
    }
    if (body.term < (promised.get(node) ?? -1)) {
      const what = `term ${body.term} after promising ${promised.get(node)}`;
      throw new Violation(NAME, `node ${node} acknowledges ${what}`);
    }
    const most = held.get(node);
    if (most === undefined || isBelow(most, body)) held.set(node, body);
  };
  const certified = (certificate: LeaderCertificate): void => {
    const { cluster, session, round, leader } = certificate;
    for (const cast of certificate.votes) {
      const node = contest.nodeOf.get(cast.voter);
      if (node === undefined) continue;
      if (isHonest(node)) voted(node, { cluster, session, round, candidate: leader }, certificate.votes.length === 1);
      else sealed(node, voteIn(certificate, cast));
    }
  };
  /** A candidate's own vote appears only in its announcement. Forged votes are ignored. */
  const announced = (node: number, body: Uint8Array): void => {
    const certificate = codec.decode(leaderCertificate, body, ELECTION_BYTES_MAX);
    const own = certificate?.votes.find(({ voter }) => voter === certificate.leader);
    if (certificate === undefined || own === undefined || contest.nodeOf.get(certificate.leader) !== node) return;
    const cast = voteIn(certificate, own);
    const digest = signingDigest(VOTE_KIND, contest.contest, codec.encode(vote, cast));
    if (!contest.keys.verifier.verify(digest, own.signature, certificate.leader)) return;
    voted(node, cast, certificate.votes.length === 1);
    if (!isHonest(node)) sealed(node, cast);
  };
  /**
   * A leader's acknowledgement of its own blocks appears only here. Honest members' were checked when they sent them.
   */
  const onCommitted = ({ blocks: messages, acks }: Committed): void => {
    const last = messages.at(-1);
    const end = last === undefined ? undefined : codec.decode(block, last.body, BLOCK_BYTES_MAX);
    for (const { member } of acks) {
      const node = contest.nodeOf.get(member);
      if (end !== undefined && node !== undefined && !isHonest(node)) acknowledged(node, end);
    }
  };
  const signedBlock = (signer: NodeId, content: Block, encoded: Uint8Array): void => {
    const node = contest.nodeOf.get(signer);
    if (node === undefined) return;
    const place = `${node}: ${content.term}/${content.index}`;
    const other = blocks.get(place);
    if (other !== undefined && !equalBytes(other, encoded)) contradicts(node, `two blocks of node ${place}`);
    blocks.set(place, encoded);
    // A leader must also extend only its own log within a term.
    const before = blocks.get(`${node}: ${content.term}/${content.index - 1}`);
    if (before !== undefined && bodyHash(before) !== content.previous) contradicts(node, `two logs of node ${place}`);
    const after = blocks.get(`${node}: ${content.term}/${content.index + 1}`);
    if (after !== undefined && codec.decode(block, after, BLOCK_BYTES_MAX)?.previous !== bodyHash(encoded))
      contradicts(node, `two logs of node ${place}`);
    for (const entry of content.entries) {
      if (entry.type === "term" || entry.type === "cluster-leader") certified(entry.certificate);
    }
  };
  const look = (node: number, message: SignedMessage): void => {
    if (seen.has(message.body)) return;
    if (message.kind === VOTE_KIND) {
      const cast = codec.decode(vote, message.body, SMALL_BYTES_MAX);
      if (cast !== undefined) {
        voted(node, cast);
        sealed(node, cast);
      }
    } else if (message.kind === ACK_KIND) {
      const body = codec.decode(ack, message.body, SMALL_BYTES_MAX);
      if (body !== undefined) acknowledged(node, body);
    } else if (message.kind === "leader") {
      announced(node, message.body);
    } else if (message.kind === "committed") {
      const body = codec.decode(committed, message.body, MESSAGE_BYTES_MAX);
      if (body !== undefined) onCommitted(body);
    } else if (message.kind === "log-range" && !isHonest(node)) {
      // It may have sent its block only in reply to range requests.
      for (const group of codec.decode(logRange, message.body, LOG_RANGE_BYTES_MAX)?.committed ?? [])
        onCommitted(group);
    } else if (message.kind === "append") {
      for (const each of codec.decode(append, message.body, MESSAGE_BYTES_MAX)?.blocks ?? []) {
        if (seen.has(each.body)) continue;
        seen.add(each.body);
        const content = codec.decode(block, each.body, BLOCK_BYTES_MAX);
        if (content !== undefined) signedBlock(each.signer, content, each.body);
      }
    } else return;
    seen.add(message.body);
  };
  return {
    name: NAME,
    noticed({ index }, given) {
      const { sages, mishap, faults } = contest.scenario;
      const isAlone = sages === 1 || (index < sages && faults.length > 0);
      if (isAlone && losesData(mishap) && excuses("old-copy", contest.mishap.victim?.index === index))
        contradicted.add(index);
      const notice = given as typeof given | SageNotice;
      if (index !== victim || notice.type !== "roster-signed") return;
      if (contest.mishap.victim === undefined) formerStart = notice.startsAt;
      else hasStartedTwice ||= formerStart !== undefined && formerStart !== notice.startsAt;
    },
    survivesForks: true,
    kinds: [VOTE_KIND, ACK_KIND, "leader", "committed", "log-range", "append"],
    // A lie's consequences may appear before the lie is sent.
    stepped(host, _event, effects) {
      if (isHonest(host.index)) return;
      for (const effect of effects) {
        if (effect.type !== "send" && effect.type !== "publish") continue;
        if (effect.message.signer === host.id) look(contest.nodeOf.get(host.id) ?? host.index, effect.message);
      }
    },
    // Checked when it is really sent, because a message that a crash discards before it is durable promises nothing.
    sent(host, message) {
      if (message.signer !== host.id) return;
      // Twins share an identity, so one's promise binds the other.
      look(contest.nodeOf.get(host.id) ?? host.index, message);
    },
    committed({ block: content, message }) {
      signedBlock(message.signer, content, message.body);
    },
  };
};
