/** `{{nextsample}}` and `{{remainingsamples}}` on lines of their own. */
import type { MarkdownIt } from "markdown-it";
import type { SamplePlaces } from "../sample-places.ts";
import type { Html } from "../html.ts";

export function samplePlaces(
  markdown: MarkdownIt,
  places: SamplePlaces,
  write: (nodes: readonly Html[]) => string,
): void {
  markdown.block.ruler.before(
    "paragraph",
    "sample",
    (state, startLine, _, silent) => {
      const from = (state.bMarks[startLine] ?? 0) + (state.tShift[startLine] ?? 0);
      const command = /^\{\{\s*(nextsample|remainingsamples)\s*\}\}\s*$/.exec(
        state.src.slice(from, state.eMarks[startLine]),
      );
      if (command === null) return false;
      if (silent) return true;
      const token = state.push("sample", "", 0);
      token.block = true;
      token.info = command[1] ?? "";
      state.line = startLine + 1;
      return true;
    },
    { alt: ["paragraph", "reference", "blockquote", "list"] },
  );
  markdown.renderer.rules["sample"] = (tokens, index) =>
    write(tokens[index]?.info === "nextsample" ? places.next() : places.remaining());
}
