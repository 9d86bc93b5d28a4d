/** The contest as an event feed of the CLICS Contest API, in one file, for the ICPC resolver and other tools. */
import { currentTime } from "../../system/clock/index.ts";
import {
  type ApiVersion,
  type ContestView,
  type FeedEvent,
  NO_KNOWLEDGE,
  resolverFeedOf,
  unexpressedRulesOf,
  viewOf,
} from "../clics/index.ts";
import { boardOf, divisionNamed, divisionsOf, unknownDivisionText } from "../../protocol/contest/index.ts";
import { ArchiveError } from "./format.ts";
import { mayOrder } from "../../protocol/ledger/administration/authority.ts";
import { writeStream } from "./files.ts";
import { type ArchiveSource, readableLogIn } from "./collect.ts";
import { inSlices, type OnExportProgress } from "./progress.ts";
import { storedTitles } from "./titles.ts";

export interface ExportedFeed {
  readonly bytes: number;
  /** The board is frozen, and this node's user may not see what it hides: the file lacks those verdicts. */
  readonly frozen: boolean;
  readonly finalized: boolean;
  /** How a client that ranks the submissions will differ from the whole scoreboard. Absent if it will not. */
  readonly notes?: readonly string[];
}

/**
 * Organizers' nodes write everything, and participants' only what the scoreboard shows. @throws ArchiveError if the log
 * is damaged.
 */
export async function exportFeed(
  source: Pick<ArchiveSource, "store" | "reader" | "at" | "appearance" | "externalIds" | "rootKeys" | "onProgress">,
  file: string,
  version: ApiVersion,
  divisionName?: string,
): Promise<ExportedFeed> {
  const { reader, at = currentTime(), appearance } = source;
  const { ledger } = (await readableLogIn(source)).audit;
  const role = reader === undefined || mayOrder(ledger, reader) ? "admin" : "public";
  const externalIdOf = await source.externalIds?.();
  const titles = await storedTitles(source, ledger);
  const knowledge = { ...NO_KNOWLEDGE, externalIdOf, titles, appearance: (await appearance?.()) ?? null };
  const board = boardOf(ledger.standings, null);
  const division = divisionName === undefined ? undefined : divisionNamed(board, divisionName);
  if (divisionName !== undefined && division === undefined)
    throw new ArchiveError("DIKAST_ARCHIVE_REFUSED", unknownDivisionText(board, divisionName), 0);
  // If this machine's clock is behind, the log's time is used.
  const view = viewOf({ ledger, at: Math.max(at, ledger.blockAt), role, version, knowledge, division });
  const bytes = await writeFeed(file, view, source.onProgress);
  const notes = unexpressedRulesOf(view).map(
    (rule) =>
      `the Contest API cannot express ${rule}: the feed's awards are right, but the resolver's order may differ`,
  );
  if (division === undefined && divisionsOf(board).length > 1)
    notes.push(`the feed ranks ${view.division ?? "the teams without a division"}; export the others with --division`);
  const finalized = ledger.administration.finalized !== null;
  return { bytes, frozen: view.hiddenFrom !== null, finalized, ...(notes.length > 0 && { notes }) };
}

/** Returns its size in bytes. */
export async function writeFeed(file: string, view: ContestView, onProgress?: OnExportProgress): Promise<number> {
  const report = (done: number): void => onProgress?.({ step: "writing", done, total: null });
  return await writeStream(file, linesOf(inSlices(resolverFeedOf(view), report)));
}

async function* linesOf(events: AsyncIterable<FeedEvent>): AsyncGenerator<Uint8Array> {
  const encoder = new TextEncoder();
  for await (const event of events) yield encoder.encode(`${JSON.stringify(event)}\n`);
}
