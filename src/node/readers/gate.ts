/**
 * `/dikast/pass/1`: a node shows its pass on each connection, and sends the contest only to readers.
 *
 * - A reader is a peer that may read a contest which not everyone may join.
 * - A pass has up to three proofs of that: of the invite's token, an admission that a sage has signed, and a team's
 *   login.
 * - If this node cannot tell whether a peer is a reader, it asks the sages to vouch for it.
 */
import type { Connection } from "@libp2p/interface";
import {
  codec,
  type NodeId,
  REGISTER_BYTES_MAX,
  type SignedMessage,
  verifyMessage,
} from "../../../protocol/model/index.ts";
import { isJudgeToken } from "../../../protocol/model/secrecy.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import type { Libp2pHost } from "../network/host.ts";
import { nodeIdOf, peerIdOf } from "../network/peer-ids.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";
import { Bans } from "./bans.ts";
import { needsMembership } from "./members-only.ts";
import { type Pass, PASS_PROTOCOL, passShape, proofIn, proveToken } from "./pass.ts";
import { Readers } from "./readers.ts";
import { Vouching } from "./vouching.ts";

const PROTOCOL = {
  name: PASS_PROTOCOL,
  request: passShape,
  requestBytesMax: REGISTER_BYTES_MAX + 2048,
  timeoutMs: 20_000,
};
const RECEIPT = { shape: codec.boolean, bytesMax: 8 };
const ATTEMPTS = 3;
/** These say which contest this is, or how far it has come. Joining needs them, but a newcomer has the link. */
const KINDS_FOR_THE_LINK: ReadonlySet<string> = new Set(["manifest", "authorities", "contest-status", "hosting"]);

export class ReaderGate {
  readonly #host: Libp2pHost;
  readonly #machine: NodeMachine;
  readonly #bans: Bans;
  readonly #readers: Readers;
  readonly #vouching: Vouching;
  #pass: Pass;
  /** Connected peers that got the pass without the admission, which has the owner's name. */
  readonly #withheldFrom = new Set<NodeId>();
  /** Connected peers that have signed a message for this contest, and so know its id. */
  readonly #withLink = new Set<NodeId>();

  /** `organizersToken` is undefined unless this node is a sage. */
  constructor(
    host: Libp2pHost,
    machine: NodeMachine,
    organizersToken: () => string | null | undefined,
    hasClass?: () => boolean,
  ) {
    const { config, self, joining } = machine.participant;
    // A judge's invite has a token of its own, which proves nothing to other readers.
    const token = isJudgeToken(config.token) ? null : config.token;
    this.#host = host;
    this.#machine = machine;
    this.#bans = new Bans(host, machine);
    this.#readers = new Readers(
      machine,
      () => organizersToken() ?? token,
      hasClass,
      (peer) => this.#bans.has(peer),
    );
    this.#vouching = new Vouching(host, () => machine.seats()?.holders() ?? []);
    this.#pass = {
      token: token === null ? null : proveToken(token, self),
      admission: joining.admission,
      team: joining.teamProof ?? null,
    };
  }

  /** Call this before the network starts. */
  async serve(): Promise<void> {
    await serveRequests(this.#host, PROTOCOL, (pass, peer) => {
      this.#note(peer, pass);
      return codec.encode(codec.boolean, true);
    });
    await this.#bans.serve((peer) => this.#readers.isReader(peer));
    await this.#vouching.serve((peer) => this.#readers.mayRead(peer));
    this.#host.addEventListener("connection:open", ({ detail }) => void this.#show(detail));
    this.#host.addEventListener("peer:disconnect", ({ detail }) => {
      const peer = nodeIdOf(detail);
      if (peer === undefined) return;
      this.#readers.forget(peer);
      this.#vouching.forget(peer);
      this.#withheldFrom.delete(peer);
      this.#withLink.delete(peer);
    });
  }

  mayReceive(peer: NodeId, message: SignedMessage): boolean {
    this.#renewPass();
    this.#completePassFor(peer);
    if (KINDS_FOR_THE_LINK.has(message.kind) && !this.#withLink.has(peer)) return this.checkReader(peer);
    // A peer that is to get a range of blocks is catching up, so the sages are asked about it more often.
    return this.#readers.mayReceive(peer, message) || this.#askSages(peer, message.kind === "log-range");
  }

  /** Whether the peer gets the whole contest, as far as this node knows now. */
  mayRead(peer: NodeId): boolean {
    return this.#readers.mayRead(peer) || (!this.#bans.has(peer) && this.#vouching.isVouchedFor(peer));
  }

  /** Like {@link mayRead}, but the sages are asked about an unknown peer, for its next attempt. */
  checkReader(peer: NodeId): boolean {
    return this.#readers.mayRead(peer) || this.#askSages(peer, false);
  }

  /** A sage may have vouched for the peer before it was banned. */
  #askSages(peer: NodeId, isCatchingUp: boolean): boolean {
    return !this.#bans.has(peer) && this.#vouching.check(peer, isCatchingUp);
  }

  /** A message can overtake the pass, so the proof in it counts too. */
  onMessage(from: NodeId, message: SignedMessage): void {
    const proof = proofIn(from, message);
    if (proof !== undefined) this.#note(from, proof);
    if (message.signer !== from || this.#withLink.has(from) || this.#readers.mayRead(from)) return;
    const { config, contest } = this.#machine.participant;
    if (this.#isConnected(from) && verifyMessage(config.verifier, contest, message)) this.#withLink.add(from);
  }

  #isConnected(peer: NodeId): boolean {
    return this.#host.getConnections(peerIdOf(peer)).length > 0;
  }

  /** Only a disconnection removes a pass, so one that arrives after it must not be stored. */
  #note(peer: NodeId, shown: Partial<Pass>): void {
    if (this.#isConnected(peer)) this.#readers.note(peer, shown);
    this.#completePassFor(peer);
  }

  /** Shows the pass again, now with the admission, once the peer has turned out to be a reader. */
  #completePassFor(peer: NodeId): void {
    if (!this.#withheldFrom.has(peer) || !this.#readers.isReader(peer)) return;
    this.#withheldFrom.delete(peer);
    for (const connection of this.#host.getConnections(peerIdOf(peer))) void this.#show(connection);
  }

  /** A node sends a message right after it is admitted or has signed in, so this notices both. */
  #renewPass(): void {
    const { admission, teamProof: team = null } = this.#machine.participant.joining;
    if (admission === this.#pass.admission && team === this.#pass.team) return;
    this.#pass = { ...this.#pass, admission, team };
    for (const connection of this.#host.getConnections()) void this.#show(connection);
  }

  async #show(connection: Connection): Promise<void> {
    const { token, admission, team } = this.#pass;
    const peer = nodeIdOf(connection.remotePeer);
    if (peer === undefined || (token ?? admission ?? team) === null) return;
    // This node cannot tell whether the contest belongs to a class, but a sage can.
    const mayKnowClass = this.#machine.seats()?.wasSage(peer) === true;
    if (!needsMembership(this.#machine.manifest(), mayKnowClass)) return;

    // The admission has the owner's name, so only a reader sees it.
    const withholds = admission !== null && !this.#readers.isReader(peer);
    if (withholds) this.#withheldFrom.add(peer);
    const pass = withholds ? { ...this.#pass, admission: null } : this.#pass;
    for (let attempt = 0; attempt < ATTEMPTS && connection.status === "open"; attempt += 1)
      if (await sendRequest(connection.newStream.bind(connection), PROTOCOL, pass, RECEIPT)) return;
  }
}
