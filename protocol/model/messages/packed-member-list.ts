/**
 * The member list's encoding. From protocol 2 on it is packed: it has keys instead of ids, and stores shared fields
 * once (protocol.md §2).
 */
import {
  bytes,
  decode,
  encode,
  integer,
  list,
  literal,
  oneOf,
  optional,
  type ShapeOf,
  struct,
  text,
} from "../codec.ts";
import { type NodeId, nodeIdsOf, publicKeyOf } from "../ids.ts";
import { INSTANT_MAX, SAGES_MAX } from "./manifest.ts";
import { capabilities, DISPLAY_NAME, DISPLAY_NAME_CHARACTERS_MAX, ROLES } from "./registration.ts";
import {
  EPOCHS_MAX,
  ID_PREFIX_BYTES,
  reveal,
  MEMBER_LIST_BYTES_MAX,
  MEMBERS_MAX,
  type MemberList,
  type ListedMember,
  memberList,
  listedGuest,
} from "./member-list.ts";

const KEY_BYTES = 33;
const KINDS_MAX = 60_000;

/** The properties that members share. Most contests have only a few combinations. */
const memberKind = struct({ role: oneOf(ROLES), capabilities, region: text(32) });

const packedMemberList = struct({
  packed: literal(true),
  epoch: integer(0, EPOCHS_MAX),
  startsAt: integer(0, INSTANT_MAX),
  kinds: list(memberKind, KINDS_MAX),
  /** By member, in the order of their ids: key, kind (two bytes), name. */
  keys: bytes(MEMBERS_MAX * KEY_BYTES),
  kindOf: bytes(MEMBERS_MAX * 2),
  names: list(text(DISPLAY_NAME_CHARACTERS_MAX, DISPLAY_NAME), MEMBERS_MAX),
  /** One bit for each member. */
  absent: bytes(MEMBERS_MAX / 8),
  guests: optional(list(listedGuest, MEMBERS_MAX)),
  /** By member: its team's position among the guests, counted from 1, or 0. Omitted if no member has a team. */
  teamOf: optional(list(integer(0, MEMBERS_MAX), MEMBERS_MAX)),
  reveals: list(reveal, SAGES_MAX),
});
type Packed = ShapeOf<typeof packedMemberList>;

/** @param protocol the manifest's version; contests of version 1 keep their encoding */
export function encodeMemberList(value: MemberList, protocol: number | undefined): Uint8Array {
  return protocol === undefined ? encode(memberList, value) : encode(packedMemberList, pack(value));
}

/** Decodes either encoding. Returns undefined if it is malformed. */
export function decodeMemberList(encoded: Uint8Array): MemberList | undefined {
  // A map of nine to eleven fields; the plain one has five or six.
  const isPacked = ((encoded[0] ?? 0) & 0x1f) > 6;
  if (!isPacked) return decode(memberList, encoded, MEMBER_LIST_BYTES_MAX);
  const packed = decode(packedMemberList, encoded, MEMBER_LIST_BYTES_MAX);
  return packed && unpack(packed);
}

function kindName({
  role,
  capabilities: able,
  region,
}: { readonly role: string } & Pick<ListedMember, "capabilities" | "region">): string {
  return `${role}/${able.judgeProfile}/${able.slots}/${able.languages.join()}/${region}`;
}

function pack({ members, absent, ...others }: MemberList): Packed {
  const kinds = new Map<string, { readonly index: number; readonly kind: Packed["kinds"][number] }>();
  const keys = new Uint8Array(members.length * KEY_BYTES);
  const kindOf = new Uint8Array(members.length * 2);
  const away = new Uint8Array(Math.ceil(members.length / 8));
  const isAway = new Set(absent);
  for (const [index, member] of members.entries()) {
    const { id, role, capabilities: able, region } = member;
    const name = kindName(member);
    const kind = kinds.get(name) ?? { index: kinds.size, kind: { role, capabilities: able, region } };
    kinds.set(name, kind);
    keys.set(publicKeyOf(id), index * KEY_BYTES);
    kindOf[index * 2] = kind.index >> 8;
    kindOf[index * 2 + 1] = kind.index & 255;
    if (isAway.has(id)) away[index >> 3] = (away[index >> 3] as number) | (1 << (index & 7));
  }
  const positions = new Map(others.guests?.map(({ id }, index) => [id, index + 1]));
  const teamOf = members.map(({ team }) => (team === undefined ? 0 : (positions.get(team) ?? 0)));
  return {
    packed: true,
    ...others,
    ...(teamOf.some((position) => position > 0) ? { teamOf } : {}),
    kinds: [...kinds.values()].map(({ kind }) => kind),
    keys,
    kindOf,
    names: members.map(({ displayName }) => displayName),
    absent: away,
  };
}

function unpack({
  packed: _packed,
  kinds,
  keys,
  kindOf,
  names,
  absent,
  teamOf,
  ...others
}: Packed): MemberList | undefined {
  const count = names.length;
  if (keys.length !== count * KEY_BYTES || kindOf.length !== count * 2 || absent.length !== Math.ceil(count / 8))
    return undefined;
  const ids = nodeIdsOf(keys);
  if (ids === undefined) return undefined;
  const members: ListedMember[] = [];
  const away: NodeId[] = [];
  for (const [index, id] of ids.entries()) {
    const kind = kinds[((kindOf[index * 2] as number) << 8) | (kindOf[index * 2 + 1] as number)];
    if (kind === undefined) return undefined;
    const { role, capabilities: able, region } = kind;
    const member = { id, displayName: names[index] as string, role, capabilities: able, region };
    const position = teamOf?.[index] ?? 0;
    const team = position === 0 ? undefined : others.guests?.[position - 1]?.id;
    if (position > 0 && team === undefined) return undefined;
    members.push(team === undefined ? member : { ...member, team });
    if (((absent[index >> 3] as number) & (1 << (index & 7))) !== 0) away.push(id);
  }
  return { ...others, members, absent: away };
}

/** Eight bytes of the member's key, which are enough to distinguish a contest's members. */
export function markOf(id: NodeId): string {
  return String.fromCharCode(...publicKeyOf(id).subarray(1, 1 + ID_PREFIX_BYTES));
}

/** Packs the marks of many ids into one byte string, and unpacks them. */
export const heardMarks = {
  encode(ids: readonly NodeId[]): Uint8Array {
    const marks = new Uint8Array(ids.length * ID_PREFIX_BYTES);
    for (const [index, id] of ids.entries())
      marks.set(publicKeyOf(id).subarray(1, 1 + ID_PREFIX_BYTES), index * ID_PREFIX_BYTES);
    return marks;
  },
  decode(marks: Uint8Array): ReadonlySet<string> {
    const found = new Set<string>();
    for (let from = 0; from < marks.length; from += ID_PREFIX_BYTES) {
      found.add(String.fromCharCode(...marks.subarray(from, from + ID_PREFIX_BYTES)));
    }
    return found;
  },
};

/** Tracks the space that admitted nodes take in a packed member list, so that a sage admits no more than fit. */
export class MemberListSpace {
  readonly #kinds = new Set<string>();
  #bytes = 0;

  add(node: Pick<ListedMember, "displayName" | "capabilities" | "region"> & { readonly role: string }): void {
    const kind = kindName(node);
    if (!this.#kinds.has(kind)) this.#bytes += KIND_BYTES;
    this.#kinds.add(kind);
    this.#bytes +=
      (node.role === "guest" ? GUEST_BYTES : MEMBER_BYTES) + new TextEncoder().encode(node.displayName).length;
  }

  get isFull(): boolean {
    return this.#kinds.size >= KINDS_MAX || this.#bytes >= MEMBER_LIST_BYTES_MAX - SPARE_BYTES;
  }
}

/** A member's key, its kind, its team, and the header of its name. */
const MEMBER_BYTES = 43;
/** A guest's id is stored in full, with the names of its fields. */
const GUEST_BYTES = 74;
const KIND_BYTES = 600;
/** Reveals, votes, and a last member with a long name. */
const SPARE_BYTES = 64 * 1024;
