/** Stops judging while a contestant's laptop is low on battery. The contestant needs the rest of the charge. */
import { logRoutine } from "../../../system/errors/index.ts";
import { type Battery, readBattery } from "../../../system/platform/index.ts";

/** On Windows, each reading starts PowerShell. */
const READ_INTERVAL_MS = 2 * 60_000;

export interface BatteryWatchOptions {
  readonly node: { readonly slots: number; setSlots(slots: number): Promise<void> };
  /** The charge at which judging stops. With 0 it never does. */
  readonly lowPercent: number;
  readonly onChange: (isLow: boolean, text: string) => void;
  readonly read?: () => Promise<Battery | undefined>;
}

export class BatteryWatch {
  readonly #options: BatteryWatchOptions;
  #readAtMs = Number.NEGATIVE_INFINITY;
  #hasNoBattery = false;
  /** Set while the battery is low. */
  #slotsBefore: number | undefined;

  constructor(options: BatteryWatchOptions) {
    this.#options = options;
  }

  get isLow(): boolean {
    return this.#slotsBefore !== undefined;
  }

  /** Undefined unless the battery is low. */
  get warning(): string | undefined {
    return this.isLow ? LOW : undefined;
  }

  /** Call it regularly. @throws if the slots cannot be changed now, and then a later call tries again */
  async check(nowMs: number = Date.now()): Promise<void> {
    const { node, lowPercent, onChange, read = readBattery } = this.#options;
    if (lowPercent === 0 || this.#hasNoBattery || Math.abs(nowMs - this.#readAtMs) < READ_INTERVAL_MS) return;
    this.#readAtMs = nowMs;
    // A system that does not say may only be busy, so it is asked again.
    const battery = await read().catch(logRoutine("read the battery's charge", null));
    if (battery === null) return;
    this.#hasNoBattery = battery === undefined;
    const isLow = battery?.isDischarging === true && battery.percent <= lowPercent;
    if (isLow === this.isLow) return;
    const { slots } = node;
    if (isLow) await node.setSlots(0);
    // The owner may have chosen another number meanwhile.
    else if (slots === 0) await node.setSlots(this.#slotsBefore ?? 0);
    this.#slotsBefore = isLow ? slots : undefined;
    onChange(isLow, isLow ? LOW : "the battery is no longer low, so this machine judges again");
  }
}

const LOW =
  "the battery is low, so this machine has stopped judging and may go to sleep; you can still test and submit";
