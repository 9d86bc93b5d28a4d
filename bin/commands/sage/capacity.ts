/** The estimate in one line, which is all that a sage's first screen has room for. */
import type { Contest } from "../../../problems/packages/index.ts";
import { contestLoadOf } from "../../../problems/packages/load/index.ts";
import { capacitiesFor } from "../../../protocol/contest/index.ts";

const TEAMS = 100;

/** It gives no cores. Without the solutions' times they are several times too many, and contradict the setup page. */
export function capacityLine({ settings }: Pick<Contest, "settings">): string {
  const { uploadMbit } = capacitiesFor(contestLoadOf({ settings, problems: [] }), TEAMS).browsers;
  return `${TEAMS} browsers need about ${uploadMbit} Mbit/s of upload. For cores, run \`dikast contest check FOLDER --verify\`.`;
}
