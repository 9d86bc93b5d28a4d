/**
 * Encodes and decodes a contest as DNS-SD records (RFC 6763) in mDNS messages (RFC 6762). Messages come from strangers,
 * so their size is checked before parsing, and malformed ones are ignored.
 */
import { type Answer, AUTHORITATIVE_ANSWER, decode, encode, type Packet, type Question } from "dns-packet";
import { type ContestId, type NodeId, parseHash } from "../../../protocol/model/index.ts";
import { formatInvite, parseInvite } from "../config/index.ts";
import { unlessMalformed } from "../../../protocol/model/decoding.ts";

export const MDNS_PORT = 5353;

export interface AdvertisedContest {
  readonly contest: ContestId;
  readonly name: string;
  readonly sage: NodeId;
  /** The IPv4 address of the interface that received the query. */
  readonly address: string;
  readonly port: number;
  /** Whether everybody may register. Only then is the invite advertised. */
  readonly isOpen: boolean;
  /** The contest's protocol version, or 1 if absent. */
  readonly protocol?: number;
}

export interface NearbyContest {
  readonly contest: string;
  readonly name: string;
  readonly invite: string | null;
}

export interface Reply {
  readonly message: Uint8Array;
  /** True to multicast the reply, and false to send it only to the requester. */
  readonly toAll: boolean;
}

const SERVICE = "_dikast._tcp.local";
/** Asked by programs that list every kind of service. */
const SERVICES = "_services._dns-sd._udp.local";
/** One Ethernet frame, which is enough for queries and our replies. */
const MESSAGE_BYTES_MAX = 1_500;
const HEADER_BYTES = 12;
const RECORDS_MAX = 64;
/** A sage advertises one contest, so a message with many is forged. */
const CONTESTS_MAX = 4;
const NAME_CHARACTERS_MAX = 200;
/** A TXT string has at most 255 bytes, including `name=`. */
const NAME_BYTES_MAX = 240;
/** Joiners are allowed, because emoji and some scripts need them. */
const STEERING = /[\s\p{Cc}\p{Cs}\p{Co}\p{Cn}\u200e\u200f\u202a-\u202e\u2066-\u2069]+/gu;
const TTL_SECONDS = 120;
/** For one-shot queriers that keep no cache (RFC 6762, 6.7). */
const TTL_SECONDS_ONCE = 10;

export function questionFor(id: number): Uint8Array {
  return encode({ type: "query", id, questions: [{ type: "PTR", name: SERVICE }] });
}

/** A sage's reply to a message; undefined if there is none. */
export function answerTo(message: Uint8Array, fromPort: number, told: AdvertisedContest): Reply | undefined {
  const asked = decoded(message);
  if (asked?.type !== "query") return undefined;
  const once = fromPort !== MDNS_PORT;
  const records = recordsOf(told, once);
  const questions = asked.questions ?? [];
  const answers = new Set(questions.flatMap((question) => records.filter((record) => isAskedFor(record, question))));
  for (const record of answers) if (asked.answers?.some((known) => isStillKnown(known, record))) answers.delete(record);
  if (answers.size === 0) return undefined;
  const additionals = records.filter((record) => !answers.has(record) && record.name !== SERVICES);
  const reply: Packet = {
    type: "response",
    flags: AUTHORITATIVE_ANSWER,
    answers: [...answers],
    additionals,
    ...(once
      ? {
          id: asked.id ?? 0,
          questions: questions
            .filter((question) => isOurs(records, question))
            .map(({ name, type }) => ({ name, type })),
        }
      : {}),
  };
  return { message: encode(reply), toAll: !once };
}

/**
 * A client lists the answers that it has cached. One with less than half of its TTL left is repeated (RFC 6762 §7.1).
 */
function isStillKnown(known: Answer, record: Answer): boolean {
  return (
    known.type === "PTR" && record.type === "PTR" && known.data === record.data && (known.ttl ?? 0) >= TTL_SECONDS / 2
  );
}

/** The contests in an answer to the query `id`. */
export function contestsIn(message: Uint8Array, id: number): readonly NearbyContest[] {
  const told = decoded(message);
  if (told?.type !== "response" || told.id !== id) return [];
  const found: NearbyContest[] = [];
  for (const record of [...(told.answers ?? []), ...(told.additionals ?? [])]) {
    if (record.type !== "TXT" || !record.name.toLowerCase().endsWith(`.${SERVICE}`)) continue;
    const contest = contestOf(Array.isArray(record.data) ? record.data : [record.data]);
    if (contest !== undefined && found.length < CONTESTS_MAX) found.push(contest);
  }
  return found;
}

function contestOf(strings: readonly (string | Uint8Array)[]): NearbyContest | undefined {
  const said = new Map<string, string>();
  for (const each of strings) {
    const text = typeof each === "string" ? each : new TextDecoder().decode(each);
    const at = text.indexOf("=");
    if (at > 0 && !said.has(text.slice(0, at))) said.set(text.slice(0, at), text.slice(at + 1));
  }
  const contest = parseHash(said.get("contest") ?? "");
  const name = plain(said.get("name") ?? "");
  const text = said.get("invite");
  if (contest === undefined || name === "") return undefined;
  if (text === undefined) return { contest, name, invite: null };
  const invite = parseInvite(text);
  if (typeof invite === "string" || invite.contest !== contest || invite.token !== null) return undefined;
  // The invite is formatted again, so that no other text from the sender is passed on.
  return { contest, name, invite: formatInvite(invite) };
}

function recordsOf(
  { contest, name, sage, address, port, isOpen, protocol = 1 }: AdvertisedContest,
  once: boolean,
): readonly Answer[] {
  const ttl = once ? TTL_SECONDS_ONCE : TTL_SECONDS;
  const own = { ttl, flush: !once };
  const label = `dikast-${(contest as string).slice(0, 8)}-${sage.slice(-8)}`;
  const instance = `${label}.${SERVICE}`;
  const host = `${label}.local`;
  const invite = formatInvite({
    contest,
    sages: [{ id: sage, addresses: [`/ip4/${address}/tcp/${port}`] }],
    token: null,
    protocol,
  });
  const data = ["txtvers=1", `contest=${contest}`, `name=${cut(name)}`, ...(isOpen ? [`invite=${invite}`] : [])];
  return [
    { type: "PTR", name: SERVICES, ttl, data: SERVICE },
    { type: "PTR", name: SERVICE, ttl, data: instance },
    { type: "SRV", name: instance, ...own, data: { port, target: host, priority: 0, weight: 0 } },
    { type: "TXT", name: instance, ...own, data },
    { type: "A", name: host, ...own, data: address },
  ];
}

function isAskedFor(record: Answer, { name, type }: Question): boolean {
  // Types that the library does not know come as `UNKNOWN_…`.
  return record.name.toLowerCase() === name.toLowerCase() && [record.type, "ANY"].includes(type);
}

function isOurs(records: readonly Answer[], question: Question): boolean {
  return records.some((record) => isAskedFor(record, question));
}

/** Returns undefined if it is too large, malformed, or not about contests. */
function decoded(message: Uint8Array): Packet | undefined {
  if (message.length < HEADER_BYTES || message.length > MESSAGE_BYTES_MAX) return undefined;
  const bytes = Buffer.from(message.buffer, message.byteOffset, message.length);
  const records = [4, 6, 8, 10].reduce((sum, at) => sum + bytes.readUInt16BE(at), 0);
  if (records > RECORDS_MAX || !/dikast|_services/i.test(bytes.toString("latin1"))) return undefined;
  return unlessMalformed(() => decode(bytes));
}

/** Returns one line without control or formatting characters. */
function plain(name: string): string {
  const text = name.slice(0, NAME_CHARACTERS_MAX).replaceAll(STEERING, " ").trim();
  return /[\p{L}\p{N}\p{P}\p{S}]/u.test(text) ? text : "";
}

function cut(name: string): string {
  let text = "";
  let bytes = 0;
  for (const character of plain(name)) {
    bytes += Buffer.byteLength(character);
    if (bytes > NAME_BYTES_MAX) break;
    text += character;
  }
  return text;
}
