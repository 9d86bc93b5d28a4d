/** The one way in which the terminal writes a time. Every command that takes a time reads it back. */

/** `2027-03-14 18:00 UTC+1`, in this machine's zone. Seconds are shown unless they are zero. */
export function formatTime(atMs: number): string {
  const east = -new Date(atMs).getTimezoneOffset();
  const [hours, minutes] = [Math.floor(Math.abs(east) / 60), Math.abs(east) % 60];
  const offset = `${east < 0 ? "-" : "+"}${hours}${minutes === 0 ? "" : `:${minutes}`}`;
  return `${wallClock(atMs).replace(/:00$/, "")} UTC${east === 0 ? "" : offset}`;
}

/** `18:00:05`, for lists of events. A time that is not today's has its date too. */
export function formatTimeOfDay(atMs: number, nowMs = Date.now()): string {
  const [shown, today] = [wallClock(atMs), wallClock(nowMs).slice(0, 11)];
  return shown.startsWith(today) ? shown.slice(11) : shown;
}

function wallClock(atMs: number): string {
  const shifted = new Date(atMs - new Date(atMs).getTimezoneOffset() * 60_000);
  return Number.isNaN(shifted.getTime()) ? "unknown" : shifted.toISOString().slice(0, 19).replace("T", " ");
}
