/** The owner's page reads these again after every change, and is sent only what differs. */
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
