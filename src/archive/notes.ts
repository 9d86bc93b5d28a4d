/** What an archive's scoreboard says about its times and its revisions. */
import { resultNoteLines } from "../../protocol/contest/index.ts";
import { resultNotesOf } from "../../protocol/ledger/facts/notes.ts";
import type { AuditedArchive } from "./audit-types.ts";

export function noteLinesOf({ ledger }: AuditedArchive): readonly string[] {
  return resultNoteLines(resultNotesOf(ledger, Number.POSITIVE_INFINITY));
}
