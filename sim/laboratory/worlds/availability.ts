/**
 * When real machines were up, as the Repository of Availability Traces writes it (`.avt`): a line for each machine,
 * with its name, the number of its sessions, and each one's start and end in seconds.
 */
import type { RandomStream } from "../../index.ts";

export interface Availability {
  /** By machine: when it was up, in order, in milliseconds from the trace's first moment. */
  readonly machines: readonly (readonly Session[])[];
  readonly lengthMs: number;
}

export interface Session {
  readonly fromMs: number;
  readonly toMs: number;
}

const MACHINES_MAX = 1_000_000;
/** Bounds the memory for a very short trace. */
const REPEATS_MAX = 10_000;

/** @throws RangeError with a sentence that says what is wrong */
export function readAvailability(text: string): Availability {
  const lines = text.split("\n").filter((line) => line.trim() !== "" && !line.startsWith("#"));
  if (lines.length > MACHINES_MAX) throw new RangeError(`it has more than ${MACHINES_MAX} machines`);
  const seconds = lines.map((line, index) => {
    const [, count, ...times] = line.trim().split(/\s+/).map(Number);
    if (count === undefined || times.length !== 2 * count || times.some((time) => !Number.isFinite(time)))
      throw new RangeError(`line ${index + 1} is not: name, number of sessions, start and end of each`);
    if (times.some((time, at) => at > 0 && time < (times[at - 1] as number)))
      throw new RangeError(`line ${index + 1}: the times are not in order`);
    return times;
  });
  const first = seconds.reduce((least, times) => Math.min(least, times[0] ?? least), Number.POSITIVE_INFINITY);
  const last = seconds.reduce((most, times) => Math.max(most, times.at(-1) ?? most), 0);
  if (!(last > first)) throw new RangeError("no machine was ever up");
  const machines = seconds.map((times) =>
    Array.from({ length: times.length / 2 }, (_, session) => ({
      fromMs: ((times[2 * session] as number) - first) * 1000,
      toMs: ((times[2 * session + 1] as number) - first) * 1000,
    })),
  );
  return { machines: machines.filter((sessions) => sessions.length > 0), lengthMs: (last - first) * 1000 };
}

/**
 * Assigns a machine's trace to each node, from 0 to `untilMs`. All are cut from the same moment, which leaves room for
 * `lengthMs` if possible. A trace that ends too early starts over, because its end is not a failure of its machines.
 */
export function livesFrom(
  { machines, lengthMs: traced }: Availability,
  nodes: number,
  lengthMs: number,
  random: RandomStream,
  untilMs = lengthMs,
): readonly (readonly Session[])[] {
  if (untilMs > REPEATS_MAX * traced) throw new RangeError(`the run is over ${REPEATS_MAX} times as long as its trace`);
  const offset = Math.floor(random.fraction() * Math.max(0, traced - lengthMs));
  const order = random.shuffle(machines);
  return Array.from({ length: nodes }, (_, node) => {
    const life: Session[] = [];
    for (let shift = -offset; shift < untilMs; shift += traced) {
      for (const session of order[node % order.length] ?? []) {
        const [fromMs, toMs] = [Math.max(0, session.fromMs + shift), Math.min(untilMs, session.toMs + shift)];
        if (toMs > fromMs) life.push({ fromMs, toMs });
      }
    }
    return life;
  });
}
