/** Measures, truncates and wraps text by its width on a terminal. */
import { stripVTControlCharacters } from "node:util";
import { eastAsianWidth } from "get-east-asian-width";

const PLAIN_ASCII = /^[ -~]*$/;
// eslint-disable-next-line no-control-regex -- it finds our own colours
const COLOUR = /(\u001b\[[\d;]*m)/;
/** These belong to a letter, but take a column: Indic, Thai and Lao vowels, and half-width voicing marks. */
const SPACING_MARK = /(?<!^)[\p{Mc}\u0e33\u0eb3\uff9e\uff9f]/gu;

let segmenter: Intl.Segmenter | undefined;

/** Yields each character as a reader sees it, and each colour code, with its width. */
function* cellsOf(text: string): Generator<readonly [cell: string, width: number]> {
  for (const [index, part] of text.split(COLOUR).entries()) {
    if (index % 2 === 1) yield [part, 0];
    else if (PLAIN_ASCII.test(part)) for (const character of part) yield [character, 1];
    else
      for (const { segment } of (segmenter ??= new Intl.Segmenter()).segment(part)) yield [segment, cellWidth(segment)];
  }
}

function cellWidth(segment: string): number {
  if (/^[\p{Cf}\p{Mn}\p{Me}]+$/u.test(segment)) return 0;
  if (/^\p{RGI_Emoji}$/v.test(segment)) return 2;
  return eastAsianWidth(segment.codePointAt(0) ?? 0) + (segment.match(SPACING_MARK)?.length ?? 0);
}

/** Columns on a terminal: wide characters take two, escape sequences none. */
export function widthOf(text: string): number {
  const plain = stripVTControlCharacters(text);
  if (PLAIN_ASCII.test(plain)) return plain.length;
  let width = 0;
  for (const [, each] of cellsOf(plain)) width += each;
  return width;
}

/** Truncates to the given width, with an ellipsis. */
export function fitted(text: string, columns: number): string {
  if (widthOf(text) <= columns) return text;
  let kept = "";
  let used = 0;
  for (const [cell, width] of cellsOf(text)) {
    // The codes that end a colour are kept even after the cut.
    if ((used += width) < columns || COLOUR.test(cell)) kept += cell;
  }
  return `${kept}…`;
}

/** Truncates or pads to exactly this width. */
export function padded(text: string, columns: number): string {
  const shown = fitted(text, columns);
  return shown + " ".repeat(Math.max(0, columns - widthOf(shown)));
}

export interface WrapOptions {
  /** For the lines that continue another. By default they keep its indentation. */
  readonly indent?: number;
  /** Splits words that are longer than a line. Otherwise they stay whole, so that an address can be copied. */
  readonly splitsWords?: boolean;
}

/** Breaks the lines of a text at their spaces. */
export function wrapText(text: string, columns: number, options: WrapOptions = {}): string[] {
  return text.split("\n").flatMap((line) => (widthOf(line) <= columns ? [line] : wrapLine(line, columns, options)));
}

const WORD = / +|[^ ]+/g;
/** A suggested command that is broken across lines cannot be copied. */
const COMMAND_OR_WORD = /`dikast [^`]{1,100}`[^ ]*|\(dikast [^)]{1,100}\)[^ ]*|(?<=: )dikast [^,;]{1,100}$| +|[^ ]+/g;

function wrapLine(line: string, columns: number, { indent, splitsWords }: WrapOptions): string[] {
  const margin = Math.min(indent ?? line.search(/[^ ]|$/), Math.floor(columns / 2));
  const lines: string[] = [];
  let current = "";
  let used = 0;
  const breakLine = (): void => {
    lines.push(current.trimEnd());
    current = " ".repeat(margin);
    used = margin;
  };
  for (const word of line.match(splitsWords === true ? WORD : COMMAND_OR_WORD) ?? []) {
    const width = widthOf(word);
    const isSpace = word.startsWith(" ");
    const mustSplit = splitsWords === true && !isSpace && margin + width > columns;
    if (!isSpace && !mustSplit && used > margin && used + width > columns) breakLine();
    for (const [cell, cellColumns] of mustSplit ? piecesOf(word, columns - margin) : [[word, width] as const]) {
      if (mustSplit && used + cellColumns > columns) breakLine();
      current += cell;
      used += cellColumns;
    }
  }
  return [...lines, current.trimEnd()];
}

/** Chinese and Japanese have no spaces, so a line may end anywhere but inside a number or a name that fits on one. */
function* piecesOf(word: string, columns: number): Generator<readonly [piece: string, width: number]> {
  for (const [index, part] of word.split(COLOUR_OR_TERM).entries()) {
    const width = widthOf(part);
    if (index % 2 === 1 && width <= columns) yield [part, width];
    else yield* cellsOf(part);
  }
}

// eslint-disable-next-line no-control-regex -- it finds our own colours
const COLOUR_OR_TERM = /(\u001b\[[\d;]*m|-?\w+(?:[.,^·×]\d+|\u00a0\d{3}(?!\d)){0,7})/;

const CONTINUED = "↪";

/** Breaks a line of code or data. It loses no space, and each line that continues another says so. */
export function foldLine(line: string, columns: number): readonly string[] {
  if (widthOf(line) <= columns) return [line];
  const lines = [""];
  let used = 0;
  for (const [piece, width] of piecesOf(line, columns - CONTINUED.length)) {
    if (used + width > columns) {
      lines.push(CONTINUED);
      used = CONTINUED.length;
    }
    lines[lines.length - 1] += piece;
    used += width;
  }
  return lines;
}
