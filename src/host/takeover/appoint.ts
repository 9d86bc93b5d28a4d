/**
 * Makes this machine one of a contest's sages. A standby, a recovery and a continued backup all end here: the machine
 * takes a new key, signs its own appointment, and from then on starts like any other sage.
 */
import { randomBytes } from "node:crypto";
import path from "node:path";
import { currentTime } from "../../../system/clock/index.ts";
import { ApiError } from "../../api/client/index.ts";
import {
  contestIdOf,
  type Hash,
  type NodeId,
  openManifest,
  Seats,
  type SignedMessage,
} from "../../../protocol/model/index.ts";
import { STANDBYS_MAX } from "../../../protocol/model/messages/authority.ts";
import { recoveryKeyFor } from "../../../protocol/model/recovery-key.ts";
import type { Settings } from "../../node/config/index.ts";
import { fastSigner, fastVerifier } from "../../node/identity/index.ts";
import { keepOrganized, type Organized, reachableFrom, withFixedPort } from "../../node/organizer/index.ts";
import { type Appointment, signStandby, signTakeover } from "../../node/sages/index.ts";
import { lockDirectory, openStore, type Store } from "../../node/store/index.ts";

export interface NewMachine {
  readonly secretKey: Uint8Array;
  readonly listen: readonly string[];
  readonly addresses: readonly string[];
}

export interface Succession {
  readonly role: "standby" | "holder";
  readonly organized: Organized;
  readonly seats: Seats;
  /** Signs if there is no recovery key: in an older contest, or for a partner's seat. */
  readonly seatKey: Uint8Array;
  readonly memberList?: Hash | null;
  /** The machine whose backup this one continues. */
  readonly replaces?: NodeId;
}

export async function newMachine({
  listen: wanted,
  announce,
}: Pick<Settings, "listen" | "announce">): Promise<NewMachine> {
  const listen = await Promise.all(wanted.map(withFixedPort));
  const addresses = (announce.length > 0 ? announce : listen.flatMap(reachableFrom)).slice(0, 8);
  return { secretKey: new Uint8Array(randomBytes(32)), listen, addresses };
}

/** Messages that are not valid are left out. */
export function seatsIn(manifest: SignedMessage, chain: readonly SignedMessage[]): Seats {
  const contest = contestIdOf(manifest);
  const seats = new Seats(openManifest(fastVerifier, contest, manifest) ?? { sages: [] });
  for (const message of chain) seats.apply(message, fastVerifier, contest);
  return seats;
}

/** @throws ApiError */
export function assertCurrentKey(seats: Seats, secret: Uint8Array): void {
  if (seats.recoveryKey !== fastSigner(recoveryKeyFor(secret, "sign")).id)
    throw new ApiError(
      "DIKAST_RECOVERY_KEY",
      "the contest's recovery key has been replaced; use the new key, or a backup that was made since",
    );
}

/** @throws ApiError if the contest has no room for another machine */
export async function appoint(directory: string, machine: NewMachine, succession: Succession): Promise<void> {
  const { role, organized, seats, seatKey, memberList = null, replaces } = succession;
  const { recoverySecret, seat, nodeKeys = [] } = organized;
  const { secretKey, listen, addresses } = machine;
  const contest = contestIdOf(organized.manifest);
  const key = fastSigner(recoverySecret === undefined ? seatKey : recoveryKeyFor(recoverySecret, "sign"));
  if (recoverySecret !== undefined) assertCurrentKey(seats, recoverySecret);
  const own: Appointment = { key, contest, seats, seat, to: fastSigner(secretKey).id, addresses, now: currentTime() };
  const former = replaces ?? (role === "holder" ? seats.holderOf(seat) : undefined);
  const wasStandby = former !== undefined && seats.nextStandbySerial(former) > 1;
  const messages = [
    ...(wasStandby ? [signStandby({ ...own, to: former, addresses: [] }, false)] : []),
    ...(role === "standby" ? [signStandby(own, true)] : signTakeover(own, memberList)),
  ];
  if (!messages.every((message) => seats.apply(message, fastVerifier, contest)))
    throw new ApiError(
      "DIKAST_NO_AUTHORITY",
      seats.standbys().length >= STANDBYS_MAX
        ? `this contest already has ${STANDBYS_MAX} standbys; remove one with \`dikast standby remove\``
        : "this contest has changed machines too often to take another",
    );
  const identity = { nodeKeys: [secretKey, ...nodeKeys], authorities: seats.chain };
  await keepOrganized(directory, { ...organized, ...identity, listen, addresses });
}

/** @throws LockError if the contest is running */
export async function withStore<T>(directory: string, use: (store: Store) => Promise<T>): Promise<T> {
  const lock = await lockDirectory(directory);
  try {
    const store = await openStore(path.join(directory, "store"));
    try {
      return await use(store);
    } finally {
      await store.close();
    }
  } finally {
    await lock.release();
  }
}
