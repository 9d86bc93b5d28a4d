/** The time from a pupil's click to the verdict. */
import { randomUUID } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import type { Browser } from "../guests/browser.ts";
import { median, percentile } from "../support/statistics.ts";
import { type Classroom, openClassroom } from "./classroom.ts";
import { type Comparison, report, type Side, SIDES } from "./comparison.ts";

const sum = (indent: string): string =>
  `n = int(input())\ni = 1\ntotal = 0\nwhile i <= n:\n    total += i\n${indent}i += 1\nprint(total)\n`;
const CORRECT = sum("    ");
const ENDLESS = sum("");
const heavy = (steps: number): string => `x = 1\nfor k in range(1, ${steps}): x = x * k % 1000000007\n${CORRECT}`;

/** The loops come first, and the correct programs all at once after this time. */
const LOOPS_LEAD_MS = 1_500;
/** A judge that finishes the loops first needs half an hour, so it is stopped at this multiple of our wait. */
const CUT_OFF_FACTOR = 21;
const CUT_OFF_MS_MAX = 150_000;

async function waitMs(pupil: Browser, source: string): Promise<number> {
  const since = performance.now();
  await pupil.submit(`# ${randomUUID()}\n${source}`);
  const { verdict, at } = await pupil.verdictOfLast();
  if (verdict !== "AC") throw new Error(`a correct program got ${verdict}`);
  return at - since;
}

/** The two take turns, after a round that warms them up. */
async function compareWaits(
  what: string,
  rooms: Record<Side, Classroom>,
  source: string,
  rounds: number,
): Promise<void> {
  const p95Ms: Record<Side, number[]> = { base: [], ours: [] };
  for (const side of SIDES) await Promise.all(rooms[side].pupils.map((pupil) => waitMs(pupil, source)));
  const used = { base: rooms.base.measure(), ours: rooms.ours.measure() };
  for (let round = 0; round < rounds; round++) {
    for (const side of SIDES)
      p95Ms[side].push(percentile(await Promise.all(rooms[side].pupils.map((pupil) => waitMs(pupil, source))), 0.95));
  }
  const processorMs = { base: used.base(), ours: used.ours() };
  report(what, { ratio: median(p95Ms.ours) / median(p95Ms.base), p95Ms, processorMs });
}

async function behindLoops(room: Classroom, cutOffMs: number): Promise<{ readonly p95Ms: number }> {
  const loops = Math.floor(room.pupils.length / 3);
  const used = room.measure();
  await Promise.all(room.pupils.slice(0, loops).map((pupil) => pupil.submit(`# ${randomUUID()}\n${ENDLESS}`)));
  await delay(LOOPS_LEAD_MS);
  const cutOff = delay(cutOffMs, cutOffMs);
  const waits = await Promise.all(
    room.pupils.slice(loops).map((pupil) => Promise.race([waitMs(pupil, CORRECT), cutOff])),
  );
  const unjudged = waits.filter((ms) => ms === cutOffMs).length;
  const figures = { p95Ms: percentile(waits, 0.95), unjudged, processorMs: used() };
  // The loops would take a core from whatever is measured next.
  await room[Symbol.asyncDispose]();
  return figures;
}

export async function classRows({ checkouts, isSmall }: Comparison): Promise<void> {
  const shape = { pupils: isSmall ? 6 : 30, tests: 10, slots: 1 };
  const [base, ours] = await Promise.all([openClassroom(checkouts.base, shape), openClassroom(checkouts.ours, shape)]);
  await compareWaits("a class without loops", { base, ours }, CORRECT, isSmall ? 1 : 3);
  const after = await behindLoops(ours, CUT_OFF_MS_MAX);
  const before = await behindLoops(base, isSmall ? 1_000 : Math.min(CUT_OFF_MS_MAX, CUT_OFF_FACTOR * after.p95Ms));
  report("a third submit endless loops", { ratioAtMost: after.p95Ms / before.p95Ms, base: before, ours: after });
}

export async function sharedTestsRow({ checkouts, isSmall }: Comparison): Promise<void> {
  const shape = { pupils: 1, tests: isSmall ? 8 : 20, slots: 2 };
  const rooms = await Promise.all([openClassroom(checkouts.base, shape), openClassroom(checkouts.ours, shape)]);
  await using base = rooms[0];
  await using ours = rooms[1];
  await compareWaits(
    "heavy tests on two slots",
    { base, ours },
    heavy(isSmall ? 10_000_000 : 30_000_000),
    isSmall ? 1 : 2,
  );
}
