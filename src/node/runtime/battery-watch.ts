/**
 * Watches a laptop's battery. A contestant stops judging while it is low, and needs the rest of the charge. A host must
 * keep working, so its owner is asked to plug it in.
 */
import { currentTime } from "../../../system/clock/index.ts";
import { CHILD_ERRORS, logRoutine } from "../../../system/errors/index.ts";
import { type Battery, readBattery } from "../../../system/platform/index.ts";

/** On Windows, each reading starts PowerShell. */
const READ_INTERVAL_MS = 2 * 60_000;
/** Systems hibernate at 2 to 5 %, and a busy laptop loses a few percent between two readings. */
const CRITICAL_PERCENT = 10;

/** What the machine does for the contest now. Others depend on a host. */
export type BatteryDuty = "contestant" | "host" | "both" | "none";

export interface BatteryWatchOptions {
  readonly node: { readonly slots: number; setSlots(slots: number): Promise<void> };
  /** The charge at which judging stops. With 0 it never does, and there are no warnings. */
  readonly lowPercent: number;
  readonly onChange: (isWarning: boolean, text: string) => void;
  readonly read?: () => Promise<Battery | undefined>;
}

export class BatteryWatch {
  readonly #options: BatteryWatchOptions;
  #readAtMs = Number.NEGATIVE_INFINITY;
  #hasNoBattery = false;
  #isCritical = false;
  #warning: string | undefined;
  /** Set while the battery is low. */
  #slotsBefore: number | undefined;

  constructor(options: BatteryWatchOptions) {
    this.#options = options;
  }

  get isLow(): boolean {
    return this.#slotsBefore !== undefined;
  }

  /** Nothing may keep the machine from hibernating now. */
  get isCritical(): boolean {
    return this.#isCritical;
  }

  get warning(): string | undefined {
    return this.#warning;
  }

  /** Call it regularly. @throws if the slots cannot be changed now, and then a later call tries again */
  async check(nowMs: number = currentTime(), duty: BatteryDuty = "contestant"): Promise<void> {
    const { lowPercent, onChange, read = readBattery } = this.#options;
    if (this.#hasNoBattery || Math.abs(nowMs - this.#readAtMs) < READ_INTERVAL_MS) return;
    this.#readAtMs = nowMs;
    // A system that does not say may only be busy, so it is asked again.
    const battery = await read().catch(logRoutine(CHILD_ERRORS, "read the battery's charge", null));
    if (battery === null) return;
    this.#hasNoBattery = battery === undefined;
    const isUnplugged = battery?.isDischarging === true;
    const percent = isUnplugged ? battery.percent : Number.POSITIVE_INFINITY;
    this.#isCritical = percent <= CRITICAL_PERCENT;
    if (lowPercent === 0) return;
    const wasLow = this.isLow;
    const isContestant = duty === "contestant" || duty === "both";
    const isHost = duty === "host" || duty === "both";
    await this.#setLow(percent <= lowPercent && (wasLow || isContestant));
    let warning = this.isLow ? LOW : undefined;
    if (isHost && isUnplugged) warning ??= this.#isCritical ? CRITICAL : UNPLUGGED;
    if (warning === this.#warning) return;
    this.#warning = warning;
    onChange(warning !== undefined, warning ?? (wasLow ? JUDGES_AGAIN : "the battery warning no longer applies"));
  }

  async #setLow(isLow: boolean): Promise<void> {
    const { node } = this.#options;
    if (isLow === this.isLow) return;
    const { slots } = node;
    if (isLow) await node.setSlots(0);
    // The owner may have chosen another number meanwhile.
    else if (slots === 0) await node.setSlots(this.#slotsBefore ?? 0);
    this.#slotsBefore = isLow ? slots : undefined;
  }
}

const LOW =
  "the battery is low, so this machine has stopped judging and may go to sleep; you can still test and submit";
const JUDGES_AGAIN = "the battery is no longer low, so this machine judges again";
const UNPLUGGED = "this machine is on battery and may go to sleep, although others depend on it; plug it in";
const CRITICAL = "the battery is almost empty, so this machine is no longer kept awake; plug it in now";
