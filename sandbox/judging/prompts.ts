/**
 * Finds the prompts in a program's output, such as "Enter a number: ". A prompt is a text in the source that stands in
 * or just before a statement that reads, also through a function or a variable of the program's own.
 * This is a guess, so it only ever explains a verdict.
 */
import type { SourceFile } from "../sandbox.ts";
import { type OwnFunction, ownFunctionsIn } from "./own-functions.ts";
import type { TestOutcome } from "./report.ts";
import { describeCheckerMessage } from "../../src/model/checker-messages.ts";

/** A prompt's fixed pieces. Values may stand between them, as in `Number {i}: `. */
type Prompt = readonly string[];

/** The search is not metered. Beginners' programs and samples are far below these bounds. */
const TEXT_BYTES_MAX = 16 * 1024;
const PROMPTS_MAX = 20;
const PIECES_MAX = 8;
const VALUE_CHARACTERS_MAX = 20;
const SHOWN_CHARACTERS_MAX = 80;
/** A declaration, a flush or the head of a loop may stand between a prompt and its read. */
const STATEMENTS_BETWEEN_MAX = 3;

const TOKEN = /(["'`])((?:(?!\1)[^\\\n]|\\.){0,200})\1|[^"'`;\n]+|[;\n]/g;
const READS =
  /\b(?:cin|stdin)\b|\b(?:input|prompt|question|f?gets|getchar|getline|f?scan(?:f|ln|f_s)?|next\w{0,10}|read\w{0,10}) ?\(/i;
const VALUE = /\$?\{[^{}]*\}|\$\w+|%[-\d.]*l{0,2}[dfisuv]|\\[nrt]/;

/** A function that reads may be called through this many others. */
const CALLS_BETWEEN_MAX = 3;

interface Statement {
  texts: string[];
  names: string[];
  reads: boolean;
  owner: OwnFunction | undefined;
  /** The variable that it assigns, or the macro that it defines. */
  readonly defines: string | undefined;
}

/** `readers` are the names of the program's functions that read. */
function statementsOf(
  source: string,
  functions: readonly OwnFunction[],
  readers: ReadonlySet<string>,
): readonly Statement[] {
  const statements: Statement[] = [];
  let current: Statement | undefined;
  let [isLoopHead, continues] = [false, false];
  for (const { 0: token, 2: text, index } of source.matchAll(TOKEN)) {
    if ((token === "\n" && !continues) || (token === ";" && !isLoopHead)) [current, isLoopHead] = [undefined, false];
    else if (token.trim() !== "") {
      const owner = functions.findLast(({ start, end }) => start < index + token.length && index < end);
      const defines = /(?<=#define )\w+|\b\w+(?=(?:\[\d*\]|: ?&?\w+)? ?:?=(?!=))/.exec(token)?.[0];
      if (current === undefined) statements.push((current = { texts: [], names: [], reads: false, owner, defines }));
      const names = text === undefined ? (token.match(/\w+/g) ?? []).filter((name) => name !== owner?.name) : [];
      current.names.push(...names);
      if (text !== undefined) current.texts.push(text);
      // In `print("Result:", input())`, the text is printed after the read.
      else if (!current.reads && (READS.test(token) || names.some((name) => readers.has(name))))
        Object.assign(current, { texts: [], reads: true });
      isLoopHead = /\bfor\b/.test(token) || (isLoopHead && !token.includes(")"));
      continues = /[(,]$/.test(token.trimEnd());
    }
  }
  return statements;
}

function promptingStatements(source: string): readonly Statement[] {
  const functions = ownFunctionsIn(source);
  const readers = new Set<string>();
  let statements: readonly Statement[] = [];
  for (let round = 0; round <= CALLS_BETWEEN_MAX; round += 1) {
    statements = statementsOf(source, functions, readers);
    for (const { reads, owner } of statements) if (reads && owner !== undefined) readers.add(owner.name);
  }
  const near = statements.filter(({ owner }, at) =>
    statements.slice(at, at + STATEMENTS_BETWEEN_MAX + 2).some((later) => later.reads && later.owner === owner),
  );
  const used = new Set(near.flatMap(({ names }) => names).filter((name) => !readers.has(name)));
  return [
    ...new Set([
      ...near,
      ...statements.filter(({ defines = "", owner }) => used.has(defines) || used.has(owner?.name ?? "")),
    ]),
  ];
}

function promptOf(texts: readonly string[]): Prompt {
  const pieces = texts.flatMap((text) => text.split(VALUE)).map((piece) => piece.replaceAll(/\\(.)/g, "$1"));
  return pieces.filter((piece) => piece.trim() !== "").slice(0, PIECES_MAX);
}

/** The longest come first, because one prompt may be part of another. */
function promptsIn(source: string): readonly Prompt[] {
  return promptingStatements(source)
    .flatMap(({ texts }) => (texts.length > 1 ? [texts, ...texts.map((text) => [text])] : [texts]))
    .map(promptOf)
    .filter((prompt) => /[\p{L}>?]/u.test(prompt.join("")))
    .sort((a, b) => b.join("").length - a.join("").length)
    .slice(0, PROMPTS_MAX);
}

/** The start and the end of the prompt's next occurrence. */
function find(text: string, [first = "", ...rest]: Prompt, from: number): readonly [number, number] | undefined {
  for (let start = text.indexOf(first, from); start >= 0; start = text.indexOf(first, start + 1)) {
    let end = start + first.length;
    const isWhole = rest.every((piece) => {
      const gap = text.slice(end, end + VALUE_CHARACTERS_MAX + piece.length).indexOf(piece);
      end += gap + piece.length;
      return gap >= 0;
    });
    if (isWhole) return [start, end];
  }
  return undefined;
}

/** The explanation of a rejected output, if `validate` accepts it without its prompts. */
export async function blamePrompt(
  sources: readonly SourceFile[],
  output: Uint8Array,
  answer: Uint8Array,
  validate: (output: Uint8Array) => Promise<Pick<TestOutcome, "verdict">>,
): Promise<Pick<TestOutcome, "remark" | "mismatch"> | undefined> {
  const quiet = withoutPrompts(sources, output, answer);
  // A checker that fails on this made-up output must not change the verdict.
  const second = quiet && (await validate(quiet.output).catch(() => undefined));
  if (quiet === undefined || second?.verdict !== "AC") return undefined;
  const mismatch = { code: "prompt", line: 1, answerLine: 1, expected: "", got: quiet.prompt, difference: "" } as const;
  return { remark: describeCheckerMessage(mismatch), mismatch };
}

interface WithoutPrompts {
  readonly output: Uint8Array;
  /** One of the prompts as it was printed, in quotes. */
  readonly prompt: string;
}

/** Undefined if the output has no prompt. A text that the answer has too is not a prompt. */
function withoutPrompts(
  sources: readonly SourceFile[],
  output: Uint8Array,
  answer: Uint8Array,
): WithoutPrompts | undefined {
  if (output.length > TEXT_BYTES_MAX) return undefined;
  const expected = textOf(answer);
  let text = textOf(output);
  let shown: string | undefined;
  for (const prompt of promptsIn(textOf(sources[0]?.bytes))) {
    if (find(expected, prompt, 0) !== undefined) continue;
    let [kept, from] = ["", 0];
    for (let found = find(text, prompt, 0); found !== undefined; found = find(text, prompt, from)) {
      const [start, end] = found;
      shown ??= text.slice(start, end).trim().slice(0, SHOWN_CHARACTERS_MAX).toWellFormed();
      kept += text.slice(from, start);
      from = text[end] === "\n" ? end + 1 : end;
    }
    text = kept + text.slice(from);
  }
  return shown === undefined ? undefined : { output: new TextEncoder().encode(text), prompt: `"${shown}"` };
}

function textOf(bytes: Uint8Array | undefined): string {
  return new TextDecoder().decode(bytes?.subarray(0, TEXT_BYTES_MAX));
}
