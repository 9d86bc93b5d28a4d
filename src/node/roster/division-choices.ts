/**
 * The divisions from which people choose when they register. Only one of the organizer's machines has contest.yaml, so
 * the others get them from the desk, their shared private map. Each machine offers them to its sage, the state machine
 * that admits contestants.
 */
import type { LwwMap } from "../desk/index.ts";
import type { RosterNode } from "./publisher.ts";

const KEY_PREFIX = "division-choices/";
/** A hundred long names do not fit into one entry. */
const KEYS = [0, 1].map((part) => KEY_PREFIX + part);

export interface DivisionChoicesOptions extends Pick<RosterNode, "machine" | "command"> {
  readonly desk: LwwMap;
  /** Those that this machine has last read from contest.yaml, or was given when it became a standby. */
  readonly own: () => readonly string[];
}

export class DivisionChoices {
  readonly #options: DivisionChoicesOptions;
  /** The desk's revision of the choices that the sage was last given. */
  #offeredRevision = 0;

  constructor(options: DivisionChoicesOptions) {
    this.#options = options;
  }

  get names(): readonly string[] {
    const { desk, own } = this.#options;
    if (!this.#isShared) return own();
    return KEYS.flatMap((key) => JSON.parse(desk.get(key)?.value ?? "[]") as readonly string[]);
  }

  /** Whether any machine has written choices to the desk. */
  get #isShared(): boolean {
    return this.#options.desk.revisionOf([KEY_PREFIX]) > 0;
  }

  async start(): Promise<void> {
    await (this.#isShared ? this.offerToSage() : this.share());
  }

  /** Writes this machine's choices to the desk, unless it has them. Call this after contest.yaml was read again. */
  async share(): Promise<void> {
    const { desk, own } = this.#options;
    const names = own();
    const isCurrent = this.#isShared ? names.join("\n") === this.names.join("\n") : names.length === 0;
    if (isCurrent) return;
    const half = Math.ceil(names.length / KEYS.length);
    const values = KEYS.map((key, part) => [key, JSON.stringify(names.slice(part * half, (part + 1) * half))] as const);
    await desk.writeAll(new Map(values), "");
    await this.offerToSage();
  }

  /** Call this when the desk has changed. */
  async offerToSage(): Promise<void> {
    const { desk, machine, command } = this.#options;
    const revision = desk.revisionOf([KEY_PREFIX]);
    if (revision === this.#offeredRevision || machine.sage() == null) return;
    this.#offeredRevision = revision;
    await command({ type: "offer-divisions", choices: this.names });
  }
}
