/**
 * The session clock (protocol.md §3): session `s` lasts `[start + s·L, start + (s+1)·L)`. It keeps running after the
 * contest's end, for pending work.
 */
import { type Instant, later, type Manifest } from "../../model/index.ts";

export interface SessionClock {
  readonly manifest: Pick<Manifest, "sessionMs">;
  readonly startsAt: Instant;
}

/** Undefined before the start. */
export function sessionAt(clock: SessionClock, at: Instant): number | undefined {
  return at < clock.startsAt ? undefined : Math.floor((at - clock.startsAt) / clock.manifest.sessionMs);
}

export function sessionStart(clock: SessionClock, session: number): Instant {
  return later(clock.startsAt, session * clock.manifest.sessionMs);
}

/**
 * How long before a session the sages reveal its beacon. That leaves the council time to replace
 * several leaders in a row that do not log a reveal.
 */
export function revealLeadMs({ sessionMs }: SessionClock["manifest"]): number {
  return Math.min(60_000, sessionMs / 2);
}

/** How long before a session the other inputs of its draw are closed. A leader can backdate a block by 15 s. */
export function closingLeadMs({ sessionMs }: SessionClock["manifest"]): number {
  return Math.min(75_000, sessionMs / 2);
}

/** A home line can answer this many nodes at once. Each further one takes it a few milliseconds. */
const STAGGER = { fromNodes: 1000, eachMs: 5 };

/** How much longer than usual so many nodes need to prepare for the start. */
export function staggerMs(nodes: number): number {
  return Math.max(0, nodes - STAGGER.fromNodes) * STAGGER.eachMs;
}
