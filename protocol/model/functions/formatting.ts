/** Writes arguments and results as JSON, which only a linked list's `pos` goes beyond. */
import type { Value } from "./encoding.ts";
import type { Signature } from "./signature.ts";

/** About one line. */
const BRIEF_CHARACTERS_MAX = 100;
export const QUOTED_CHARACTERS_MAX = 20;
/** Pieces are joined in batches, because each one takes far more memory than its characters. */
const PIECES_MAX = 4_096;

/** After `room` characters, the rest of each list or string is left out. */
export function formatValue(value: Value, room = Infinity): string {
  if (value.isScalar) return formatScalar(value, room);
  const { link } = value;
  if (value.kind === "optional" || (value.kind === "TreeNode" && link !== undefined)) {
    const [present] = value.children();
    return present === undefined ? "null" : formatValue(present, room);
  }
  const isMap = value.kind === "map";
  const pieces: string[] = [];
  let text = "";
  let length = 0;
  let index = 0;
  for (const child of value.children()) {
    const followsKey = isMap && index % 2 === 1;
    if (index > 0 && length >= room && !followsKey) {
      pieces.push(", …");
      break;
    }
    let piece = formatValue(child, room - length);
    if (isMap && !followsKey && !piece.startsWith('"')) piece = `"${piece}"`;
    if (index > 0) piece = (followsKey ? ": " : ", ") + piece;
    if (pieces.push(piece) === PIECES_MAX) text += pieces.splice(0).join("");
    length += piece.length;
    index += 1;
  }
  text += pieces.join("");
  if (link !== undefined) return `[${text}], pos = ${link}`;
  return isMap ? `{${text}}` : `[${text}]`;
}

function formatScalar(value: Value, room: number): string {
  const scalar = value.scalar();
  if (typeof scalar === "string") return JSON.stringify(shortened(scalar, Math.max(room, QUOTED_CHARACTERS_MAX)));
  const text = Object.is(scalar, -0) ? "-0" : String(scalar);
  return value.kind === "float" && /^-?\d+$/.test(text) ? `${text}.0` : text;
}

/** For a message. */
export function formatBriefly(value: Value): string {
  return formatValue(value, BRIEF_CHARACTERS_MAX);
}

export function shortened(text: string, length = BRIEF_CHARACTERS_MAX): string {
  return text.length <= length ? text : `${text.slice(0, length).replace(/[\uD800-\uDBFF]$/, "")}…`;
}

/** As in `twoSum([3, 2, 4], 6)`. */
export function formatCall({ name }: Signature, values: Value): string {
  return `${name}(${Array.from(values.children(), formatBriefly).join(", ")})`;
}

/** What a checker reads: one argument on each line. */
export function formatArguments(values: Value): string {
  return Array.from(values.children(), (value) => `${formatValue(value)}\n`).join("");
}
