import type { IconName } from "../parts/icon.tsx";

/** The navigation of who runs the contest, in its order; `t().frame` has their names. */
export const ORGANIZER_NAVIGATION = [
  "dashboard",
  "problems",
  "board",
  "rejudging",
  "results",
  "make",
  "network",
] as const satisfies readonly IconName[];
