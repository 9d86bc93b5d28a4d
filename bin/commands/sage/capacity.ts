/** The estimate in one line, which is all that a sage's first screen has room for. */
import type { Contest } from "../../../problems/packages/index.ts";
import { contestLoadOf } from "../../../problems/packages/load/index.ts";
import { capacitiesFor } from "../../../protocol/contest/index.ts";
import { commandLine } from "../../../system/platform/index.ts";
import { printable } from "../../support/output.ts";

const TEAMS = 100;

/** The cores need an explanation, which `contest check` gives. A packed contest has no `folder` to check. */
export function capacityLine({ settings }: Pick<Contest, "settings">, folder?: string): string {
  const { uploadMbit } = capacitiesFor(contestLoadOf({ settings, problems: [] }), TEAMS).browsers;
  const upload = `${TEAMS} browsers need about ${uploadMbit} Mbit/s of upload.`;
  if (folder === undefined) return upload;
  return `${upload} For cores, run \`${printable(commandLine(["dikast", "contest", "check", folder]))}\`.`;
}
