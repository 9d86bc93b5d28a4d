/** Which machines could talk to each other, and when, according to the faults that the world injected. */
import type { Scenario } from "../contest/scenario.ts";
import type { Host } from "../world/host.ts";
import type { Cut } from "../world/network.ts";
import type { World } from "../world/world.ts";

/** In virtual milliseconds. It lasts forever until it is known to have ended. */
interface Period {
  readonly fromMs: number;
  untilMs: number;
}

export class Contact {
  readonly #world: World;
  readonly #uptimes = new Map<number, Period[]>();
  readonly #partitions = new Map<Cut, Period>();
  /** Periods in which one machine, or the whole network, works too badly for any promise about time. */
  readonly #disturbances: (Period & { readonly node?: number })[];

  constructor(world: World, { faults, safetyMs, cartel }: Scenario) {
    this.#world = world;
    this.#disturbances = faults.flatMap((fault) => {
      // A stalled line is cut off for that long, whereas a slow line or a full queue excuses nothing.
      if (fault.type === "stall") return [{ fromMs: fault.atMs, untilMs: fault.atMs + fault.forMs, node: fault.node }];
      if (fault.type !== "loss" && fault.type !== "slow-network" && fault.type !== "slow-disk") return [];
      const period = { fromMs: fault.atMs, untilMs: Math.min(safetyMs, fault.atMs + fault.forMs) };
      return [fault.type === "slow-disk" ? { ...period, node: fault.node } : period];
    });
    for (const attack of cartel?.attacks ?? []) {
      if (attack.type !== "shun-sages" && attack.type !== "ignore-polls") continue;
      const period = { fromMs: attack.atMs, untilMs: attack.atMs + attack.forMs };
      for (const node of cartel?.members ?? []) this.#disturbances.push({ ...period, node });
    }
    world.observers.push({ statusChanged: (host) => this.#noteStatus(host), linksChanged: () => this.#noteLinks() });
  }

  /** Whether both machines ran and could reach each other for the whole of this time. They may be the same one. */
  held(one: number, other: number, fromMs: number, untilMs: number): boolean {
    const overlaps = (period: Period): boolean => period.fromMs <= untilMs && fromMs < period.untilMs;
    const ranThroughout = (node: number): boolean =>
      this.#uptimes.get(node)?.some((period) => period.fromMs <= fromMs && untilMs < period.untilMs) === true;
    if (!ranThroughout(one) || !ranThroughout(other)) return false;
    for (const [{ side }, period] of this.#partitions) if (side[one] !== side[other] && overlaps(period)) return false;
    return !this.#disturbances.some((each) => overlaps(each) && [undefined, one, other].includes(each.node));
  }

  #noteStatus({ index, status }: Host): void {
    const nowMs = this.#world.now / 1000;
    const uptimes = this.#uptimes.get(index) ?? [];
    this.#uptimes.set(index, uptimes);
    const current = uptimes.find(({ untilMs }) => untilMs === Number.POSITIVE_INFINITY);
    if (status === "up" && current === undefined) uptimes.push({ fromMs: nowMs, untilMs: Number.POSITIVE_INFINITY });
    if (status !== "up" && current !== undefined) current.untilMs = nowMs;
  }

  #noteLinks(): void {
    const nowMs = this.#world.now / 1000;
    const { cuts } = this.#world.network;
    for (const [cut, period] of this.#partitions)
      if (!cuts.includes(cut)) period.untilMs = Math.min(period.untilMs, nowMs);
    for (const cut of cuts)
      if (!this.#partitions.has(cut)) this.#partitions.set(cut, { fromMs: nowMs, untilMs: Number.POSITIVE_INFINITY });
  }
}
