/**
 * What the interpreters need of the meter. They are written against this port, so that they can be tested without
 * metering and do not depend on how the meter rewrites a module.
 */
export interface MeterPort {
  /** Changes whenever rewritten modules would: part of every cache key. */
  readonly version: string;
  /** Rewrites a module so that it counts what it executes. */
  instrument(module: Uint8Array): Uint8Array;
  /** What rewritten modules import besides what they imported before. */
  readonly imports: WebAssembly.Imports;
  gauge(instance: WebAssembly.Instance): Gauge;
}

/** The fuel of one instance of a rewritten module. */
export interface Gauge {
  /** Prepares the instance for a run, with this fuel, an empty call stack and a memory limit. */
  reset(fuel: number, memoryBytesMax: number): void;
  /**
   * Resets the stack counter. Call it between two host calls into an idle instance, because a metered module does not
   * restore the counter when it returns to the host.
   */
  unwind(): void;
  /** What is left; below zero once it ran out. */
  remaining(): number;
  /** Subtracts fuel, and returns what is left. If that is negative, the instance traps at its next check. */
  charge(fuel: number): number;
  /** Why the instance trapped, as far as the meter caused it. */
  cause(): "fuel" | "stack" | "memory" | "host-memory" | undefined;
}

/** Counts nothing but what the host charges: for tests of the interpreters alone. */
export const UNMETERED: MeterPort = {
  version: "unmetered",
  instrument: (module) => module,
  imports: {},
  gauge: () => {
    let fuel = 0;
    return {
      reset: (given) => {
        fuel = given;
      },
      unwind: () => {},
      remaining: () => fuel,
      charge: (spent) => {
        fuel -= spent;
        return fuel;
      },
      cause: () => (fuel < 0 ? "fuel" : undefined),
    };
  },
};
