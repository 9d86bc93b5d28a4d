/**
 * Writes MathML as a programmer would: `2^(k-1)`, `(1/2)n`, `sqrt(x)`. The page shows by position what belongs
 * together, and here parentheses do that.
 */
import { type Element, elementsIn, hasClass, textIn, type Tree } from "./tree.ts";

/** The kind decides which spaces and parentheses a piece needs beside its neighbours. */
interface Piece {
  readonly kind: "symbol" | "operator" | "open" | "close" | "separator" | "space" | "scripted" | "fraction" | "call";
  readonly text: string;
}

/** In a `tight` part, such as an exponent, operators have no spaces. Only a `display` may take several lines. */
type Style = "display" | "inline" | "tight";

const SPACE: Piece = { kind: "space", text: " " };

// biome-ignore format: a table
const DECORATIONS = new Map(Object.entries({
  "‾": "bar", "¯": "bar", "ˆ": "hat", "^": "hat", "~": "tilde", "˜": "tilde", "→": "vec", "˙": "dot", "¨": "ddot",
  "⏟": "underbrace", "⏞": "overbrace", top: "overline", bottom: "underline", updiagonalstrike: "cancel",
}));

export function formulaText(math: Element): string {
  if (math.attributes["display"] !== "block") return rowText(math.children, "inline");
  const [only, other] = elementsIn(math);
  if (only?.tag !== "mtable" || other !== undefined) return rowText(math.children, "display");
  // Aligned or numbered equations.
  const cellsOf = (row: Element): string[] =>
    elementsIn(row).map((cell) => (isNumber(cell) ? "   " : "") + rowText([cell], "display"));
  return elementsIn(only)
    .map((row) => cellsOf(row).join(" ").trim())
    .join("\n");
}

/** An equation's number stands apart, or it would read as a factor. */
function isNumber(cell: Element): boolean {
  return elementsIn(cell).some((child) => hasClass(child, "tml-tag"));
}

function rowText(trees: readonly Tree[], style: Style): string {
  return joined(piecesIn(trees, style), style);
}

function piecesIn(trees: readonly Tree[], style: Style): Piece[] {
  const pieces: Piece[] = [];
  for (const piece of trees.flatMap((tree) => piecesOf(tree, style))) {
    // The page draws `\nicefrac` as a superscript, a slash and a subscript.
    const above = pieces.at(-1)?.text === "/" && piece.text.startsWith("_") ? pieces.at(-2)?.text : undefined;
    if (above?.startsWith("^") !== true) pieces.push(piece);
    else pieces.splice(-2, 2, { kind: "fraction", text: `${above.slice(1)}/${piece.text.slice(1)}` });
  }
  return pieces;
}

function piecesOf(tree: Tree, style: Style): Piece[] {
  if (typeof tree === "string") return tree.trim() === "" ? [] : [{ kind: "symbol", text: tree }];
  const [first = "", second = "", third = ""] = elementsIn(tree);
  switch (tree.tag) {
    case "mi":
    case "mn":
    case "mo":
    case "ms":
    case "mtext":
      return first === "" ? token(tree) : piecesIn(tree.children, style);
    case "mspace":
      return Number.parseFloat(tree.attributes["width"] ?? "0") > 0 ? [SPACE] : [];
    case "mphantom":
      return [SPACE];
    case "mfrac":
      if (isStack(tree)) return [call("stack", [first, second])];
      return [{ kind: "fraction", text: `${operand(first)}/${operand(second)}` }];
    case "msqrt":
      return [{ kind: "call", text: `sqrt(${rowText(tree.children, "tight")})` }];
    case "mroot":
      return [call("root", [second, first])];
    case "menclose":
      return [call(DECORATIONS.get(tree.attributes["notation"] ?? "") ?? "marked", [{ ...tree, tag: "mrow" }])];
    case "mover":
    case "munder": {
      const name = DECORATIONS.get(textIn(second));
      if (name !== undefined) return [call(name, [first])];
      return scripted(first, `${tree.tag === "mover" ? "^" : "_"}${operand(second)}`, style);
    }
    case "msub":
      return scripted(first, `_${operand(second)}`, style);
    case "msup":
      return scripted(first, superscript(second), style);
    case "msubsup":
    case "munderover":
      return scripted(first, `_${operand(second)}${superscript(third)}`, style);
    case "mmultiscripts":
      return [call("scripts", elementsIn(tree))];
    case "mtable":
      return [{ kind: "call", text: `[${tableText(tree, style)}]` }];
    default:
      return fenced(tree, style) ?? piecesIn(tree.children, style);
  }
}

/** Few terminal fonts have the bold, italic and typewriter alphabets. Script and double-struck letters name sets. */
const STYLED_LETTER = /[\u{1d400}-\u{1d49b}\u{1d5a0}-\u{1d7d7}\u{1d7e2}-\u{1d7ff}ℎ]/gu;

function token(element: Element): Piece[] {
  const written = textIn(element);
  // The invisible operators, such as function application.
  if (/^[\u2061-\u2064]$/.test(written)) return [];
  const text = written
    .replaceAll(STYLED_LETTER, (letter) => letter.normalize("NFKC"))
    .replaceAll(/[\ufe00-\ufe0f]/g, "")
    .replaceAll("−", "-")
    .replaceAll("⋅", "·")
    .replaceAll(/\s/g, " ");
  return [text.trim() === "" ? SPACE : { kind: element.tag === "mo" ? operatorKind(text) : "symbol", text }];
}

function operatorKind(text: string): Piece["kind"] {
  if (/^\p{Ps}$/u.test(text)) return "open";
  if (/^\p{Pe}$/u.test(text)) return "close";
  if (/^[,;]$/.test(text)) return "separator";
  return /^[!?′|‖/.%¬]$/.test(text) ? "symbol" : "operator";
}

/** A fraction without a line. */
function isStack({ tag, attributes }: Element): boolean {
  return tag === "mfrac" && Number.parseFloat(attributes["linethickness"] ?? "1") === 0;
}

/** A binomial coefficient, a matrix or a list of cases, with its brackets. */
function fenced(row: Element, style: Style): Piece[] | undefined {
  const [left, inner, right, more] = elementsIn(row);
  if (left?.attributes["fence"] !== "true" || right?.tag !== "mo" || !inner || more) return undefined;
  const open = textIn(left);
  if (isStack(inner) && open === "(") return [call("binom", elementsIn(inner))];
  if (inner.tag !== "mtable" || open === "") return undefined;
  return [{ kind: "call", text: `${open}${tableText(inner, style)}${textIn(right) || "}"}` }];
}

function tableText(table: Element, style: Style): string {
  const cellsOf = (row: Element): string[] =>
    elementsIn(row).map((cell) => listItem(cell, style === "tight" ? style : "inline"));
  const rows = elementsIn(table).map((row) => cellsOf(row).join(", "));
  return style === "display" ? `\n  ${rows.join(";\n  ")}\n` : rows.join("; ");
}

function call(name: string, parts: readonly Tree[]): Piece {
  return { kind: "call", text: `${name}(${parts.map((part) => listItem(part, "tight")).join(", ")})` };
}

/** Commas separate the items, so an item with a comma of its own needs parentheses. */
function listItem(tree: Tree, style: Style): string {
  const pieces = piecesOf(tree, style);
  // Authors often end each of several cases with a comma.
  if (pieces.length > 1 && pieces.at(-1)?.kind === "separator") pieces.pop();
  let depth = 0;
  for (const { kind } of pieces) {
    if (kind === "separator" && depth === 0) return `(${joined(pieces, style)})`;
    depth += Number(kind === "open") - Number(kind === "close");
  }
  return joined(pieces, style);
}

/** A script or half of a fraction. Only one integer or one character goes without parentheses. */
export function grouped(text: string): string {
  return /^(?:\d+|[^\p{Ps}\p{Pe}+-])$/u.test(text) ? text : `(${text})`;
}

function operand(tree: Tree): string {
  return grouped(rowText([tree], "tight"));
}

function superscript(tree: Tree): string {
  const text = rowText([tree], "tight");
  if (text === "∘") return "°";
  return /^′+$/.test(text) ? text : `^${grouped(text)}`;
}

/** Braces are invisible in the page, where `{2 \cdot 10}^5` reads as 2·10⁵. So a script goes to the last piece. */
function scripted(base: Tree, scripts: string, style: Style): Piece[] {
  const pieces = piecesOf(base, style);
  while (pieces.at(-1) === SPACE) pieces.pop();
  const { kind, text } = pieces.pop() ?? { kind: "symbol", text: "" };
  if (kind === "operator") return [...pieces, { kind, text: text + scripts }, SPACE];
  if (kind === "close") return [...pieces, { kind, text }, { kind: "scripted", text: scripts }];
  const isCompound = kind === "fraction" || (kind === "scripted" && pieces.length === 0);
  if (kind === "scripted" && !isCompound)
    return [{ kind, text: `(${joined([...pieces, { kind, text }], style)})${scripts}` }];
  return [...pieces, { kind: "scripted", text: (isCompound ? `(${text})` : text) + scripts }];
}

function joined(all: readonly Piece[], style: Style): string {
  const pieces = all.flatMap((piece, index) =>
    piece === SPACE ? [] : [{ ...piece, isApart: all[index - 1] === SPACE }],
  );
  const isSpaced = (index: number): boolean => {
    const piece = pieces[index];
    // `2^k/2` could be read as `2^(k/2)`.
    if (piece?.text === "/") return pieces[index - 1]?.kind === "scripted";
    if (piece?.kind !== "operator") return false;
    if (/^\p{L}/u.test(piece.text)) return true;
    const opensBars = pieces[index - 1]?.text === "|" && !endsOperand(pieces[index - 2]);
    const isSign = /^[-+±∓]$/.test(piece.text) && (opensBars || !endsOperand(pieces[index - 1]));
    return style !== "tight" && !isSign;
  };
  const texts = pieces.map((piece, index) => {
    const [before, after] = [pieces[index - 1], pieces[index + 1]];
    const isCrowded = piece.kind === "fraction" && !(isBoundary(before, "open") && isBoundary(after, "close"));
    const text = isCrowded ? `(${piece.text})` : piece.text;
    if (before === undefined || before.kind === "open" || piece.kind === "close") return text;
    if (piece.kind === "separator") return text;
    const isAfterComma = before.kind === "separator" && style !== "tight";
    const hasSpace = piece.isApart || isAfterComma || isSpaced(index) || isSpaced(index - 1);
    return hasSpace || wouldMerge(before, piece) ? ` ${text}` : text;
  });
  return texts.join("").trim();
}

function endsOperand(piece: Piece | undefined): boolean {
  return piece !== undefined && !["operator", "open", "separator"].includes(piece.kind);
}

/** Whether a fraction clearly ends at this neighbour. `1/2 + n` does, but `1/2n` and `1/2·n` can be misread. */
function isBoundary(neighbour: Piece | undefined, bracket: "open" | "close"): boolean {
  if (neighbour === undefined || neighbour.kind === bracket || neighbour.kind === "separator") return true;
  return neighbour.kind === "operator" && /^[-+±=≠<>≤≥⩽⩾≈≡∈]$/.test(neighbour.text);
}

/** Without a space, `2^2 k` would read as one exponent, and `n sqrt(n)` as one name. */
function wouldMerge(before: Piece, piece: Piece): boolean {
  if (before.kind === "scripted") return /^[\p{L}\p{N}^_]/u.test(piece.text);
  return piece.kind === "call" && endsOperand(before);
}
