/**
 * Remembers when a page has worked through contestants' nodes, because that part of an outage is no lost time.
 *
 * When a browser loses its host, other contestants' nodes may pass its messages on. Its connection is then `carried`.
 * The page reports these periods later, so that its team is not given that time back.
 */
import { CARRIED_PERIODS_MAX } from "../../protocol/model/second-paths.ts";
import type { ConnectionState } from "./connection.ts";

export class CarriedPeriods {
  /** When the present period began, if the page is being carried now. */
  #since: number | undefined;
  #periods: { readonly from: number; readonly until: number }[] = [];

  /** `now` is on the contest's clock. */
  onState({ name }: ConnectionState, now: number): void {
    if (name === "carried") return void (this.#since ??= Math.round(now));
    if (this.#since === undefined) return;
    this.#periods = [...this.#periods, { from: this.#since, until: Math.round(now) }].slice(-CARRIED_PERIODS_MAX);
    this.#since = undefined;
  }

  /** The field for a report to the host, with the periods that are over. */
  report(): { readonly carried?: { readonly from: number; readonly until: number }[] } {
    return this.#periods.length === 0 ? {} : { carried: this.#periods };
  }
}
