/**
 * Decodes text files in UTF-8, UTF-16 or UTF-32, with or without a byte order mark. Every file that people write
 * (settings, statements, samples, sources) is read here. Other encodings are refused, because a code page cannot be
 * identified with certainty; the message names the likely one and the position.
 */
import { unlessMalformed } from "./decoding.ts";

export type Encoding = "utf-8" | "utf-16le" | "utf-16be" | "utf-32le" | "utf-32be";

export type DecodedText =
  | { readonly type: "text"; readonly text: string; readonly encoding: Encoding; readonly marked: boolean }
  /** `reason` completes a sentence that begins with the file's name. `line` counts from 1, if the position is known. */
  | { readonly type: "refused"; readonly reason: string; readonly line: number | undefined };

const MARKS: readonly (readonly [Encoding, readonly number[]])[] = [
  // Longer marks come first, because UTF-16's is a prefix of UTF-32's.
  ["utf-32le", [0xff, 0xfe, 0, 0]],
  ["utf-32be", [0, 0, 0xfe, 0xff]],
  ["utf-8", [0xef, 0xbb, 0xbf]],
  ["utf-16le", [0xff, 0xfe]],
  ["utf-16be", [0xfe, 0xff]],
];
/** This many bytes distinguish UTF-16 without a byte order mark from binary data. */
const SAMPLE_BYTES = 4096;
const LF = 0x0a;

/** `cut` means that the bytes are the start of a longer file, so half a character at the end is not an error. */
export function decodeText(bytes: Uint8Array, options: { readonly cut?: boolean } = {}): DecodedText {
  const mark = MARKS.find(([, begin]) => begin.every((byte, index) => bytes[index] === byte));
  const [encoding, begin] = mark ?? [unmarkedEncoding(bytes), []];
  const body = bytes.subarray(begin.length);
  if (encoding === undefined)
    return {
      type: "refused",
      reason: "is not a text file: it contains NUL bytes",
      line: lineAt(bytes, bytes.indexOf(0)),
    };
  const text = decodeAs(body, encoding, options.cut === true);
  if (text !== undefined) return { type: "text", text, encoding, marked: mark !== undefined };
  if (encoding !== "utf-8")
    return { type: "refused", reason: `is damaged: it is not valid ${encoding}`, line: undefined };
  const reason = isMostlyUtf8(body)
    ? "is UTF-8 except for one character here that is in another encoding; type it again"
    : `is not in UTF-8 but apparently in ${likelyCodePage(body)}; save it as UTF-8`;
  return { type: "refused", reason, line: lineAt(body, firstInvalidByte(body)) };
}

/** Whether this is UTF-8 text with a few NULs or other control characters, as some exports produce. */
export function isTextWithFlaws(bytes: Uint8Array): boolean {
  const text = decodeAs(bytes, "utf-8", false);
  // oxlint-disable-next-line no-control-regex -- control characters are what tells binary data.
  return text !== undefined && (text.match(/[\0-\x08\x0e-\x1f]/g)?.length ?? 0) <= bytes.length / 20;
}

/** Converts to UTF-8 without a byte order mark. Bytes in no other Unicode encoding are returned unchanged. */
export function toUtf8(bytes: Uint8Array): Uint8Array {
  const decoded = decodeText(bytes);
  if (decoded.type === "refused") return bytes;
  if (decoded.encoding !== "utf-8") return new TextEncoder().encode(decoded.text);
  return decoded.marked ? bytes.subarray(3) : bytes;
}

/** For data that programs read byte by byte, such as tests. It converts only if there is a byte order mark. */
export function markedToUtf8(bytes: Uint8Array): Uint8Array {
  const first = bytes[0];
  if (first !== 0xef && first !== 0xff && first !== 0xfe) return bytes;
  const decoded = decodeText(bytes);
  return decoded.type === "text" && decoded.marked ? toUtf8(bytes) : bytes;
}

/** Normalizes line ends, including the lone CR of old Macs. */
export function withPlainLineEnds(text: string): string {
  return text.includes("\r") ? text.replaceAll(/\r\n?/g, "\n") : text;
}

/** Normalizes text however it was saved, including the decomposed `ö` that macOS writes. */
export function plainText(text: string): string {
  return withPlainLineEnds(text).normalize("NFC");
}

function decodeAs(bytes: Uint8Array, encoding: Encoding, cut: boolean): string | undefined {
  if (encoding === "utf-32le" || encoding === "utf-32be") return decodeUtf32(bytes, encoding === "utf-32le", cut);
  // The byte order mark is already removed, so another one is part of the text.
  return unlessMalformed(() =>
    new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(bytes, { stream: cut }),
  );
}

function decodeUtf32(bytes: Uint8Array, little: boolean, cut: boolean): string | undefined {
  if (bytes.length % 4 !== 0 && !cut) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const pieces: string[] = [];
  for (let at = 0; at + 4 <= bytes.length; at += 4) {
    const point = view.getUint32(at, little);
    if (point > 0x10ffff || (point >= 0xd800 && point < 0xe000)) return undefined;
    pieces.push(String.fromCodePoint(point));
  }
  return pieces.join("");
}

/**
 * UTF-16 without a byte order mark has zeros in one half of its units, from line ends, spaces and digits in every
 * script. Returns undefined for binary data.
 */
function unmarkedEncoding(bytes: Uint8Array): Encoding | undefined {
  const sample = bytes.subarray(0, SAMPLE_BYTES);
  if (!sample.includes(0)) return "utf-8";
  const zeros = [0, 0];
  for (const [index, byte] of sample.entries()) if (byte === 0) zeros[index % 2]! += 1;
  const [even = 0, odd = 0] = zeros;
  // A character whose low byte is zero (`Ā`) is rare in any text.
  if (Math.max(odd, even) <= 4 * Math.min(odd, even)) return undefined;
  // A few NULs, as in fixed-width exports, do not indicate UTF-16, which would be a quarter zeros or invalid as UTF-8.
  if (odd + even < sample.length / 4 && decodeAs(sample, "utf-8", true) !== undefined) return undefined;
  const encoding = odd > even ? "utf-16le" : "utf-16be";
  const text = decodeAs(sample, encoding, true);
  // oxlint-disable-next-line no-control-regex -- control characters are what tells binary data.
  return text === undefined || /[\0-\x08\x0e-\x1f\ufffe\uffff]/.test(text) ? undefined : encoding;
}

/** The position of the first byte that is not valid UTF-8. */
function firstInvalidByte(bytes: Uint8Array): number {
  let good = 0;
  let bad = bytes.length;
  while (good + 1 < bad) {
    const middle = (good + bad) >> 1;
    if (decodeAs(bytes.subarray(0, middle), "utf-8", true) === undefined) bad = middle;
    else good = middle;
  }
  return good;
}

function lineAt(bytes: Uint8Array, end: number): number {
  let line = 1;
  for (const byte of bytes.subarray(0, Math.max(0, end))) if (byte === LF) line += 1;
  return line;
}

/** `common` has the lead bytes of the most frequent characters. */
const CODE_PAGES: readonly {
  readonly label: string;
  readonly name: string;
  readonly letters: RegExp;
  readonly common: readonly [number, number];
}[] = [
  { label: "euc-kr", name: "EUC-KR", letters: /[\uac00-\ud7a3]/gu, common: [0xb0, 0xc8] },
  { label: "gb18030", name: "GBK", letters: /[\u4e00-\u9fff]/gu, common: [0xb0, 0xd7] },
  { label: "windows-1251", name: "Windows-1251", letters: /[А-Яа-яёії]/gu, common: [0xe0, 0xff] },
];
const KANA = /[\u3040-\u30ff]/gu;
/** A smaller difference is not significant. */
const SHARE_EQUAL = 0.1;

/**
 * Whether most non-ASCII characters are valid, as when a user pasted into the file or an old program appended to it.
 */
function isMostlyUtf8(bytes: Uint8Array): boolean {
  const beyond = new TextDecoder().decode(bytes).match(/[^\0-\x7f]/gu) ?? [];
  const faults = beyond.filter((character) => character === "\uFFFD").length;
  return faults <= beyond.length / 3;
}

/**
 * A guess for messages only: single letters among ASCII suggest a Western code page, and runs of letters are tried
 * against the others.
 */
function likelyCodePage(bytes: Uint8Array): string {
  const sample = bytes.subarray(0, SAMPLE_BYTES * 16);
  // Half of Shift JIS characters end with an ASCII byte, so runs of high bytes mean nothing.
  if (shareOf(sample, "shift_jis", KANA) > 0.3) return "Shift_JIS";
  const runs = new TextDecoder("latin1").decode(sample).match(/[\x80-\xff]+/g) ?? [];
  if (runs.join("").length < runs.length * 2) return "Windows-1252 (Latin-1)";
  const scores = CODE_PAGES.map(({ label, name, letters, common: [from, to] }) => {
    const step = label === "windows-1251" ? 1 : 2;
    const begins = runs.flatMap((run) =>
      Array.from(run, (each) => each.charCodeAt(0)).filter((_, i) => i % step === 0),
    );
    const common = begins.filter((byte) => byte >= from && byte <= to).length / begins.length;
    return { name, share: shareOf(sample, label, letters) * common };
  });
  const best = Math.max(...scores.map(({ share }) => share));
  const names = scores.filter(({ share }) => share >= best - SHARE_EQUAL).map(({ name }) => name);
  return best > 0.5 ? names.join(" or ") : "another code page";
}

/**
 * The label of the likeliest code page, for callers that show the decoded text for the user to check. Undefined if the
 * text is UTF-8 with a few foreign bytes.
 */
export function likelyEncoding(bytes: Uint8Array): string | undefined {
  if (isMostlyUtf8(bytes)) return undefined;
  const guess = likelyCodePage(bytes);
  if (guess === "Shift_JIS") return "shift_jis";
  return CODE_PAGES.find(({ name }) => guess.startsWith(name))?.label ?? "windows-1252";
}

/** The share of non-ASCII characters that belong to this script, when decoded with that code page. */
function shareOf(bytes: Uint8Array, label: string, script: RegExp): number {
  const beyond = new TextDecoder(label).decode(bytes).match(/[^\0-\x7f]/gu) ?? [];
  return (beyond.join("").match(script)?.length ?? 0) / Math.max(1, beyond.length);
}

/** For showing or printing a source. The judge accepts comments in a code page, so those are decoded by a guess. */
export function sourceText(bytes: Uint8Array): string {
  const decoded = decodeText(bytes);
  const text = decoded.type === "text" ? decoded.text : new TextDecoder(likelyEncoding(bytes)).decode(bytes);
  return withPlainLineEnds(text);
}
