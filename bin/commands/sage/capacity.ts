/** The estimate in one line, which is all that a sage's first screen has room for. */
import type { Contest } from "../../../problems/packages/index.ts";
import { contestLoadOf } from "../../../problems/packages/load/index.ts";
import { capacitiesFor, type ContestLoad } from "../../../protocol/contest/index.ts";
import { counted } from "../../../protocol/model/words.ts";
import type { ProblemEntry } from "../../../protocol/model/messages/manifest.ts";

const TEAMS = 100;
/** A packed contest's tests are encrypted. This is typical of a regional's problem. */
const ASSUMED_TESTS = 30;

type Packed = Pick<Contest, "settings"> & { readonly entries: readonly ProblemEntry[] };

/** It leaves out the sizes, which affect only the time for downloads. */
function packedLoadOf({ settings, entries }: Packed): ContestLoad {
  return {
    ...contestLoadOf({ settings, problems: [] }),
    problems: entries.map(({ expectedCostMs }) => ({ tests: ASSUMED_TESTS, timeMs: expectedCostMs, hasPanels: false })),
  };
}

export function capacityLine(contest: Contest | Packed): string {
  const load = "entries" in contest ? packedLoadOf(contest) : contestLoadOf(contest);
  const { uploadMbit, cores } = capacitiesFor(load, TEAMS).browsers;
  return `${TEAMS} browsers need about ${uploadMbit} Mbit/s of upload and, going by the time limits, up to ${counted(cores, "core")} in a rush.`;
}
