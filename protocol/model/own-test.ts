/** A test that a contestant has saved in a file. */
import { decodeText, withPlainLineEnds } from "./text.ts";

/** For the input and the answer together, which reach the sandbox's process in one message of at most 256 MiB. */
export const OWN_TEST_BYTES_MAX = 250 * 2 ** 20;

/** The file as the jury would have saved it: UTF-8, with a line feed after each line. Undefined if it is not text. */
export function plainTest(saved: Uint8Array): Uint8Array | undefined {
  const decoded = decodeText(saved);
  if (decoded.type === "refused") return undefined;
  const lines = withPlainLineEnds(decoded.text);
  const text = lines === "" || lines.endsWith("\n") ? lines : `${lines}\n`;
  const isPlain = text === decoded.text && decoded.encoding === "utf-8" && !decoded.marked;
  return isPlain ? saved : new TextEncoder().encode(text);
}
