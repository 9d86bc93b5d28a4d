/** Decoders for input that may be malformed. They do not throw because of their input. */

function unless<T>(errorName: string, decode: () => T): T | undefined {
  try {
    return decode();
  } catch (error) {
    if ((error as Error).name !== errorName) throw error;
    return undefined;
  }
}

/** Undefined if the text is not JSON. */
export function jsonIn(text: string): unknown {
  return unless("SyntaxError", (): unknown => JSON.parse(text));
}

/** Undefined if the bytes are not UTF-8. */
export function utf8In(bytes: Uint8Array, { keepsBom = false } = {}): string | undefined {
  return unless("TypeError", () => new TextDecoder("utf-8", { fatal: true, ignoreBOM: keepsBom }).decode(bytes));
}

/** Decodes UTF-16 with a BOM, UTF-8, or else Windows-1252. */
export function decodeLeniently(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return new TextDecoder("utf-16le").decode(bytes);
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return new TextDecoder("utf-16be").decode(bytes);
  return utf8In(bytes) ?? new TextDecoder("windows-1252").decode(bytes);
}

/** A text with a malformed escape is returned as it is. */
export function percentDecoded(text: string): string {
  return unless("URIError", () => decodeURIComponent(text)) ?? text;
}

/**
 * For a cipher or a parser that does not say which errors it throws for bad input. A stranger must not be able to stop
 * a node or fill its log, so every error means "malformed". Keep other work out of `decode`.
 */
export function unlessMalformed<T>(decode: () => T): T | undefined {
  try {
    return decode();
    // oxlint-disable-next-line dikast/no-swallowed-error -- See above.
  } catch {
    return undefined;
  }
}
