/** A test that a contestant has saved in a file. */
import { decodeText } from "./text.ts";

/** For the input and for the answer, as for each file of a package. */
export const OWN_TEST_BYTES_MAX = 512 * 2 ** 20;

/** The largest tests do not fit into a string, so UTF-8 is checked in pieces. */
const PIECE_BYTES = 2 ** 20;
const [LF, CR] = [0x0a, 0x0d];

/** The file as the jury would have saved it: UTF-8, with a line feed after each line. Undefined if it is not text. */
export function plainTest(saved: Uint8Array): Uint8Array | undefined {
  const start = decodeText(saved.subarray(0, PIECE_BYTES), { cut: true });
  if (start.type === "refused") return undefined;
  if (start.encoding === "utf-8")
    return isUtf8(saved) ? withLineFeeds(saved.subarray(start.marked ? 3 : 0)) : undefined;
  const decoded = decodeText(saved);
  return decoded.type === "text" ? withLineFeeds(new TextEncoder().encode(decoded.text)) : undefined;
}

function isUtf8(bytes: Uint8Array): boolean {
  const decoder = new TextDecoder("utf-8", { fatal: true });
  try {
    for (let at = 0; at < bytes.length; at += PIECE_BYTES)
      decoder.decode(bytes.subarray(at, at + PIECE_BYTES), { stream: at + PIECE_BYTES < bytes.length });
    return true;
  } catch (error) {
    if ((error as Error).name !== "TypeError") throw error;
    return false;
  }
}

function withLineFeeds(bytes: Uint8Array): Uint8Array {
  if ((bytes.at(-1) ?? LF) === LF && !bytes.includes(CR)) return bytes;
  const plain = new Uint8Array(bytes.length + 1);
  let length = 0;
  for (let at = 0; at < bytes.length; at += 1) {
    if (bytes[at] !== CR) plain[length++] = bytes[at]!;
    else if (bytes[at + 1] !== LF) plain[length++] = LF;
  }
  if (plain[length - 1] !== LF) plain[length++] = LF;
  return plain.subarray(0, length);
}
