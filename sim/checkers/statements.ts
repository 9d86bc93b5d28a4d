/** Finds the statements that bind their signers in the messages about elections and the log. It judges none of them. */
import { voteIn } from "../../protocol/ledger/certificates/leader.ts";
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
  type LeaderCertificate,
  leaderCertificate,
  LOG_RANGE_BYTES_MAX,
  logRange,
  MESSAGE_BYTES_MAX,
  type NodeId,
  type SignedMessage,
  signingDigest,
  VOTE_KIND,
  type Vote,
  vote,
} from "../../protocol/model/index.ts";
import type { CheckerContext } from "./checker.ts";

export const STATEMENT_KINDS: readonly string[] = [VOTE_KIND, ACK_KIND, "leader", "committed", "log-range", "append"];

const SMALL_BYTES_MAX = 4096;

/** A vote makes two statements: it chooses a candidate, and it reports the voter's log head. */
export type Statement = { readonly node: number } & (
  | {
      readonly type: "choice";
      readonly vote: Vote;
      /** The node has elected itself with no other vote, so no one relies on its promise. */
      readonly isAlone: boolean;
    }
  | { readonly type: "head"; readonly vote: Vote }
  | { readonly type: "ack"; readonly position: Pick<Ack, "term" | "index"> }
  | { readonly type: "block"; readonly content: Block; readonly encoded: Uint8Array }
);

export class StatementReader {
  readonly #contest: CheckerContext["contest"];
  readonly #isHonest: CheckerContext["isHonest"];
  /** The same body goes to many peers, and is read only once. */
  readonly #seen = new WeakSet<Uint8Array>();

  constructor({ contest, isHonest }: CheckerContext) {
    this.#contest = contest;
    this.#isHonest = isHonest;
  }

  /** `node` has signed the message. A body that cannot be decoded states nothing. */
  inMessage(node: number, { kind, body }: SignedMessage): readonly Statement[] {
    if (!STATEMENT_KINDS.includes(kind) || this.#seen.has(body)) return [];
    // Only a dishonest node may have sent a block in reply to range requests alone.
    if (kind === "log-range" && this.#isHonest(node)) return [];
    this.#seen.add(body);
    return this.#inBody(node, kind, body);
  }

  /** The block itself, and the votes in its certificates. */
  inBlock(signer: NodeId, content: Block, encoded: Uint8Array): readonly Statement[] {
    const node = this.#contest.nodeOf.get(signer);
    if (node === undefined) return [];
    const votes = content.entries.flatMap((entry) =>
      entry.type === "term" || entry.type === "cluster-leader" ? this.#inCertificate(entry.certificate) : [],
    );
    return [{ type: "block", node, content, encoded }, ...votes];
  }

  #inBody(node: number, kind: string, body: Uint8Array): readonly Statement[] {
    switch (kind) {
      case VOTE_KIND: {
        const cast = codec.decode(vote, body, SMALL_BYTES_MAX);
        if (cast === undefined) return [];
        return [
          { type: "choice", node, vote: cast, isAlone: false },
          { type: "head", node, vote: cast },
        ];
      }
      case ACK_KIND: {
        const position = codec.decode(ack, body, SMALL_BYTES_MAX);
        return position === undefined ? [] : [{ type: "ack", node, position }];
      }
      case "leader":
        return this.#inAnnouncement(node, body);
      case "committed": {
        const group = codec.decode(committed, body, MESSAGE_BYTES_MAX);
        return group === undefined ? [] : this.#inCommitted(group);
      }
      case "log-range": {
        const groups = codec.decode(logRange, body, LOG_RANGE_BYTES_MAX)?.committed ?? [];
        return groups.flatMap((group) => this.#inCommitted(group));
      }
      case "append": {
        const blocks = codec.decode(append, body, MESSAGE_BYTES_MAX)?.blocks ?? [];
        return blocks.flatMap((each) => this.#inAppended(each));
      }
      default:
        return [];
    }
  }

  #inAppended({ signer, body }: SignedMessage): readonly Statement[] {
    if (this.#seen.has(body)) return [];
    this.#seen.add(body);
    const content = codec.decode(block, body, BLOCK_BYTES_MAX);
    return content === undefined ? [] : this.inBlock(signer, content, body);
  }

  /** An honest voter's head was checked when it voted, and it may have acknowledged more since. */
  #inCertificate(certificate: LeaderCertificate): readonly Statement[] {
    const isAlone = certificate.votes.length === 1;
    return certificate.votes.flatMap((signed): readonly Statement[] => {
      const node = this.#contest.nodeOf.get(signed.voter);
      if (node === undefined) return [];
      const cast = voteIn(certificate, signed);
      if (this.#isHonest(node)) return [{ type: "choice", node, vote: cast, isAlone }];
      return [{ type: "head", node, vote: cast }];
    });
  }

  /** A candidate's own vote appears only in its announcement. Forged votes are ignored. */
  #inAnnouncement(node: number, body: Uint8Array): readonly Statement[] {
    const { contest, keys, nodeOf } = this.#contest;
    const certificate = codec.decode(leaderCertificate, body, ELECTION_BYTES_MAX);
    if (certificate === undefined || nodeOf.get(certificate.leader) !== node) return [];
    const own = certificate.votes.find(({ voter }) => voter === certificate.leader);
    if (own === undefined) return [];

    const cast = voteIn(certificate, own);
    const digest = signingDigest(VOTE_KIND, contest, codec.encode(vote, cast));
    if (!keys.verifier.verify(digest, own.signature, certificate.leader)) return [];

    const choice: Statement = { type: "choice", node, vote: cast, isAlone: certificate.votes.length === 1 };
    return this.#isHonest(node) ? [choice] : [choice, { type: "head", node, vote: cast }];
  }

  /** A leader's acknowledgement of its own blocks appears only here. Honest members' were read when they sent them. */
  #inCommitted({ blocks, acks }: Committed): readonly Statement[] {
    const last = blocks.at(-1);
    const position = last === undefined ? undefined : codec.decode(block, last.body, BLOCK_BYTES_MAX);
    if (position === undefined) return [];
    return acks.flatMap(({ member }): readonly Statement[] => {
      const node = this.#contest.nodeOf.get(member);
      return node === undefined || this.#isHonest(node) ? [] : [{ type: "ack", node, position }];
    });
  }
}
