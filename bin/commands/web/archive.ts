/** `dikast web FILE`: serves an archived contest for training, until the command is interrupted. */
import { currentTime } from "../../../system/clock/index.ts";
import { isFile } from "../../../system/files/index.ts";
import { withPacks } from "../../../sandbox/packs/using/index.ts";
import { rmSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import path from "node:path";
import process from "node:process";
import { ArchiveService, openArchivedContest, Training } from "../../../src/api/archive/index.ts";
import { auditDirectory } from "../../../src/archive/index.ts";
import { contestsIn, type Settings } from "../../../src/node/config/index.ts";
import { fastSigner, loadKey } from "../../../src/node/identity/index.ts";
import { openSandbox } from "../../../src/node/runtime/index.ts";
import { CommandError } from "../../support/output.ts";
import { startPage } from "../../../src/host/page.ts";
import { teamIn } from "../../../src/host/team-login.ts";
import { version } from "../../../src/host/version.ts";

/** Calls `announce` with the page's address and its directory. @throws CommandError, ApiError */
export async function serveArchive(
  file: string,
  root: string,
  settings: Settings,
  announce: (address: string, directory: string) => Promise<void>,
): Promise<void> {
  if (!(await isFile(file)))
    throw new CommandError("DIKAST_NOT_FOUND", `${file} is not a file; \`dikast export --archive\` writes an archive`);
  const { directory: unpacked } = await auditDirectory();
  process.once("exit", () => rmSync(unpacked, { recursive: true, force: true }));
  const { promise: interrupted, resolve: onQuit } = Promise.withResolvers<void>();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.once(signal, () => onQuit());
  const contest = await Promise.race([openArchivedContest(file, unpacked), interrupted]);
  if (contest === undefined) process.exit(130);
  const dataDirectory = path.join(root, "practice", contest.contest);
  await mkdir(dataDirectory, { recursive: true, mode: 0o700 });
  const sandbox = withPacks(await openSandbox(settings), contest.packs);
  const training = new Training(contest, dataDirectory, async () => sandbox, currentTime);
  await training.load();
  const key = await loadKey(root);
  const joined = contestsIn(root).find((each) => each.contest === contest.contest);
  const own = (joined && (await teamIn(joined.directory, joined.contest))) ?? (key && fastSigner(key).id);
  if (own !== undefined) training.recognize(own);
  const backend = new ArchiveService({
    training,
    dataDirectory,
    version: version(),
    editorPorts: settings.editorPorts,
  });
  const server = await startPage({ dataDirectory, port: settings.web === "off" ? 0 : settings.web, backend, onQuit });
  await announce(server.addressWithToken, dataDirectory);
  await interrupted;
  await server.close();
  await backend.close();
  await sandbox.close();
}
