/** The member list and its certificate: what a node believes about who takes part (protocol.md §2). */
import {
  codec,
  type ContestId,
  type Hash,
  hashOf,
  type Manifest,
  type MemberList,
  decodeMemberList,
  MEMBER_LIST_VOTE_KIND,
  type MemberListCertificate,
  memberListCertificate,
  memberListVote,
  type Seats,
  signingDigest,
  type Verifier,
  supports,
} from "../../model/index.ts";
import { revealFits } from "../clusters/beacon.ts";

/** Nodes in one process share a parsed member list, its hash and its records if they have the same bytes. */
const parsed = new WeakMap<Uint8Array, MemberList>();
const hashes = new WeakMap<Uint8Array, Hash>();
const records = new WeakMap<MemberListCertificate, Uint8Array>();

/** Returns the member list, or undefined unless the holders of a majority of the seats signed it in one ballot. */
export function openMemberList(
  verifier: Verifier,
  contest: ContestId,
  manifest: Manifest,
  seats: Seats,
  certificate: MemberListCertificate,
): MemberList | undefined {
  const value = parseMemberList(certificate.roster);
  if (value === undefined || !isWellFormed(manifest, value)) return undefined;
  const voters = new Set(certificate.votes.map((vote) => vote.sage));
  if (voters.size !== certificate.votes.length || [...voters].some((voter) => !seats.wasSage(voter))) return undefined;
  const memberListHash = memberListHashOf(certificate);
  if (!seats.maySign(memberListHash, [...voters])) return undefined;
  const { epoch } = value;
  const { ballot } = certificate;
  const body = codec.encode(memberListVote, { epoch, ballot, roster: memberListHash });
  const digest = signingDigest(MEMBER_LIST_VOTE_KIND, contest, body);
  const genuine = certificate.votes.every((vote) => verifier.verify(digest, vote.signature, vote.sage));
  return genuine ? value : undefined;
}

export function memberListHashOf({ roster: bytes }: MemberListCertificate): Hash {
  const hash = hashes.get(bytes) ?? hashOf(bytes);
  hashes.set(bytes, hash);
  return hash;
}

/** Returns the stored form. */
export function encodeCertificate(certificate: MemberListCertificate): Uint8Array {
  const bytes = records.get(certificate) ?? codec.encode(memberListCertificate, certificate);
  records.set(certificate, bytes);
  return bytes;
}

export function parseMemberList(bytes: Uint8Array): MemberList | undefined {
  const known = parsed.get(bytes);
  if (known !== undefined) return known;
  const value = decodeMemberList(bytes);
  if (value !== undefined) parsed.set(bytes, value);
  return value;
}

/** Checks that it is sorted, has no duplicates, and that its reveals match their commitments. */
function isWellFormed(manifest: Manifest, value: MemberList): boolean {
  const sorted = value.members.every(
    (member, index) => index === 0 || (value.members[index - 1]?.id ?? "") < member.id,
  );
  const { guests = [] } = value;
  const guestsSorted = guests.every(({ id }, index) => index === 0 || (guests[index - 1]?.id ?? "") < id);
  const ids = new Set<string>(guests.length === 0 ? [] : value.members.map(({ id }) => id));
  const guestsApart = guests.every(({ id }) => !ids.has(id)) && (guests.length === 0 || supports(manifest, "guests"));
  const absentSorted = value.absent.every((id, index) => index === 0 || (value.absent[index - 1] ?? "") < id);
  const revealsFit = value.reveals.every((shown, index) => {
    const tip = manifest.beacon.find((commitment) => commitment.sage === shown.sage)?.tip;
    const ordered = index === 0 || (value.reveals[index - 1]?.sage ?? "") < shown.sage;
    return ordered && tip !== undefined && shown.session === 0 && revealFits(tip, 0, shown.preimage);
  });
  const teams = value.members.flatMap(({ team }) => team ?? []);
  const oneSeatEach = new Set(teams).size === teams.length && (teams.length === 0 || supports(manifest, "teamSeats"));
  return sorted && guestsSorted && guestsApart && oneSeatEach && absentSorted && revealsFit;
}
