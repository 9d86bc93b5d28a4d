/** Points, sizes and durations as people read them. The CLI, the exports and the page all use these. */

const KIB = 1024;
const MICROS = 1_000_000;

/** Without a locale the result has a decimal point and no digit grouping, so that scripts can parse it. */
function formatNumber(value: number, decimalsMax: number, locale: string | undefined): string {
  if (locale === undefined) return String(Number(value.toFixed(decimalsMax)));
  return new Intl.NumberFormat(locale, { maximumFractionDigits: decimalsMax }).format(value);
}

/** `120`, `33.33`: for screens. A contest that ranks by more decimal places passes its `precision`. */
export function formatPoints(micros: number, locale?: string, precision = 2): string {
  return formatNumber(micros / MICROS, Math.max(2, precision), locale);
}

/** `120`, `33.333333`: for exported results, where rounding could make different scores look tied. */
export function formatExactPoints(micros: number): string {
  return formatNumber(micros / MICROS, 6, undefined);
}

/** `512 B`, `340 KiB`, `3.4 MiB`, `256 MiB`, `1.5 GiB` */
export function formatBytes(bytes: number, locale?: string): string {
  if (bytes < KIB) return `${bytes} B`;
  const unit = bytes < KIB ** 2 ? 1 : bytes < KIB ** 3 ? 2 : 3;
  const value = bytes / KIB ** unit;
  return `${formatNumber(value, value < 100 ? 1 : 0, locale)} ${["B", "KiB", "MiB", "GiB"][unit]}`;
}

/** `0.4 ms`, `15 ms`, `1.25 s`: a measured time or a time limit. */
export function formatMs(ms: number, locale?: string): string {
  return ms < 1000 ? `${formatNumber(ms, ms < 10 ? 1 : 0, locale)} ms` : `${formatNumber(ms / 1000, 2, locale)} s`;
}

/** `≤ 46 ms` for 45.2 ms: an upper bound, which rounding down would make false. */
export function formatMsBound(ms: number, locale?: string): string {
  return `≤ ${formatMs(roundedUp(ms, ms < 10 ? 0.1 : ms < 1000 ? 1 : 10), locale)}`;
}

/** `≤ 103 MiB` for 102.4 MiB */
export function formatBytesBound(bytes: number, locale?: string): string {
  const unit = [KIB ** 3, KIB ** 2, KIB].find((each) => bytes >= each) ?? 1;
  return `≤ ${formatBytes(roundedUp(bytes, unit > 1 && bytes < 100 * unit ? unit / 10 : unit), locale)}`;
}

function roundedUp(value: number, step: number): number {
  // 1.1 / 0.1 is slightly more than 11.
  return Math.ceil(Number((value / step).toFixed(9))) * step;
}

/** The embedded sandbox's cost for one millisecond. Only its figures can rank teams. */
export const EXACT_COST_PER_MS = 100_000_000;

/** `12.345 ms`, `3,456 KiB`: a figure that ranks teams, so it has more digits than usual. */
export function formatMeasured(measured: number, of: "time" | "memory", locale?: string): string {
  return of === "time"
    ? `${formatNumber(measured / EXACT_COST_PER_MS, 3, locale)} ms`
    : `${formatNumber(measured / KIB, 0, locale)} KiB`;
}

/** `90 s`, `12 min`, `1 h 5 min`, `8 d`: a rough span, such as the time left. */
export function formatDuration(ms: number): string {
  const seconds = Math.max(0, Math.round(ms / 1000));
  if (seconds < 120 && seconds !== 60) return `${seconds} s`;
  const minutes = Math.round(seconds / 60);
  if (minutes <= 60) return `${minutes} min`;
  const hours = Math.floor(minutes / 60);
  const days = hours < 48 ? 0 : Math.floor(hours / 24);
  const parts = Object.entries({ d: days, h: hours - 24 * days, min: minutes % 60 });
  return parts.flatMap(([unit, count]) => (count === 0 ? [] : `${count} ${unit}`)).join(" ");
}

/** In English, such as `14th`. */
export function ordinal(count: number): string {
  const endings: Partial<Record<Intl.LDMLPluralRule, string>> = { one: "st", two: "nd", few: "rd" };
  return `${count}${endings[new Intl.PluralRules("en", { type: "ordinal" }).select(count)] ?? "th"}`;
}
