/** Summarizes a compiler log in one line. */

const LINE_CHARACTERS_MAX = 300;
/** `main.cpp:3:5: error: …`, `linker: error: …`, `main.ts: error (line 1): …` */
const COMPILER_ERROR = /(?:^|[\s:])(?:fatal )?error(?:: | \()/;
/** The judge's prefix to the log of a program from the package. */
const JUDGE = /^judge error: (?:[^:\n]* does not compile: )?/;
/** `  File "main.py", line 3`, or `    at main.js:1:71` */
const PLACE = /^\s*(?:File "(?<python>[^"]+)", line (?<line>\d+)|at (?<script>\S+:\d+))/;
/** `SyntaxError: …` */
const EXCEPTION = /^[A-Z]\w*(?:Error|Exception)\b/;

/** The first error with its file and line if there is one, and otherwise the whole log on one line. */
export function firstError(log: string): string {
  const judgePrefix = JUDGE.exec(log)?.[0] ?? "";
  if (judgePrefix !== "") return `${judgePrefix}${firstError(log.slice(judgePrefix.length))}`;
  const lines = log
    .split("\n")
    .map((line) => line.trimEnd())
    .filter((line) => line.trim() !== "");
  const error = lines.find((line) => COMPILER_ERROR.test(line)) ?? exceptionIn(lines) ?? lines.join(" | ");
  const text = error.trim();
  return text.length > LINE_CHARACTERS_MAX ? `${text.slice(0, LINE_CHARACTERS_MAX)}…` : text;
}

/** An exception's location is on a different line from its message. */
function exceptionIn(lines: readonly string[]): string | undefined {
  const error = lines.find((line) => EXCEPTION.test(line));
  const place = lines.map((line) => PLACE.exec(line)?.groups).findLast((groups) => groups !== undefined);
  if (error === undefined || place === undefined) return undefined;
  return `${place["script"] ?? `${place["python"]}:${place["line"]}`}: ${error}`;
}
