/**
 * Files as people save them: UTF-8 with or without a mark, UTF-16, or an old Western encoding; any line ends, `ö` as
 * one character or two.
 */

export function decodeStatementFile(bytes: Uint8Array): string {
  return decoded(bytes).replaceAll(/\r\n?/g, "\n").normalize("NFC");
}

function decoded(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return new TextDecoder("utf-16le").decode(bytes);
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return new TextDecoder("utf-16be").decode(bytes);
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("windows-1252").decode(bytes);
  }
}
