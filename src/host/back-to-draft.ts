/**
 * A contest's problems are part of its signed identity. To add or remove one before the start, the contest is
 * discarded, and its folder is opened again with the same logins.
 */
import path from "node:path";
import { Devices } from "../api/classes/index.ts";
import { ApiError } from "../api/client/index.ts";
import { ROSTER_FILE } from "../classroom/rules/roster/index.ts";
import { isFile, isFolder, writeAtomic } from "../../system/files/index.ts";
import { keepCopy } from "../../system/files/replaced/index.ts";
import { readRegistry } from "../classroom/store/index.ts";
import type { KnownContest } from "../node/config/index.ts";
import type { RunningNode } from "../node/runtime/index.ts";
import type { Opener } from "./opener.ts";
import { deleteContest } from "./removal.ts";
import { isRestored } from "./restored.ts";

/** A scheduled start must not fall between the check and the deletion. */
const MARGIN_MS = 10_000;

export interface DraftHost {
  readonly options: { readonly root: string };
  readonly opener: Pick<Opener, "withNode" | "stop">;
}

/** Returns the contest's folder. @throws ApiError */
export async function backToDraft({ options, opener }: DraftHost, known: KnownContest): Promise<string> {
  const { contest, directory, role } = known;
  const source = await (await import("../node/organizer/index.ts")).ownSourceOf(directory);
  // A restored copy cannot know whether the contest has started elsewhere.
  if (role !== "sage" || isRestored(directory) || source === null || !(await isFolder(source)))
    throw new ApiError(
      "DIKAST_NO_CONTEST",
      "only the machine that hosts this contest from its folder can change its problems",
    );
  const classId = readRegistry(options.root).contests.get(contest);
  const { saveSetting } = await import("../setup/index.ts");
  await opener.withNode(known, async (node) => {
    assertNotStarted(node);
    // Addresses that were set on the dashboard would be lost, and the exam would be open to everyone at home.
    const { addresses } = new Devices(node).view();
    if (addresses !== (node.manifest()?.registration.loginAddresses ?? ""))
      await saveSetting(source, "login_addresses", addresses);
    const roster = await node.organizing.roster.file();
    if (classId !== undefined) await saveSetting(source, "class", classId);
    else if (roster !== null) {
      const file = path.join(source, ROSTER_FILE);
      if (await isFile(file)) await keepCopy(options.root, file);
      await writeAtomic(file, roster, { mode: 0o600 });
    }
  });
  await deleteContest(known, async () => await opener.stop(directory));
  return source;
}

function assertNotStarted(node: RunningNode): void {
  const { startsAt } = node.status();
  if (node.state.live === null && (startsAt === null || startsAt > Date.now() + MARGIN_MS)) return;
  throw new ApiError("DIKAST_STARTED_ALREADY", "the contest has started or is starting; withdraw a problem instead");
}
