/** The manifest's values for settings that contest.yaml omits. */
import { CONTEST_SETTINGS } from "../../contest/settings/index.ts";

export const DEFAULTS = {
  sessionMs: CONTEST_SETTINGS.sessionLength.default,
  clusterSize: CONTEST_SETTINGS.clusterSize.default,
  councilSize: CONTEST_SETTINGS.councilSize.default,
  checksPercent: CONTEST_SETTINGS.checksPercent.default,
  attemptsMax: 4,
} as const;
