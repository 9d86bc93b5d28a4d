/**
 * One entry of a directory. The contest id is the hash of the manifest, so the id vouches for the name, the rules and
 * the organizers' keys. One of those keys signs what the manifest does not contain: the invite and the start time.
 */
import { decode, encode, integer, nullable, struct, text } from "../../../protocol/model/codec.ts";
import type { ContestId } from "../../../protocol/model/ids.ts";
import { contestIdOf, INSTANT_MAX, type Manifest, openManifest } from "../../../protocol/model/messages/manifest.ts";
import {
  decodeMessage,
  encodeMessage,
  type SignedMessage,
  type Signer,
  signMessage,
  type Verifier,
  verifyMessage,
} from "../../../protocol/model/signing.ts";
import { parseInvite } from "../config/index.ts";

const LISTING_KIND = "directory-entry";
const LISTING_BYTES_MAX = 32 * 1024;
/** Base64 of the largest manifest, with room for its signature. */
const FIELD_CHARACTERS_MAX = 400 * 1024;
/** People paste the invite into a shell, so a stranger's entry must not contain anything that a shell interprets. */
const INVITE = /^dikast:\/\/[\w:/.%-]+$/;
const listing = struct({ invite: text(4_000, INVITE), startsAt: nullable(integer(0, INSTANT_MAX)) });

export interface ListedContest {
  readonly contest: string;
  readonly name: string;
  /** In ISO 8601. Null if the organizer starts the contest manually. */
  readonly start: string | null;
  readonly durationMs: number;
  readonly rules: Manifest["rules"]["type"];
  readonly invite: string;
}

/** The readable fields repeat what is signed, for web pages that show the file. A reader checks that they agree. */
export interface DirectoryEntry extends ListedContest {
  /** The signed manifest, in base64. */
  readonly manifest: string;
  /** The signed invite and start time, in base64. */
  readonly signature: string;
}

interface EntrySource {
  readonly manifest: SignedMessage;
  readonly invite: string;
  readonly startsAt: number | null;
}

/** Returns the reason if readers would reject the entry, for example because the key is not an organizer's. */
export function signEntry(signer: Signer, verifier: Verifier, source: EntrySource): DirectoryEntry | string {
  const { manifest, invite, startsAt } = source;
  const contest = contestIdOf(manifest);
  const signature = signMessage(signer, contest, LISTING_KIND, encode(listing, { invite, startsAt }));
  const listed = open(verifier, contest, manifest, signature);
  return typeof listed === "string" ? listed : { ...listed, manifest: base64(manifest), signature: base64(signature) };
}

/** Returns the contest, or the reason why the entry is invalid. */
export function verifyEntry(verifier: Verifier, entry: unknown): ListedContest | string {
  const fields: Readonly<Record<string, unknown>> = { ...(typeof entry === "object" ? entry : null) };
  const [manifest, signature] = [messageIn(fields["manifest"]), messageIn(fields["signature"])];
  if (manifest === undefined || signature === undefined) return "its manifest or signature is missing or damaged";
  const contest = contestIdOf(manifest);
  if (fields["contest"] !== contest) return "its manifest does not match its contest id";
  const listed = open(verifier, contest, manifest, signature);
  if (typeof listed === "string") return listed;
  const changed = Object.entries(listed).find(([key, value]) => fields[key] !== value);
  return changed === undefined ? listed : `its "${changed[0]}" differs from what the organizer signed`;
}

function open(
  verifier: Verifier,
  contest: ContestId,
  manifestMessage: SignedMessage,
  signature: SignedMessage,
): ListedContest | string {
  const manifest = openManifest(verifier, contest, manifestMessage);
  if (manifest === undefined) return "its manifest is invalid, or needs another version of dikast";
  if (signature.signer !== manifest.organizer && !manifest.sages.some(({ id }) => id === signature.signer))
    return "it is not signed by an organizer of the contest";
  const body = signature.kind === LISTING_KIND ? decode(listing, signature.body, LISTING_BYTES_MAX) : undefined;
  if (body === undefined || !verifyMessage(verifier, contest, signature)) return "its signature is invalid";
  const invite = parseInvite(body.invite);
  if (typeof invite === "string") return `its invite is invalid: ${invite}`;
  if (invite.contest !== contest) return "its invite is for another contest";
  const start = body.startsAt === null ? null : new Date(body.startsAt).toISOString();
  const { name, durationMs, rules } = manifest;
  return { contest, name, start, durationMs, rules: rules.type, invite: body.invite };
}

function messageIn(field: unknown): SignedMessage | undefined {
  if (typeof field !== "string" || field.length > FIELD_CHARACTERS_MAX) return undefined;
  return decodeMessage(new Uint8Array(Buffer.from(field, "base64")));
}

function base64(message: SignedMessage): string {
  return Buffer.from(encodeMessage(message)).toString("base64");
}
