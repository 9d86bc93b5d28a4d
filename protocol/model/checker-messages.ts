/** The default checker's explanations as a code with parameters, so that the page can say them in any language. */

export interface CheckerMessage {
  readonly code: keyof typeof SENTENCES;
  /** In the program's output. */
  readonly line: number;
  readonly answerLine: number;
  /** Quoted. A parameter that the code does not have is empty. */
  readonly expected: string;
  readonly got: string;
  readonly difference: string;
  /** Both texts around the difference, if it is far from their beginning. */
  readonly nearby?: { readonly output: Excerpt; readonly expected: Excerpt };
}

/** Some consecutive lines of a text. */
export interface Excerpt {
  readonly lines: readonly string[];
  /** The numbers of lines that are left out. */
  readonly before: number;
  readonly after: number;
  /** The index in `lines` of the first difference, which is beyond them if the text ends before it. */
  readonly differsAt: number | undefined;
}

type Tokens = Pick<Record<string, string>, "expected" | "got" | "difference">;

const SENTENCES = {
  "output-short": ({ expected }: Tokens) => `the output ends where the answer continues with ${expected}`,
  "output-long": ({ got }: Tokens) => `the answer ends where the output continues with ${got}`,
  "space-differs": () => "white space differs from the answer's",
  "space-extra": () => "more white space than in the answer",
  "not-a-number": ({ got }: Tokens) => `expected a number, got ${got}`,
  "number-differs": ({ expected, got, difference }: Tokens) =>
    `expected ${expected}, got ${got}: they differ by ${difference}`,
  "token-differs": ({ expected, got }: Tokens) => `expected ${expected}, got ${got}`,
  prompt: ({ got }: Tokens) =>
    `the answer is right, but the prompt ${got} counts as output. Read the input without printing a prompt.`,
};

/** The English sentence, for terminals and `--json`. */
export function describeCheckerMessage(message: CheckerMessage): string {
  const { code, line, answerLine } = message;
  if (code === "prompt") return SENTENCES.prompt(message);
  return `line ${line} of the output (line ${answerLine} of the answer): ${SENTENCES[code](message)}`;
}
