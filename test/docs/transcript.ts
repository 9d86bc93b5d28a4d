/** Reads the steps of a tutorial, and compares the output that it shows with the real one. */

export type Step =
  | { readonly kind: "command"; readonly line: string; readonly output: string }
  /** A `text` block: what a terminal that is still running prints. */
  | { readonly kind: "message"; readonly output: string }
  /** Another block, after a sentence that ends with "as `NAME`:". */
  | { readonly kind: "file"; readonly name: string; readonly text: string }
  /** A program that the reader submits in a browser, followed by `<!-- test: USERNAME submits -->`. */
  | { readonly kind: "submission"; readonly username: string; readonly text: string };

const BLOCK = /(?:as `([^`]+)`:\n\n)?^```(\w+)\n([^`]*)^```(?:\n\n<!-- test: (\S+) submits -->)?/gm;

export function stepsOf(page: string): readonly Step[] {
  return [...page.matchAll(BLOCK)].flatMap(([block, name, language, text = "", username]): Step[] => {
    if (language === "console") return text.split(/^\$ /m).slice(1).map(commandOf);
    if (language === "text") return [{ kind: "message", output: `…\n${text}…\n` }];
    if (name !== undefined) return [{ kind: "file", name, text }];
    if (username !== undefined) return [{ kind: "submission", username, text }];
    throw new Error(`the test cannot follow this block:\n${block}`);
  });
}

function commandOf(text: string): Step {
  const [line = "", ...output] = text.split("\n");
  return { kind: "command", line, output: output.join("\n") };
}

/** Ids, clock times, measurements and the minute of a solve differ between runs, as do the widths of their columns. */
function linesOf(text: string): readonly string[] {
  return text
    .replace(/\b[\da-f]{8,}\b/g, "ID")
    .replace(/\b\d\d:\d\d:\d\d\b/g, "TIME")
    .replace(/\b[\d.]+ (ms|s|MiB)\b/g, "AMOUNT")
    .replace(/ \d+ +\+ \d+$/gm, " SOLVED IN MINUTE")
    .split("\n")
    .map((line) => line.trim().replace(/ +/g, " "))
    .filter((line) => line !== "");
}

/** `…` stands for any text within a line, and on a line of its own for any number of lines. */
export function isShown(shown: string, printed: string): boolean {
  const pattern = linesOf(shown).map((line) =>
    line === "…" ? "(?:.*\n)*" : `${line.split("…").map(RegExp.escape).join(".*")}\n`,
  );
  const lines = linesOf(printed).map((line) => `${line}\n`);
  return new RegExp(`^${pattern.join("")}$`).test(lines.join(""));
}
