/** Amounts as people write them, and the one unit that the laboratory computes in. */
import { numberWithoutUnit, parseDurationMs } from "../../../protocol/model/duration-text.ts";

/** Milliseconds · fraction of 1 · per second · bits per second · whole number · any number. */
export type Unit = "duration" | "share" | "rate" | "bandwidth" | "count" | "number";

interface Scale {
  /** What a number without a unit means, and what figures name. */
  readonly base: string;
  readonly factors: Readonly<Record<string, number>>;
  readonly example: string;
}

const SCALES: Readonly<Record<Unit, Scale>> = {
  duration: {
    base: "ms",
    factors: { us: 0.001, µs: 0.001, ms: 1, s: 1000, min: 60_000, h: 3_600_000 },
    example: "50 ms, 2 s or 5 min",
  },
  share: { base: "", factors: { "%": 0.01, "": 1 }, example: "20 % or 0.2" },
  rate: { base: "/s", factors: { "/s": 1, "/min": 1 / 60, "/h": 1 / 3600, "": 1 }, example: "5/s or 30/min" },
  bandwidth: {
    base: "bit/s",
    factors: { "bit/s": 1, "kbit/s": 1e3, "Mbit/s": 1e6, "Gbit/s": 1e9 },
    example: "10 Mbit/s",
  },
  count: { base: "", factors: { "": 1 }, example: "5" },
  number: { base: "", factors: { "": 1 }, example: "0.2" },
};

export const UNITS: readonly string[] = Object.keys(SCALES);

export function baseOf(unit: Unit): string {
  return SCALES[unit].base;
}

export function exampleOf(unit: Unit): string {
  return SCALES[unit].example;
}

const AMOUNT = /^([+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?)\s*(\D*)$/i;

/**
 * Returns the amount in the base unit, or undefined if it is invalid. Durations and bandwidths other than 0 need a
 * unit.
 */
export function parseAmount(text: string, unit: Unit): number | undefined {
  const amount = parseScaled(text, unit);
  return amount ?? (unit === "duration" && numberWithoutUnit(text) === undefined ? parseDurationMs(text) : undefined);
}

/** Unlike `parseDurationMs`, this keeps fractions of a millisecond, which latencies need. */
function parseScaled(text: string, unit: Unit): number | undefined {
  const match = AMOUNT.exec(text.trim());
  if (match === null) return undefined;
  const [, digits = "", name = ""] = match;
  const { factors } = SCALES[unit];
  const factor = Object.hasOwn(factors, name.trim()) ? factors[name.trim()] : undefined;
  const number = Number(digits);
  if (number === 0 && name === "") return 0;
  if (factor === undefined || !Number.isFinite(number)) return undefined;
  // Removes floating-point noise, so that 20 % is exactly 0.2.
  const amount = Number((number * factor).toPrecision(15));
  return unit === "count" && !Number.isSafeInteger(amount) ? undefined : amount;
}

function short(number: number): string {
  return String(Number(number.toPrecision(6)));
}

/** As a person would write it: the largest unit that leaves a short number. */
export function amountText(value: number, unit: Unit): string {
  if (value === 0) return unit === "share" ? "0 %" : `0${unit === "rate" ? "/s" : unit === "duration" ? " ms" : ""}`;
  if (unit === "share") return `${short(value * 100)} %`;
  if (unit === "count" || unit === "number") return short(value);
  if (unit === "rate") return `${short(value)}/s`;
  const { factors, base } = SCALES[unit];
  const fitting = Object.entries(factors)
    .filter(([name, factor]) => name !== "us" && Math.abs(value) >= factor)
    .sort(([, a], [, b]) => b - a);
  const exact = fitting.find(([, each]) => short(Math.abs(value) / each).length <= 4);
  const [name, factor] = exact ?? fitting.find(([each]) => each !== "h" && each !== "min") ?? ([base, 1] as const);
  return `${short(value / factor)} ${name}`;
}
