/**
 * `appearance.json` in a sage's data directory holds the colours, medals and affiliations from contest.yaml. The sage
 * reads the folder again at each start. The signed contest has only the colours that contestants see.
 */
import * as v from "valibot";
import type { Appearance } from "../../../protocol/contest/index.ts";
import { stateFile } from "../../../system/files/index.ts";
import { type Contest, withPublicIds } from "../../../problems/packages/index.ts";
import type { PackedContest } from "./contest-source.ts";

const saved = v.custom<Appearance>((value) => v.is(v.object({ problems: v.object({}) }), value));
export const APPEARANCE_FILE = stateFile("appearance.json", saved);

const PLAIN: Appearance = { formalName: null, medals: null, problems: {}, organizations: [], groups: [] };

/** A packed contest has only its divisions, so the rest of the stored appearance is kept. */
export async function keepAppearance(directory: string, contest: Contest | PackedContest): Promise<void> {
  const names = contest.settings?.divisionChoices;
  const choices = names === undefined ? {} : { divisionChoices: names.split("\n") };
  if ("entries" in contest) {
    const stored = APPEARANCE_FILE.read(directory);
    if (names === stored?.divisionChoices?.join("\n")) return;
    const { divisionChoices: _replaced, ...kept } = stored ?? PLAIN;
    return await APPEARANCE_FILE.write(directory, { ...kept, ...choices });
  }

  const { medals = null, organizations, groups } = contest;
  const { formalName = null } = contest.settings;
  const signed = withPublicIds(contest).problems;
  const problems = Object.fromEntries(
    signed.map(({ id, color = null, rgb = null, package: { uuid = null } }) => [id, { uuid, color, rgb }]),
  );
  const turnedOff = (["balloons", "printing"] as const).filter((service) => !contest.settings[service]);
  const optional = { ...choices, ...(turnedOff.length > 0 && { turnedOff }) };
  await APPEARANCE_FILE.write(directory, { formalName, medals, problems, organizations, groups, ...optional });
}

/** Empty unless this is one of the organizer's machines, and the contest lets people choose. */
export function divisionChoicesIn(directory: string): readonly string[] {
  return APPEARANCE_FILE.read(directory)?.divisionChoices ?? [];
}

/** Null if this node is not a sage, or an earlier version created the contest. */
export async function appearanceIn(directory: string): Promise<Appearance | null> {
  return APPEARANCE_FILE.read(directory) ?? null;
}
