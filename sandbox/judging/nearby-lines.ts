/** The lines around a difference that lies beyond the part of an output that a report keeps. */
import type { Excerpt } from "../../protocol/model/checker-messages.ts";

const LINES_EACH_WAY = 3;
const BYTES_EACH_WAY = 90;
const LINE_FEED = 10;

/** `line` is the number of the line that has the byte `at`. */
export function linesAround(bytes: Uint8Array, at: number, line: number): Excerpt {
  const before = Math.max(0, line - 1 - LINES_EACH_WAY);
  const lines: string[] = [];
  let count = 0;
  for (let start = 0; start < bytes.length; count += 1) {
    const found = bytes.indexOf(LINE_FEED, start);
    const end = found < 0 ? bytes.length : found;
    if (count >= before && count < line + LINES_EACH_WAY)
      lines.push(shortened(bytes.subarray(start, end), count === line - 1 ? at - start : 0));
    start = end + 1;
  }
  return { lines, before, after: count - before - lines.length, differsAt: line - 1 - before };
}

function shortened(line: Uint8Array, middle: number): string {
  const [from, to] = [Math.max(0, middle - BYTES_EACH_WAY), middle + BYTES_EACH_WAY];
  const text = new TextDecoder().decode(line.subarray(from, to)).replace(/\r$/, "");
  return `${from > 0 ? "…" : ""}${text}${to < line.length ? "…" : ""}`;
}
