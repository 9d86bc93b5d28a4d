/** Fetches the standings for `dikast export`, and warns of whatever they lack. */
import process from "node:process";
import type { ExportedStandings } from "../../../protocol/contest/export/index.ts";
import { withExternalIds } from "./external-ids.ts";
import type { Status } from "../../../sessions/index.ts";
import { checked, withApi, withReading } from "../../support/api.ts";
import { concealmentAt } from "../../support/hidden-board.ts";
import { CommandError, counted, printNote } from "../../support/output.ts";
import { noteLines, notesAt } from "../../support/results-age.ts";
import { IF_ORGANIZER_IS_LOST } from "../../support/survival.ts";
import { warnOfOpenItems } from "../../support/open-items.ts";
import { warnUnknown } from "../../support/unknown.ts";
import { noteAge } from "./age.ts";
import { type ExportOptions, formatOf } from "./options.ts";

/** The node must be running, because only then can it tell that no organizer's machine answers. */
export async function unofficialStandings(options: ExportOptions): Promise<ExportedStandings> {
  return await withApi(options, async (api) => {
    const { board } = await api.call("unofficial-board", {});
    const { status } = await api.call("status", {});

    const caveats = ["these standings are unofficial, and show only what this node has heard"];
    if (status.pending > 0) caveats.push(`${counted(status.pending, "submission is", "submissions are")} not judged`);
    if ((status.secrecy?.pretests.length ?? 0) > 0) caveats.push("the final tests have not run");
    process.stderr.write(`${caveats.join("; ")}\n`);
    noteAge(status);
    return { contestName: `${status.name ?? "Contest"} (unofficial)`, board, age: ageIn(status) };
  });
}

function ageIn({ final, asOf, hasLateFacts }: Status): ExportedStandings["age"] {
  return asOf === undefined ? undefined : { final, asOf, ...(hasLateFacts && { hasLateFacts }) };
}

export async function officialStandings(options: ExportOptions): Promise<ExportedStandings> {
  return await withReading(options, async (api) => {
    const { board } = checked(await api.request({ type: "board", full: options.full === true }));
    if (board === null) throw new CommandError("DIKAST_NO_BOARD", "the contest has no scoreboard yet");
    if (board.frozen && options.full === true)
      throw new CommandError(
        "DIKAST_NOT_AN_ORGANIZER",
        `only organizers can export results hidden by the freeze; ${IF_ORGANIZER_IS_LOST}`,
      );
    if (board.frozen)
      process.stderr.write(
        `these standings are ${await concealmentAt(api, true)}; organizers get all results with --full\n`,
      );

    const { status } = checked(await api.request({ type: "status" }));
    noteAge(status, board.frozen);
    await warnOfOpenItems(api);

    const medals = options.format?.startsWith("icpc") === true ? (await api.call("medals", {})).medals : null;
    const notes = await notesAt(api, status);
    for (const line of noteLines(notes)) printNote(`${line}\n`);
    // A web page is made to be published.
    const exportedBoard = formatOf(options) === "html" ? board : await withExternalIds(api, board);
    const standings = {
      contestName: status.name ?? "Contest",
      board: exportedBoard,
      medals,
      age: ageIn(status),
      notes,
    };

    const counts = board.frozen
      ? undefined
      : await api.call("confirmations", {}).catch(warnUnknown("how many verdicts are confirmed"));
    if (counts === undefined) return standings;
    const { verdicts, confirmed, corrected } = counts;
    const reruns = await api.call("result-notes", {}).catch(warnUnknown("how many verdicts a majority has confirmed"));
    return { ...standings, confirmations: { verdicts, confirmed, corrected }, majority: reruns?.majority };
  });
}
