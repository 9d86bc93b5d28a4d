/**
 * A round whose problems are not settled has no manifest, and so no id or invite. Its organizer signs an announcement
 * instead, and later signs which contest has taken its place.
 */
import * as v from "valibot";
import {
  decode,
  encode,
  hash,
  integer,
  nullable,
  oneOf,
  type ShapeOf,
  struct,
  text,
} from "../../../protocol/model/codec.ts";
import { hashOf } from "../../../protocol/model/hashing.ts";
import type { ContestId, Hash, NodeId } from "../../../protocol/model/index.ts";
import { DURATION_MS_MAX, INSTANT_MAX } from "../../../protocol/model/messages/manifest.ts";
import { type Signer, signMessage, type Verifier, verifyMessage } from "../../../protocol/model/signing.ts";
import { stateFile } from "../../../system/files/index.ts";
import {
  DESCRIPTION_CHARACTERS_MAX,
  DETAILS_BYTES_MAX,
  NAME_CHARACTERS_MAX,
  ORGANIZER_CHARACTERS_MAX,
} from "./details.ts";
import { base64, messageIn } from "./fields.ts";

const ANNOUNCEMENT_KIND = "directory-announcement";
const OPENING_KIND = "directory-opening";

const announcement = struct({
  nonce: hash,
  /** When it was signed. A forum keeps the latest. */
  at: integer(0, INSTANT_MAX),
  name: text(NAME_CHARACTERS_MAX),
  startsAt: nullable(integer(0, INSTANT_MAX)),
  durationMs: integer(0, DURATION_MS_MAX),
  /** Null if the problems will decide. */
  rules: nullable(oneOf(["icpc", "ioi"])),
  description: text(DESCRIPTION_CHARACTERS_MAX),
  organizer: text(ORGANIZER_CHARACTERS_MAX),
});

export interface AnnouncementEntry {
  /** The signed message, in base64. */
  readonly announcement: string;
}

export interface Announcement extends ShapeOf<typeof announcement> {
  readonly id: string;
  readonly creator: NodeId;
  readonly entry: AnnouncementEntry;
}

/** In the organizer's data directory: the announced rounds that it has not created yet, by their folders. */
export const ANNOUNCED_FILE = stateFile(
  "announced.json",
  v.record(v.string(), v.object(v.entriesFromList(["nonce", "url", "description", "organizer"], v.string()))),
);

/** It depends on the key, so no one can change or open another organizer's announcement. */
function idOf(creator: NodeId, nonce: Hash): ContestId {
  return hashOf(new TextEncoder().encode(`${ANNOUNCEMENT_KIND} ${creator} ${nonce}`)) as ContestId;
}

export function signAnnouncement(signer: Signer, body: ShapeOf<typeof announcement>): AnnouncementEntry {
  const message = signMessage(signer, idOf(signer.id, body.nonce), ANNOUNCEMENT_KIND, encode(announcement, body));
  return { announcement: base64(message) };
}

export function isAnnouncement(entry: unknown): entry is { readonly announcement: unknown } {
  return typeof entry === "object" && entry !== null && "announcement" in entry;
}

/** Returns the announcement, or the reason why it is invalid. */
export function openAnnouncement(verifier: Verifier, entry: unknown): Announcement | string {
  const message = isAnnouncement(entry) ? messageIn(entry.announcement) : undefined;
  const body = message?.kind === ANNOUNCEMENT_KIND ? decode(announcement, message.body, DETAILS_BYTES_MAX) : undefined;
  if (message === undefined || body === undefined) return "the announcement is damaged";
  const id = idOf(message.signer, body.nonce);
  if (!verifyMessage(verifier, id, message)) return "its signature is invalid";
  return { ...body, id, creator: message.signer, entry: { announcement: base64(message) } };
}

export function signOpening(signer: Signer, contest: ContestId, nonce: Hash): string {
  return base64(signMessage(signer, contest, OPENING_KIND, encode(hash, nonce)));
}

export function nonceOfOpening(opening: unknown): Hash | undefined {
  const message = messageIn(opening);
  return message?.kind === OPENING_KIND ? decode(hash, message.body, DETAILS_BYTES_MAX) : undefined;
}

/**
 * The entries that share this id are one round, whose problems were changed before the start. A round that was never
 * announced uses the id of its first contest as the nonce.
 */
export function roundIdOf(creator: NodeId, contest: string, announcedAs: string | undefined): string {
  return announcedAs ?? idOf(creator, contest as Hash);
}

/** The id of the announcement whose place the contest takes. Undefined unless its creator has signed that. */
export function announcementOpenedBy(
  verifier: Verifier,
  contest: ContestId,
  creator: NodeId,
  opening: unknown,
): string | undefined {
  const message = messageIn(opening);
  if (message?.kind !== OPENING_KIND || message.signer !== creator) return undefined;
  const nonce = decode(hash, message.body, DETAILS_BYTES_MAX);
  return nonce !== undefined && verifyMessage(verifier, contest, message) ? idOf(creator, nonce) : undefined;
}
