/** When the scoreboard's freeze begins. */
import type { Instant } from "../../model/index.ts";
import { frozenSince } from "../../result/freeze.ts";
import type { Ledger } from "../state.ts";

export {
  afterExtension,
  afterUnfreeze,
  type FreezeState,
  frozenSince,
  isScheduled,
  scheduledSince,
} from "../../result/freeze.ts";

/** The time from which the public scoreboard hides submissions, or null if it hides none. */
export function hiddenFrom({ administration, basis }: Ledger, at: number): Instant | null {
  return frozenSince(basis.manifest, administration, at);
}
