/** When the scoreboard's freeze begins. */
import { instantOf } from "../../contest/index.ts";
import type { Instant } from "../../model/index.ts";
import type { Ledger } from "../state.ts";

/** The time from which the public scoreboard hides submissions, or null if it hides none. */
export function hiddenFrom(ledger: Ledger, at: number): Instant | null {
  const { administration, basis } = ledger;
  switch (administration.freeze.type) {
    case "off":
      return null;
    case "on":
      return administration.freeze.from;
    case "auto": {
      const { freezeMs } = basis.manifest.rules;
      if (freezeMs === null) return null;
      const from = instantOf(administration.timeline, Math.max(0, administration.timeline.durationMs - freezeMs));
      return from !== null && at >= from ? from : null;
    }
  }
}
