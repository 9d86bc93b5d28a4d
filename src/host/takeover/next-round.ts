/**
 * Makes the standby of a finished round the standby of its club's next one.
 *
 * The next round's recovery secret, which opens its escrow, is derived from this one's, and so is an alias under which
 * the standby can ask for the round without knowing its id. `organized` is what an organizer's machine stores about its
 * contest, and only a standby's has `nodeKeys`.
 */
import * as v from "valibot";
import { delay, timeoutSignal } from "../../../system/clock/index.ts";
import { stateFile, writeIn } from "../../../system/files/index.ts";
import { type ContestId, InvariantError } from "../../../protocol/model/index.ts";
import { isFinished, membershipIn, placeOfContest, rootOf, saveMembership } from "../../node/config/index.ts";
import { nextRoundSecret, roundAliasOf } from "../../node/organizer/index.ts";
import { inheritFiles } from "../../node/roster/index.ts";
import type { RunningNode } from "../../node/runtime/index.ts";
import { askAround, askForSuccessor } from "../../node/sages/index.ts";
import { addressesIn } from "../succession.ts";

/** A standby follows once. Otherwise a round that its owner has deleted would come back. */
const FOLLOWED_FILE = stateFile("next-round.json", v.object({ contest: v.string() }));
/** The organizer's machine may have been off when the round joined a club, so a standby asks without knowing of one. */
const PAUSE_MS = { club: 5_000, other: 30_000 };
const ANSWER_WAIT_MS = 5_000;

export function awaitsNextRound({ organized, organizing, settings, isReadOnly }: RunningNode): boolean {
  const isStandby = organized?.nodeKeys !== undefined && organized.recoverySecret !== undefined;
  return isStandby && !isReadOnly && organizing.isOrganizer && FOLLOWED_FILE.read(settings.dataDirectory) === undefined;
}

/** Resolves with the next round once it is stored beside this one. Rejects when `signal` aborts. */
export async function followNextRound(node: RunningNode, signal: AbortSignal): Promise<ContestId> {
  const { dataDirectory } = node.settings;
  for (;;) {
    await delay(PAUSE_MS[node.organizing.classLink.club ? "club" : "other"], undefined, { signal, ref: false });
    const contest = mayBeOver(node) && awaitsNextRound(node) ? await fetchNextRound(node) : undefined;
    if (contest === undefined) continue;
    await writeIn(dataDirectory, async () => await FOLLOWED_FILE.write(dataDirectory, { contest }));
    return contest;
  }
}

/** A standby that was off may have missed the end, or even the start, of a round that no one has open any more. */
function mayBeOver(node: RunningNode): boolean {
  if (isFinished(node.settings.dataDirectory)) return true;
  const { organizing } = node;
  const others = organizing.organizers().filter((id) => id !== node.id);
  const isAlone = others.length > 0 && !node.peers().some(({ id, connected }) => connected && others.includes(id));
  return isAlone && organizing.classLink.club !== undefined;
}

/** Undefined if there is none yet, or if the organizer's machine does not answer. */
async function fetchNextRound(node: RunningNode): Promise<ContestId | undefined> {
  const { organized, settings } = node;
  if (organized?.recoverySecret === undefined) return undefined;

  // Ask for the next round's id. A restored machine has another key, so anyone at the organizer's addresses may answer.
  const secret = nextRoundSecret(organized.recoverySecret);
  const alias = roundAliasOf(secret);
  const organizer = node.manifest()?.organizer;
  const holder = organizer && node.state.joining.seats?.holderOf(organizer);
  const addresses = [
    ...new Set(node.peers().flatMap(({ id, addresses: own }) => (id === organizer || id === holder ? own : []))),
  ];
  const contest = await askForSuccessor(alias, { addresses: addressesIn(alias, node.contest, addresses) });
  if (contest === undefined) return undefined;

  // Fetch that round's escrow, with a new key for this machine. Only the real round has one that opens.
  const [{ newMachine }, { escrowAt, setUp }] = await Promise.all([import("./appoint.ts"), import("./from-escrow.ts")]);
  const machine = await newMachine({ listen: organized.listen, announce: settings.announce });
  const peers = [{ addresses: addressesIn(contest, node.contest, addresses) }];
  const search = { contest, secretKey: machine.secretKey, peers, signal: timeoutSignal(ANSWER_WAIT_MS) };
  const escrow = await askAround(search, async (connection, peer) => await escrowAt(connection, peer, secret));
  if (escrow?.contents.contest !== contest) return undefined;

  const directory = placeOfContest(rootOf(settings.dataDirectory), contest);
  // Its owner may have joined it already, even as a contestant.
  if (membershipIn(directory) !== undefined) return contest;

  // Store the round, with the name and the files that this machine has in the present one.
  await setUp("standby", escrow, machine, settings);
  const membership = membershipIn(directory);
  if (membership === undefined) throw new InvariantError("the standby was not set up");
  const displayName = membershipIn(settings.dataDirectory)?.displayName ?? null;
  await saveMembership(directory, { ...membership, displayName });
  await inheritFiles(settings.dataDirectory, directory);
  return contest;
}
