/** The operations whose long replies the organizer's page reads after every change. It is sent only what differs. */
export const ORGANIZER_LISTS: ReadonlySet<string> = new Set([
  "activity",
  "balloons",
  "board-part",
  "devices",
  "jury-submissions",
  "machines",
  "network",
  "orders",
  "people",
  "statistics",
  "team-times",
]);
