/** Worlds that were measured: latencies between real machines, and when they were up. */
export type { LatencyMatrix } from "./matrix.ts";
export { medianRoundTripMs, readMatrix } from "./matrix.ts";
export { type Availability, livesFrom, readAvailability, type Session } from "./availability.ts";
