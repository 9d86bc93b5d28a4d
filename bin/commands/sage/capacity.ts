/** The estimate in one line, which is all that a sage's first screen has room for. */
import type { Contest } from "../../../problems/packages/index.ts";
import { contestLoadOf } from "../../../problems/packages/load/index.ts";
import { capacitiesFor } from "../../../protocol/contest/index.ts";
import { counted } from "../../../protocol/model/words.ts";

const TEAMS = 100;

export function capacityLine(contest: Contest): string {
  const { uploadMbit, cores } = capacitiesFor(contestLoadOf(contest), TEAMS).browsers;
  return `${TEAMS} browsers need ${uploadMbit} Mbit/s and ${counted(cores, "core")} on this machine.`;
}
