/** Plays the animations of the submissions that are logged while the page is open. */
import { useEffect, useRef, useState } from "preact/hooks";
import type { NetworkEvent, SubmissionEvent } from "../../src/api/views/index.ts";
import { type Frame, framesOf } from "./frames.ts";

export interface Flight extends Pick<SubmissionEvent, "submission" | "submitter" | "problem"> {
  readonly frame: Frame;
}

interface Playhead {
  /** The steps that have been seen, by their keys. Old ones drop out of the node's reply. */
  readonly steps: Map<string, SubmissionEvent>;
  position: number;
  untilMs: number;
}

export const BEAT_MS = 500;
const TICK_MS = 100;
/** A submission that no machine can judge does not stay in the picture for ever. */
const VERDICT_WAIT_MS = 60_000;
/** More than this at once cannot be followed. The others are only listed. */
const FLIGHTS_MAX = 6;

export function keyOf(event: NetworkEvent): string {
  const subject = "submission" in event ? event.submission : "node" in event ? event.node : "";
  return `${event.block} ${event.type} ${subject} ${"signers" in event ? event.signers.join() : ""}`;
}

/** During a freeze no verdict follows, so with `isFrozen` a submission does not wait for one. */
export function useFlights(events: readonly NetworkEvent[], isFrozen: boolean): readonly Flight[] {
  const latest = useRef({ events, isFrozen });
  latest.current = { events, isFrozen };
  const [flights, setFlights] = useState<readonly Flight[]>([]);
  useEffect(() => {
    let playheads: ReadonlyMap<string, Playhead> | undefined;
    let shown = "";
    const timer = setInterval(() => {
      const next = new Map<string, Playhead>();
      const playing: Flight[] = [];
      const ofSubmissions = latest.current.events.filter((event) => "submission" in event);
      for (const event of ofSubmissions) {
        const playhead = next.get(event.submission) ??
          playheads?.get(event.submission) ?? { steps: new Map(), position: -1, untilMs: 0 };
        playhead.steps.set(keyOf(event), event);
        next.set(event.submission, playhead);
      }
      for (const playhead of next.values()) {
        // What happened before the page opened is not played.
        const skips = playheads === undefined || playing.length >= FLIGHTS_MAX;
        const flight = advance(playhead, skips, latest.current.isFrozen);
        if (flight !== undefined) playing.push(flight);
      }
      playheads = next;
      if (JSON.stringify(playing) !== shown) setFlights(playing);
      shown = JSON.stringify(playing);
    }, TICK_MS);
    return () => clearInterval(timer);
  }, []);
  return flights;
}

/** Returns undefined if there is nothing to show. */
function advance(playhead: Playhead, skips: boolean, isFrozen: boolean): Flight | undefined {
  const steps = [...playhead.steps.values()];
  const frames = framesOf(steps);
  const nowMs = performance.now();
  if (skips) {
    playhead.position = frames.length - 1;
    return undefined;
  }
  const following = frames[playhead.position + 1];
  if (following !== undefined && nowMs >= playhead.untilMs) {
    playhead.position += 1;
    playhead.untilMs = nowMs + following.beats * BEAT_MS;
  }
  const [frame, first] = [frames[playhead.position], steps[0]];
  if (frame === undefined || first === undefined) return undefined;
  const lingersMs = frame.verdict === null && !isFrozen ? VERDICT_WAIT_MS : 0;
  if (nowMs >= playhead.untilMs + lingersMs) return undefined;
  return { submission: first.submission, submitter: first.submitter, problem: first.problem, frame };
}
