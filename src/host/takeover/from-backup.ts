/** Lets a contest that was restored from a backup continue on this machine. */
import { rm } from "node:fs/promises";
import path from "node:path";
import { timeoutSignal } from "../../../system/clock/index.ts";
import { forgottenRecord } from "../../../protocol/model/forgotten.ts";
import { type ContestId, decodeBody, hashOf, type SignedMessage, STORED } from "../../../protocol/model/index.ts";
import { publicIdOf } from "../../../protocol/model/secrecy.ts";
import { isFinished, type KnownContest, rootOf, SETTINGS } from "../../node/config/index.ts";
import { fetchEscrow } from "../../node/escrow/index.ts";
import { loadOrganized, type OrganizedContest } from "../../node/organizer/index.ts";
import { rememberedPeers } from "../../node/runtime/index.ts";
import { askAround } from "../../node/sages/index.ts";
import { section, type Store } from "../../node/store/index.ts";
import { holdsEarlierContest } from "../earlier.ts";
import { keyOf } from "../key.ts";
import { isRestored, READ_ONLY_FILE } from "../restored.ts";
import { canListen } from "../common-port.ts";
import { forgetListen, savedSettings, withFreePorts } from "../saved-settings.ts";
import { appoint, type NewMachine, newMachine, seatsIn, withStore } from "./appoint.ts";

const ASKED_PEERS_MAX = 32;
const ASKING_MS = 3_000;

/** Does nothing unless the contest is read-only. @throws ApiError, or LockError if it is open */
export async function continueRestored({ directory, role }: KnownContest): Promise<void> {
  if (!isRestored(directory)) return;
  const organized = role === "sage" ? await loadOrganized(directory) : undefined;
  await withStore(directory, async (store) => {
    // It stays read-only, and signs nothing. Without the mark, it can answer the original's guests and tools.
    if (await holdsEarlierContest(directory, store)) return;
    // A member's place belongs to its key, so it keeps that key and finds out what it has signed since.
    if (organized === undefined) await section(store, "machine/").write([forgottenRecord({ isAccepted: true })]);
    else await succeed(directory, organized, store);
  });
  await rm(path.join(directory, READ_ONLY_FILE));
}

/** A contest that cannot be continued does not hold up the others. @throws one error that names all failures */
export async function continueAll(
  contests: readonly KnownContest[],
  close?: (known: KnownContest) => Promise<void>,
): Promise<void> {
  const failures: { readonly name: string; readonly error: Error }[] = [];
  for (const known of contests) {
    try {
      await close?.(known);
      await continueRestored(known);
    } catch (error) {
      failures.push({ name: known.name ?? known.contest, error: error as Error });
    }
  }
  const first = failures[0]?.error;
  if (first === undefined) return;
  if (contests.length > 1)
    first.message = failures.map(({ name, error }) => `${name} stays read-only: ${error.message}`).join("; ");
  throw first;
}

async function succeed(directory: string, organized: OrganizedContest, store: Store): Promise<void> {
  const { announce = [] } = await savedSettings(directory);
  const machine = await newMachine({ listen: await usableHere(organized.listen), announce });
  await forgetListen(directory);
  const read = async (key: string): Promise<Uint8Array> =>
    (await section(store, "machine/").read({ from: key, to: `${key}\0` }))[0]?.value ?? new Uint8Array();
  const stored = decodeBody("authorities", await read(STORED.seats))?.messages ?? [];
  const newer = isFinished(directory) ? [] : await chainAtPeers(organized.contest, machine, store);
  const seats = seatsIn(organized.manifest, [...stored, ...(organized.authorities ?? []), ...newer]);
  const certificate = decodeBody("roster", await read(STORED.roster));
  const seatKey = await keyOf(rootOf(directory));
  const replaces = publicIdOf(organized.nodeKeys?.[0] ?? seatKey);
  const role = seats.standbys().includes(replaces) ? "standby" : "holder";
  const memberList = certificate === undefined ? null : hashOf(certificate.roster);
  await appoint(directory, machine, { role, organized, seats, seatKey, memberList, replaces });
}

/** The seat may have changed hands since the backup, and the new claim has to outrank that. */
async function chainAtPeers(
  contest: ContestId,
  { secretKey }: NewMachine,
  store: Store,
): Promise<readonly SignedMessage[]> {
  const peers = (await rememberedPeers(store)).slice(0, ASKED_PEERS_MAX);
  if (peers.length === 0) return [];
  const search = { contest, secretKey, peers, signal: timeoutSignal(ASKING_MS) };
  return (await askAround(search, async (connection) => await fetchEscrow(connection, contest)))?.chain ?? [];
}

/** The old port is kept if possible, because routers and firewalls know it, and the nodes keep trying it. */
async function usableHere(listen: readonly string[]): Promise<readonly string[]> {
  for (const candidate of [listen, withFreePorts(listen)])
    if ((await Promise.all(candidate.map(canListen))).every(Boolean)) return candidate;
  return SETTINGS.listen.fallback;
}
