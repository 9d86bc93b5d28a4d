/** Spreads over some seconds what every page of a crowd would otherwise ask for at the same moment. */
import { setTimeout } from "../../system/clock/index.ts";
import type { Hosts } from "./hosts.ts";

/** No one waits for these, so a crowd spreads them over a multiple of the usual time. */
const SPREAD = { drafts: 2, pictures: 2, copies: 5 };

export class Pacing {
  /** Resolves when it is this page's turn after the start, or after its host has gone. */
  turn: Promise<void> | undefined;
  readonly #hosts: Hosts;

  constructor(hosts: Hosts) {
    this.#hosts = hosts;
  }

  drawTurn(): void {
    const waitMs = this.#hosts.spreadMs();
    if (waitMs > 0) this.turn = new Promise((resolve) => setTimeout(resolve, waitMs));
  }

  waitMs(work: keyof typeof SPREAD): number {
    return SPREAD[work] * this.#hosts.spreadMs();
  }
}
