/** A guest's name, deadline and points in one contest. The browser keeps them for when the contest is offline. */
import { logFailure } from "../../system/errors/index.ts";
import type { OwnGrade } from "../../src/api/views/index.ts";
import { boardOf, hasMaximum, newStandings, unhidden, record, unpacked } from "../../protocol/contest/index.ts";
import { type Guest, nameIn } from "../../src/guest-client/index.ts";
import { memory } from "./contests.ts";
import { unreadComments } from "./reminders.ts";

export interface Overview {
  readonly name: string;
  readonly startsAt: number | null;
  /** The guest's own end, with any extra time. Null during a pause and before the start. */
  readonly dueAt: number | null;
  /** Null if there is nothing to count yet. `of` is null if there is no maximum. */
  readonly result: { readonly unit: "micros" | "solved"; readonly got: number; readonly of: number | null } | null;
  readonly remark?: "late" | "excused" | "submitted" | undefined;
  /** How many problems were solved only after the end. A class has late work instead. */
  readonly upsolved?: number | undefined;
  readonly grade?: OwnGrade | undefined;
  /** The times of the teacher's comments that were unread when the host was last asked. */
  readonly comments?: readonly number[];
  /** The same person's closed contests, for which this browser needs no key. */
  readonly closed?: Readonly<Record<string, Overview>>;
}

const ignore = (): void => {};

export function overviewIn(contest: string): Overview | null {
  const { key, overview } = (memory.parsed(nameIn(contest, "overview")) ?? {}) as { key?: string; overview?: Overview };
  return key === memory.keyIn(contest) ? (overview ?? null) : null;
}

/** @throws NodeError */
export async function updateOverview(guest: Guest, contest: string): Promise<void> {
  const key = memory.keyIn(contest);
  const { phase, startsAt, window, secrecy } = (await guest.ask("status", {}, ignore)).status;
  const hasBegun = phase === "running" || phase === "ended";
  const name = guest.name.peek() ?? "";
  const dueAt = hasBegun ? ((await guest.ask("life", {}, ignore)).life?.endsAt ?? null) : null;
  const result = hasBegun && window?.isClosed !== true ? await resultOf(guest) : null;
  const { [contest]: marked, ...others } = await guest.grades();
  const isClass = marked?.isLate === true && (await guest.ask("classroom", {}, ignore)).isClass;
  const closed = Object.entries(others).map(
    ([id, grade]) =>
      [
        id,
        { name, startsAt: null, dueAt: grade.dueAt, grade, ...shown(grade, wasClass(grade), unitOf(grade)) },
      ] as const,
  );
  const overview: Overview = {
    name,
    startsAt,
    dueAt,
    result,
    ...(marked && shown(marked, isClass, result?.unit)),
    // The samples give no points.
    ...(secrecy?.samplesOnly === true && phase === "running" && { result: null }),
    grade: marked,
    comments: hasBegun
      ? await unreadComments(guest, contest).catch(logFailure("read the comments", overviewIn(contest)?.comments ?? []))
      : [],
    closed: Object.fromEntries(closed),
  };
  // Someone else may have signed in meanwhile.
  if (key !== null && key === memory.keyIn(contest))
    memory.write(nameIn(contest, "overview"), JSON.stringify({ key, overview }));
}

/** A closed contest cannot be asked. A class's lessons, homework and exams always have points. */
function wasClass({ term }: OwnGrade): boolean {
  return term?.kind === "class" && term.hasPoints;
}

function unitOf({ term }: OwnGrade): "micros" | "solved" {
  return term?.kind === "club" && !term.hasPoints ? "solved" : "micros";
}

function shown(
  { points, possible, isLate, isExcused, isPending, upsolved }: OwnGrade,
  isClass: boolean,
  unit: "micros" | "solved" = "micros",
): Pick<Overview, "result" | "remark" | "upsolved"> {
  if (isExcused) return { result: null, remark: "excused" };
  if (isPending === true) return { result: null, remark: "submitted" };
  const scale = unit === "micros" ? 1e6 : 1;
  return {
    result: { unit, got: points * scale, of: possible && possible * scale },
    ...(isClass ? { remark: isLate ? "late" : undefined } : { upsolved }),
  };
}

/** The scoreboard's result, which any host knows. */
async function resultOf(guest: Guest): Promise<Overview["result"]> {
  const { packed } = await guest.ask("standings", { packed: true, of: guest.id }, ignore);
  if (packed == null) return null;
  const standings = newStandings(packed.rules, packed.teams.map(unhidden));
  for (const submission of unpacked(packed)) record(standings, submission);
  const { rules, rows, problems } = boardOf(standings, null);
  const row = rows.find(({ team }) => team === guest.id);
  // Relative points depend on the other teams.
  if (row === undefined || problems.some(({ isRelative }) => isRelative)) return null;
  if (rules !== "ioi") return { unit: "solved", got: row.solved, of: problems.length };
  const worth = packed.rules.problems;
  const of = worth.every(hasMaximum) ? worth.reduce((sum, { pointsMicros }) => sum + pointsMicros, 0) : null;
  return { unit: "micros", got: row.pointsMicros, of };
}
