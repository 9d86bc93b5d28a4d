/**
 * The processor cost of an event at its node: decrypting, verifying and handling it, and encoding the replies. It was
 * measured with `node bench/simulator/message-cost.ts 1600` on a shared two-thread virtual machine (EPYC), with
 * libsecp256k1, and excludes libp2p's own cost.
 */
import type { Event } from "../../../src/model/index.ts";
import type { Point } from "../scenario/index.ts";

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
  "commitment-set": [97, 0],
  committed: [160, 214],
  detail: [146, 0],
  echo: [22, 0],
  "evaluation-finished": [78, 0],
  "evaluation-progressed": [2, 0],
  heartbeat: [65, 0],
  result: [162, 0],
  submission: [93, 0],
  "time-request": [67, 0],
  "timer-fired": [280, 0],
  verdict: [248, 0],
};
/** Rare events cost about one signature check. */
const OTHER: readonly [number, number] = [100, 0];

/** Returns undefined if messages cost nothing. */
export function messageCost(point: Point): ((event: Event) => number) | undefined {
  if (point["messageCost"] !== "measured") return undefined;
  const factor = Number(point["slowdown"]);
  return (event) => {
    const isMessage = event.type === "message-received";
    const [base, kilobyte] = COSTS[isMessage ? event.message.kind : event.type] ?? OTHER;
    return factor * (base + (isMessage ? (kilobyte * event.message.body.length) / 1024 : 0));
  };
}
