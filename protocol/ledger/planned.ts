/** A contest before its member list is signed: what the manifest says, with those who are registered so far. */
import { type ContestId, hashOf, type Instant, type Manifest, type ListedMember } from "../model/index.ts";
import { INSTANT_MAX } from "../model/messages/manifest.ts";
import { isEarlierProtocol } from "../model/protocol-versions.ts";
import { newLedger } from "./new-ledger.ts";
import type { Ledger } from "./state.ts";
import { followProtocol } from "./upgrade.ts";

/** The start of a contest that the organizer opens manually. */
export const UNKNOWN_START = INSTANT_MAX as Instant;

export function plannedLedger(contest: ContestId, manifest: Manifest, members: readonly ListedMember[]): Ledger {
  const startsAt = (manifest.startsAt as Instant | null) ?? UNKNOWN_START;
  const memberList = { epoch: 0, startsAt, members, absent: [], reveals: [] };
  const ledger = newLedger({ contest, manifest, roster: memberList, rosterHash: hashOf(new Uint8Array()), startsAt });
  // Whatever is decided now will be logged under today's rules, because the first term moves the contest to them.
  if (!isEarlierProtocol(manifest)) followProtocol(ledger);
  return ledger;
}
