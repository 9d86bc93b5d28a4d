/** Whether enough people are registered to start the contest. */
import { supports } from "../protocol/model/index.ts";
import { everybodyOf, presentOf, type Sage } from "./state.ts";

/** Guests alone are enough if the sages may order and judge for them. Otherwise no one could lead the contest. */
export function hasParticipants(s: Sage): boolean {
  const hasFallback = supports(s.manifest, "fallback") && s.manifest.fallback !== false;
  return (hasFallback ? everybodyOf(s) : presentOf(s)) > 0;
}
