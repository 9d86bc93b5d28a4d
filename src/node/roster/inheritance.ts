/** The people and addresses that a contest takes over: from the one that it replaces, or from its lost machines. */
import { copyFile } from "node:fs/promises";
import path from "node:path";
import { inheritedRegistrations, restoredAdmission } from "../../../sage/index.ts";
import {
  type ContestId,
  decodeMessage,
  type NodeId,
  REGISTER_BYTES_MAX,
  type Signer,
  STORED,
} from "../../../protocol/model/index.ts";
import { ifMissing } from "../../../system/files/index.ts";
import { LwwMap } from "../desk/index.ts";
import { KEY_END, lockSoon, MACHINE, openStore, section, type Store } from "../store/index.ts";
import { teamsIn, TeamStore } from "./store.ts";

const LOCK_WAIT_MS = 30_000;
/** The guests' address, a team's login on a node, and the repositories whose commits are submitted. */
const KEPT_FILES = ["guests.json", "login.json", "hooks.json"];

export interface Heir {
  readonly contest: ContestId;
  readonly signer: Signer;
  readonly store: Store;
  /** False if another list takes the roster's place. Those who joined by name stay in any case. */
  readonly keepsRoster: boolean;
  /** If given, only the registrations and bans that this machine has signed are taken over. */
  readonly by?: NodeId;
}

/** `from` is the folder of a contest that is not running. @throws LockError if it is */
export async function inheritPeople(from: string, heir: Heir): Promise<void> {
  await using held = new AsyncDisposableStack();
  held.adopt(await lockSoon(from, LOCK_WAIT_MS), async (lock) => await lock.release());
  const old = held.adopt(await openStore(path.join(from, "store")), async (store) => await store.close());
  await copyPeople(old, heir);
}

async function copyPeople(old: Store, { contest, signer, store, keepsRoster, by }: Heir): Promise<void> {
  const after = new LwwMap(section(store, "desk/"), () => {});
  const [teams] = await Promise.all([teamsIn(old, { keepsPasswords: false }), after.load()]);
  const listed = teams.records().filter(({ login }) => login !== null && login.isSelfMade !== true);
  const dropped = new Set(keepsRoster ? [] : listed.map(({ id }) => id));
  await after.merge(teams.entriesExcept(dropped));
  const read = async (from: string): ReturnType<Store["read"]> =>
    await section(old, MACHINE).read({ from, to: from + KEY_END });
  const records = [...(await read(STORED.sageAdmission)), ...(await read(STORED.sageRemoval))];
  const isOfAnother = (value: Uint8Array): boolean =>
    by !== undefined && decodeMessage(value, REGISTER_BYTES_MAX)?.signer !== by;
  const skipped = new Set(records.filter(({ value }) => isOfAnother(value)).map(({ key }) => key));
  const inherited = inheritedRegistrations(records, signer, contest, dropped);
  await section(store, MACHINE).write(inherited.filter(({ key }) => !skipped.has(key)));
}

/**
 * Admits those who joined by name again, from the logins on a recovered desk. Only the lost sages had their admissions.
 * `signer` is the new machine, which must not be running yet.
 */
export async function readmitGuests(store: Store, signer: Signer, contest: ContestId): Promise<void> {
  const desk = new LwwMap(section(store, "desk/"), () => {});
  const [teams] = await Promise.all([teamsIn(store), desk.load()]);
  const stored = section(store, MACHINE);
  const held = await stored.read({ from: STORED.sageAdmission, to: STORED.sageAdmission + KEY_END });
  const admitted = new Set(held.map(({ key }) => key.slice(STORED.sageAdmission.length)));
  const admissions = [...teams.selfMadeLogins()].flatMap(([node, { username }]) => {
    if (admitted.has(node) || desk.section("ban").get(node) !== undefined) return [];
    const record = teams.recordOf(node);
    const displayName = record?.pseudonym ?? record?.name ?? username;
    const guest = {
      ...teams.participationOf(node)?.keys?.choices,
      node,
      displayName,
      isRenamed: displayName !== username,
    };
    return [restoredAdmission(guest, signer, contest)];
  });
  if (admissions.length > 0) await stored.write(admissions);
}

/** Merges a standby's edits of teams into the successor's desk. No one returns who was removed on either side. */
export async function mergeTeams(old: LwwMap, desk: LwwMap): Promise<void> {
  const [participations, people] = [old.section("participation"), old.section("person")];
  await desk.merge(participations.ids().flatMap((id) => participations.entryOf(id) ?? []));
  const teams = new TeamStore(desk);
  const named = new Set(participations.ids().map((id) => teams.participationOf(id as NodeId)?.person));
  const kept = people.ids().filter((id) => named.has(id) || desk.section("person").has(id));
  await desk.merge(kept.flatMap((id) => people.entryOf(id) ?? []));
  await teams.follow();
}

export async function inheritFiles(from: string, to: string): Promise<void> {
  for (const name of KEPT_FILES) await copyFile(path.join(from, name), path.join(to, name)).catch(ifMissing(undefined));
}
