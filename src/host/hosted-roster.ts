/** Reads the roster that a sage keeps in its data directory, whether or not the sage is running. */
import { readFile } from "node:fs/promises";
import path from "node:path";
import { ifError } from "../../system/errors/index.ts";
import { ifMissing } from "../../system/files/index.ts";
import { connectApi } from "../api/client/index.ts";
import { ROSTER_FILE } from "../classroom/rules/roster/index.ts";

/** The text of roster.csv, or undefined if the contest has no roster. */
export async function rosterIn(directory: string): Promise<string | undefined> {
  // A running sage's file can be a little behind its last edits.
  const api = await connectApi(directory).catch(ifError(["ApiError"]));
  const reply = await api
    ?.call("roster-file", {})
    .catch(ifError(["ApiError"]))
    .finally(() => api.close());
  if (reply !== undefined) return reply.text ?? undefined;
  return await readFile(path.join(directory, ROSTER_FILE), "utf8").catch(ifMissing(undefined));
}

/** The roster of the latest contest that this data directory hosted from the folder. */
export async function rosterOfFolder(root: string, folder: string): Promise<string | undefined> {
  const { contestsFrom } = await import("../node/organizer/index.ts");
  const [hosted] = await contestsFrom(root, folder);
  return hosted && (await rosterIn(hosted.directory));
}
