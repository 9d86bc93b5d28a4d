/**
 * `hide_scoreboard:` is a freeze that is longer than any contest. It begins with the start however the end is moved,
 * and everything that keeps a freeze secret applies to it.
 */
export const HIDDEN_FREEZE_MS = 366 * 24 * 3_600_000;

export function isHiddenFreeze(freezeMs: number | null): boolean {
  return freezeMs === HIDDEN_FREEZE_MS;
}
