/** Sets a contest up on this machine from another node's escrow: as a standby, or in place of a lost machine. */
import { mkdir, rm } from "node:fs/promises";
import path from "node:path";
import type { Connection } from "@libp2p/interface";
import { currentTime, setTimeout, timeoutSignal } from "../../../system/clock/index.ts";
import { FILE_ERRORS, logRoutine } from "../../../system/errors/index.ts";
import { ApiError } from "../../api/client/index.ts";
import type { Appearance, Medals } from "../../../protocol/contest/index.ts";
import {
  type ContestId,
  contestIdOf,
  equalBytes,
  type NodeId,
  openManifest,
  type Seats,
} from "../../../protocol/model/index.ts";
import { parseRecoveryKey, recoveryKeyFor } from "../../../protocol/model/recovery-key.ts";
import { publicIdOf } from "../../../protocol/model/secrecy.ts";
import {
  contestsIn,
  type Invite,
  membershipIn,
  placeOfContest,
  rootOf,
  saveMembership,
  type Settings,
} from "../../node/config/index.ts";
import { LwwMap } from "../../node/desk/index.ts";
import { type OpenedEscrow, readEscrow, requestRecoverySecret } from "../../node/escrow/index.ts";
import { fastSigner, fastVerifier } from "../../node/identity/index.ts";
import { endpointOf, hostAddress, withoutPeer } from "../../node/network/index.ts";
import { PortMapper } from "../../node/network/port-mapping/index.ts";
import { APPEARANCE_FILE, loadOrganized } from "../../node/organizer/index.ts";
import { readmitGuests } from "../../node/roster/index.ts";
import { rememberPeer } from "../../node/runtime/index.ts";
import { askAround } from "../../node/sages/index.ts";
import { section, type Store } from "../../node/store/index.ts";
import { loadGuests, saveGuests } from "../../servers/guests/index.ts";
import { isEarlierManifest } from "../earlier.ts";
import { keyOf } from "../key.ts";
import { isRestored, READ_ONLY_FILE } from "../restored.ts";
import {
  appoint,
  assertCurrentKey,
  type NewMachine,
  newMachine,
  seatsIn,
  type Succession,
  withStore,
} from "./appoint.ts";

export interface Recovering {
  /** As it was typed. */
  readonly key: string;
  /** Multiaddrs of nodes that may have survived. */
  readonly from: readonly string[];
  readonly signal: AbortSignal;
  /** The key is only tried, which the organizer's own machine may do too. */
  readonly isDryRun?: boolean;
  /** Nodes that cannot be dialled can connect to these addresses. */
  readonly onListening?: (addresses: readonly string[]) => void;
}

export interface Found extends OpenedEscrow {
  readonly secret: Uint8Array;
  readonly name: string;
  /** The node that has delivered it. A copy on the disk has none. */
  readonly peer?: NodeId;
  readonly address: string | undefined;
}

/** Every real recovery waits this long for the machine that is lost. */
const HOLDER_WAIT_MS = 4_000;
const INVITE_WAIT_MS = 30_000;
/** A standby's invite is valid for this long. */
const CALL_WAIT_MS = 3_600_000;
/** A standby that is started with its old command line must not wait long for a machine that has failed. */
const RESTART_WAIT_MS = 3_000;

/**
 * Does nothing if this machine is one of the contest's sages already. With the setting `internet`, the organizer's
 * machine may also dial this one. If it does not answer, `onWaiting` gets the addresses for that. @throws ApiError
 */
export async function becomeStandby(
  invite: Invite,
  proof: string,
  settings: Settings,
  onWaiting?: (addresses: readonly string[]) => void,
): Promise<{ readonly isNew: boolean }> {
  const known = contestsIn(rootOf(settings.dataDirectory)).find(({ contest }) => contest === invite.contest);
  const canResume = known?.role === "sage" && !isRestored(known.directory);
  const machine = await newMachine(settings);
  const listens = settings.internet === "on" && !canResume && onWaiting !== undefined;
  await using door = listens ? await openPort(machine, settings) : undefined;
  const hint = door && setTimeout(() => onWaiting?.(door.addresses), RESTART_WAIT_MS);
  const signal = timeoutSignal(canResume ? RESTART_WAIT_MS : listens ? CALL_WAIT_MS : INVITE_WAIT_MS);
  const listen = listens ? machine.listen : [];
  const found = await askAround(
    { contest: invite.contest, secretKey: machine.secretKey, peers: invite.sages, listen, signal },
    async (connection, peer) => {
      // Anyone can connect to a listener, and the proof would give them the contest.
      if (!invite.sages.some(({ id }) => id === peer)) return undefined;
      clearTimeout(hint);
      const secret = await requestRecoverySecret(connection, proof);
      return secret === null ? "refused" : secret && (await escrowAt(connection, peer, secret));
    },
  );
  if (typeof found === "object") await setUp("standby", found, machine, settings);
  if (typeof found === "object" || canResume) return { isNew: !canResume };
  throw found === undefined
    ? new ApiError(
        "DIKAST_NO_SAGE",
        "the machine in this invite did not answer; check that it is running and that its port is open",
      )
    : new ApiError("DIKAST_REJECTED_EXPIRED", "this standby invite has expired or is not valid; create a new one");
}

export interface Recoverable {
  readonly contest: ContestId;
  readonly name: string;
  /** Whether the machine that a takeover would depose answers at its known addresses. */
  readonly isSageAlive: boolean;
  /** @throws ApiError */
  readonly takeOver: () => Promise<void>;
}

export const SAGE_ALIVE = "the organizer's machine is still running, and would lose the contest to this one";

/** Tries the key on a node of the contest. Nothing is signed or stored before `takeOver`. @throws ApiError */
export async function findRecoverable(
  { key, from, signal, onListening, isDryRun = false }: Recovering,
  settings: Settings,
): Promise<Recoverable> {
  const secret = parseRecoveryKey(key);
  if (typeof secret === "string") throw new ApiError("DIKAST_RECOVERY_KEY", secret);
  if (!isDryRun) await refuseIfHere(rootOf(settings.dataDirectory), secret);
  const machine = await newMachine(settings);
  const door = await openPort(machine, settings);
  onListening?.(door.addresses);
  const peers = from.map((address) => ({ addresses: [address] }));
  let misses = 0;
  let found: Found | "refused" | undefined;
  try {
    const recoveryKey = publicIdOf(recoveryKeyFor(secret, "sign"));
    found = await askAround({ ...machine, recoveryKey, peers, signal }, async (connection, peer) => {
      const escrow = await escrowAt(connection, peer, secret);
      if (escrow !== undefined) return escrow;
      // Any stranger can connect, so only the nodes that the user named can show that the key is wrong.
      if (connection.direction !== "outbound") return undefined;
      misses += 1;
      return misses === from.length ? "refused" : undefined;
    });
  } finally {
    await door[Symbol.asyncDispose]();
  }
  if (typeof found !== "object")
    throw misses === 0
      ? new ApiError(
          "DIKAST_UNREACHABLE",
          "no node of the contest answered; check its address, that it is running, and that the key is this contest's current one",
        )
      : new ApiError(
          "DIKAST_RECOVERY_KEY",
          "that node holds nothing that this key opens; check that both belong to the same contest and that the key has not been replaced, or try another node",
        );
  if (isEarlierManifest(found.manifest))
    throw new ApiError(
      "DIKAST_READ_ONLY",
      "this contest was created by dikast 0.6.0 or earlier; stop that node, copy its data directory, and run: dikast recover --from FOLDER",
    );
  const seats = seatsIn(found.manifest, found.chain);
  assertCurrentKey(seats, secret);
  const contest = found.contents.contest as ContestId;
  const fill = async (_directory: string, store: Store): Promise<void> =>
    await readmitGuests(store, fastSigner(machine.secretKey), contest);
  return {
    contest,
    name: found.name,
    isSageAlive: await holderAnswers(found, seats, machine),
    takeOver: async () => await setUp("holder", found, machine, settings, fill),
  };
}

/** Asks the router for the machine's port, if the settings say so, and lists its addresses with the best first. */
async function openPort(
  machine: NewMachine,
  settings: Settings,
): Promise<AsyncDisposable & { readonly addresses: readonly string[] }> {
  const port = endpointOf(machine.listen[0] ?? "")?.port;
  const mapper = settings.internet === "on" && port !== undefined ? new PortMapper(port) : undefined;
  await mapper?.start();
  const mapping = mapper?.mapping;
  const forwarded = mapping?.state === "open" ? [`${hostAddress(mapping.host)}/tcp/${mapping.port}`] : [];
  return { addresses: [...forwarded, ...machine.addresses], [Symbol.asyncDispose]: async () => await mapper?.stop() };
}

async function holderAnswers({ manifest, peer }: Found, seats: Seats, { secretKey }: NewMachine): Promise<boolean> {
  const id = seats.holderOf(manifest.signer) ?? manifest.signer;
  if (id === peer) return true;
  const search = {
    contest: contestIdOf(manifest),
    secretKey,
    peers: [{ id, addresses: seats.addressesOf(id) }],
    signal: timeoutSignal(HOLDER_WAIT_MS),
  };
  return (await askAround(search, async (_connection, other) => other === id || undefined)) === true;
}

export async function refuseIfHere(root: string, secret: Uint8Array): Promise<void> {
  for (const { directory } of contestsIn(root)) {
    // A contest whose own copy of the keys is damaged is one to recover.
    const own = (await loadOrganized(directory).catch(logRoutine(FILE_ERRORS, "read a contest's keys")))
      ?.recoverySecret;
    if (own !== undefined && equalBytes(own, secret) && !isRestored(directory))
      throw new ApiError(
        "DIKAST_RECOVERY_KEY",
        "this data directory already has the contest; resume it with `dikast sage`, or recover it into another --data-dir",
      );
  }
}

export async function escrowAt(connection: Connection, peer: NodeId, secret: Uint8Array): Promise<Found | undefined> {
  const copy = await readEscrow(connection, secret);
  if (copy === undefined) return undefined;
  const manifest = openManifest(fastVerifier, copy.contents.contest as ContestId, copy.manifest);
  const address = connection.direction === "outbound" ? withoutPeer(connection.remoteAddr.toString()) : undefined;
  return manifest && { ...copy, secret, name: manifest.name, peer, address };
}

export async function setUp(
  role: Succession["role"],
  found: Found,
  machine: NewMachine,
  settings: Settings,
  fill?: (directory: string, store: Store) => Promise<void>,
): Promise<void> {
  const { manifest, chain, secret: recoverySecret, contents, name, peer, address } = found;
  const root = rootOf(settings.dataDirectory);
  const contest = contents.contest as ContestId;
  const directory = placeOfContest(root, contest);
  const known = membershipIn(directory);
  if (known !== undefined && known.role !== "sage")
    throw new ApiError(
      "DIKAST_NOT_A_SAGE",
      "this data directory takes part in the contest under its own key; choose another --data-dir",
    );
  await mkdir(directory, { recursive: true, mode: 0o700 });
  const seatKey = await keyOf(root);
  const seats = seatsIn(manifest, chain);
  const before = await loadOrganized(directory).catch(logRoutine(FILE_ERRORS, "read the contest's earlier keys"));
  if (before !== undefined && !isRestored(directory)) {
    // Otherwise every restart with the same command line would use up another place for a standby.
    const isStillSage = seats.isHolder(publicIdOf(before.nodeKeys?.[0] ?? seatKey));
    if (isStillSage) return;
  }
  const { appearance, ...stated } = JSON.parse(contents.looks) as {
    appearance: Appearance | null;
    medals?: Medals;
    pointsPerTest?: true;
  };
  const { keys: problemKeys, beaconSecret: secret, token } = contents;
  const organized = {
    ...before,
    ...stated,
    manifest,
    problemKeys,
    secret,
    token,
    ...(contents.formerRecoveryKeys && { formerRecoveryKeys: contents.formerRecoveryKeys }),
    recoverySecret,
    seat: manifest.signer,
    listen: [],
  };
  await withStore(directory, async (store) => {
    const notes = new LwwMap(section(store, "desk/"), () => {});
    await notes.load();
    await notes.merge(contents.notes);
    await fill?.(directory, store);
    if (peer !== undefined && address !== undefined) await rememberPeer(store, peer, [address]);
    await appoint(directory, machine, { role, organized, seats, seatKey });
  });
  if (appearance !== null) await APPEARANCE_FILE.write(directory, appearance);
  if (contents.hasGuests) await saveGuests(directory, { ...(await loadGuests(directory)), isOn: true });
  await saveMembership(directory, {
    ...known,
    role: "sage",
    contest,
    sages: [],
    token: null,
    name,
    usedAt: currentTime(),
  });
  await rm(path.join(directory, READ_ONLY_FILE), { force: true });
}
