/**
 * `appearance.json` in a sage's data directory: what contest.yaml says of colours, medals and where teams come from. It is no part of the
 * signed contest, so each start of the sage reads the folder again.
 */
import { readFile } from "node:fs/promises";
import path from "node:path";
import type { Appearance } from "../../contest/index.ts";
import { writeAtomic } from "../../files/index.ts";
import type { Contest } from "../../packages/index.ts";
import type { PackedContest } from "./contest-source.ts";

const APPEARANCE_FILE = "appearance.json";

/** What was packed says nothing of it: then what is known stays. */
export async function keepAppearance(directory: string, contest: Contest | PackedContest): Promise<void> {
  if ("entries" in contest) return;
  const { formalName = null, medals = null, organizations, groups } = contest;
  const problems = Object.fromEntries(
    contest.problems.map(({ id, color = null, rgb = null, package: { uuid = null } }) => [id, { uuid, color, rgb }]),
  );
  const appearance: Appearance = { formalName, medals, problems, organizations, groups };
  await writeAtomic(path.join(directory, APPEARANCE_FILE), `${JSON.stringify(appearance, null, 2)}\n`);
}

/** Null: this node is no sage's, or an earlier version made the contest. */
export async function appearanceIn(directory: string): Promise<Appearance | null> {
  const text = await readFile(path.join(directory, APPEARANCE_FILE), "utf8").catch(() => undefined);
  try {
    return text === undefined ? null : (JSON.parse(text) as Appearance);
  } catch {
    return null;
  }
}
