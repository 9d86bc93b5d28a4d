/** Text-mode commands. Each reads its arguments and returns its output. */
import { BREAK, element, formatted, type Html, lineOf, paragraphs, plainText } from "../html.ts";
import { linkTo } from "../links.ts";
import { decodeStatementFile } from "../text.ts";
import type { LatexParser, Terminators } from "./parser.ts";
import { imageAttributes, share, widthAttributes } from "./sizes.ts";
import { CONDITION } from "./tokens.ts";
import { checkListingOptions } from "./verbatim.ts";
import { styleDefinition } from "./tikz/picture.ts";
import { keyForDefinedColour } from "./tikz/values.ts";

type Command = (latex: LatexParser, until: Terminators) => Html[];

/** Commands of layout only, with the number of their arguments; an option before those is dropped too. */
export const IGNORED: Readonly<Record<string, number>> = {
  ...counted(
    0,
    `noindent indent newpage clearpage pagebreak nopagebreak linebreak nolinebreak smallskip medskip bigskip hfill vfill hfil vfil protect
    relax maketitle allowbreak sloppy fussy raggedright raggedleft raggedbottom null strut samepage normalfont rmfamily upshape mdseries
    boldmath unboldmath displaystyle textstyle selectfont frenchspacing nonfrenchspacing leavevmode ignorespaces unskip fi bgroup egroup
    begingroup endgroup makeatletter makeatother hrulefill dotfill tightlist columnbreak nobreak obeylines arraybackslash
    center endinput cleardoublepage FloatBarrier onehalfspacing singlespacing doublespacing`,
  ),
  ...counted(
    1,
    `vspace usepackage pagestyle thispagestyle needspace enlargethispage pagenumbering stepcounter refstepcounter hyphenation
    phantom hphantom vphantom linespread usetikzlibrary pgfplotsset captionsetup author date setlist columncolor newlength newcounter
    geometry hypersetup setstretch selectlanguage urlstyle`,
  ),
  ...counted(2, "setlength addtolength fontsize lstdefinestyle"),
};

function counted(count: number, names: string): Record<string, number> {
  return Object.fromEntries(names.split(/\s+/).map((name) => [name, count]));
}

export const SIZES: readonly string[] = "tiny scriptsize footnotesize small large Large LARGE huge Huge".split(" ");

function around(tag: string, attributes: Readonly<Record<string, string>> = {}): Command {
  return (latex) => formatted(latex.argument(), tag, attributes);
}

/** The rest of the group in another font. */
function declaration(tag: string, attributes: Readonly<Record<string, string>> = {}): Command {
  return (latex, until) => formatted(latex.content(until), tag, attributes);
}

function heading(tag: string): Command {
  return (latex) => {
    latex.reader.take("*");
    latex.reader.option();
    return [element(tag, lineOf(latex.argument()))];
  };
}

function section(word: (latex: LatexParser) => string): Command {
  return (latex) => [element("h2", [word(latex)])];
}

/** The rest of the group, in a typewriter font. */
const typewriter: Command = (latex, until) =>
  formatted(
    latex.typewriter(() => latex.content(until)),
    "code",
  );

const texttt: Command = (latex) =>
  formatted(
    latex.typewriter(() => latex.argument()),
    "code",
  );

/** TeX's own form: `\t` applies to its braced argument, or else to the rest of the group. */
function either(command: Command, rest: Command): Command {
  return (latex, until) => (latex.reader.peek() === "{" ? command(latex, until) : rest(latex, until));
}

const fonts: Readonly<Record<string, Command>> = {
  textbf: around("strong"),
  textit: around("em"),
  textsl: around("em"),
  emph: around("em"),
  underline: around("u"),
  uline: around("u"),
  sout: around("s"),
  st: around("s"),
  s: around("s"),
  cancel: around("s"),
  hl: around("mark"),
  enquote: (latex) => ["“", ...latex.argument(), "”"],
  textsc: around("span", { class: "small-caps" }),
  textsf: around("span", { class: "sans" }),
  textrm: (latex) => latex.argument(),
  textnormal: (latex) => latex.argument(),
  textup: (latex) => latex.argument(),
  textmd: (latex) => latex.argument(),
  text: (latex) => latex.argument(),
  mbox: (latex) => latex.argument(),
  hbox: (latex) => latex.argument(),
  makebox: (latex) => (latex.reader.option(), latex.reader.option(), latex.argument()),
  fbox: around("span", { class: "framed" }),
  framebox: around("span", { class: "framed" }),
  textsuperscript: around("sup"),
  textsubscript: around("sub"),
  texttt,
  tt: either(texttt, typewriter),
  t: either(texttt, typewriter),
  ttfamily: typewriter,
  bf: either(around("strong"), declaration("strong")),
  bfseries: declaration("strong"),
  it: either(around("em"), declaration("em")),
  itshape: declaration("em"),
  sl: declaration("em"),
  slshape: declaration("em"),
  em: declaration("em"),
  sc: declaration("span", { class: "small-caps" }),
  scshape: declaration("span", { class: "small-caps" }),
  sf: declaration("span", { class: "sans" }),
  sffamily: declaration("span", { class: "sans" }),
  rm: (latex, until) => latex.content(until),
  normalsize: (latex, until) => latex.content(until),
  centering: (latex, until) => [element("div", paragraphs(latex.content(until)), { class: "centered" })],
  ...Object.fromEntries(
    SIZES.map((size) => [
      size,
      either(around("span", { class: `size-${size}` }), declaration("span", { class: `size-${size}` })),
    ]),
  ),
  color: (latex, until) => {
    latex.reader.option();
    const colour = latex.reader.argument();
    return formatted(latex.content(until), "span", colourClass(colour));
  },
  textcolor: (latex) => {
    latex.reader.option();
    const colour = latex.reader.argument();
    return formatted(latex.argument(), "span", colourClass(colour));
  },
  // Pandoc wraps every heading in this.
  hypertarget: (latex) => (latex.reader.argument(), latex.argument()),
  colorbox: (latex) => (latex.reader.argument(), formatted(latex.argument(), "span", { class: "framed" })),
};

const COLOURS = new Set("red green blue orange yellow purple violet cyan magenta brown gray grey black".split(" "));

function colourClass(name: string): Readonly<Record<string, string>> {
  const bare = name.split("!")[0]?.trim().toLowerCase() ?? "";
  return { class: COLOURS.has(bare) ? `colour-${bare}` : "coloured" };
}

const LENGTH =
  /=? ?-?[\d.]{0,20} ?(?:pt|mm|cm|in|em|ex|\\baselineskip)(?: (?:plus|minus) ?[\d.]{1,20}[a-z]{2,5}){0,2}/y;

/** TeX's own spacing commands take a length without braces. */
function spacing(name: string): Command {
  return (latex) => {
    if (latex.reader.match(LENGTH) === undefined) latex.budget.warn(`\\${name} has a length that is not supported`);
    return name === "hskip" ? [" "] : [];
  };
}

/** `\char` and `\symbol` take a decimal number, `"` and a hexadecimal one, `'` and an octal one, or a character. */
function character(latex: LatexParser, code: string): Html[] {
  if (/^`\\?.$/.test(code)) return [code.slice(-1)];
  const number = Number(code.replace('"', "0x").replace("'", "0o"));
  // Beyond ASCII, the character depends on the font.
  if (number >= 32 && number < 127) return [String.fromCharCode(number)];
  latex.budget.warn(`the character with the code "${code}" cannot be shown`);
  return ["?"];
}

const structure: Readonly<Record<string, Command>> = {
  par: () => [BREAK],
  ...Object.fromEntries(
    ["vskip", "hskip", "kern", "itemsep", "parskip", "parindent"].map((name) => [name, spacing(name)]),
  ),
  symbol: (latex) => character(latex, latex.reader.argument().trim()),
  char: (latex) => character(latex, latex.reader.match(/(?:`\\?.|"[\dA-F]{1,4}|'?\d{1,5}) ?/y)?.trim() ?? ""),
  xspace: (latex) => (/[\p{L}\d$(\\]/u.test(latex.reader.peek()) ? [" "] : []),
  lstset: (latex) => (checkListingOptions(latex.reader.argument(), latex.budget), []),
  tikzset: (latex) => {
    latex.drawingKeys += `,${latex.reader.argument()}`;
    return [];
  },
  definecolor: (latex) => {
    latex.reader.option();
    const [name] = [latex.reader.argument(), latex.reader.argument(), latex.reader.argument()];
    latex.drawingKeys += `,${keyForDefinedColour(name)}`;
    return [];
  },
  tikzstyle: (latex) => {
    latex.drawingKeys += `,${styleDefinition(latex.reader)}`;
    return [];
  },
  cellcolor: (latex) => {
    latex.reader.option();
    latex.reader.argument();
    latex.budget.warn("\\cellcolor is ignored, so the cell is not marked");
    return [];
  },
  "\\": (latex) => {
    latex.reader.take("*");
    if (latex.reader.peek() === "[") latex.reader.option();
    return [element("br")];
  },
  newline: () => [element("br")],
  item: (latex) => (latex.reader.option(), [BREAK, "• "]),
  section: heading("h2"),
  subsection: heading("h3"),
  subsubsection: heading("h4"),
  paragraph: heading("h4"),
  subparagraph: heading("h4"),
  InputFile: section(({ words }) => words.input),
  OutputFile: section(({ words }) => words.output),
  Interaction: section(({ words }) => words.interaction),
  Explanation: section(({ words }) => words.explanation),
  Scoring: section(({ words }) => words.scoring),
  Note: section(({ words }) => words.notes),
  Notes: section(({ words }) => words.notes),
  Example: () => [],
  Examples: () => [],
  exmp: (latex) => exampleTable(latex, latex.reader.argument(), latex.reader.argument()),
  centerline: (latex) => [element("div", paragraphs(latex.argument(), true), { class: "centered" })],
  hrule: () => [element("hr")],
  looseness: (latex) => {
    while (/^[=\-\d]$/.test(latex.reader.peek())) latex.reader.next();
    return [];
  },
  newcolumntype: (latex) => (latex.reader.argument(), latex.reader.option(), latex.reader.argument(), []),
  rule: (latex) => (latex.reader.option(), latex.reader.argument(), latex.reader.argument(), []),
  hspace: (latex) => (latex.reader.take("*"), latex.reader.argument(), [" "]),
  epigraph: (latex) => {
    const text = paragraphs(latex.argument());
    const source = element("p", latex.argument(), { class: "source" });
    return [element("blockquote", [...text, source], { class: "epigraph" })];
  },
  problemname: (latex) => {
    latex.title = latex.argument();
    return [];
  },
  problemtitle: (latex) => {
    latex.title = latex.argument();
    return [];
  },
  footnote: (latex) => {
    latex.reader.option();
    const note = latex.argument();
    latex.notes.push(note);
    return [element("sup", [String(latex.notes.length)], { class: "note" })];
  },
  footnotemark: (latex) => {
    const number = latex.reader.option()?.trim();
    if (number === undefined) latex.marks.push(latex.notes.push([]) - 1);
    return [element("sup", [number ?? String(latex.notes.length)], { class: "note" })];
  },
  footnotetext: (latex) => {
    latex.reader.option();
    const note = latex.argument();
    latex.notes[latex.marks.shift() ?? latex.notes.length] = note;
    return [];
  },
  setcounter: (latex) => changeCounter(latex, (_, amount) => amount),
  addtocounter: (latex) => changeCounter(latex, (value, amount) => value + amount),
  multicolumn: spanning,
  multicol: spanning,
  multirow: (latex) => {
    latex.reader.option();
    latex.cell.rows = Math.abs(Number.parseInt(latex.reader.argument(), 10)) || 1;
    latex.reader.option();
    latex.reader.argument();
    latex.reader.option();
    return latex.argument();
  },
};

/** Only the counters of lists and equations are shown, so the others need no change. */
function changeCounter(latex: LatexParser, change: (value: number, amount: number) => number): Html[] {
  const [name, amount] = [latex.reader.argument().trim(), Number.parseInt(latex.reader.argument(), 10)];
  const isList = /^enum[iv]+$/.test(name) && latex.item !== undefined;
  if (!isList && name !== "equation") return [];
  if (!(Math.abs(amount) < 1e6)) latex.budget.warn(`the counter ${name} can only be set to a plain number`);
  else if (isList) latex.item = change(latex.item ?? 0, amount);
  else latex.equations.count = change(latex.equations.count, amount);
  return [];
}

function spanning(latex: LatexParser): Html[] {
  latex.cell.columns = Number.parseInt(latex.reader.argument(), 10) || 1;
  latex.cell.align = latex.reader.argument();
  return latex.argument();
}

/** A sample that the statement holds itself. */
function exampleTable(latex: LatexParser, input: string, output: string): Html[] {
  const pair = [
    [latex.words.input, input],
    [latex.words.output, output],
  ] as const;
  return [
    element(
      "div",
      pair.map(([title, text]) =>
        element("figure", [element("figcaption", [title]), element("pre", [text.replace(/^\n+/, "").trimEnd()])]),
      ),
      { class: "example" },
    ),
  ];
}

const references: Readonly<Record<string, Command>> = {
  url: (latex) => {
    const address = latex.reader.argument();
    return [linkTo(address, [element("code", [address.replaceAll(/\\(.)/g, "$1")])], latex.budget)];
  },
  href: (latex) => {
    const address = latex.reader.argument();
    return [linkTo(address, latex.argument(), latex.budget)];
  },
  label: (latex) => {
    const label = latex.reader.argument().trim();
    latex.labels.push(label);
    // A figure or table around the label replaces this number.
    if (latex.item !== undefined) latex.equations.numbers.set(label, String(latex.item));
    return [];
  },
  ref: reference,
  cref: reference,
  Cref: reference,
  autoref: reference,
  eqref: (latex) => [latex.equations.reference(latex.reader.argument(), "eqref")],
  pageref: (latex) => {
    latex.budget.warn("\\pageref shows the number of its label, because there are no pages");
    return reference(latex);
  },
  ensuremath: (latex) => [latex.formula(latex.reader.argument(), false)],
  "(": (latex) => [latex.formula(latex.reader.until("\\)"), false)],
  "[": (latex) => [latex.formula(latex.reader.until("\\]"), true)],
  input: included,
  include: included,
  verbatiminput: listing,
  VerbatimInput: listing,
  lstinputlisting: listing,
};

function reference(latex: LatexParser): Html[] {
  return [latex.equations.reference(latex.reader.argument(), "ref")];
}

function included(latex: LatexParser): Html[] {
  const name = latex.reader.argument().trim();
  const file = latex.images.source(name);
  if (file === undefined) latex.budget.warn(`the file ${name}, which the statement includes, is not in the package`);
  else {
    const text = decodeStatementFile(file.bytes);
    if (latex.budget.expand("input", text.length)) latex.reader.push(text);
  }
  return [];
}

function listing(latex: LatexParser): Html[] {
  checkListingOptions(latex.reader.option(), latex.budget);
  const name = latex.reader.argument().trim();
  const file = latex.images.file(name);
  if (file === undefined) latex.budget.warn(`the file ${name}, which the statement shows, is not in the package`);
  return file === undefined ? [] : [element("pre", [decodeStatementFile(file.bytes).trimEnd()])];
}

/** The other options of an image, such as `page`, `trim` and `angle`, change what it shows. */
const SIZE_OPTION =
  /^(?:(?:max |min |nat|total)?(?:width|height)|scale|keepaspectratio|clip|center|left|right|valign|frame|bb|alt|page=1|angle=0|)(?:=|$)/;

const graphics: Command = (latex) => {
  latex.reader.take("*");
  const options = latex.reader.option() ?? "";
  const name = latex.reader.argument();
  for (const option of options.split(",").map((each) => each.trim()))
    if (!SIZE_OPTION.test(option.replace(/ ?= ?/, "=")))
      latex.budget.warn(`the option "${option}" of the image ${name} is ignored`);
  return [latex.images.image(name, "", imageAttributes(options, latex.macros))];
};

const images: Readonly<Record<string, Command>> = {
  includegraphics: graphics,
  graphicspath: (latex) => {
    latex.images.searchIn(latex.reader.argument().match(/(?<=\{)[^{}]{1,200}(?=\})/g) ?? []);
    return [];
  },
  includesvg: graphics,
  illustration: (latex) => {
    const width = latex.reader.argument();
    const name = latex.reader.argument();
    const caption = lineOf(latex.argument());
    const size = /^[\d.,\s]+$/.test(width)
      ? share(Number(width.replace(",", ".")))
      : widthAttributes(width, latex.macros);
    const image = latex.images.image(name, plainText(caption), {});
    const below = caption.length === 0 ? [] : [element("figcaption", caption)];
    return [element("figure", [image, ...below], { class: `illustration ${size["class"] ?? "wide-40"}` })];
  },
  caption: (latex) => {
    latex.reader.take("*");
    latex.reader.option();
    return [element("figcaption", lineOf(latex.argument()))];
  },
  scalebox: (latex) => (latex.reader.argument(), latex.reader.option(), latex.argument()),
  resizebox: (latex) => (latex.reader.take("*"), latex.reader.argument(), latex.reader.argument(), latex.argument()),
  raisebox: (latex) => (latex.reader.argument(), latex.reader.option(), latex.reader.option(), latex.argument()),
  parbox: (latex) => (latex.reader.option(), latex.reader.argument(), latex.argument()),
  rotatebox: (latex) => {
    latex.reader.option();
    latex.reader.argument();
    const nodes = latex.argument();
    // A word means the same at any angle, but an arrow or a picture does not.
    if (!/[\p{L}\d]/u.test(plainText(nodes)))
      latex.budget.warn("\\rotatebox is ignored, so its content is not rotated");
    return nodes;
  },
  subfloat: (latex) => {
    const caption = latex.reader.option() ?? "";
    latex.reader.push(`{${caption}}`);
    const text = lineOf(latex.argument());
    const below = text.length === 0 ? [] : [element("figcaption", text)];
    return [element("figure", [...latex.argument(), ...below], { class: "part" })];
  },
};

const samples: Readonly<Record<string, Command>> = {
  nextsample: ({ samples: places }) => places.next(),
  remainingsamples: ({ samples: places }) => places.remaining(),
  /** A command of the Kattis class: a sample by its path, or files beside the statement. */
  displaysample: (latex) => {
    const name = latex.reader.argument().trim().split("/").at(-1) ?? "";
    const [input, output] = [latex.images.file(`${name}.in`), latex.images.file(`${name}.ans`)];
    const known = latex.samples.named(name);
    if (known !== undefined) return known;
    if (input !== undefined && output !== undefined)
      return exampleTable(latex, decodeStatementFile(input.bytes), decodeStatementFile(output.bytes));
    latex.budget.warn(`the sample ${name} is not in the package`);
    return [];
  },
};

/** `\ifplastex … \else … \fi`: plasTeX makes HTML, so its branch is ours. */
const conditions: Readonly<Record<string, Command>> = {
  ifplastex: () => [],
  iftrue: () => [],
  iffalse: skipBranch,
  ifpdf: skipBranch,
  else: (latex) => (skipTo(latex, false), []),
  newif: (latex) => (latex.reader.argument(), []),
};

function skipBranch(latex: LatexParser): Html[] {
  skipTo(latex, true);
  return [];
}

/** Skips a false branch, up to its `\fi` or to an `\else` that starts a true one. */
function skipTo(latex: LatexParser, stopAtElse: boolean): void {
  for (let depth = 0; latex.reader.peek() !== ""; ) {
    const token = latex.reader.token();
    const name = token.type === "command" ? token.name : "";
    if (CONDITION.test(name)) depth += 1;
    else if (name === "fi" && (depth -= 1) < 0) return;
    else if (name === "else" && stopAtElse && depth === 0) return;
  }
}

export const commands: Readonly<Record<string, Command>> = {
  ...fonts,
  ...structure,
  ...references,
  ...images,
  ...samples,
  ...conditions,
};
