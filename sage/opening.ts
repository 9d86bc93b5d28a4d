/** Whether enough people are registered to start the contest. */
import { hasFallback } from "../protocol/ledger/clusters/attendance.ts";
import { everybodyOf, presentOf, type Sage } from "./state.ts";

/** Guests alone are enough if the sages may order and judge for them. Otherwise no one could lead the contest. */
export function hasParticipants(s: Sage): boolean {
  return (hasFallback(s.manifest) ? everybodyOf(s) : presentOf(s)) > 0;
}
