/** What a node asks an organizer's machine about practice, and how that machine answers. */
import { codec, hashOf, type NodeId } from "../../../protocol/model/index.ts";
import { fastVerifier } from "../../node/identity/index.ts";
import type { ClassRecord } from "../store/index.ts";
import type { Coach } from "./coach.ts";
import { attemptsOf, type Receipt } from "./work-store.ts";
import { isSigned, PLAIN_ID, signedWork } from "./work.ts";

export const OFFERED_MAX = 1_000;
/** Room for 10,000 problems and as many verdicts, or for a chunk of a problem. */
export const REPLY_BYTES_MAX = 4 * 1024 * 1024;

/** Only another of the organizer's machines names the person. A member's node can speak only for its owner. */
const person = codec.nullable(codec.text(64, PLAIN_ID));
const RECEIPTS = ["saved", "later", "full", "refused"] as const satisfies readonly Receipt[];

export const MESSAGES = {
  /** The reply is JSON. It is empty if its hash is the one that the node names. */
  catalog: { request: codec.nullable(codec.hash), reply: codec.bytes(REPLY_BYTES_MAX) },
  /** The reply has those of the submissions that the machine lacks. */
  offer: {
    request: codec.struct({ person, ids: codec.list(codec.hash, OFFERED_MAX) }),
    reply: codec.list(codec.hash, OFFERED_MAX),
  },
  work: { request: codec.struct({ person, work: signedWork }), reply: codec.oneOf(RECEIPTS) },
  chunk: {
    request: codec.struct({ problem: codec.text(64, PLAIN_ID), index: codec.integer(0, 2 ** 20) }),
    reply: codec.struct({
      version: codec.text(64, PLAIN_ID),
      fullScoreMicros: codec.nullable(codec.integer(0, Number.MAX_SAFE_INTEGER)),
      bytes: codec.bytes(REPLY_BYTES_MAX),
    }),
  },
};
export type Kind = keyof typeof MESSAGES;
export type RequestOf<K extends Kind> = codec.ShapeOf<(typeof MESSAGES)[K]["request"]>;
export type ReplyOf<K extends Kind> = codec.ShapeOf<(typeof MESSAGES)[K]["reply"]>;

export interface Caller {
  readonly root: string;
  readonly coach: Coach;
  readonly club: ClassRecord;
  readonly peer: NodeId;
  /** The member whose node it is. Undefined for another of the organizer's machines. */
  readonly member: string | undefined;
}

const HANDLERS: { readonly [K in Kind]: (caller: Caller, request: RequestOf<K>) => Promise<ReplyOf<K> | undefined> } = {
  catalog: async ({ coach, club, member }, known) => {
    if (member === undefined) return undefined;
    const bytes = new TextEncoder().encode(JSON.stringify(await coach.catalogFor(club, member)));
    return hashOf(bytes) === known ? new Uint8Array(0) : bytes;
  },
  offer: async ({ root, member }, request) => {
    const owner = member ?? request.person;
    if (owner === null) return undefined;
    const here = new Set(attemptsOf(root, owner).map(({ id }) => id));
    return await Promise.resolve(request.ids.filter((id) => !here.has(id)));
  },
  work: async ({ coach, club, peer, member }, request) => {
    const owner = member ?? request.person;
    const isOwn = member === undefined || request.work.signer === peer;
    if (owner === null || !isOwn || !isSigned(fastVerifier, request.work)) return "refused";
    return await coach.receive(club.id, owner, request.work);
  },
  chunk: async ({ coach, club, member }, { problem, index }) => {
    if (member === undefined) return undefined;
    const { version, fullScoreMicros, bundle = "" } = await coach.handOut(club.id, problem, "tests");
    return { version, fullScoreMicros, bytes: await coach.shelf.chunk(problem, bundle, index) };
  },
};

/** Undefined if the request is malformed, or not for this caller. @throws ApiError if a problem is not offered */
export async function answer(caller: Caller, kind: string, body: Uint8Array): Promise<Uint8Array | undefined> {
  if (!Object.hasOwn(MESSAGES, kind)) return undefined;
  const shapes = MESSAGES[kind as Kind] as Readonly<Record<"request" | "reply", codec.Shape<unknown>>>;
  const request = codec.decode(shapes.request, body, body.length);
  const reply = request === undefined ? undefined : await HANDLERS[kind as Kind](caller, request as never);
  return reply === undefined ? undefined : codec.encode(shapes.reply, reply);
}
