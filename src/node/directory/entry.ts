/**
 * One entry of a directory. The contest id is the hash of the manifest, so the id vouches for the name, the rules and
 * the organizers' keys. The machine in charge signs what the manifest does not contain: the invite, the start time and
 * the details. The entry carries the transfers and recoveries that lead from the manifest to that machine.
 */
import { decode, encode, integer, nullable, struct, text } from "../../../protocol/model/codec.ts";
import { hashOf } from "../../../protocol/model/hashing.ts";
import { AUTHORITIES_MAX, Seats } from "../../../protocol/model/messages/authority.ts";
import { speaksFor } from "../../../protocol/ledger/administration/authority.ts";
import type { ContestId, NodeId } from "../../../protocol/model/ids.ts";
import { contestIdOf, INSTANT_MAX, type Manifest, openManifest } from "../../../protocol/model/messages/manifest.ts";
import {
  type SignedMessage,
  type Signer,
  signMessage,
  type Verifier,
  verifyMessage,
} from "../../../protocol/model/signing.ts";
import { parseInvite } from "../config/index.ts";
import { type Details, details, DETAILS_BYTES_MAX, DETAILS_KIND } from "./details.ts";
import { announcementOpenedBy } from "./announcement.ts";
import { base64, messageIn } from "./fields.ts";

const LISTING_KIND = "directory-entry";
const LISTING_BYTES_MAX = 32 * 1024;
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
  /** Absent in an entry of a release before 0.7.0. */
  readonly details?: Details;
}

/** The readable fields repeat what is signed, for web pages that show the file. A reader checks that they agree. */
export interface DirectoryEntry extends Omit<ListedContest, "details"> {
  /** The signed manifest, in base64. */
  readonly manifest: string;
  /** The signed invite and start time, in base64. */
  readonly signature: string;
  /** The signed details, in base64. Their duration replaces the manifest's. */
  readonly details?: string;
  /** The chain of authority, each message in base64. Absent if the manifest names the signer. */
  readonly authorities?: readonly string[];
  /** The creator's signed word that this contest takes the place of an announcement, in base64. */
  readonly opening?: string;
}

/** An entry that has passed every check. */
export interface OpenedEntry {
  /** It has no other fields than those that were verified. */
  readonly entry: DirectoryEntry;
  readonly listed: ListedContest;
  /** The key that created the contest. */
  readonly creator: NodeId;
  readonly signer: NodeId;
  /** The id of the announcement whose place it has taken. */
  readonly announcedAs: string | undefined;
  readonly isInCharge: (node: NodeId) => boolean;
}

export interface EntrySource {
  readonly manifest: SignedMessage;
  readonly invite: string;
  readonly startsAt: number | null;
  readonly details?: Details;
  readonly authorities?: readonly SignedMessage[];
  readonly opening?: string | undefined;
}

interface Signed {
  readonly manifest: SignedMessage;
  readonly signature: SignedMessage;
  readonly details: SignedMessage | undefined;
  readonly authorities: readonly SignedMessage[];
  readonly opening: unknown;
}

/** Returns the reason if readers would reject the entry, for example because the key is not an organizer's. */
export function signEntry(signer: Signer, verifier: Verifier, source: EntrySource): DirectoryEntry | string {
  const { manifest, invite, startsAt, authorities = [] } = source;
  const contest = contestIdOf(manifest);
  const signature = signMessage(signer, contest, LISTING_KIND, encode(listing, { invite, startsAt }));
  const described = source.details && { ...source.details, listing: hashOf(signature.body) };
  if (described && !details.accepts(described)) return "its duration or another detail exceeds a limit";
  const body = described && encode(details, described);
  const signed = body && signMessage(signer, contest, DETAILS_KIND, body);
  const opened = open(verifier, contest, {
    manifest,
    signature,
    details: signed,
    authorities,
    opening: source.opening,
  });
  return typeof opened === "string" ? opened : opened.entry;
}

/** Returns the contest, or the reason why the entry is invalid. */
export function verifyEntry(verifier: Verifier, entry: unknown): ListedContest | string {
  const opened = openEntry(verifier, entry);
  return typeof opened === "string" ? opened : opened.listed;
}

/** `known` is an earlier entry of the contest. Its chain counts too, so a signer cannot leave out its own dismissal. */
export function openEntry(verifier: Verifier, entry: unknown, known?: DirectoryEntry): OpenedEntry | string {
  const fields: Readonly<Record<string, unknown>> = { ...(typeof entry === "object" ? entry : null) };
  const [manifest, signature] = [messageIn(fields["manifest"]), messageIn(fields["signature"])];
  if (manifest === undefined || signature === undefined) return "its manifest or signature is missing or damaged";
  const contest = contestIdOf(manifest);
  if (fields["contest"] !== contest) return "its manifest does not match its contest id";
  const signedDetails = messageIn(fields["details"]);
  if (signedDetails === undefined && fields["details"] !== undefined) return "its details are damaged";
  const chain = fields["authorities"] ?? [];
  if (!Array.isArray(chain) || chain.length > AUTHORITIES_MAX) return "its chain of authority is damaged";
  const authorities = [...(known?.authorities ?? []), ...(chain as unknown[])].flatMap((each) => messageIn(each) ?? []);
  const opening = known?.opening ?? fields["opening"];
  const opened = open(verifier, contest, { manifest, signature, details: signedDetails, authorities, opening });
  if (typeof opened === "string") return opened;
  const changed = READABLE.find((key) => fields[key] !== opened.entry[key]);
  return changed === undefined ? opened : `its "${changed}" differs from what the organizer signed`;
}

const READABLE = ["name", "start", "durationMs", "rules", "invite"] as const;

function open(verifier: Verifier, contest: ContestId, signed: Signed): OpenedEntry | string {
  const { signature } = signed;
  const manifest = openManifest(verifier, contest, signed.manifest);
  if (manifest === undefined) return "its manifest is invalid, or needs another version of dikast";
  const seats = new Seats(manifest);
  for (const message of signed.authorities) seats.apply(message, verifier, contest);
  const isInCharge = (node: NodeId): boolean => speaksFor(seats, manifest, node);
  if (!isInCharge(signature.signer))
    return seats.wasSage(signature.signer)
      ? "it is signed by a machine that is no longer in charge of the contest"
      : "it is not signed by an organizer of the contest";
  const body = signature.kind === LISTING_KIND ? decode(listing, signature.body, LISTING_BYTES_MAX) : undefined;
  if (body === undefined || !verifyMessage(verifier, contest, signature)) return "its signature is invalid";
  const invite = parseInvite(body.invite);
  if (typeof invite === "string") return `its invite is invalid: ${invite}`;
  if (invite.contest !== contest) return "its invite is for another contest";
  const more = signed.details && openDetails(verifier, contest, signed.details, signature);
  if (signed.details !== undefined && more === undefined) return "the signature of its details is invalid";
  const start = body.startsAt === null ? null : new Date(body.startsAt).toISOString();
  const { name, durationMs, rules } = manifest;
  const readable = { contest, name, start, durationMs, rules: rules.type, invite: body.invite };
  const announcedAs = announcementOpenedBy(verifier, contest, manifest.organizer, signed.opening);
  return {
    announcedAs,
    entry: {
      ...readable,
      manifest: base64(signed.manifest),
      signature: base64(signature),
      ...(signed.details && { details: base64(signed.details) }),
      ...(seats.chain.length > 0 && { authorities: seats.chain.map(base64) }),
      ...(announcedAs !== undefined && { opening: signed.opening as string }),
    },
    listed: more === undefined ? readable : { ...readable, durationMs: more.durationMs, details: more },
    creator: manifest.organizer,
    signer: signature.signer,
    isInCharge,
  };
}

function openDetails(
  verifier: Verifier,
  contest: ContestId,
  message: SignedMessage,
  signature: SignedMessage,
): Details | undefined {
  if (message.kind !== DETAILS_KIND || message.signer !== signature.signer) return undefined;
  const body = decode(details, message.body, DETAILS_BYTES_MAX);
  if (body === undefined || !verifyMessage(verifier, contest, message)) return undefined;
  const { listing: signedWith, ...rest } = body;
  return signedWith === hashOf(signature.body) ? rest : undefined;
}

export type Stage = "running" | "upcoming" | "past";

export function stageOfListed({ start, durationMs, details: more }: ListedContest, nowMs: number): Stage {
  if (more?.results != null) return "past";
  if (start === null || nowMs < Date.parse(start)) return "upcoming";
  return nowMs < Date.parse(start) + durationMs ? "running" : "past";
}
