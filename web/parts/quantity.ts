/** The shared formatters, in the reader's language. */
import { formatBytes, formatMeasured, formatMs, formatPoints } from "../../protocol/model/format.ts";
import { locale } from "../texts/index.ts";

export function bytes(count: number): string {
  return formatBytes(count, locale());
}

export function milliseconds(ms: number): string {
  return formatMs(ms, locale());
}

export function points(micros: number): string {
  return formatPoints(micros, locale());
}

/** With every decimal place that decides a rank. */
export function totalPoints(micros: number, precision: number | undefined): string {
  return formatPoints(micros, locale(), precision);
}

/** @param share from 0 to 1. */
export function percent(share: number): string {
  return share.toLocaleString(locale(), { style: "percent", minimumFractionDigits: 1 });
}

export function measured(figure: number, of: "time" | "memory"): string {
  return formatMeasured(figure, of, locale());
}
