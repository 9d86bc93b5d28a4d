/** A guest's points for the home page: in this contest, and in the closed contests of their classes. */
import { monotonicTime } from "../../../system/clock/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import {
  type ClassRecord,
  GRADES_FILE,
  personBehind,
  readRegistry,
  type Registry,
  type SavedGrades,
} from "../../classroom/store/index.ts";
import { contestsIn, rootOf } from "../../node/config/index.ts";
import type { OwnGrade } from "../views/index.ts";
import { ownGrade, pointsIn } from "./grades.ts";
import type { ServiceOptions } from "./node-info.ts";
import { ownMarkComments } from "./marks.ts";

/** A whole class asks again and again, and a year has a hundred contests. */
const READ_EVERY_MS = 15_000;

/** In a larger contest, grading everyone after each block would slow the organizer's machine down. */
const TEAMS_MAX = 1_000;

interface Closed {
  readonly root: string;
  readonly readMs: number;
  readonly registry: Registry;
  readonly contests: readonly SavedGrades[];
}

let latest: Closed | undefined;

/** By the contest's id. Only an organizer's host knows the marks. */
export async function ownGrades(
  { node, dataDirectory }: ServiceOptions,
  team: NodeId,
): Promise<Record<string, OwnGrade>> {
  if (!node.organizing.isOrganizer || (node.state.live?.ledger.standings.teams.size ?? 0) > TEAMS_MAX) return {};
  const { roster, access } = node.organizing;
  const record = roster.recordOf(team);
  const person = record?.login == null ? access.visitorOf(team)?.person.id : record.person;
  // Relative points would show what the others have achieved during a freeze.
  const isSecret = node.status().frozen && node.manifest()?.problems.some((each) => each.optimization !== undefined);
  const here = isSecret === true ? null : await ownGrade(node, team);
  const grades: Record<string, OwnGrade> = {};
  if (person !== undefined) {
    const { registry, contests } = closedIn(rootOf(dataDirectory));
    for (const saved of contests) {
      const own = saved.teams.find((each) => personBehind(registry, each.team, each.person)?.id === person);
      const points = own && pointsIn(saved, own.team, node.stateNow().now);
      const ofClass = registry.classes.get(registry.contests.get(saved.contest) ?? "");
      if (points != null)
        grades[saved.contest] = { ...points, ...termOf(ofClass, saved.hasPoints), dueAt: saved.endsAt };
    }
  }
  if (here === null) return grades;
  const term = termOf(node.organizing.classLink.record, node.state.live?.ledger.standings.rules.type === "ioi");
  const comments = ownMarkComments(node, team);
  return { ...grades, [node.contest]: { ...here, ...term, ...(comments.length > 0 && { comments }) } };
}

function termOf(record: ClassRecord | undefined, hasPoints: boolean): Pick<OwnGrade, "term"> {
  return record === undefined ? {} : { term: { name: record.name, kind: record.kind, best: record.best, hasPoints } };
}

function closedIn(root: string): Closed {
  if (latest?.root === root && monotonicTime() - latest.readMs < READ_EVERY_MS) return latest;
  const saved = contestsIn(root).flatMap(({ directory }) => GRADES_FILE.read(directory) ?? []);
  const contests = saved.flatMap(({ isCurrent, grades }) => (isCurrent && grades.startsAt !== null ? [grades] : []));
  latest = { root, readMs: monotonicTime(), registry: readRegistry(root), contests };
  return latest;
}
