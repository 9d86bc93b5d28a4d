/** A contest of a directory or a forum, for the terminal. */
import { currentTime } from "../../system/clock/index.ts";
import { findNamed, type Named } from "../../protocol/model/find-named.ts";
import { formatDuration } from "../../protocol/model/format.ts";
import { type Announcement, type ListedContest, stageOfListed } from "../../src/node/directory/index.ts";
import { CommandError, EXIT_USAGE, printable, styled } from "./output.ts";
import { formatTime } from "../../system/platform/index.ts";
import { shortNameOf } from "../../src/node/config/index.ts";

/** A shorter text, such as the year in a name, would often begin an id by chance. */
const ID_DIGITS_MIN = 6;

export function listedText(contest: ListedContest): string {
  const { name, start, durationMs, rules, details } = contest;
  const when = start === null ? "start time not set" : formatTime(Date.parse(start));
  const notes = [details?.results == null ? stageOfListed(contest, currentTime()) : "results final"];
  if (details !== undefined) notes.push(`${details.registered} registered`);
  if (details?.organizer) notes.push(`by ${oneLine(details.organizer)}`);
  const title = `${styled("bold", oneLine(name))} (${notes.join(", ")})`;
  return `${title}\n  ${when}, ${formatDuration(durationMs)}, ${rules.toUpperCase()} rules`;
}

export function announcedText({ name, startsAt }: Announcement): string {
  const when = startsAt === null ? "" : ` for ${formatTime(startsAt)}`;
  return `${oneLine(name)} is announced${when}, but its registration has not opened yet`;
}

/** A line break would let a stranger's text pass for another contest's line. */
function oneLine(text: string): string {
  return printable(text).replaceAll("\n", " ");
}

/** Finds a contest by its name or the start of its id. @throws CommandError unless exactly one matches */
export function contestAmong<T extends Named>(all: readonly T[], wanted: string, noun = "contest"): T {
  const [only, other] = all.filter(
    ({ id, name }) =>
      shortNameOf(name) === wanted || (wanted.length >= ID_DIGITS_MIN && id.startsWith(wanted.toLowerCase())),
  );
  return only !== undefined && other === undefined ? only : findNamed(all, wanted, { noun, refuse });
}

function refuse(code: `DIKAST_${string}`, text: string): Error {
  return new CommandError(code, printable(text), EXIT_USAGE);
}
