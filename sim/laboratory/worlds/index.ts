/** Measured environments: latencies between real machines, and their uptimes. */
export type { LatencyMatrix } from "./matrix.ts";
export { medianRoundTripMs, readMatrix } from "./matrix.ts";
export { type Availability, livesFrom, readAvailability, type Session } from "./availability.ts";
export { type Draw, distribution } from "./distributions.ts";
