/** The slots, cache and bandwidth that a node may use. Its owner can change them while it runs. */
import type { JudgeProfile, Sandbox } from "../../../sandbox/index.ts";
import type { ParticipantState } from "../../../sessions/index.ts";
import type { Driver } from "../driver/index.ts";
import type { Libp2pNetwork } from "../network/index.ts";
import type { ProblemLibrary } from "./problem-library.ts";
import type { NodeOptions } from "./options.ts";
import { hasAutomaticSlots, SettingsError } from "../config/index.ts";
import { SLOTS_MAX } from "../../../protocol/model/messages/registration.ts";
import { type Hardware, readHardware, slotsInMemory } from "./slots.ts";

export interface Limits {
  readonly slots: number;
  readonly cacheMib: number;
  /** In Mbit/s, or null if there is no limit. */
  readonly relayLimit: number | null;
}

export type LimitChanges = { readonly [Name in keyof Limits]?: Limits[Name] | undefined };

interface LimitedNode extends Pick<Driver, "command"> {
  readonly slots: number;
  readonly state: ParticipantState;
  readonly profile: JudgeProfile;
  readonly library: ProblemLibrary;
}

interface Parts extends Pick<NodeOptions, "settings" | "hardware" | "logger"> {
  readonly network: Libp2pNetwork;
  readonly sandbox: () => Promise<Sandbox>;
}

export class ResourceLimits {
  readonly #node: LimitedNode;
  readonly #parts: Parts;
  /** The hardware as it was at the start. Undefined once the owner has chosen a number of slots. */
  #hardwareOfSlots: Hardware | undefined;

  constructor(node: LimitedNode, parts: Parts) {
    this.#node = node;
    this.#parts = parts;
    this.#hardwareOfSlots = hasAutomaticSlots(parts.settings) ? (parts.hardware ?? readHardware()) : undefined;
  }

  /** Lasts until the node stops. Running tests finish first. @throws SettingsError */
  async setSlots(slots: number): Promise<void> {
    const atStart = this.#node.state.config.capabilities.slots;
    if (!Number.isInteger(slots) || slots < 0 || slots > SLOTS_MAX)
      throw new SettingsError(`slots is ${slots}; expected a number from 0 to ${SLOTS_MAX}`);
    // A node that started without slots has registered no languages, and a pool of containers cannot grow.
    if (slots > atStart && (atStart === 0 || this.#node.profile.sandbox === "docker"))
      throw new SettingsError(`this node started with --slots ${atStart}; restart it with --slots ${slots}`);
    this.#hardwareOfSlots = undefined;
    await this.#changeSlots(slots);
  }

  /** Lowers automatic slots for a problem's memory limit, which the manifest does not state. Returns their number. */
  fitSlots(limitMiB: number): number {
    const fitting =
      this.#hardwareOfSlots === undefined ? this.#node.slots : slotsInMemory(this.#hardwareOfSlots, limitMiB);
    if (fitting >= this.#node.slots) return this.#node.slots;
    this.#parts.logger.info({ slots: fitting, limitMiB }, "fewer slots fit into memory at this problem's limit");
    // If the node is busy, the next evaluation tries again.
    this.#changeSlots(fitting).catch((err: unknown) => this.#parts.logger.warn({ err }, "the slots were not lowered"));
    return fitting;
  }

  async #changeSlots(slots: number): Promise<void> {
    (await this.#parts.sandbox()).resize?.(Math.max(1, slots));
    await new Promise((resolve, reject) => {
      const command = { type: "set-slots", slots };
      if (this.#node.command(command, resolve) === undefined) reject(new SettingsError("the node is busy; try again"));
    });
  }

  get current(): Limits {
    const { relayLimit } = this.#parts.network;
    const cacheMib = this.#node.library.cacheBytesMax / 2 ** 20;
    return { slots: this.#node.slots, cacheMib, relayLimit: relayLimit < Number.MAX_SAFE_INTEGER ? relayLimit : null };
  }

  /** Lasts until the node stops. @throws SettingsError, and then nothing has changed */
  async change({ slots, cacheMib, relayLimit }: LimitChanges): Promise<void> {
    if (slots !== undefined) await this.setSlots(slots);
    if (cacheMib !== undefined) await this.#node.library.limitCache(cacheMib * 2 ** 20);
    if (relayLimit !== undefined) await this.#parts.network.limitRelaying(relayLimit ?? Number.POSITIVE_INFINITY);
    this.#parts.logger.info(this.current, "the limits were changed");
  }
}
