/**
 * `/dikast/sage/1`: one request and one answer per stream. Noise authenticates the client, and only holders of a seat
 * get secrets.
 */
import {
  AUTHORITIES_MAX,
  codec,
  type ContestId,
  type Hash,
  type NodeId,
  PROBLEMS_MAX,
  SHORT_NAME,
  type SignedMessage,
  signedMessage,
} from "../../../protocol/model/index.ts";
import type { Libp2pHost } from "../network/host.ts";
import { bestConnection } from "../network/paths.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";

export const SAGE_PROTOCOL = "/dikast/sage/1";
const TIMEOUT_MS = 5_000;
/** The longest list of hashes alone takes over 2 KiB. */
const QUESTION_BYTES_MAX = 4_096;
const ANSWER_BYTES_MAX = 1024 * 1024;
/** A person makes only a few decisions in the seconds that they take to spread. */
export const PROGRESS_FACTS_MAX = 32;
/** An organizer has only a few contests that are not final. */
export const ROUNDS_ASKED_MAX = 32;

const roundTags = codec.list(codec.hash, ROUNDS_ASKED_MAX);

const progress = codec.struct({
  /** The last committed block, or null before the first. */
  head: codec.nullable(codec.struct({ index: codec.integer(0, Number.MAX_SAFE_INTEGER), hash: codec.hash })),
  /** Until there is a block: the latest decisions and questions. */
  facts: codec.list(codec.hash, PROGRESS_FACTS_MAX),
  /** Whether a person's request, or the work of a dropped branch, still waits here for the log. */
  hasUnlogged: codec.boolean,
});
/** How far a machine's copy of the contest has got. */
export type Progress = codec.ShapeOf<typeof progress>;

export interface OtherMachine {
  readonly id: NodeId;
  readonly progress: Progress;
}

const question = codec.struct({
  contest: codec.hash,
  ask: codec.oneOf(["credentials", "give-back", "status", "condition", "name", "progress", "final-rounds"]),
  /** With `status`: the client's own. */
  progress: codec.optional(progress),
  /** With `final-rounds`: the client's other contests that are not final there. */
  rounds: codec.optional(roundTags),
});
type Question = codec.ShapeOf<typeof question>;

const credentials = codec.struct({
  manifest: signedMessage,
  /** The transfers of seats so far. */
  chain: codec.list(signedMessage, AUTHORITIES_MAX),
  keys: codec.list(codec.struct({ problem: codec.text(60, SHORT_NAME), key: codec.bytes(32, 32) }), PROBLEMS_MAX),
  token: codec.nullable(codec.text(200)),
  /** The secret of the seat's hash chain; null if the client has its own. */
  secret: codec.nullable(codec.struct({ seat: codec.nodeId, bytes: codec.bytes(32, 32) })),
});
export type Credentials = codec.ShapeOf<typeof credentials>;

const status = codec.struct({
  /** Whether it acts as a sage and has all of a sage's data. */
  serves: codec.boolean,
  registered: codec.integer(0, 10_000_000),
});
export type SageStatus = codec.ShapeOf<typeof status>;

const condition = codec.struct({
  disk: codec.oneOf(["roomy", "low", "nearly-full"]),
  /** True if there is too little free memory to judge well. */
  isShortOfMemory: codec.boolean,
  /** Whether others can dial it, or null if no sage has tried yet. */
  reach: codec.nullable(codec.oneOf(["direct", "relayed", "none"])),
});
/** A machine's report to the organizers. */
export type MachineCondition = codec.ShapeOf<typeof condition>;

/** The data from which a node answers. */
export interface SageSource {
  /** Null unless the client holds a seat and this node has the secrets. */
  credentialsFor(client: NodeId): Credentials | null;
  /** Signs the client's seat back to it, if this node holds the seat. Returns all transfers so far, or null. */
  giveBackTo(client: NodeId): Promise<readonly SignedMessage[] | null>;
  status(other?: OtherMachine): Promise<SageStatus>;
  /** Null unless the client speaks for the contest. */
  progressFor(client: NodeId): Progress | null;
  /** Those of the client's other contests that are final here. Null unless it speaks for this one. */
  finalRoundsFor(client: NodeId, rounds: readonly Hash[]): readonly Hash[] | null;
  /** Null unless the client speaks for the contest. */
  conditionFor(client: NodeId): MachineCondition | null;
  /** Empty unless this is an organizer's machine that has been given a name. */
  publicName(): string;
}

const PROTOCOL = { name: SAGE_PROTOCOL, request: question, requestBytesMax: QUESTION_BYTES_MAX, timeoutMs: TIMEOUT_MS };
const nameAnswer = codec.text(240);
const chainAnswer = codec.list(signedMessage, AUTHORITIES_MAX);

export async function serveSages(host: Libp2pHost, contest: ContestId, source: SageSource): Promise<void> {
  await serveRequests(host, PROTOCOL, async (request, client) =>
    request.contest === contest ? await answerTo(request, client, source) : undefined,
  );
}

async function answerTo(asked: Question, client: NodeId, source: SageSource): Promise<Uint8Array | undefined> {
  const { ask } = asked;
  if (ask === "status")
    return codec.encode(status, await source.status(asked.progress && { id: client, progress: asked.progress }));
  if (ask === "progress") {
    const own = source.progressFor(client);
    return own === null ? undefined : codec.encode(progress, own);
  }
  if (ask === "final-rounds") {
    const final = source.finalRoundsFor(client, asked.rounds ?? []);
    return final === null ? undefined : codec.encode(roundTags, final);
  }
  if (ask === "name") return codec.encode(nameAnswer, source.publicName());
  if (ask === "give-back") {
    const chain = await source.giveBackTo(client);
    return chain === null ? undefined : codec.encode(chainAnswer, chain);
  }
  if (ask === "condition") {
    const told = source.conditionFor(client);
    return told === null ? undefined : codec.encode(condition, told);
  }
  const found = source.credentialsFor(client);
  return found === null ? undefined : codec.encode(credentials, found);
}

/** Undefined when the peer is not connected, or has nothing for this node. */
export async function askForCredentials(
  host: Libp2pHost,
  contest: ContestId,
  sage: NodeId,
): Promise<Credentials | undefined> {
  return await ask(host, contest, sage, "credentials", credentials);
}

export async function askToGiveBack(
  host: Libp2pHost,
  contest: ContestId,
  holder: NodeId,
): Promise<readonly SignedMessage[] | undefined> {
  return await ask(host, contest, holder, "give-back", chainAnswer);
}

export async function askForStatus(
  host: Libp2pHost,
  contest: ContestId,
  sage: NodeId,
  own?: Progress,
): Promise<SageStatus | undefined> {
  return await ask(host, contest, sage, "status", status, own && { progress: own });
}

export async function askForProgress(
  host: Libp2pHost,
  contest: ContestId,
  sage: NodeId,
): Promise<Progress | undefined> {
  return await ask(host, contest, sage, "progress", progress);
}

export async function askForFinalRounds(
  host: Libp2pHost,
  contest: ContestId,
  sage: NodeId,
  rounds: readonly Hash[],
): Promise<readonly Hash[] | undefined> {
  return await ask(host, contest, sage, "final-rounds", roundTags, { rounds });
}

export async function askForName(host: Libp2pHost, contest: ContestId, sage: NodeId): Promise<string | undefined> {
  return await ask(host, contest, sage, "name", nameAnswer);
}

export async function askForCondition(
  host: Libp2pHost,
  contest: ContestId,
  peer: NodeId,
): Promise<MachineCondition | undefined> {
  return await ask(host, contest, peer, "condition", condition);
}

async function ask<T>(
  host: Libp2pHost,
  contest: ContestId,
  peer: NodeId,
  what: Question["ask"],
  shape: codec.Shape<T>,
  details?: Pick<Question, "progress" | "rounds">,
): Promise<T | undefined> {
  const connection = bestConnection(host, peer);
  if (connection === undefined) return undefined;
  return await sendRequest(
    (...args) => connection.newStream(...args),
    PROTOCOL,
    { contest, ask: what, ...details },
    { shape, bytesMax: ANSWER_BYTES_MAX },
  );
}
