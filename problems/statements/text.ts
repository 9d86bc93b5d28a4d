/**
 * Files as people save them: UTF-8 with or without a mark, UTF-16, or an old Western encoding; any line ends, `ö` as
 * one character or two.
 */
import { decodeLeniently } from "../../protocol/model/decoding.ts";

export function decodeStatementFile(bytes: Uint8Array): string {
  return decodeLeniently(bytes).replaceAll(/\r\n?/g, "\n").normalize("NFC");
}
