/** The API's value types: identifiers, times and scores. */
import { hashOf, type Hash, type NodeId } from "../../protocol/model/index.ts";

const ID_CHARACTERS_MAX = 36;
const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

/** Keeps a valid identifier. Shortens any other name and appends a digest to keep it unique. */
export function idOf(name: string): string {
  if (name.length <= ID_CHARACTERS_MAX && !name.endsWith(".")) return name;
  const digest = hashOf(new TextEncoder().encode(name)).slice(0, 8);
  return `${name.slice(0, ID_CHARACTERS_MAX - 9)}-${digest}`;
}

export function hashIdOf(hash: Hash): string {
  return hash.slice(0, 32);
}

/** All peer ids start with the same key type, so the end is used. */
export function teamIdOf(node: NodeId): string {
  return node.slice(-20);
}

/** TIME: `2026-12-18T10:00:00.123Z`. */
export function timeOf(at: number): string {
  return new Date(at).toISOString();
}

export function timeOrNull(at: number | null): string | null {
  return at === null ? null : timeOf(at);
}

function two(value: number): string {
  return String(value).padStart(2, "0");
}

/** RELTIME: `1:00:00.123`. */
export function durationOf(ms: number): string {
  const whole = Math.abs(Math.trunc(ms));
  const minutes = two(Math.floor((whole % HOUR_MS) / MINUTE_MS));
  const seconds = two(Math.floor((whole % MINUTE_MS) / 1000));
  const rest = String(whole % 1000).padStart(3, "0");
  return `${ms <= -1 ? "-" : ""}${Math.floor(whole / HOUR_MS)}:${minutes}:${seconds}.${rest}`;
}

/** Penalties and solve times are whole minutes in 2023-06 and RELTIME in 2026-01. */
export function minutesOf(version: "2023-06" | "2026-01", minutes: number): number | string {
  return version === "2023-06" ? minutes : durationOf(minutes * MINUTE_MS);
}

export function pointsOf(micros: number): number {
  return micros / 1_000_000;
}
