import type { IconName } from "../parts/icon.tsx";

/** The organizer's navigation, in order. The labels are in `t().frame`. */
export const ORGANIZER_NAVIGATION = [
  "dashboard",
  "problems",
  "submissions",
  "board",
  "rejudging",
  "results",
  "make",
  "network",
] as const satisfies readonly IconName[];
