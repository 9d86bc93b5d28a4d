/**
 * Makes a standby the standby of the contest that has replaced its own. The recovery key stands in for an invite.
 *
 * Changing the rules before the start replaces a contest with a new one, which has the same recovery secret. That
 * secret opens the escrow, whose notes name the standbys that may follow. `organized` is what an organizer's machine
 * stores about its contest.
 */
import { timeoutSignal } from "../../../system/clock/index.ts";
import { type ContestId, InvariantError, type NodeId } from "../../../protocol/model/index.ts";
import { publicIdOf } from "../../../protocol/model/secrecy.ts";
import { type KnownContest, membershipIn, placeOfContest, rootOf, saveMembership } from "../../node/config/index.ts";
import { LwwMap } from "../../node/desk/index.ts";
import { fastSigner } from "../../node/identity/index.ts";
import { MailQueue } from "../../node/mail/index.ts";
import { inheritedOrders, keepOrganized, loadOrganized, predecessorsAfter } from "../../node/organizer/index.ts";
import { type Heir, inheritFiles, inheritPeople, mergeTeams } from "../../node/roster/index.ts";
import type { RunningNode } from "../../node/runtime/index.ts";
import { askAround } from "../../node/sages/index.ts";
import { MACHINE, section, type Store } from "../../node/store/index.ts";
import { inheritHelpersPort } from "../../servers/helpers/index.ts";
import { newMachine, withStore } from "./appoint.ts";
import { escrowAt, setUp } from "./from-escrow.ts";

/** The sage has just answered, so it either answers again at once or has stopped. */
const ANSWER_WAIT_MS = 5_000;

/** Stores the new contest beside `old`, which has stopped. */
export type StoreSuccessor = (old: KnownContest) => Promise<void>;

/**
 * Fetches the new contest while the old one still serves its guests. The result is "refused" if this machine has been
 * removed or locked out, and undefined if the sage did not answer. Any machine at these addresses may answer, such as
 * one that continues the sage's backup, because only the organizer's machines can write an escrow.
 */
export async function fetchAsStandby(
  node: RunningNode,
  contest: ContestId,
  addresses: readonly string[],
): Promise<StoreSuccessor | "refused" | undefined> {
  const { organized, settings } = node;
  const secret = organized?.recoverySecret;
  if (organized === undefined || secret === undefined || !node.organizing.isOrganizer) return "refused";

  // Ask the sages for the new contest's escrow, with a new key for this machine.
  const machine = await newMachine({ listen: organized.listen, announce: settings.announce });
  const peers = [{ addresses }];
  const search = { contest, secretKey: machine.secretKey, peers, signal: timeoutSignal(ANSWER_WAIT_MS) };
  const escrow = await askAround(search, async (connection, peer) => await escrowAt(connection, peer, secret));
  if (escrow === undefined) return undefined;
  const { contents } = escrow;
  const permits = new Set(ownIdsOf(node).map((id) => node.organizing.desk.section("may-follow").change(id, true).key));
  // Any node can show an earlier contest's escrow, so only the organizer's own key can refuse.
  if (contents.contest !== contest || !contents.notes.some(({ key }) => permits.has(key)))
    return escrow.peer === node.manifest()?.organizer ? "refused" : undefined;

  return async (old) => {
    const directory = placeOfContest(rootOf(old.directory), contest);
    // The process may have stopped before it deleted the old contest.
    if ((await loadOrganized(directory))?.predecessors !== undefined) return;
    await setUp("standby", escrow, machine, settings);
    const [stored, membership] = [await loadOrganized(directory), membershipIn(directory)];
    if (stored === undefined || membership === undefined) throw new InvariantError("the standby was not set up");

    await saveMembership(directory, { ...membership, displayName: old.displayName ?? null });
    await inheritFiles(old.directory, directory);
    await inheritHelpersPort(old.directory, directory);

    // Someone may have joined here while the organizer's machine was switching.
    const heir = { contest, signer: fastSigner(stored.nodeKeys?.[0] ?? machine.secretKey), keepsRoster: false };
    await withStore(directory, async (store) => {
      await inheritPeople(old.directory, { ...heir, store, by: node.id });
      await bringAlong(node, store, heir);
    });

    // Old links and the guests' keys lead to the new contest here too.
    await keepOrganized(directory, { ...stored, predecessors: predecessorsAfter(organized) });
  };
}

/** The organizer's machine has copied what it had, which lacks what was saved here since it last heard of this one. */
async function bringAlong(
  node: RunningNode,
  store: Store,
  { contest, signer }: Pick<Heir, "contest" | "signer">,
): Promise<void> {
  const [old, desk] = [node.organizing.desk, new LwwMap(section(store, "desk/"), () => {})];
  await desk.load();
  // There may have been several while this machine was out of reach.
  const replacements = desk
    .section("replacement")
    .all()
    .flatMap(([replaced, replacement]) => (old.section("replacement").has(replaced) ? [] : [replacement]));
  const keepsProblem = (id: string): boolean =>
    !replacements.some(({ droppedProblems }) => droppedProblems.includes(id));
  await desk.merge(old.inheritance(keepsProblem));

  const heard = desk.section("replacement").get(node.contest)?.lastDecisions ?? {};
  const isMissing = (by: NodeId, counter: number): boolean =>
    ownIdsOf(node).includes(by) && counter > (heard[by] ?? -1);
  await section(store, MACHINE).write(inheritedOrders(node.state, { contest, signer, keepsProblem, isMissing }));

  if (replacements.every(({ keepsRoster }) => keepsRoster)) return await mergeTeams(old, desk);
  // These mailings were meant for another list.
  const queue = new MailQueue(desk, signer.id);
  for (const id of old.section("mailing").ids()) await queue.cancel(id);
}

/** A machine that continues a standby's backup has that standby's key too. */
function ownIdsOf({ id, organized }: RunningNode): readonly NodeId[] {
  return [id, ...(organized?.nodeKeys ?? []).map(publicIdOf)];
}
