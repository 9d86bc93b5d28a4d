/** Parts of inputs and outputs for a terminal. Whatever is left out is counted in its place. */
import type { CheckerMessage } from "../../../protocol/model/checker-messages.ts";
import { aroundDifference, type Excerpt, linesOf } from "../../../protocol/model/run-description.ts";
import { counted, printable, styled } from "../../support/output.ts";

/** How much of a text is shown. */
export interface Room {
  readonly lines: number;
  readonly characters: number;
}

export const SHORT: Room = { lines: 20, characters: 200 };
export const FULL: Room = { lines: Infinity, characters: Infinity };

const EMPTY = "  (empty)";
/** A long line is shown from this many characters before its first difference. */
const CONTEXT_CHARACTERS = 30;

function gap(count: number, what: string): readonly string[] {
  return count > 0 ? [styled("dim", `  … ${counted(count, what)}`)] : [];
}

function lineText(line: string, { characters }: Room, column = 0): string {
  if (line.length <= characters) return printable(line);
  const start = Math.max(0, Math.min(column, line.length) - CONTEXT_CHARACTERS);
  const rest = line.length - start - characters;
  return [
    start > 0 ? `(${counted(start, "character")}) …` : "",
    printable(line.slice(start, start + characters).toWellFormed()),
    rest > 0 ? `… (${counted(rest, "more character")})` : "",
  ].join("");
}

function indented(lines: readonly string[], room: Room): readonly string[] {
  return lines.map((line) => `  ${lineText(line, room)}`);
}

/** It ends with a line break. */
export function beginning(text: string, room: Room = SHORT): string {
  const lines = linesOf(text);
  const shown = [...indented(lines.slice(0, room.lines), room), ...gap(lines.length - room.lines, "more line")];
  return `${shown.join("\n") || EMPTY}\n`;
}

/** For standard error, where the last lines before a crash matter as much as the first. */
export function bothEnds(text: string, room: Room): string {
  const lines = linesOf(text);
  if (lines.length <= room.lines) return beginning(text, room);
  const half = room.lines / 2;
  const between = gap(lines.length - room.lines, "more line");
  return [...indented(lines.slice(0, half), room), ...between, ...indented(lines.slice(-half), room)].join("\n");
}

/** Where there are several lines, `>` marks the first that differs. */
export function differenceTexts(
  compared: { output: string; expected: string; mismatch?: CheckerMessage | undefined },
  room: Room,
): { readonly output: string; readonly expected: string } {
  const { output, expected } = aroundDifference(compared, room.lines / 2);
  const [mine, right] = [output, expected].map(({ lines, differsAt = -1 }) => lines[differsAt] ?? "");
  const columns = differingColumns(mine ?? "", right ?? "", compared.mismatch);
  return { output: excerptText(output, room, columns[0]), expected: excerptText(expected, room, columns[1]) };
}

/** Where the first token that differs begins in each line. With a tolerance, that is the one the checker quotes. */
function differingColumns(mine: string, right: string, mismatch: CheckerMessage | undefined): [number, number] {
  const [got, wanted] = [[...mine.matchAll(/\S+/g)], [...right.matchAll(/\S+/g)]];
  const isQuoted = (token: string): boolean => mismatch?.code !== "number-differs" || mismatch.got.includes(token);
  const found = got.findIndex(([token], index) => token !== wanted[index]?.[0] && isQuoted(token));
  const at = found < 0 ? got.length : found;
  const [a = "", b = ""] = [got[at]?.[0], wanted[at]?.[0]];
  let same = 0;
  while (same < a.length && a[same] === b[same]) same += 1;
  return [(got[at]?.index ?? mine.length) + same, (wanted[at]?.index ?? right.length) + same];
}

function excerptText({ lines, before, after, differsAt }: Excerpt, room: Room, column: number): string {
  const mark = lines.length > 1 ? styled("red", ">") : " ";
  const shown = lines.map((line, index) =>
    index === differsAt ? `${mark} ${lineText(line, room, column)}` : `  ${lineText(line, room)}`,
  );
  return [...gap(before, "earlier line"), ...shown, ...gap(after, "more line")].join("\n") || EMPTY;
}
