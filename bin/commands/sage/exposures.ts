/** Warns when a sage serves a contest that an earlier release packed with files that contestants should not have. */
import type { NodeService } from "../../../src/api/service/index.ts";
import { printable, printJson, printNote, styled } from "../../support/output.ts";
import { warnUnknown } from "../../support/unknown.ts";

const FILES_NAMED_MAX = 30;
const WARNING = "warning: dikast 0.7.0 or earlier packed this contest, so its bundles hold more than contestants need:";
const ADVICE = `This version does not show or serve these parts, but from the start they are on the disk of everyone who runs a node.
If they give a solution away, create the contest again from its folder before it starts: dikast sage --contest DIR --new
If it has started, treat them as known. Replacing a problem does not take them back.`;

export async function reportExposures(service: Pick<NodeService, "ask">, json: boolean): Promise<void> {
  // A machine that is no longer a sage is refused, and a damaged bundle has a warning of its own.
  const reply = await service.ask("exposures", {}).catch(warnUnknown("what the bundles give away"));
  if (reply === undefined || reply.problems.length === 0) return;
  if (json) return printJson(reply);
  const lines = reply.problems.flatMap(({ label, unused, unredacted }) => [
    ...lineOf(`${label}, unused files`, unused),
    ...lineOf(`${label}, comments or metadata in`, unredacted),
  ]);
  printNote(`\n${styled("yellow", WARNING)}\n${lines.join("\n")}\n${ADVICE}\n\n`);
}

function lineOf(heading: string, files: readonly string[]): string[] {
  const more = files.length > FILES_NAMED_MAX ? ` and ${files.length - FILES_NAMED_MAX} more` : "";
  return files.length === 0 ? [] : [printable(`  ${heading}: ${files.slice(0, FILES_NAMED_MAX).join(", ")}${more}`)];
}
