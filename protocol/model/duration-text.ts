/** Durations as people type them. Files, forms and command-line options all use this one parser. */

const SECOND = 1_000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/** English, and Spanish because the page is offered in it. */
const UNITS: readonly (readonly [RegExp, number])[] = [
  [/^(?:ms|msecs?|milliseconds?|milisegundos?)$/, 1],
  [/^(?:s|secs?|seconds?|segundos?)$/, SECOND],
  [/^(?:m|mins?|minutes?|minutos?)$/, MINUTE],
  [/^(?:h|hrs?|hours?|horas?)$/, HOUR],
  [/^(?:d|days?|d[ií]as?)$/, DAY],
  [/^(?:w|weeks?|semanas?)$/, 7 * DAY],
];

const TEXT_LENGTH_MAX = 100;
/** A comma before exactly three digits may separate thousands, so it is not read as a decimal comma. */
const NUMBER = String.raw`\d{1,9}(?:\.\d{1,6}|,\d{1,2})?|\.\d{1,6}`;
const PLAIN_NUMBER = new RegExp(`^(?:${NUMBER})$`);
const PART = new RegExp(String.raw`(${NUMBER}) ?([a-zí]+)\.?,? ?(?:(?:and|y) )?`, "gy");
const CLOCK = /^(\d{1,5}):([0-5]\d):([0-5]\d(?:\.\d{1,3})?)$/;
const ISO_8601 = /^p(\d+[wd])?(?:t((?:[\d.]+[hms])+))?$/;

export const DURATION_EXAMPLES = "90 minutes, 1h30m or 1:30:00";

/**
 * Returns milliseconds for `90 minutes`, `2 hours`, `1h30m`, `1h30`, `1,5 h`, `5:00:00` (as in DOMjudge), `PT5H` or a
 * plain number of seconds, and undefined for anything else. `1:30` is refused, because it may mean hours or minutes.
 */
export function parseDurationMs(text: string): number | undefined {
  if (text.length > TEXT_LENGTH_MAX) return undefined;
  const plain = normalize(text);
  if (PLAIN_NUMBER.test(plain)) return Math.round(toNumber(plain) * SECOND);
  const clock = CLOCK.exec(plain);
  if (clock !== null)
    return Math.round(Number(clock[1]) * HOUR + Number(clock[2]) * MINUTE + Number(clock[3]) * SECOND);
  const words = plain.replace(ISO_8601, "$1$2").replace(/^(\d+ ?h ?[0-5]\d)$/, "$1m");
  const parts = [...words.matchAll(PART)];
  if (parts.length === 0 || parts.map(([part]) => part).join("") !== words) return undefined;
  let total = 0;
  for (const [, amount = "", name = ""] of parts) {
    const unitMs = UNITS.find(([names]) => names.test(name))?.[1];
    if (unitMs === undefined) return undefined;
    total += toNumber(amount) * unitMs;
  }
  return Math.round(total);
}

/** The number, if the text is a number without a unit. Callers decide whether to accept, warn about or refuse it. */
export function numberWithoutUnit(text: string): number | undefined {
  const plain = normalize(text);
  return PLAIN_NUMBER.test(plain) ? toNumber(plain) : undefined;
}

/** Says what to write instead of a text that `parseDurationMs` refused. The result follows "must be". */
export function expectedDuration(text: string): string {
  const [, first, second] = /^(\d{1,5}):([0-5]\d)$/.exec(normalize(text)) ?? [];
  if (first === undefined) return `a duration such as ${DURATION_EXAMPLES}`;
  const larger = Number(first);
  const smaller = Number(second);
  return `a duration with units: ${larger}h${smaller}m for hours or ${larger}m${smaller}s for minutes`;
}

/** Writes a duration so that `parseDurationMs` reads it back: `1h30m`. */
export function formatDurationText(ms: number): string {
  const units = { d: DAY, h: HOUR, m: MINUTE, s: SECOND, ms: 1 };
  let text = "";
  let rest = ms;
  for (const [name, unitMs] of Object.entries(units)) {
    if (rest >= unitMs) text += `${Math.floor(rest / unitMs)}${name}`;
    rest %= unitMs;
  }
  return text === "" ? "0s" : text;
}

function normalize(text: string): string {
  return text.normalize("NFKC").toLowerCase().replaceAll(/\s+/g, " ").trim();
}

function toNumber(text: string): number {
  return Number(text.replace(",", "."));
}
