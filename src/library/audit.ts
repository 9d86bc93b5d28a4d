/** The audit of an archive, with a result that hides the ledger. */
import { createReadStream } from "node:fs";
import { ageOfArchive, auditArchive, auditDirectory, noteLinesOf } from "../archive/index.ts";
import {
  type Board,
  type Difference,
  differenceText,
  isIncomplete,
  isUnexplained,
} from "../../protocol/contest/index.ts";
import { parseHash } from "../../protocol/model/index.ts";
import { fastVerifier } from "../node/identity/index.ts";

export type AuditReport =
  | {
      readonly ok: true;
      /** The contest's id. */
      readonly contest: string;
      readonly name: string;
      readonly submissions: number;
      /** The unfrozen scoreboard that follows from the log. */
      readonly board: Board;
      /** Whether the organizer has signed the final results. */
      readonly final: boolean;
      /** When the organizer did so, or else the time of the last change, in milliseconds since 1970. */
      readonly asOf: number;
      /** Whether the results lack a part of the log that changes a rank, and should be finalized again. */
      readonly incomplete: boolean;
      /** Observations that do not make the archive invalid. */
      readonly remarks: readonly string[];
      /** What the organizer has changed. One without an explanation makes the archive invalid. */
      readonly differences: readonly Difference[];
    }
  | { readonly ok: false; readonly code: string; readonly reason: string };

/**
 * Checks an archive as `dikast audit` does, without judging again. With `contest`, it must have that id.
 * An invalid archive is a result. @throws if the file cannot be read, or `contest` is not an id.
 */
export async function audit(file: string, options: { readonly contest?: string } = {}): Promise<AuditReport> {
  const expected = options.contest === undefined ? undefined : parseHash(options.contest);
  if (options.contest !== undefined && expected === undefined) throw new TypeError("a contest's id has 64 hex digits");
  const { directory, cleanUp } = await auditDirectory();
  try {
    const result = await auditArchive(createReadStream(file), { verifier: fastVerifier, contest: expected, directory });
    if (!result.ok) return { ok: false, code: result.fault.code, reason: result.fault.reason };
    const { contest, manifest, log, remarks, comparison } = result.audited;
    const differences = comparison?.differences ?? [];
    const unexplained = differences.find(isUnexplained);
    if (unexplained !== undefined) return { ok: false, code: "results", reason: differenceText(unexplained) };
    const notes = noteLinesOf(result.audited);
    return {
      ok: true,
      contest,
      name: manifest.name,
      submissions: log.submissions.length,
      board: log.board,
      ...ageOfArchive(result.audited),
      incomplete: differences.some(isIncomplete),
      remarks: [...remarks, ...notes],
      differences,
    };
  } finally {
    await cleanUp();
  }
}
