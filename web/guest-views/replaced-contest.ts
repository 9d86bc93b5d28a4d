/** Changing the problems before the start makes a new contest. A guest who waits for the old one is taken there. */
import type { Guest } from "../../src/guest-client/index.ts";
import { contestPath } from "../../protocol/model/contest-path.ts";
import { GUEST_CONTEST, urlAt } from "../base.ts";
import { status } from "../state/contest.ts";
import { listContests } from "./contests.ts";
import { tokenFragment } from "./sign-in.tsx";

const LOOK_EVERY_MS = 3_000;

/** Call once at startup. */
export async function followReplacement(guest: Guest): Promise<void> {
  while (!hasStarted()) {
    await new Promise((resolve) => setTimeout(resolve, LOOK_EVERY_MS));
    if (guest.connection.peek().name === "home") continue;
    const listed = await listContests();
    if (listed === null || listed.some(({ contest }) => contest === GUEST_CONTEST)) continue;
    const next =
      listed.find(({ replaces }) => replaces?.includes(GUEST_CONTEST ?? "")) ??
      // The organizer has deleted a trial, and hosts the same folder again.
      listed.find(({ name, stage }) => !hasStarted() && name === guest.contest.peek() && stage !== "finished");
    if (next !== undefined)
      return location.replace(urlAt(contestPath(next.contest), `/${next.replaces ? tokenFragment() : ""}`));
  }
}

function hasStarted(): boolean {
  const phase = status.peek()?.phase;
  return phase === "running" || phase === "ended";
}
