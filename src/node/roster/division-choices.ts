/**
 * The divisions from which people choose when they register. Only one of the organizer's machines has contest.yaml, so
 * the others get them from the desk. Each machine offers them to its sage, the state machine that admits contestants.
 */
import type { LwwMap } from "../desk/index.ts";
import type { RosterNode } from "./publisher.ts";

/** A hundred long names do not fit into one entry. */
const PARTS = ["0", "1"];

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
    return PARTS.flatMap((part) => desk.section("division-choices").get(part) ?? []);
  }

  /** Whether any machine has written choices to the desk. */
  get #isShared(): boolean {
    return this.#options.desk.section("division-choices").revision > 0;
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
    const half = Math.ceil(names.length / PARTS.length);
    const choices = desk.section("division-choices");
    await desk.commit(PARTS.map((id, part) => choices.change(id, names.slice(part * half, (part + 1) * half))));
    await this.offerToSage();
  }

  /** Call this when the desk has changed. */
  async offerToSage(): Promise<void> {
    const { desk, machine, command } = this.#options;
    const revision = desk.section("division-choices").revision;
    if (revision === this.#offeredRevision || machine.sage() == null) return;
    this.#offeredRevision = revision;
    await command({ type: "offer-divisions", choices: this.names });
  }
}
