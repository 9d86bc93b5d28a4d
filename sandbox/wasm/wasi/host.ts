/** What host functions need of the running program: its memory, its fuel, and a way to end it. */
import type { RunStatus } from "../../engine.ts";
import { ERRNO, type Errno } from "./errno.ts";
import { BadPointer, type GuestMemory } from "./guest-memory.ts";
import type { RunMeter } from "./run-meter.ts";
import { COST_PER_NS } from "./waiting.ts";

/** What a host function charges for each item that it examines, in addition to the fixed price of a call. */
export const COST_PER_ITEM = 2_000;

export class GuestHost {
  #memory: GuestMemory | undefined;
  #meter: RunMeter | undefined;

  attach(memory: GuestMemory, meter?: RunMeter): void {
    this.#memory = memory;
    this.#meter = meter;
  }

  /** @throws BadPointer before the program is attached. */
  get memory(): GuestMemory {
    if (this.#memory === undefined) throw new BadPointer();
    return this.#memory;
  }

  get exhausted(): boolean {
    return this.#meter?.exhausted === true;
  }

  charge(units: number): void {
    this.#meter?.charge(units);
  }

  stop(status: RunStatus): void {
    this.#meter?.stop(status);
  }

  nowNs(): bigint {
    return BigInt(this.#meter?.cost ?? 0) / COST_PER_NS;
  }

  pair(first: number, firstValue: number, second: number, secondValue: number): Errno {
    this.memory.setU32(first, firstValue);
    this.memory.setU32(second, secondValue);
    return ERRNO.success;
  }

  store64(result: number, value: bigint): Errno {
    this.memory.setU64(result, value);
    return ERRNO.success;
  }
}
