/** The virtual world: hosts, network and gossip on one queue of events in virtual microseconds. */
import {
  type Effect,
  type Event,
  InvariantError,
  type NodeId,
  type SignedMessage,
  type Validity,
} from "../../protocol/model/index.ts";
import type { QueueEntry } from "../engine/queue.ts";
import { hashText, Randomness } from "../engine/random.ts";
import { fingerprint, TraceHash } from "../engine/trace.ts";
import { TimingWheel } from "../engine/wheel.ts";
import { type ClockOptions, PERFECT_CLOCK, VirtualClock } from "./clock.ts";
import { Connections } from "./connections.ts";
import { type DiskOptions, INSTANT_DISK, VirtualDisk } from "./disk.ts";
import { type EvaluatorModel, NO_EVALUATOR } from "./evaluator.ts";
import {
  GossipTable,
  type GossipRecord,
  hasSeen,
  isFirstCopy,
  HEARTBEAT_MICROS,
  LAZY_PULLS_MAX,
  markSeen,
  type GossipContext,
} from "./gossip.ts";
import { Host, type HostWorld, type Timer } from "./host.ts";
import type { Blueprint } from "./machine.ts";
import { CommonRecords } from "./records.ts";
import { CALM_NETWORK, Network, type NetworkOptions } from "./network.ts";
import { drawOverlay } from "./overlay.ts";
import { FreeConnections } from "./free-connections.ts";
import type { PeeringOptions } from "./peering/peer.ts";
import { Peering } from "./peering/peering.ts";
import type { Deliver, Uplinks } from "./uplinks.ts";

export interface WorldOptions {
  readonly seed: number;
  readonly network?: NetworkOptions;
  /** Mean number of neighbours in the overlay; default 8, gossipsub's D. */
  readonly degree?: number;
  /** Replaces that fixed overlay with a model of the node's network layer. */
  readonly peering?: PeeringOptions | undefined;
  readonly clockOf?: (node: number) => ClockOptions;
  readonly diskOf?: (node: number) => DiskOptions;
  readonly evaluatorOf?: (node: number) => EvaluatorModel;
  /** Records with these prefixes are the same on most nodes, and are stored once. */
  readonly commonPrefixes?: readonly string[];
}

/** An observer of the world. It never changes anything. */
export interface Observer {
  readonly stepped?: (host: Host, event: Event, effects: readonly Effect[], validity: Validity | null) => void;
  /** A message leaves its node: what it waited for is durable. Once for each receiver. */
  readonly sent?: (host: Host, message: SignedMessage) => void;
  readonly noticed?: (host: Host, notice: { readonly type: string }) => void;
  readonly crashed?: (host: Host) => void;
  /** A host has started, crashed, paused or resumed. */
  readonly statusChanged?: (host: Host) => void;
  /** A partition has begun or ended. */
  readonly linksChanged?: () => void;
  /** A person gives a command to a node. */
  readonly commanded?: (host: Host, request: string, command: { readonly type: string }) => void;
  /** A reply reaches that person, which happens only after what it waited for is durable. */
  readonly replied?: (host: Host, request: string, reply: unknown) => void;
}

/** All actions have the same fields in the same order, so the loop that handles them sees one object shape. */
interface ActionOf<Type extends string, Item> {
  readonly type: Type;
  /** The host that it happens to; −1: none. */
  readonly node: number;
  /** That host's incarnation when the action was made; −1 where it does not matter. */
  readonly incarnation: number;
  /** The node that a message comes from; −1 where none does. */
  readonly from: number;
  readonly item: Item;
}

type Action =
  | ActionOf<"call", () => void>
  | ActionOf<"call-on", () => void>
  | ActionOf<"timer", Timer>
  | ActionOf<"direct", SignedMessage>
  | ActionOf<"hop", GossipRecord>;

export interface Counters {
  /** Queue entries served. */
  events: number;
  /** Events handed to machines. */
  steps: number;
  published: number;
  rejected: number;
}

export class World implements HostWorld {
  readonly randomness: Randomness;
  readonly network: Network;
  readonly peering: Peering | undefined;
  readonly hosts: readonly Host[];
  readonly trace = new TraceHash();
  readonly counters: Counters = { events: 0, steps: 0, published: 0, rejected: 0 };
  readonly observers: Observer[] = [];
  /** Called for everything that a node sends: each direct message, and each gossip hop. */
  carried: ((from: number, to: number, message: SignedMessage, bytes: number) => void) | undefined;
  /** Virtual microseconds since the world began. */
  now = 0;
  readonly #queue = new TimingWheel({ bucketsLog2: 15, bucketMicros: 256 });
  readonly #entry: QueueEntry = { time: 0, sequence: 0, payload: 0 };
  #sequence = 0;
  readonly #actions: (Action | undefined)[] = [];
  readonly #freeActions: number[] = [];
  /**
   * The first host with each id. These tables use compact arrays of indexes, because the host objects are scattered in
   * memory.
   */
  readonly #named = new Map<NodeId, number>();
  /** The next host that answers to the same name, a twin; −1: none. */
  readonly #namesakes: Int32Array;
  readonly #ids: readonly NodeId[];
  /** 1 while the host's status is `up`. */
  readonly #up: Uint8Array;
  readonly #overlay: readonly Int32Array[];
  readonly #gossip: GossipTable;
  readonly #connections: Connections | undefined;
  /** Absent if all lines are unlimited. Nothing ever waits then, so messages travel whole, which is much faster. */
  readonly #uplinks: Uplinks | undefined;
  readonly #linkRandom;
  readonly #replies = new Map<string, (body: unknown, final: boolean) => void>();
  #requests = 0;

  constructor(blueprints: readonly Blueprint[], options: WorldOptions) {
    const nodes = blueprints.length;
    this.randomness = new Randomness(options.seed);
    this.network = new Network(nodes, options.network ?? CALM_NETWORK, this.randomness);
    this.#overlay = drawOverlay(nodes, options.degree ?? 8, this.randomness.stream(-1, "overlay"));
    this.#gossip = new GossipTable(nodes);
    this.#linkRandom = this.randomness.stream(-1, "links");
    const deliver: Deliver = (...arrival) => this.#deliver(...arrival);
    if (options.peering === undefined) {
      this.#connections = new Connections(this, this.#overlay, this.#linkRandom);
      this.#uplinks = this.network.hasLines ? new FreeConnections(this, deliver).uplinks : undefined;
    } else {
      this.peering = new Peering(this, options.peering, this.#linkRandom, deliver);
      this.#uplinks = this.peering.uplinks;
    }
    const common = options.commonPrefixes === undefined ? undefined : new CommonRecords(options.commonPrefixes);
    this.hosts = blueprints.map(
      (blueprint, node) =>
        new Host(this, node, blueprint, {
          clock: new VirtualClock(options.clockOf?.(node) ?? PERFECT_CLOCK),
          disk: new VirtualDisk(options.diskOf?.(node) ?? INSTANT_DISK, this.randomness.stream(node, "disk"), common),
          evaluator: options.evaluatorOf?.(node) ?? NO_EVALUATOR,
          random: this.randomness.stream(node, "host"),
        }),
    );
    this.#ids = blueprints.map(({ id }) => id);
    this.#up = new Uint8Array(nodes);
    this.#namesakes = new Int32Array(nodes);
    for (const { id, index } of this.hosts.toReversed()) {
      this.#namesakes[index] = this.#named.get(id) ?? -1;
      this.#named.set(id, index);
    }
  }

  /** Carries out everything up to and including virtual `micros`. */
  runUntil(micros: number): void {
    while (this.#queue.size > 0) {
      if (!this.#queue.pop(this.#entry)) break;
      const { time, payload, sequence } = this.#entry;
      if (time > micros) {
        this.#queue.push(time, sequence, payload);
        break;
      }
      this.now = time;
      const action = this.#actions[payload] as Action;
      this.#actions[payload] = undefined;
      this.#freeActions.push(payload);
      this.counters.events += 1;
      this.#act(action);
    }
    this.now = micros;
  }

  /** Runs until `done`, looking every `everyMicros`; false when `limitMicros` came first. */
  runWhile(shouldContinue: () => boolean, limitMicros: number, everyMicros = 50_000): boolean {
    while (shouldContinue()) {
      if (this.now >= limitMicros) return false;
      this.runUntil(Math.min(limitMicros, this.now + everyMicros));
    }
    return true;
  }

  at(micros: number, run: () => void): void {
    this.#push(micros, { type: "call", node: -1, incarnation: -1, from: -1, item: run });
  }

  after(micros: number, run: () => void): void {
    this.#push(this.now + micros, { type: "call", node: -1, incarnation: -1, from: -1, item: run });
  }

  start(node: number): void {
    const host = this.#host(node);
    if (host.status !== "down") return;
    this.trace.add(hashText("start") ^ node);
    this.#up[node] = 1;
    host.start();
    (this.peering ?? this.#connections)?.started(node);
    this.#reportStatus(host);
  }

  crash(node: number, disk: "keep" | "wipe" = "keep"): void {
    const host = this.#host(node);
    if (host.status === "down") return;
    this.trace.add(hashText("crash") ^ node);
    this.#up[node] = 0;
    host.crash();
    if (disk === "wipe") host.disk.wipe();
    this.network.forget(node);
    this.#uplinks?.crashed(node);
    this.#connections?.crashed(node);
    for (const observer of this.observers) observer.crashed?.(host);
    this.#reportStatus(host);
  }

  pause(node: number): void {
    this.#up[node] = 0;
    this.#host(node).pause();
    this.#reportStatus(this.#host(node));
  }

  resume(node: number): void {
    const host = this.#host(node);
    if (host.status === "paused") this.#up[node] = 1;
    host.resume();
    this.#reportStatus(host);
  }

  #reportStatus(host: Host): void {
    for (const observer of this.observers) observer.statusChanged?.(host);
  }

  /** Cuts or heals changed: connections notice after a while. */
  linksChanged(): void {
    this.#connections?.cutsChanged();
    for (const observer of this.observers) observer.linksChanged?.();
  }

  /** Sends a command to a node's machine. `onReply` gets every reply. */
  command(node: number, body: { readonly type: string }, onReply?: (body: unknown, final: boolean) => void): void {
    this.#requests += 1;
    const request = `sim-${this.#requests}`;
    if (onReply !== undefined) this.#replies.set(request, onReply);
    for (const observer of this.observers) observer.commanded?.(this.#host(node), request, body);
    this.#host(node).command(request, body);
  }

  // Called by hosts.

  send(from: Host, to: NodeId, message: SignedMessage): void {
    for (const observer of this.observers) observer.sent?.(from, message);
    for (let node = this.#named.get(to) ?? -1; node >= 0; node = this.#namesakes[node] as number) {
      if (node === from.index) continue;
      this.carried?.(from.index, node, message, bytesOf(message));
      if (this.#uplinks !== undefined) {
        this.peering?.noteUse(from.index, node);
        this.#uplinks.send(from.index, node, message);
        continue;
      }
      const arrival = this.network.deliverDirect(from.index, node, bytesOf(message), this.now);
      if (arrival === undefined) continue;
      const action = { type: "direct", node, incarnation: -1, from: from.index, item: message } as const;
      this.#push(arrival, action);
      if (this.network.duplicates()) this.#push(arrival, action);
    }
  }

  publish(from: Host, message: SignedMessage): void {
    for (const observer of this.observers) observer.sent?.(from, message);
    const record = this.#gossip.open(message, bytesOf(message), this.now);
    // A real node can publish the same message again.
    if (!markSeen(record, from.index) && this.peering === undefined) return;
    this.counters.published += 1;
    this.#forward(record, from.index, -1);
  }

  /** Forwards a gossiped message that the machine has accepted. */
  forward(host: Host, gossip: GossipContext): void {
    if (this.peering !== undefined && !markSeen(gossip.record, host.index)) return;
    this.#forward(gossip.record, host.index, gossip.from);
  }

  remember(host: Host, peer: NodeId): void {
    const node = this.#named.get(peer);
    if (node !== undefined) this.peering?.peers.get(host.index)?.learn(node);
  }

  timer(host: Host, timer: Timer): void {
    this.#push(timer.micros, { type: "timer", node: host.index, incarnation: host.incarnation, from: -1, item: timer });
  }

  /** Runs unless the node has crashed meanwhile. */
  afterOn(host: Host, micros: number, run: () => void): void {
    this.#push(this.now + micros, {
      type: "call-on",
      node: host.index,
      incarnation: host.incarnation,
      from: -1,
      item: run,
    });
  }

  noticed(host: Host, notice: { readonly type: string }): void {
    for (const observer of this.observers) observer.noticed?.(host, notice);
  }

  replied(host: Host, request: string, body: unknown, final: boolean): void {
    for (const observer of this.observers) observer.replied?.(host, request, body);
    const onReply = this.#replies.get(request);
    if (final) this.#replies.delete(request);
    onReply?.(body, final);
  }

  stepped(host: Host, event: Event, effects: readonly Effect[], validity: Validity | null): void {
    this.counters.steps += 1;
    if (validity?.outcome === "reject") this.counters.rejected += 1;
    const { trace } = this;
    trace.addInteger(this.now);
    // Notices change nothing in the world, and nodes that no observer attends leave most of them out.
    let deeds = validity === null ? 0 : 1;
    for (const { type } of effects) if (type !== "notify") deeds += 1;
    trace.add((host.index << 8) ^ eventWord(event.type) ^ (deeds << 24));
    if (event.type === "message-received") trace.add(fingerprint(event.message.signature));
    host.machine?.checkInvariants();
    for (const observer of this.observers) observer.stepped?.(host, event, effects, validity);
  }

  #host(node: number): Host {
    const host = this.hosts[node];
    if (host === undefined) throw new InvariantError(`no node ${node}`);
    return host;
  }

  #push(micros: number, action: Action): void {
    if (Number.isNaN(micros)) throw new InvariantError("an action at no time");
    const slot = this.#freeActions.pop() ?? this.#actions.length;
    this.#actions[slot] = action;
    this.#sequence += 1;
    this.#queue.push(Math.max(micros, this.now), this.#sequence, slot);
  }

  #act(action: Action): void {
    if (action.type === "call") return action.item();
    const host = this.#host(action.node);
    switch (action.type) {
      case "call-on":
        if (host.incarnation === action.incarnation && host.status !== "down") action.item();
        return;
      case "timer":
        if (host.incarnation === action.incarnation) host.timerDue(action.item);
        return;
      case "direct":
        if (this.network.blocked(action.from, action.node)) return;
        return host.receive(this.#ids[action.from] as NodeId, "direct", action.item);
      case "hop":
        return this.#arrive(action.node, action.from, action.item);
    }
  }

  #forward(record: GossipRecord, from: number, source: number): void {
    if (this.peering !== undefined) return this.peering.spread(record, from, source);
    for (const to of this.#overlay[from] as Int32Array) {
      if (to === source) continue;
      if (this.#uplinks === undefined) this.#hop(record, from, to, 0);
      else if (this.#host(to).status === "down" || this.network.blocked(from, to)) continue;
      else if (source < 0) this.#uplinks.publish(from, to, record.message);
      else this.#uplinks.offer(from, to, record.message);
    }
  }

  /** An uplink has put a message together. It can still be lost, as in a full inbox. */
  #deliver(node: number, from: number, message: SignedMessage, via: "direct" | "gossip"): void {
    if (via === "gossip") {
      this.carried?.(from, node, message, bytesOf(message));
      return this.#arrive(node, from, this.#gossip.open(message, bytesOf(message), this.now));
    }
    if (this.network.loses()) return;
    const copies = this.network.duplicates() ? 2 : 1;
    for (let copy = 0; copy < copies; copy += 1) this.#host(node).receive(this.#ids[from] as NodeId, via, message);
  }

  #hop(record: GossipRecord, from: number, to: number, tries: number): void {
    this.carried?.(from, to, record.message, record.bytes);
    const arrival = this.network.deliverGossip(from, to, record.bytes, this.now);
    if (arrival !== undefined) {
      // A message that the node has already seen has no effect.
      if (hasSeen(record, to)) return;
      // The first copy may still be lost if the receiver fails or a partition begins.
      if (!isFirstCopy(record, to, arrival) && this.#up[to] === 1 && this.network.cutCount === 0) return;
      this.#push(arrival, { type: "hop", node: to, incarnation: -1, from, item: record });
      return;
    }
    if (tries >= LAZY_PULLS_MAX) return;
    this.after(Math.ceil(HEARTBEAT_MICROS * (0.5 + this.#linkRandom.fraction())), () => {
      if (this.hosts[from]?.status === "up") this.#hop(record, from, to, tries + 1);
    });
  }

  #arrive(node: number, from: number, record: GossipRecord): void {
    if (hasSeen(record, node)) return;
    const host = this.#host(node);
    if (host.status === "down" || this.network.blocked(from, host.index)) return;
    // A real node forgets gossip that it has ignored, so with peering only `forward` marks it.
    if (this.peering === undefined) markSeen(record, node);
    host.receive(this.#ids[from] as NodeId, "gossip", record.message, { record, from });
  }
}

const eventWords = new Map<string, number>();

function eventWord(type: string): number {
  let word = eventWords.get(type);
  if (word === undefined) eventWords.set(type, (word = hashText(type)));
  return word;
}

function bytesOf(message: SignedMessage): number {
  return message.body.length + message.signature.length;
}
