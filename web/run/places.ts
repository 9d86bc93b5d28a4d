/** Finds the lines of a draft in a compiler's output or a traceback. */
import type { SourceLine } from "../../protocol/model/explanation.ts";
import type { SourceFile } from "../editor/files.ts";
import type { Mark } from "../editor/marks.ts";

/** As in `main.cpp:3:5`, `File "main.py", line 3` and `main.ts: error (line 3)`. */
const PLACE = /([\w.+-]{1,100})(?::(\d+)(?::\d+)?|", line (\d+)|: error \(line (\d+)\))/g;
/** Compilers stop after a few dozen errors, but a program may print anything. */
const PLACES_MAX = 200;

export interface Place extends SourceLine {
  /** Where the text names it. */
  readonly start: number;
  readonly end: number;
}

export function placesIn(text: string, files: readonly SourceFile[]): Place[] {
  const places = [...text.slice(0, 65_536).matchAll(PLACE)].map(({ 0: whole, 1: file = "", index, ...groups }) => ({
    file,
    line: Number(groups[2] ?? groups[3] ?? groups[4]),
    start: index,
    end: index + whole.length,
  }));
  return places.filter(({ file }) => files.some(({ name }) => name === file)).slice(0, PLACES_MAX);
}

export function compilerMarks(log: string, files: readonly SourceFile[], hasFailed: boolean): Mark[] {
  return placesIn(log, files).flatMap(({ file, line, end }): Mark[] => {
    const rest = (log.slice(end).split("\n", 1)[0] ?? "").replace(/^[:)]* */, "");
    // Python and JavaScript print the message on a line of its own.
    const text = rest || (/^(?:Uncaught )?(\w*Error: .*)/m.exec(log)?.[1] ?? "");
    if (text === "" || text.startsWith("note:")) return [];
    const kind = hasFailed && !text.startsWith("warning:") ? "error" : "warning";
    return [{ file, line, kind, text: text.replace(/^(?:fatal )?(?:error|warning): /, "") }];
  });
}
