/** QR codes (ISO/IEC 18004) on a terminal. */
import { encodeQR } from "qr";

/** The margin that the standard requires, and many readers need. */
const QUIET_ZONE = 4;
/** Black on white whatever the terminal's colours are: most readers refuse inverted codes. */
const BLACK_ON_WHITE = "\u001b[30;107m";
const PLAIN = "\u001b[0m";

export interface TerminalCode {
  readonly lines: readonly string[];
  /** Its width in columns. */
  readonly width: number;
}

/**
 * Draws two rows of modules per line, with half blocks. Without `color`, the light modules are the terminal's
 * background.
 */
export function qrCode(text: string, color: boolean): TerminalCode {
  const data = encodeQR(text, "raw", { ecc: "low", border: QUIET_ZONE });
  const size = data.length;
  const lines: string[] = [];
  for (let row = 0; row < size; row += 2) {
    const characters = Array.from({ length: size }, (_, column) =>
      halves(data[row]?.[column] === true, data[row + 1]?.[column] === true),
    ).join("");
    lines.push(color ? `${BLACK_ON_WHITE}${characters}${PLAIN}` : characters);
  }
  return { lines, width: size };
}

function halves(upper: boolean, lower: boolean): string {
  if (upper) return lower ? "█" : "▀";
  return lower ? "▄" : " ";
}
