/**
 * The order in which a mailing reaches people, so that one cursor says who has had it. It follows a hash of the
 * address, because a reset before the start changes a team's id. That also spreads out each school's messages.
 *
 * A mailing is one email to many teams. A recipient's `position` is a text that sorts in this order. It has four parts,
 * joined by dots: the address's hash, the hash of the team's name, the end of the team's id, and the address's index
 * among those of the team. A team's id is its key, which a reset of its password may replace.
 */
import type { NodeId } from "../../../protocol/model/index.ts";
import { addressesOf, addressKey } from "../../classroom/rules/roster/index.ts";
import type { TeamRecord, TeamStore } from "../roster/index.ts";
import type { MailingItem } from "./queue.ts";

export interface Recipient {
  readonly record: TeamRecord;
  readonly address: string;
}

export type Place = Pick<MailingItem, "position" | "team">;

/** The number of possible hashes. */
const HASHES = 2 ** 32;
const HASH_DIGITS = 8;
/** About this many recipients are in memory at a time. */
const BATCH_SIZE = 250;

/** FNV-1a. A pass over 25,000 addresses must not delay a receipt. */
function hashOf(text: string): number {
  const key = addressKey(text);
  let hash = 0x811c9dc5;
  for (let index = 0; index < key.length; index += 1) hash = Math.imul(hash ^ key.charCodeAt(index), 0x01000193);
  return hash >>> 0;
}

function hexOf(hash: number): string {
  return hash.toString(16).padStart(HASH_DIGITS, "0");
}

/** The address's hash in a position. The empty position, which is before all others, gives 0. */
function hashIn(position: string): number {
  return Number.parseInt(position.slice(0, HASH_DIGITS) || "0", 16);
}

/** All teams' addresses, unless some teams are given. */
export function* recipientsIn(store: TeamStore, teams?: readonly NodeId[]): Generator<Recipient> {
  const allTeams = store.all();
  const chosen = teams && [...new Set(teams)].flatMap((team) => allTeams.get(team) ?? []);
  for (const { record } of chosen ?? allTeams.values())
    if (record !== null) for (const address of addressesOf(record)) yield { record, address };
}

/** The next addresses after a position, in order. Empty after the last one. */
export function batchAfter(store: TeamStore, after: string, teams?: readonly NodeId[]): readonly Place[] {
  const batch: Place[] = [];
  // The batch is a range of hashes that should hold about `BATCH_SIZE` teams. After an empty range, the next is twice
  // as wide.
  let width = Math.ceil(HASHES / Math.ceil((store.all().size + 1) / BATCH_SIZE));
  for (let from = hashIn(after); batch.length === 0 && from < HASHES; from += width, width *= 2) {
    for (const { record, address } of recipientsIn(store, teams)) {
      const hash = hashOf(address);
      if (hash < from || hash >= from + width) continue;
      const index = addressesOf(record).indexOf(address);
      const position = [hexOf(hash), hexOf(hashOf(record.name)), record.id.slice(-10), index].join(".");
      if (position > after) batch.push({ position, team: record.id });
    }
  }
  return batch.sort((a, b) => (a.position < b.position ? -1 : 1));
}

/** Follows a corrected address, and a team's new id. Undefined if she has been removed or erased. */
export function recipientAt(store: TeamStore, { position, team }: Place): Recipient | undefined {
  const hasSameHash = (address: string): boolean => hashOf(address) === hashIn(position);
  const [, nameHash, , index] = position.split(".");
  const record = store.all().get(team)?.record;
  if (record == null) {
    // The id is gone, so the team is found by its address. A coach's address belongs to several, so the name decides.
    const sharing = [...recipientsIn(store)].filter(({ address }) => hasSameHash(address));
    return sharing.find((recipient) => hexOf(hashOf(recipient.record.name)) === nameHash) ?? sharing[0];
  }

  // If no address has the hash any more, it was corrected, and the one at the same index takes its place.
  const addresses = addressesOf(record);
  const address = addresses.find(hasSameHash) ?? addresses[Number(index)];
  return address === undefined ? undefined : { record, address };
}
