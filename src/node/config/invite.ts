/**
 * Invites: `dikast://join/<contest id>/v5/token/<token>/sage/<node id>/<multiaddr>…/sage/…/check/<checksum>`. An invite
 * is short enough to mail; everything else comes from the sage, signed. It needs no quotes in any shell. The checksum
 * catches a typing error before anything is requested or stored.
 *
 * Without `join/`, the id is one character too long for a host name, and Qt rejects the link. Older contests keep that
 * form all the same, because their nodes may know no other. The checksum ignores `join/`, so both forms are equivalent.
 *
 * The oldest form `dikast://<contest id>?v=1&sage=<multiaddr>/p2p/<node id>&token=…` is read as well.
 */
import {
  type ContestId,
  hashOf,
  type NodeId,
  parseHash,
  parseNodeId,
  PROTOCOL,
} from "../../../protocol/model/index.ts";
import { ADDRESS_CHARACTERS_MAX } from "../network/limits.ts";
import { expectError } from "../../../system/errors/index.ts";

export interface Invite {
  readonly contest: ContestId;
  readonly sages: readonly { readonly id: NodeId; readonly addresses: readonly string[] }[];
  readonly token: string | null;
  /**
   * The protocol version that its sage ran, or 1 if absent. Older nodes report that they do not support it.
   */
  readonly protocol?: number;
}

const PROTOCOLS: ReadonlySet<string> = new Set(Array.from({ length: PROTOCOL }, (_, index) => String(index + 1)));
const INVITE_CHARACTERS_MAX = 4_000;
/** Allows for the text that people put around an invite. */
const TEXT_CHARACTERS_MAX = 4 * INVITE_CHARACTERS_MAX;
const SAGE_ADDRESSES_MAX = 32;
const CHECK_DIGITS = 6;
/** The protocols that start an address. Each is followed by its value. */
const HOSTS: ReadonlySet<string> = new Set(["ip4", "ip6", "dns", "dns4", "dns6", "dnsaddr"]);

export function formatInvite({ contest, sages, token, protocol = 1 }: Invite): string {
  const parts = [contest as string, `v${protocol}`];
  if (token !== null) parts.push("token", escaped(token));
  let room = SAGE_ADDRESSES_MAX;
  for (const { id, addresses } of sages) {
    const told = addresses.slice(0, room);
    room -= told.length;
    if (told.length > 0) parts.push("sage", id, ...told.map((address) => address.replace(/^\//, "")));
  }
  const text = parts.join("/");
  return `dikast://join/${text}/check/${checkOf(`dikast://${text}`)}`;
}

/** Percent-encodes anything that a token does not normally contain. */
function escaped(token: string): string {
  return [...new TextEncoder().encode(token)]
    .map((byte) =>
      /[\w.-]/.test(String.fromCharCode(byte)) ? String.fromCharCode(byte) : `%${byte.toString(16).padStart(2, "0")}`,
    )
    .join("");
}

function checkOf(text: string): string {
  return hashOf(new TextEncoder().encode(text)).slice(0, CHECK_DIGITS);
}

/** Returns the invite, or a message that says what is wrong with it. */
export function parseInvite(text: string): Invite | string {
  const found = text.length > TEXT_CHARACTERS_MAX ? undefined : /dikast:\/\/[^]*$/i.exec(text)?.[0];
  if (found === undefined)
    return text.length > TEXT_CHARACTERS_MAX
      ? "it is too long"
      : "it does not begin with dikast:// and the contest's id";
  // Mail programs and terminals break long lines, and people put quotes, brackets and full stops around what they send.
  const [first = ""] = found.split(/[\s"'<>“”‘’]/u);
  const whole = found.replaceAll(/[\s\u00ad\u200b-\u200d\u2060\ufeff]/gu, "");
  const faults: string[] = [];
  for (const each of [first, whole]) {
    const invite = parseClean(each.replace(/^dikast:\/\/join\//i, "dikast://").replace(/[^\p{L}\p{N}]+$/u, ""));
    if (typeof invite !== "string") return invite;
    faults.push(invite);
  }
  return faults[0] ?? "";
}

function parseClean(text: string): Invite | string {
  if (text.length > INVITE_CHARACTERS_MAX) return "it is too long";
  const [, id = "", mark, rest = ""] = /^dikast:\/\/([^?/]+)\/?([?/]?)(.*)$/i.exec(text) ?? [];
  const contest = parseHash(id.toLowerCase());
  if (contest === undefined) return "the contest's id is not 64 hex digits";
  const invite = mark === "?" ? parseQuery(rest) : parsePath(text, rest === "" ? "" : rest);
  if (typeof invite === "string") return invite;
  if (invite.sages.size === 0) return "it names no sage";
  if (invite.sages.size > SAGE_ADDRESSES_MAX) return "it names too many sages";
  const sages = [...invite.sages].map(([sage, addresses]) => ({ id: sage, addresses }));
  return {
    contest: contest as ContestId,
    sages,
    token: invite.token,
    ...(invite.protocol === 1 ? {} : { protocol: invite.protocol }),
  };
}

interface Parts {
  readonly sages: ReadonlyMap<NodeId, readonly string[]>;
  readonly token: string | null;
  readonly protocol: number;
}

function parsePath(text: string, rest: string): Parts | string {
  const version = /^v(\d{1,9})(?:\/|$)/.exec(rest)?.[1] ?? "1";
  if (!PROTOCOLS.has(version)) return otherVersion(version);
  const [, checked = "", check] = /^(.*)\/check\/([0-9a-f]+)$/i.exec(text) ?? [];
  if (check === undefined) return "its end is missing";
  if (check.toLowerCase() !== checkOf(checked.replace(/^dikast/i, "dikast")))
    return "one of its characters is wrong or missing";
  const sages = new Map<NodeId, string[]>();
  let token: string | null = null;
  const words = rest.split("/");
  for (let at = 1; at < words.length; ) {
    const [word, value = ""] = [words[at], words[at + 1]];
    at += 2;
    if (word === "token") [, token] = split(`token=${value}`);
    if (word !== "sage") continue;
    const id = parseNodeId(value);
    const addresses: string[] = [];
    while (HOSTS.has(words[at] ?? "")) {
      const from = at;
      at += 2;
      while (at < words.length && !HOSTS.has(words[at] ?? "") && words[at] !== "sage" && words[at] !== "check")
        at += words[at] === "http-path" ? 2 : 1;
      addresses.push(`/${words.slice(from, at).join("/")}`);
    }
    if (id === undefined || addresses.length === 0 || addresses.some((each) => each.length > ADDRESS_CHARACTERS_MAX))
      return `"${value}" is not a sage with an address`;
    sages.set(id, [...(sages.get(id) ?? []), ...addresses]);
  }
  return { sages, token, protocol: Number(version) };
}

function parseQuery(query: string): Parts | string {
  const sages = new Map<NodeId, string[]>();
  let token: string | null = null;
  for (const part of query.split("&")) {
    const [key, value] = split(part);
    if (key === "v" && value !== "1") return otherVersion(value);
    if (key === "token") token = value;
    if (key !== "sage") continue;
    const sage = /^(\/.+)\/p2p\/([^/]+)$/.exec(value);
    const id = parseNodeId(sage?.[2] ?? "");
    if (sage === null || id === undefined || value.length > ADDRESS_CHARACTERS_MAX)
      return `"${value}" is not a sage's address`;
    sages.set(id, [...(sages.get(id) ?? []), sage[1] as string]);
  }
  return { sages, token, protocol: 1 };
}

function otherVersion(version: string): string {
  return `this invite is for version ${version.slice(0, 20)} of the protocol, but this dikast supports ${PROTOCOL}; install the version that the organizer uses`;
}

function split(part: string): [string, string] {
  const at = part.indexOf("=");
  const value = part.slice(at + 1);
  try {
    return [part.slice(0, Math.max(0, at)), decodeURIComponent(value)];
  } catch (error) {
    expectError(error, "URIError");
    return ["", value];
  }
}
