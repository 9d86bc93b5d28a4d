/** The forum's contests as an iCalendar feed (RFC 5545). */
import type { Round } from "./rounds.ts";

const LINE_BYTES_MAX = 75;
/** SEQUENCE must grow with every change and fit into 31 bits, so it counts the seconds since this date. */
const SEQUENCE_FROM_MS = Date.UTC(2020, 0);

export function calendarText(title: string, contests: readonly Round[]): string {
  const lines = [
    "BEGIN:VCALENDAR",
    "VERSION:2.0",
    "PRODID:-//dikast//forum//EN",
    `X-WR-CALNAME:${escaped(title)}`,
    "REFRESH-INTERVAL;VALUE=DURATION:PT1H",
    ...contests.flatMap(eventLines),
    "END:VCALENDAR",
  ];
  return lines.map((line) => `${folded(line)}\r\n`).join("");
}

function eventLines({ id, name, start, durationMs, invite, details }: Round): readonly string[] {
  if (start === null) return [];
  const startsAt = Date.parse(start);
  const changedAt = details?.at ?? startsAt;
  const parts = [
    details?.description,
    details?.organizer && `Organizer: ${details.organizer}`,
    details?.guestsUrl && `Join in the browser: ${details.guestsUrl}`,
    invite === null ? "Registration opens later." : `dikast join ${invite}`,
  ];
  return [
    "BEGIN:VEVENT",
    // A postponed contest keeps its id, so calendars move the event instead of adding another.
    `UID:${id}@dikast`,
    `DTSTAMP:${dateOf(changedAt)}`,
    `SEQUENCE:${Math.max(0, Math.floor((changedAt - SEQUENCE_FROM_MS) / 1_000))}`,
    `DTSTART:${dateOf(startsAt)}`,
    `DTEND:${dateOf(startsAt + Math.max(1_000, durationMs))}`,
    `SUMMARY:${escaped(name)}`,
    `DESCRIPTION:${escaped(parts.filter(Boolean).join("\n\n"))}`,
    ...(details?.guestsUrl ? [`URL:${details.guestsUrl}`] : []),
    "END:VEVENT",
  ];
}

function dateOf(atMs: number): string {
  return new Date(atMs).toISOString().replaceAll(/[-:]|\.\d+/g, "");
}

function escaped(text: string): string {
  return text
    .replaceAll(/[\\;,]/g, "\\$&")
    .replaceAll(/\r\n|[\r\n\u2028\u2029]/g, "\\n")
    .replaceAll(/\p{Cc}/gu, " ");
}

/** A long line continues after a space, and is never cut inside a character. */
function folded(line: string): string {
  let [text, bytes] = ["", 0];
  for (const character of line) {
    const size = Buffer.byteLength(character);
    if (bytes + size > LINE_BYTES_MAX) [text, bytes] = [`${text}\r\n `, 1];
    text += character;
    bytes += size;
  }
  return text;
}
