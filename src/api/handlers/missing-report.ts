/** A guest opens a submission whose report this host has missed. */
import { delay } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import type { Hash } from "../../../protocol/model/index.ts";
import { missingReport } from "../../../sessions/index.ts";
import { ApiError } from "../client/errors.ts";
import { judgeHere } from "./jury.ts";
import type { ServiceNode } from "./node-info.ts";

/** After this she gets the verdict alone, and the report when she looks again. */
const WAIT_MS = 4_000;

/** `state` is the contest as she may see it, so no one can have another's program run. */
export async function obtainReport(node: ServiceNode, state: ServiceNode["state"], id: Hash): Promise<void> {
  if (missingReport(state, id) === undefined) return;
  const obtaining = node.reports.obtain(
    id,
    async (signal) => await judgeHere(node, id, signal).catch(unlessSourceIsMissing),
  );
  await Promise.race([obtaining.catch(logFailure("get a report")), delay(WAIT_MS, undefined, { ref: false })]);
}

function unlessSourceIsMissing(error: unknown): undefined {
  if (error instanceof ApiError && error.code === "DIKAST_NO_SOURCE") return undefined;
  throw error;
}
