const MINUTE_MS = 60_000;

/** Formats an instant in local time for a date field, such as `2027-01-16T10:00`. */
export function localOf(at: number): string {
  const shifted = new Date(at - new Date(at).getTimezoneOffset() * MINUTE_MS);
  return shifted.toISOString().slice(0, 16);
}
