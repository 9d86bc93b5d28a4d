/** The contest as an event feed of the CLICS Contest API, in one file, for the ICPC resolver and other tools. */
import { type ApiVersion, type FeedEvent, NO_KNOWLEDGE, resolverFeedOf, viewOf } from "../clics/index.ts";
import { mayOrder } from "../../protocol/ledger/administration/authority.ts";
import { writeStream } from "./files.ts";
import { type ArchiveSource, readableLogIn } from "./collect.ts";

export interface ExportedFeed {
  readonly bytes: number;
  /** The board is frozen, and this node's user may not see what it hides: the file lacks those verdicts. */
  readonly frozen: boolean;
  readonly finalized: boolean;
}

/**
 * Organizers' nodes write everything, and participants' only what the scoreboard shows. @throws ArchiveError if the log
 * is damaged.
 */
export async function exportFeed(
  source: Pick<ArchiveSource, "store" | "reader" | "at" | "appearance" | "rootKeys">,
  file: string,
  version: ApiVersion,
): Promise<ExportedFeed> {
  const { reader, at = Date.now(), appearance } = source;
  const { ledger } = (await readableLogIn(source)).audit;
  const role = reader === undefined || mayOrder(ledger, reader) ? "admin" : "public";
  const knowledge = { ...NO_KNOWLEDGE, appearance: (await appearance?.()) ?? null };
  // If this machine's clock is behind, the log's time is used.
  const view = viewOf({ ledger, at: Math.max(at, ledger.blockAt), role, version, knowledge });
  const bytes = await writeStream(file, linesOf(resolverFeedOf(view)));
  return { bytes, frozen: view.hiddenFrom !== null, finalized: ledger.administration.finalized !== null };
}

async function* linesOf(events: Iterable<FeedEvent>): AsyncGenerator<Uint8Array> {
  const encoder = new TextEncoder();
  for (const event of events) yield encoder.encode(`${JSON.stringify(event)}\n`);
}
