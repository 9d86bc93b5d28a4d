/**
 * The processor cost of an event at its node: decrypting, verifying and handling it, and encoding the replies. It was
 * measured with `node bench/simulator/message-cost.ts 1600` on a shared two-thread virtual machine (EPYC), with
 * libsecp256k1, and excludes libp2p's own cost.
 */
import type { Event, SignedMessage } from "../../../protocol/model/index.ts";
import type { Point } from "../scenario/index.ts";
import { partsOf } from "../../index.ts";

/**
 * Microseconds of a message without content, and more for each kilobyte; by kind of message, or type of another event.
 */
const COSTS: Readonly<Record<string, readonly [number, number]>> = {
  ack: [169, 0],
  append: [234, 24],
  ask: [249, 0],
  assign: [211, 304],
  "command-received": [168, 0],
  commitment: [140, 0],
  committed: [160, 214],
  detail: [146, 0],
  echo: [22, 0],
  "evaluation-finished": [78, 0],
  "evaluation-progressed": [2, 0],
  heartbeat: [65, 0],
  results: [162, 0],
  "reveal-request": [97, 0],
  submission: [93, 0],
  "time-request": [67, 0],
  "timer-fired": [280, 0],
  verdict: [248, 0],
};
/** Rare events cost about one signature check. */
const OTHER: readonly [number, number] = [100, 0];

/** Returns undefined if messages cost nothing. */
export function messageCost(point: Point): ((event: Event) => number) | undefined {
  const [cost, factor] = [point["messageCost"], Number(point["slowdown"])];
  if (typeof cost === "number") return ({ type }) => (type === "message-received" ? factor * cost * 1000 : 0);
  return cost === "measured" ? (event) => factor * measuredMicros(event) : undefined;
}

export function measuredMicros(event: Event): number {
  return event.type === "message-received" ? microsOf(event.message) : (COSTS[event.type] ?? OTHER)[0];
}

/** From profiles of `bench/peak.ts`. A part costs more if it has signatures of its own to check. */
const BATCH_MICROS = 150;
const PART_MICROS: Readonly<Record<string, number>> = {
  ask: 110,
  submission: 110,
  attestation: 110,
  results: 110,
  verdict: 248,
};
const OTHER_PART_MICROS = 35;

function microsOf(message: SignedMessage): number {
  if (message.kind === "batch")
    return partsOf(message).reduce((sum, part) => sum + (PART_MICROS[part.kind] ?? OTHER_PART_MICROS), BATCH_MICROS);
  const [base, kilobyte] = COSTS[message.kind] ?? OTHER;
  return base + (kilobyte * message.body.length) / 1024;
}
