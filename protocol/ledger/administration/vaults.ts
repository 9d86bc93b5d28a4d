/**
 * Finds logins among the teams' entries. The index is built on first use, so only hosts of guests have one.
 *
 * - An enrolled team is one from the organizer's roster. Its entry has a `login` only after its login has been reset.
 * - A vault holds a team's keys, encrypted with its password, so that the team can sign in while no organizer is
 *   online. Its locator is the hash under which it is looked up.
 */
import type { Hash, NodeId, TeamEntry } from "../../model/index.ts";
import type { Ledger } from "../state.ts";

type Entries = Ledger["administration"]["teams"];

/** The index may name entries that have changed or gone, so readers check what they find. */
interface Index {
  readonly byLocator: Map<Hash, Set<NodeId>>;
  readonly withFirstLogin: Set<NodeId>;
}

const indexes = new WeakMap<Entries, Index>();

function indexOf(entries: Entries): Index {
  let index = indexes.get(entries);
  if (index === undefined) {
    index = { byLocator: new Map(), withFirstLogin: new Set() };
    for (const entry of entries.values()) addToIndex(index, entry);
    indexes.set(entries, index);
  }
  return index;
}

function addToIndex({ byLocator, withFirstLogin }: Index, entry: TeamEntry): void {
  const { id, vault } = entry;
  if (vault !== undefined) byLocator.set(vault.locator, (byLocator.get(vault.locator) ?? new Set<NodeId>()).add(id));
  if (hasFirstLogin(entry)) withFirstLogin.add(id);
  else withFirstLogin.delete(id);
}

function hasFirstLogin(entry: TeamEntry | undefined): boolean {
  return entry?.enrolled === true && entry.login === undefined;
}

/** Stores a team's entry, and keeps the index current if there is one. */
export function setTeamEntry({ administration: { teams } }: Ledger, entry: TeamEntry): void {
  teams.set(entry.id, entry);
  const index = indexes.get(teams);
  if (index !== undefined) addToIndex(index, entry);
}

export function teamsWithVault({ administration: { teams } }: Ledger, locator: Hash): readonly TeamEntry[] {
  const entries = [...(indexOf(teams).byLocator.get(locator) ?? [])].flatMap((id) => teams.get(id) ?? []);
  return entries.filter(({ vault }) => vault?.locator === locator);
}

/** The enrolled teams whose login has not been reset since the start. */
export function* teamsWithFirstLogin({ administration: { teams } }: Ledger): Generator<NodeId> {
  for (const id of indexOf(teams).withFirstLogin) if (hasFirstLogin(teams.get(id))) yield id;
}
