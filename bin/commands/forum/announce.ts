/** `dikast forum post --contest FOLDER`, for a round that has not been created yet. */
import { randomBytes } from "node:crypto";
import path from "node:path";
import { currentTime, timeoutSignal } from "../../../system/clock/index.ts";
import { readContestSettings } from "../../../problems/packages/index.ts";
import { formatDuration } from "../../../protocol/model/format.ts";
import type { Hash } from "../../../protocol/model/index.ts";
import { ANNOUNCED_FILE, checkedPosting, postEntry, signAnnouncement } from "../../../src/node/directory/index.ts";
import { fastSigner, loadKey } from "../../../src/node/identity/index.ts";
import { commandLine, formatTime } from "../../../system/platform/index.ts";
import { rootDirectory, type SharedOptions } from "../../support/options.ts";
import { print, printable, printJson, usageError } from "../../support/output.ts";

const POST_TIMEOUT_MS = 15_000;
const RULES = { "pass-fail": "icpc", score: "ioi" } as const;

const usage = (message: string): Error => usageError(message);

export async function announce(
  folder: string,
  request: Partial<Record<"url" | "description" | "organizer", string>>,
  options: SharedOptions,
): Promise<void> {
  const [root, source] = [rootDirectory(options), path.resolve(folder)];
  const { [source]: before, ...others } = ANNOUNCED_FILE.read(root) ?? {};
  const posting = checkedPosting({ url: "", description: "", organizer: "", ...before, ...request }, usage);
  const { url, description, organizer } = posting;
  if (request.url === "" && before !== undefined) {
    await ANNOUNCED_FILE.write(root, others);
    if (options.json === true) return printJson({ type: "announced", ...posting });
    return print("the round will not be posted when it opens; the forum's owner can remove its announcement");
  }
  if (url === "") throw usage("this round has no forum yet; give its address");
  const { name, start, settings, stated } = await readContestSettings(source);
  if (name === undefined) throw usage(`${folder} needs a contest.yaml with the round's name`);
  const startsAt = start.type === "absolute" ? start.epochMs : null;
  if (startsAt !== null && startsAt < currentTime())
    throw usage(`its start_time, ${formatTime(startsAt)}, is in the past`);
  const key = await loadKey(root);
  if (key === undefined) throw usage("this machine has no key yet; `dikast init` creates one, and prints its id");
  const nonce = (before?.nonce ?? randomBytes(32).toString("hex")) as Hash;
  const round = { name, startsAt, durationMs: settings.duration, rules: stated.rules ? RULES[stated.rules] : null };
  const entry = signAnnouncement(fastSigner(key), { ...round, nonce, at: currentTime(), description, organizer });
  // If only the reply is lost, the next attempt must change this announcement instead of adding one.
  await ANNOUNCED_FILE.write(root, { ...others, [source]: { ...posting, nonce, url: before?.url ?? "" } });
  await postEntry(url, entry, timeoutSignal(POST_TIMEOUT_MS));
  await ANNOUNCED_FILE.write(root, { ...ANNOUNCED_FILE.read(root), [source]: { ...posting, nonce } });
  if (options.json === true) return printJson({ type: "announced", ...posting, ...round });
  const when = startsAt === null ? "no start time yet" : formatTime(startsAt);
  print(`${printable(name)} is announced at ${url} (${when}, ${formatDuration(round.durationMs)})`);
  const where = options.dataDir === undefined ? [] : ["--data-dir", options.dataDir];
  print(
    `when it has its problems, open registration with: ${commandLine(["dikast", "sage", "--contest", folder, ...where])}`,
  );
}
