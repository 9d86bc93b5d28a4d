/** The shared formatters, in the reader's language. */
import { formatBytes, formatMs, formatPoints } from "../../src/model/format.ts";
import { humanLanguage } from "../texts/index.ts";

export function bytes(count: number): string {
  return formatBytes(count, humanLanguage.value);
}

export function milliseconds(ms: number): string {
  return formatMs(ms, humanLanguage.value);
}

export function points(micros: number): string {
  return formatPoints(micros, humanLanguage.value);
}
