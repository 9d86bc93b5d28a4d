/** Finds the pages of a booklet that contain one problem's statement and nothing else. */
import { isInputHeading, isStatementHeading } from "./headings.ts";
import { type Line, type Page, type Refusal, refused, usualSize } from "./model.ts";

/** Fonts of the same nominal size differ by less than this factor. */
const LARGER = 1.08;
/** A page's header has at most this many lines. */
const HEADER_LINES_MAX = 3;
/** `Problem A.`, `Задача 1:` or `B)`. */
const LABEL = /^(?:\p{L}{2,12} (?:\p{Lu}\d?|\d{1,2})(?: ?[.:)–—-]| |$)|(?:\p{Lu}|\d{1,2}) ?[.:)–—-])/u;
const PROBLEM_HEADING = /^(?:Problem[ae]?|Task|Aufgabe|Задача) (?:\p{Lu}|\d{1,2})(?!\p{L})/u;
/** A heading in the text's own size: one or two words that stand alone, or begin a paragraph like `Note:`. */
const SMALL_HEADING = /^\p{Lu}\p{L}{3,}(?: \p{L}{2,})?(?= ?[.:]|$)/u;
const CASELESS_HEADING = /^(?:\p{Lo} ?){2,4}(?=[:：]|$)/u;

export interface Wanted {
  readonly title: string;
  /** Whether the booklet's name says that it contains statements. Otherwise the pages must show it. */
  readonly isCalledStatements: boolean;
  /** The input of the problem's first sample. */
  readonly sample: string | undefined;
}

export interface Section {
  readonly type: "section";
  readonly pages: readonly number[];
  readonly text: string;
}

/** A section runs from the page that begins with the title to the next page that begins with a heading of its rank. */
export function sectionOf(booklet: readonly Page[], wanted: Wanted): Section | Refusal {
  const textSize = usualSize(booklet.flat());
  const isHeading = (line: Line): boolean => isLargeHeading(line, textSize);
  const isTitle = (line: Line): boolean => isHeading(line) && saysTitle(line.text, wanted.title);
  const pages = withoutHeaders(booklet, isTitle);
  const [start, second] = pages.flatMap((lines, page) =>
    lines.filter((line, at) => isTitle(line) && !isInContents(lines, at)).map((title) => ({ page, title, lines })),
  );
  if (start === undefined) return refused(`no page has the heading "${wanted.title}"`);
  if (second !== undefined) return refused(`it has the heading "${wanted.title}" more than once`);
  const above = start.lines.slice(0, start.lines.indexOf(start.title));
  if (above.some(({ text }) => text.replace(LABEL, "") !== "")) return sharedPage(start.page);

  const beginsAnother = (line: Line): boolean =>
    isHeading(line) && (line.size * LARGER > start.title.size || PROBLEM_HEADING.test(line.text));
  const own = [start.lines.slice(above.length + 1)];
  for (const lines of pages.slice(start.page + 1)) {
    // A page without text may be a scan of anything.
    if (lines[0] === undefined || beginsAnother(lines[0])) break;
    own.push([...lines]);
  }
  const following = pages.slice(start.page + own.length).flat()[0];
  if (following !== undefined && !beginsAnother(following))
    return refused(`page ${start.page + own.length + 1} has no text, so the problem's end is unknown`);
  const shared = own.findIndex((lines) => lines.some(beginsAnother));
  if (shared >= 0) return sharedPage(start.page + shared);

  // The jury's edition of a booklet often has the same name and layout as the contestants'.
  const body = own.flat();
  const headings = headingsOf(own, textSize);
  // "Input file:" may stand above the story in small type.
  const large = headings.findIndex(({ text, isLarge }) => isLarge && isInputHeading(text));
  const input = large >= 0 ? large : headings.findIndex(({ text }) => isInputHeading(text));
  if (input < 0) return refused('its pages have no heading that is known to mean "Input"');
  // A story has headings of its own, and labels in its figures.
  const story = wanted.isCalledStatements ? [] : headings.slice(0, input).filter(({ isLarge }) => isLarge);
  const unknown = [...story, ...headings.slice(input)].find(({ text }) => !isStatementHeading(text));
  if (unknown !== undefined)
    return refused(`the unfamiliar heading "${unknown.text.slice(0, 60)}" may introduce a solution`);
  if (!wanted.isCalledStatements && !showsSample(body, wanted.sample))
    return refused("its pages do not show the problem's first sample");
  const text = body.map((line) => line.text).join("\n");
  return { type: "section", pages: own.map((_, index) => start.page + index), text };
}

export function headingsOf(
  pages: readonly Page[],
  textSize: number,
): { readonly text: string; readonly isLarge: boolean }[] {
  return pages.flatMap((lines) =>
    lines.flatMap((line, at) => {
      const isLarge = isLargeHeading(line, textSize);
      const text = isLarge ? line.text : smallHeadingOf(line, lines[at - 1]);
      return text === undefined ? [] : [{ text, isLarge }];
    }),
  );
}

function isLargeHeading({ text, size }: Line, textSize: number): boolean {
  return size > textSize * LARGER && /\p{L}/u.test(text);
}

/** In a table of contents, another problem's letter and title stand directly above or below. */
function isInContents(lines: Page, at: number): boolean {
  return [lines[at - 1], lines[at + 1]].some((line) => {
    if (line === undefined || line.size !== lines[at]?.size) return false;
    return LABEL.test(line.text) && line.text.replace(LABEL, "") !== "";
  });
}

function sharedPage(page: number): Refusal {
  return refused(`the problem shares page ${page + 1} with something else`);
}

function folded(text: string): string {
  return text
    .normalize("NFKD")
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}+#]/gu, "");
}

function saysTitle(heading: string, title: string): boolean {
  if (folded(title) === "") return false;
  return [heading, heading.replace(LABEL, "")].some((each) => folded(each) === folded(title));
}

function keyOf({ text }: Line): string {
  return text.replaceAll(/\d+/g, "");
}

/** Removes the lines that most pages begin with, such as the contest's name and the page number. */
function withoutHeaders(booklet: readonly Page[], isTitle: (line: Line) => boolean): Page[] {
  const tops = Map.groupBy(
    booklet.flatMap((lines) => lines.slice(0, HEADER_LINES_MAX)),
    keyOf,
  );
  const titleSize = booklet.flat().findLast(isTitle)?.size ?? 0;
  const isHeader = (line: Line): boolean => {
    // "Problem 1" and "Problem 2" also differ only in their numbers.
    if (line.size * LARGER > titleSize) return false;
    return (tops.get(keyOf(line))?.length ?? 0) > Math.max(1, booklet.length / 2);
  };
  return booklet.map((lines) => {
    const first = lines.findIndex((line) => !isHeader(line));
    return first < 0 ? [] : lines.slice(first);
  });
}

function smallHeadingOf(line: Line, previous: Line | undefined): string | undefined {
  const continuesSentence = previous?.isCode !== true && /^.{30,}[\p{L},，]$/u.test(previous?.text ?? "");
  if (continuesSentence) return undefined;
  // Chinese and Japanese fonts have a fixed width too.
  return (CASELESS_HEADING.exec(line.text) ?? (line.isCode ? null : SMALL_HEADING.exec(line.text)))?.[0];
}

/** The answer is often printed beside the input, so a line of the page only has to begin with the sample's. */
function showsSample(lines: readonly Line[], sample = ""): boolean {
  const wanted = sample
    .split("\n")
    .map(folded)
    .filter((line) => line !== "");
  let found = 0;
  for (const { text } of lines) {
    const next = wanted[found];
    if (next !== undefined && folded(text).startsWith(next)) found += 1;
  }
  return found > 0 && found === wanted.length;
}
