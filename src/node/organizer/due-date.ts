/** `due_date:` of contest.yaml. A manifest has only a duration, so a contest that starts by hand moves its end once. */
import * as v from "valibot";
import { currentTime } from "../../../system/clock/index.ts";
import { CONTEST_DURATION_MAX_MS } from "../../../protocol/contest/settings/index.ts";
import { stateFile } from "../../../system/files/index.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import type { ContestPlan } from "../../../problems/packages/index.ts";
import { OrganizerError } from "./errors.ts";

const FILE = stateFile("due-date.json", v.object({ at: v.number() }));
const DURATION_MIN_MS = 1_000;

/** Call this before the contest is created. Returns the duration for its manifest. @throws OrganizerError */
export async function keepDueDate(
  dueAt: number | undefined,
  start: ContestPlan["start"],
  dataDirectory: string,
): Promise<{ readonly durationMs?: number }> {
  FILE.remove(dataDirectory);
  if (dueAt === undefined) return {};
  const now = currentTime();
  const startsAt = start.type === "absolute" ? start.epochMs : now + (start.type === "relative" ? start.inMs : 0);
  const durationMs = dueAt - Math.max(now, startsAt);
  if (durationMs < DURATION_MIN_MS || durationMs > CONTEST_DURATION_MAX_MS)
    throw new OrganizerError(
      "DIKAST_SETTING",
      "the due date must be in the future, and within 31 days after the start",
    );
  await FILE.write(dataDirectory, { at: dueAt });
  return { durationMs };
}

/** How far the end must still move. The date is forgotten only once the log has a move, so a crash cannot lose it. */
export function takeMoveToDueDate({ administration: { timeline, orders } }: Ledger, dataDirectory: string): number {
  const dueAt = FILE.read(dataDirectory)?.at;
  if (dueAt === undefined) return 0;
  const hasMoved = orders.some(({ action }) => action.type === "extend");
  const byMs = hasMoved ? 0 : dueAt - timeline.startsAt - timeline.durationMs;
  if (byMs === 0) FILE.remove(dataDirectory);
  return byMs;
}
