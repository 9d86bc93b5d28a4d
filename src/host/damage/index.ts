/** Checks everything that a contest has stored before its node starts, and repairs what needs no other node. */
import { setTimeout } from "../../../system/clock/index.ts";
import { ApiError } from "../../api/client/index.ts";
import { markForErasing } from "../../classroom/store/index.ts";
import { membershipIn } from "../../node/config/index.ts";
import { FINDINGS_FILE, REPAIR_ADVICE, type RunningNode } from "../../node/runtime/index.ts";
import { lockDirectory, type Store } from "../../node/store/index.ts";
import { holdsEarlierContest } from "../earlier.ts";
import type { Follow } from "../follow.ts";
import { checkBundles } from "./bundles.ts";
import { type BackupSource, Checkup } from "./checkup.ts";
import { confirmOriginal, markIfCopied } from "./origin.ts";
import { checkKey, checkPeople, checkStateFiles } from "./state-files.ts";
import { fillFromBackup, forgottenIn, openRepairedStore, setForgotten } from "./store.ts";

export { forgottenIn } from "./store.ts";

interface CheckOptions {
  /** A contest that is only read signs and judges nothing, so it is spared the slow check of its bundles. */
  readonly isReadOnly: boolean;
  /** Also reads the bundles that have not changed since they were last checked. */
  readonly readsAll?: boolean;
  /** Used instead of the backup folder. */
  readonly backup?: BackupSource | undefined;
}

/** The caller holds the lock of `directory`. The findings are left there, for the node to show. */
export async function openCheckedStore(
  root: string,
  directory: string,
  { isReadOnly, readsAll = false, backup }: CheckOptions,
): Promise<Store> {
  await using checkup = new Checkup(root, directory);
  if (backup !== undefined && !(await checkup.useBackup(backup)))
    throw new ApiError("DIKAST_BACKUP", `${backup.file} is not this machine's backup of this contest`);
  await checkKey(checkup);
  await checkStateFiles(checkup);
  await checkPeople(checkup);
  if (!isReadOnly) await checkBundles(checkup, readsAll);
  const store = await openRepairedStore(checkup);
  try {
    if (!isReadOnly && !(await holdsEarlierContest(directory, store))) await markIfCopied(directory, store);
    await fillFromBackup(checkup, store, backup !== undefined);
    const contest = membershipIn(directory)?.contest;
    // Lost records are always looked for in the backup, so this also covers those that other machines will send.
    if (contest !== undefined && checkup.hasConsultedBackup) await markForErasing(root, contest);
    return store;
  } catch (error) {
    await store.close();
    throw error;
  }
}

interface RepairOptions extends Pick<CheckOptions, "backup"> {
  readonly acceptsLoss?: boolean;
  /** The owner says that no other copy of this directory has run. */
  readonly isOriginal?: boolean;
}

/** For `dikast repair`. @throws LockError if the contest is running */
export async function repairStopped(
  root: string,
  directory: string,
  { backup, acceptsLoss = false, isOriginal = false }: RepairOptions,
): Promise<void> {
  await using held = new AsyncDisposableStack();
  held.adopt(await lockDirectory(directory), async (lock) => await lock.release());
  const store = await openCheckedStore(root, directory, { isReadOnly: false, readsAll: true, backup });
  held.defer(async () => await store.close());
  if (isOriginal) await confirmOriginal(store);
  if (!acceptsLoss) return;
  const forgotten = await forgottenIn(store);
  if (forgotten !== undefined) await setForgotten(store, { ...forgotten, isAccepted: true });
  FINDINGS_FILE.remove(directory);
}

/** Tells the terminal what was found, and later how the repair went. */
export function warnOfDamage(node: RunningNode, follow: Follow, warn: (text: string) => void): void {
  const { findings = [], missing = null, keptIn } = node.damage.view() ?? {};
  for (const finding of findings) warn(finding);
  if (findings.length > 0) warn(`damaged files are kept in ${keptIn}; see \`dikast repair\``);
  if (missing !== null) warn(node.isReadOnly ? missing : `${missing}; it signs no results until it has caught up`);
  follow((notice) => {
    const stage = notice.type === "repair" && "stage" in notice ? notice.stage : undefined;
    if (stage === "outdated") warn("this node was started from an old copy of its data, and is catching up");
    if (stage === "stuck") warn(`no running machine has the missing data; ${REPAIR_ADVICE}`);
    if (stage === "done" && missing !== null) warn("the repair is over, and this node takes part again");
  });
}

/** A copy that has a lot to catch up on is announced as ready after this time anyway. */
const COPY_WAIT_MS = 15_000;

/** A sage refuses commands while it listens for newer data. Scripts expect it to take them once it is ready. */
export async function untilCopyIsChecked(node: RunningNode): Promise<void> {
  if (node.isReadOnly || node.organized === undefined || node.state.repair?.forgotten.isAccepted !== true) return;
  const { promise, resolve } = Promise.withResolvers<void>();
  const timer = setTimeout(resolve, COPY_WAIT_MS).unref();
  const unsubscribe = node.subscribe(() => node.state.repair === null && resolve());
  await promise;
  clearTimeout(timer);
  unsubscribe();
}
