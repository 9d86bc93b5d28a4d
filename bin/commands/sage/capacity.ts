/** The estimate in one line, which is all that a sage's first screen has room for. */
import type { Contest } from "../../../problems/packages/index.ts";
import { contestLoadOf } from "../../../problems/packages/load/index.ts";
import { capacitiesFor } from "../../../protocol/contest/index.ts";
import type { PackedContest } from "../../../src/node/organizer/index.ts";
import { commandLine } from "../../../system/platform/index.ts";
import { isLonePackage } from "../../support/lone-package.ts";
import { printable } from "../../support/output.ts";

const TEAMS = 100;

/** The cores need an explanation, which `contest check` gives. It has none for a packed contest or a lone package. */
export function capacityLine(contest: Contest | PackedContest, folder: string): string {
  const { settings } = contest;
  const { uploadMbit } = capacitiesFor(contestLoadOf({ settings, problems: [] }), TEAMS).browsers;
  const upload = `${TEAMS} browsers need about ${uploadMbit} Mbit/s of upload.`;
  if ("entries" in contest || isLonePackage(contest)) return upload;
  return `${upload} For cores, run \`${printable(commandLine(["dikast", "contest", "check", folder]))}\`.`;
}
