/** What a cartel can do with its members' keys and machines. `cartel.ts` and `schemes.ts` decide what it does. */
import { majorityOfEach } from "../../protocol/ledger/certificates/quorum.ts";
import {
  type BodyOf,
  decodeBody,
  encodeBody,
  type EntryOf,
  hashOf,
  type LogEntry,
  type MessageKind,
  type NodeId,
  type SignedMessage,
  signMessage,
  sourceBytesOf,
  type Submission,
  submissionIdOf,
  termOfCertificate,
} from "../../protocol/model/index.ts";
import type { ParticipantState } from "../../sessions/index.ts";
import type { ContestWorld } from "../contest/contest-world.ts";
import { isParticipant } from "../contest/scenario.ts";
import { contestTime } from "../world/clock.ts";
import type { Host } from "../world/host.ts";

/** Beyond the serial numbers of all planned submissions. */
export const SERIALS_FROM = 900_000;

export type Live = NonNullable<ParticipantState["live"]>;

export class CartelPowers {
  readonly members: ReadonlyMap<NodeId, Host>;
  readonly #contest: ContestWorld;

  constructor(contest: ContestWorld) {
    this.#contest = contest;
    const hosts = contest.world.hosts.filter(({ index }) => contest.scenario.cartel?.members.includes(index));
    this.members = new Map(hosts.map((host) => [host.id, host]));
  }

  /** A member that competes, and can submit now. */
  cheater(): Host | undefined {
    return [...this.members.values()].find(
      (host) => isParticipant(this.#contest.scenario, host.index) && this.liveAt(host)?.leader != null,
    );
  }

  get now(): number {
    return contestTime(this.#contest.world.now);
  }

  liveAt(host: Host): Live | undefined {
    return (host.status === "up" ? this.#contest.stateOf(host)?.live : undefined) ?? undefined;
  }

  /** Undefined unless one member leads and is idle, and the members that run are a majority of its council. */
  power(): { readonly leader: Host; readonly live: Live; readonly seated: readonly Host[] } | undefined {
    const running = [...this.members.values()].filter((host) => this.liveAt(host) !== undefined);
    for (const leader of running) {
      const live = this.liveAt(leader) as Live;
      if (live.leading?.status !== "active" || live.leading.inFlight !== null) continue;
      const { councils } = live.chain.committed;
      const seated = running.filter(({ id }) => councils.flat().includes(id));
      if (majorityOfEach(councils, new Set(seated.map(({ id }) => id)))) return { leader, live, seated };
    }
    return undefined;
  }

  /** Commits a block that no honest member of the council has seen. Its time is moved up to that of the last one. */
  commit(entries: readonly LogEntry[], at: number, source?: SignedMessage): boolean {
    return this.commitAt(entries, Math.max(at, this.power()?.live.ledger.blockAt ?? at), source);
  }

  commitAt(entries: readonly LogEntry[], at: number, source?: SignedMessage): boolean {
    const power = this.power();
    if (power === undefined) return false;
    const { leader, live, seated } = power;
    const { head } = live.chain.committed;
    const [first] = entries;
    const place = {
      index: head.index + 1,
      term: first?.type === "term" ? termOfCertificate(first.certificate) : head.term,
    };
    const content = { ...place, previous: head.hash, at, entries };
    const block = this.sign(leader.id, "block", content);
    const ack = { ...place, hash: hashOf(block.body) };
    for (const host of new Set([leader, ...seated])) {
      const own = this.liveAt(host) as Live;
      // Otherwise it would find its own signature in the log, and conclude that it has lost data.
      own.acknowledged = ack;
      if (source !== undefined) own.bodies.set(submissionIdOf(source), source);
    }
    const acks = seated.map(({ id }) => ({ member: id, signature: this.sign(id, "ack", ack).signature }));
    const message = this.sign(leader.id, "committed", { blocks: [block], acks });
    for (const { id } of this.#contest.world.hosts) this.send(leader, id, message);
    return true;
  }

  send(from: Host, to: NodeId, message: SignedMessage): void {
    if (to === from.id) from.receive(from.id, "direct", message);
    else this.#contest.world.send(from, to, message);
  }

  sign<Kind extends MessageKind>(node: NodeId, kind: Kind, body: BodyOf<Kind>): SignedMessage {
    const { keys, nodeOf, contest } = this.#contest;
    return signMessage(keys.signer(nodeOf.get(node) as number), contest, kind, encodeBody(kind, body));
  }
}

export function receiptFor(message: SignedMessage, at: number): EntryOf<"receipt"> {
  const body = decodeBody("submission", message.body) as Submission;
  const { problem, language, login, header } = body;
  return {
    type: "receipt",
    submission: submissionIdOf(message),
    submitter: message.signer,
    problem,
    language,
    at,
    sourceBytes: sourceBytesOf(body),
    ...(login === undefined ? {} : { login: login.key }),
    ...(header && { header }),
  };
}
