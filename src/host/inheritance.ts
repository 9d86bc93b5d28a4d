/**
 * What the organizer has set up for a contest passes to the contest that replaces it before the start.
 *
 * A contest's rules are signed, so changing them makes a new contest, the successor.
 */
import { ApiError } from "../api/client/index.ts";
import { equalBytes, openManifest, type Signer } from "../../protocol/model/index.ts";
import type { KnownContest, Settings } from "../node/config/index.ts";
import { LwwMap } from "../node/desk/index.ts";
import { fastVerifier } from "../node/identity/index.ts";
import { MailQueue } from "../node/mail/index.ts";
import { inheritedOrders, lastDecisionsIn, type OrganizedContest } from "../node/organizer/index.ts";
import { inheritFiles, inheritPeople } from "../node/roster/index.ts";
import { privateClarificationsOf, type RunningNode } from "../node/runtime/index.ts";
import { MACHINE, section, type Store } from "../node/store/index.ts";
import { inheritHelpers, SharedLinks } from "../servers/helpers/index.ts";
import { whileReading } from "./reading.ts";

export interface Successor {
  readonly organized: OrganizedContest;
  readonly signer: Signer;
  readonly store: Store;
  /** Its `dataDirectory` is the new contest's folder. */
  readonly settings: Settings;
  /** False if another list takes the roster's place. */
  readonly keepsRoster: boolean;
}

/** `old` has stopped, and the successor has not started yet. @throws ApiError or LockError */
export async function inherit(old: KnownContest, successor: Successor): Promise<void> {
  const { organized, signer, store, settings, keepsRoster } = successor;
  await inheritPeople(old.directory, { contest: organized.contest, signer, store, keepsRoster });
  await inheritFiles(old.directory, settings.dataDirectory);

  // The rest is read from the old contest's node: the admin commands, the desk and the helpers' links.
  await whileReading(old, settings, async (node) => {
    assertSameRecoveryKey(node, organized);
    const keepsProblem = (id: string): boolean => isSameProblem(id, node.organized, organized);
    await section(store, MACHINE).write(
      inheritedOrders(node.state, { contest: organized.contest, signer, keepsProblem }),
    );
    await inheritDesk(node, successor, keepsProblem);

    const links = new SharedLinks(node.id, node.organizing.desk, () => node.organizing.organizerMachines());
    await inheritHelpers(old.directory, settings.dataDirectory, links);
  });
}

/** The successor was signed while the old contest ran. If the key was replaced since, the old one would work again. */
function assertSameRecoveryKey({ organized: old }: RunningNode, { recoverySecret }: OrganizedContest): void {
  if (old?.recoverySecret === undefined || recoverySecret === undefined) return;
  if (equalBytes(old.recoverySecret, recoverySecret)) return;
  throw new ApiError("DIKAST_RECOVERY_KEY", "the recovery key was replaced while the changes were prepared; try again");
}

/** Ids that hide the folders' names follow the problems' order, so one id can pass to another problem. */
function isSameProblem(id: string, old: OrganizedContest | undefined, next: OrganizedContest): boolean {
  const problems = openManifest(fastVerifier, next.contest, next.manifest)?.problems ?? [];
  const hasSameFolder = (old?.folderNames?.[id] ?? id) === (next.folderNames?.[id] ?? id);
  return hasSameFolder && problems.some((problem) => problem.id === id);
}

async function inheritDesk(
  old: RunningNode,
  { organized, signer, store, keepsRoster }: Successor,
  keepsProblem: (id: string) => boolean,
): Promise<void> {
  const desk = new LwwMap(section(store, "desk/"), () => {});
  await desk.load();
  await desk.merge(old.organizing.desk.inheritance(keepsProblem));
  // A correction of `login_addresses` gives way to a new value in contest.yaml.
  const [correction, next] = [
    desk.setting("login-addresses"),
    openManifest(fastVerifier, organized.contest, organized.manifest),
  ];
  const hasNewAddresses = next?.registration.loginAddresses !== old.manifest()?.registration.loginAddresses;
  if (hasNewAddresses && correction.get() !== undefined) await correction.set(undefined);

  // The mailings were meant for the old list's people, so with another list they are only shown, as cancelled.
  if (!keepsRoster) await new MailQueue(desk, signer.id).cancelAll();

  // The old contest's standbys may follow to the new one without an invite.
  const standbys = old.organizing.organizerMachines().current.filter((machine) => machine !== old.id);
  const followers = standbys.map((machine) => desk.section("may-follow").change(machine, true));
  const droppedProblems = (old.manifest()?.problems ?? []).map(({ id }) => id).filter((id) => !keepsProblem(id));
  await desk.commit([
    ...followers,
    desk
      .section("replacement")
      .change(old.contest, { keepsRoster, droppedProblems, lastDecisions: lastDecisionsIn(old.state) }),
    ...old.forum.openingFor(organized.contest, signer),
    ...privateClarificationsOf(old.state, desk),
  ]);
}
