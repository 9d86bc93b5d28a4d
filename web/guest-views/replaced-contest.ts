/** Changing the problems before the start makes a new contest. A guest who waits for the old one is taken there. */
import type { Guest } from "../../src/guest-client/index.ts";
import { contestPath } from "../../protocol/model/contest-path.ts";
import { GUEST_CONTEST, urlAt } from "../base.ts";
import { status } from "../state/contest.ts";
import { listContests } from "./contests.ts";

const LOOK_EVERY_MS = 3_000;

/** Call once at startup. */
export async function followReplacement(guest: Guest): Promise<void> {
  while (!hasStarted()) {
    await new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS));
    if (guest.status.peek().host !== null || status.peek() === null) continue;
    const listed = await listContests();
    if (hasStarted() || listed === null || listed.some(({ contest }) => contest === GUEST_CONTEST)) continue;
    const next = listed.find(({ name, stage }) => name === guest.contest.peek() && stage !== "finished");
    return location.assign(urlAt(next && contestPath(next.contest)));
  }
}

function hasStarted(): boolean {
  const phase = status.peek()?.phase;
  return phase === "running" || phase === "ended";
}
