/**
 * Prepares a contest's replacement while the contest still runs. Checking and packing can take minutes, and guests
 * would leave for the standby in that time.
 *
 * This is the first step of `dikast sage --replace`.
 */
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import path from "node:path";
import type { Sandbox } from "../../../sandbox/index.ts";
import { commonPort } from "../../../src/host/common-port.ts";
import { keyOf } from "../../../src/host/key.ts";
import { type KnownContest, rootOf, type Settings } from "../../../src/node/config/index.ts";
import { fastSigner } from "../../../src/node/identity/index.ts";
import { openSandbox } from "../../../src/node/runtime/index.ts";
import { handledElsewhere } from "../../../system/errors/index.ts";
import { titleOf } from "../../support/contests.ts";
import { print } from "../../support/output.ts";
import { organizeNew, WORK_FOLDER } from "./organizing.ts";
import type { SageOptions } from "./options.ts";

export interface SageCommand {
  readonly options: SageOptions;
  readonly settings: Settings;
}

/**
 * Returns the command that switches to the prepared contest. The files are prepared inside the folder of `old`, so
 * deleting that contest also deletes whatever is left of them.
 */
export async function stageReplacement(old: KnownContest, { options, settings }: SageCommand): Promise<SageCommand> {
  if (options.json !== true) print(`Replacing ${titleOf(old)}. Everyone keeps their link, name and password.`);
  const root = rootOf(old.directory);
  const work = path.join(old.directory, WORK_FOLDER);
  // An earlier attempt may have been interrupted.
  await rm(work, { recursive: true, force: true });
  await mkdir(work, { mode: 0o700 });
  const directory = await mkdtemp(path.join(work, "replacement-"));

  const sharedPort = await commonPort({ ...settings, dataDirectory: root });
  const replacementOptions = { ...options, new: true, replaced: old.contest } as const;
  // The sandbox is opened on first use, and closed below.
  let sandbox: Promise<Sandbox> | undefined;
  try {
    const { keepsRoster } = await organizeNew(replacementOptions, {
      settings: { ...settings, ...sharedPort?.settings, dataDirectory: directory },
      root,
      signer: fastSigner(await keyOf(root)),
      sandbox: async () => await (sandbox ??= openSandbox(settings)),
    });
    return { options: { ...replacementOptions, staged: { directory, keepsRoster } }, settings };
  } catch (error) {
    await rm(work, { recursive: true, force: true });
    throw error;
  } finally {
    await (await sandbox?.catch(handledElsewhere))?.close();
  }
}
