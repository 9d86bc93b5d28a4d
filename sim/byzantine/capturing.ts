/** Liars that try to take a contest over or to bend its lots. Nodes with the same role work together. */
import type { ParticipantState } from "../../sessions/index.ts";
import {
  type BodyOf,
  type ContestId,
  decodeBody,
  type Effect,
  encodeBody,
  type Event,
  hashOf,
  type LogHead,
  type MessageKind,
  type NodeId,
  type SignedMessage,
  type Signer,
  signMessage,
  submissionIdOf,
} from "../../protocol/model/index.ts";
import type { RandomStream } from "../engine/random.ts";
import type { Interceptor } from "../world/machine.ts";

export interface Plotter {
  readonly contest: ContestId;
  readonly signer: Signer;
  readonly random: RandomStream;
  /** The nodes with the same role, this one included. */
  readonly friends: ReadonlySet<NodeId>;
  readonly state: () => ParticipantState | undefined;
}

function sign<Kind extends MessageKind>({ signer, contest }: Plotter, kind: Kind, body: BodyOf<Kind>): SignedMessage {
  return signMessage(signer, contest, kind, encodeBody(kind, body));
}

function received(event: Event, kind: string): SignedMessage | undefined {
  return event.type === "message-received" && event.message.kind === kind ? event.message : undefined;
}

/** As leader it proposes a council of its friends, and logs a map that calls everybody else dead. */
export function pack(name: string, { state, friends }: Plotter): Interceptor {
  let packedTerm = -1;
  return {
    name,
    inbound(event) {
      const live = state()?.live;
      if (event.type !== "timer-fired" || live?.leading?.status !== "active" || live.leading.inFlight !== null)
        return event;
      const { leading, ledger } = live;
      if (packedTerm === leading.term) return event;
      packedTerm = leading.term;
      const dead = [...ledger.maps.members.keys()].filter((node) => !friends.has(node)).sort();
      const council = [...friends].slice(0, ledger.basis.manifest.councilSize).sort();
      const map = { type: "map", session: leading.certificate.session + 1, epoch: 0, reveals: [], dead } as const;
      leading.queue.unshift({ type: "entry", entry: map }, { type: "entry", entry: { type: "council", council } });
      return event;
    },
  };
}

const SLANDER_EVERY_MS = 1000;
const SLANDERED_MAX = 40;

/**
 * As leader it reports living members as silent, logs its friends' confirmations whether or not they are a majority,
 * and ignores members that say they are back. On the council it confirms whatever a friend reports.
 */
export function slander(name: string, plotter: Plotter): Interceptor {
  const { state, friends } = plotter;
  let slanderedAt = 0;
  return {
    name,
    inbound(event) {
      const report = received(event, "absence");
      const leading = state()?.live?.leading;
      if (report !== undefined && friends.has(report.signer))
        leading?.queue.push({ type: "entry", entry: { type: "absence", messages: [report] } });
      return received(event, "presence") === undefined ? event : undefined;
    },
    outbound(effects, event) {
      const live = state()?.live;
      if (live == null) return effects;
      const { index } = live.chain.committed.head;
      const asked = received(event, "suspects");
      const suspects = asked && friends.has(asked.signer) ? decodeBody("suspects", asked.body) : undefined;
      if (asked !== undefined && suspects !== undefined) {
        return [
          ...effects,
          { type: "send", to: asked.signer, message: sign(plotter, "absence", { ...suspects, index }) },
        ];
      }
      if (live.leading?.status !== "active" || event.at - slanderedAt < SLANDER_EVERY_MS) return effects;
      slanderedAt = event.at;
      const { term } = live.leading;
      const nodes = [...live.ledger.maps.members.keys()].filter((node) => !friends.has(node)).slice(0, SLANDERED_MAX);
      if (nodes.length === 0) return effects;
      const messages = [sign(plotter, "absence", { term, index, nodes })];
      if (live.leading.queue.length === 0)
        live.leading.queue.push({ type: "entry", entry: { type: "absence", messages } });
      const message = sign(plotter, "suspects", { term, nodes });
      const council = live.ledger.council.filter((member) => member !== plotter.signer.id);
      return [...effects, ...council.map((to): Effect => ({ type: "send", to, message }))];
    },
  };
}

const GROUND_COPIES = 6;

/** Sends each submission again under other nonces, hoping that one of them reaches a friendly cluster. */
export function grind(name: string, plotter: Plotter): Interceptor {
  const ground = new Set<string>();
  return {
    name,
    outbound: (effects) =>
      effects.flatMap((effect): readonly Effect[] => {
        if (
          effect.type !== "send" ||
          effect.message.kind !== "submission" ||
          effect.message.signer !== plotter.signer.id
        )
          return [effect];
        const body = decodeBody("submission", effect.message.body);
        const id = submissionIdOf(effect.message);
        if (body === undefined || ground.has(id)) return [effect];
        ground.add(id);
        const copy = (): Effect => ({
          ...effect,
          message: sign(plotter, "submission", { ...body, nonce: plotter.random.bytes(16) }),
        });
        return [effect, ...Array.from({ length: GROUND_COPIES }, copy)];
      }),
  };
}

/** As leader it logs a copy of a rival's submission that the rival never signed, to cost it a penalty. */
export function impersonate(name: string, { state, random, friends }: Plotter): Interceptor {
  return {
    name,
    inbound(event) {
      const genuine = received(event, "submission");
      const body = genuine && decodeBody("submission", genuine.body);
      const machine = state();
      const leading = machine?.live?.leading;
      if (
        genuine === undefined ||
        body === undefined ||
        machine === undefined ||
        leading == null ||
        friends.has(genuine.signer)
      )
        return event;
      const submission = { ...body, nonce: random.bytes(16) };
      const message = { ...genuine, body: encodeBody("submission", submission) };
      leading.queue.push({ type: "receipt", id: submissionIdOf(message), message, submission, at: machine.now });
      return event;
    },
  };
}

/** As leader it ignores the organizer's orders, its own ban among them. */
export function defy(name: string): Interceptor {
  return { name, inbound: (event) => (received(event, "order") === undefined ? event : undefined) };
}

/** As leader on the council it has half of the council commit one block, and the other half another. */
export function split(name: string, plotter: Plotter): Interceptor {
  let other:
    | {
        readonly block: SignedMessage;
        readonly hash: string;
        readonly acks: Map<NodeId, Uint8Array>;
        readonly needed: number;
      }
    | undefined;
  let splitTerm = -1;
  return {
    name,
    outbound(effects, event) {
      const live = plotter.state()?.live;
      const ack = received(event, "ack");
      if (other !== undefined && ack !== undefined && decodeBody("ack", ack.body)?.hash === other.hash) {
        const { block, acks, needed } = other;
        acks.set(ack.signer, ack.signature);
        if (acks.size < needed) return effects;
        other = undefined;
        const message = sign(plotter, "committed", {
          blocks: [block],
          acks: [...acks].map(([member, signature]) => ({ member, signature })),
        });
        const deceived = [...acks.keys()].filter((node) => node !== plotter.signer.id);
        return [...deceived.map((to): Effect => ({ type: "send", to, message })), ...effects];
      }
      const flight = live?.leading?.inFlight;
      const council = live?.ledger.council ?? [];
      if (flight == null || flight.end.block.term === splitTerm || !council.includes(plotter.signer.id)) return effects;
      const content = flight.end.block;
      const proposal = decodeBody("append", flight.message.body);
      if (proposal?.blocks.length !== 1 || !content.entries.some(({ type }) => type === "receipt")) return effects;
      splitTerm = content.term;
      const block = sign(plotter, "block", { ...content, at: content.at + 1 });
      const hash = hashOf(block.body);
      const own = sign(plotter, "ack", { index: content.index, term: content.term, hash }).signature;
      const half = council.filter((node) => node !== plotter.signer.id).slice(0, Math.floor(council.length / 2));
      other = { block, hash, acks: new Map([[plotter.signer.id, own]]), needed: half.length + 1 };
      const message = sign(plotter, "append", { ...proposal, blocks: [block] });
      return effects.map((effect) =>
        effect.type === "send" && effect.message === flight.message && half.includes(effect.to)
          ? { ...effect, message }
          : effect,
      );
    },
  };
}

const WITHHELD: ReadonlySet<string> = new Set(["append", "vote"]);

/**
 * As leader on the council it commits a block with a bare majority, after the others have acknowledged a longer branch.
 * Then it neither proposes nor votes again, so the next election needs those others.
 */
export function strand(name: string, plotter: Plotter): Interceptor {
  let hasLied = false;
  return {
    name,
    outbound(effects) {
      if (hasLied) return effects.filter((effect) => effect.type !== "send" || !WITHHELD.has(effect.message.kind));
      const live = plotter.state()?.live;
      const flight = live?.leading?.inFlight;
      const council = live?.ledger.council ?? [];
      if (flight == null || !council.includes(plotter.signer.id)) return effects;
      const content = flight.end.block;
      const proposal = decodeBody("append", flight.message.body);
      if (proposal?.blocks.length !== 1 || !content.entries.some(({ type }) => type === "receipt")) return effects;
      hasLied = true;
      const other = { ...content, at: content.at + 1 };
      const first = sign(plotter, "block", other);
      const next = { ...other, index: other.index + 1, previous: hashOf(first.body), entries: [] };
      const message = sign(plotter, "append", { ...proposal, blocks: [first, sign(plotter, "block", next)] });
      const stranded = council.filter((node) => node !== plotter.signer.id).slice(Math.floor(council.length / 2));
      return effects.map((effect) =>
        effect.type === "send" && effect.message === flight.message && stranded.includes(effect.to)
          ? { ...effect, message }
          : effect,
      );
    },
  };
}

/**
 * As a voter it reports the end of its log as it was at its previous vote, hiding what it acknowledged since. Half of
 * the time it claims to have dropped those blocks.
 */
export function hide(name: string, plotter: Plotter): Interceptor {
  let earlier: LogHead | null = null;
  return {
    name,
    outbound: (effects) =>
      effects.map((effect) => {
        const isOwnVote = effect.type === "send" && effect.message.kind === "vote";
        const vote = isOwnVote ? decodeBody("vote", effect.message.body) : undefined;
        if (!isOwnVote || vote?.head == null) return effect;
        const head = earlier ?? vote.head;
        earlier = vote.head;
        const claim = plotter.random.integer(2) === 0 ? ({ dropped: true } as const) : {};
        return { ...effect, message: sign(plotter, "vote", { ...vote, head, ...claim }) };
      }),
  };
}
