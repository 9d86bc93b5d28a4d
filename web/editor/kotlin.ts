/** A simple highlighter for Kotlin, for which CodeMirror has no grammar. */
import { StreamLanguage } from "@codemirror/language";

const KEYWORDS = new Set(
  (
    "abstract as break by catch class companion const constructor continue data do else enum false final finally for fun " +
    "if import in infix init inline interface internal is lateinit null object open operator out override package private " +
    "protected public return sealed super suspend tailrec this throw true try typealias val var vararg when where while"
  ).split(" "),
);

interface State {
  /** Kotlin's comments nest. */
  comments: number;
  isRawString: boolean;
}

export const kotlin = StreamLanguage.define<State>({
  name: "kotlin",
  startState: () => ({ comments: 0, isRawString: false }),
  token: (stream, state) => {
    if (state.comments > 0) {
      if (stream.match("*/")) state.comments -= 1;
      else if (stream.match("/*")) state.comments += 1;
      else stream.next();
      return "comment";
    }
    if (state.isRawString) {
      if (stream.match('"""')) state.isRawString = false;
      else stream.next();
      return "string";
    }
    if (stream.eatSpace()) return null;
    if (stream.match("/*")) {
      state.comments = 1;
      return "comment";
    }
    if (stream.match("//")) {
      stream.skipToEnd();
      return "comment";
    }
    if (stream.match('"""')) {
      state.isRawString = true;
      return "string";
    }
    if (stream.match(/^"(?:[^"\\]|\\.)*"?/) || stream.match(/^'(?:[^'\\]|\\.)*'?/)) return "string";
    if (stream.match(/^(?:0[xb][\da-f_]+|\d[\d_]*(?:\.\d[\d_]*)?(?:e[+-]?\d+)?)[uLf]*/i)) return "number";
    const word = stream.match(/^[\p{L}_][\p{L}\p{N}_]*/u);
    if (word === null || typeof word === "boolean") {
      stream.next();
      return null;
    }
    if (KEYWORDS.has(word[0])) return "keyword";
    if (/^\p{Lu}/u.test(word[0])) return "typeName";
    return stream.peek() === "(" ? "variableName.function" : "variableName";
  },
  languageData: {
    commentTokens: { line: "//", block: { open: "/*", close: "*/" } },
    closeBrackets: { brackets: ["(", "[", "{", "'", '"'] },
  },
});
