/** A teacher's decisions are kept in the organizers' shared map, so they stay private and reach the standbys. */
import { type Decision, decisionKey, type Marks, MICROS } from "../../classroom/rules/grades/index.ts";
import type { Hash, NodeId } from "../../../protocol/model/index.ts";
import type { SavedGrades } from "../../classroom/store/index.ts";
import { ApiError, malformed } from "../client/errors.ts";
import type { ServiceNode } from "./node-info.ts";
import { statementCorrections } from "../../../protocol/ledger/administration/statement-corrections.ts";
import { lastOutageEnd } from "./outages.ts";
import type { OwnGrade } from "../views/index.ts";

export function marksAt(node: ServiceNode): Marks {
  const { desk } = node.organizing;
  const outdated = outdatedMarksAt(node);
  const [marks, weights] = [desk.section("mark"), desk.section("weight").all()];
  const { "": weight = 1, ...problemWeights } = Object.fromEntries(weights);
  const conflicts = marks
    .conflicts()
    .flatMap(({ id, field, others }) => (field === null ? [[id, others.map((other) => other ?? null)] as const] : []));
  return {
    ...(conflicts.length > 0 && { conflicts: Object.fromEntries(conflicts) }),
    ...(outdated.length > 0 && { outdated }),
    lateDeduction: desk.setting("late-work").get() ?? null,
    decisions: Object.fromEntries(marks.all()),
    ...(weights.length > 0 && { weight, problemWeights }),
  };
}

/** The marks that were given before their problem's tests last changed, by `decisionKey`. */
export function outdatedMarksAt({ organizing: { desk }, state: { live } }: ServiceNode): readonly string[] {
  if (live === null) return [];
  const changedAt = new Map<string, number>();
  const harmless = statementCorrections(live.ledger);
  for (const { action, at } of live.ledger.administration.orders)
    if (action.type === "replace" && !harmless.has(action.sealedBundle)) changedAt.set(action.problem, at);
  const marks = desk.section("mark");
  return marks
    .all()
    .filter(
      ([key, { type }]) => type === "mark" && marks.changedAt(key) < (changedAt.get(key.split("/")[1] ?? "") ?? 0),
    )
    .map(([key]) => key);
}

/** A null `problem` means the whole contest. @throws ApiError */
export async function setWeight(node: ServiceNode, problem: string | null, weight: number): Promise<void> {
  if (problem !== null && node.manifest()?.problems.some(({ id }) => id === problem) !== true)
    throw new ApiError("DIKAST_NOT_FOUND", `there is no problem ${problem}`);
  await node.organizing.desk.section("weight").set(problem ?? "", weight);
}

/** Whether the teacher has decided on all late work at once, be it that none counts. */
export function hasLateRule({ organizing: { desk } }: ServiceNode): boolean {
  return desk.setting("late-work").get() !== undefined;
}

export async function setLateWork({ organizing: { desk } }: ServiceNode, deduction: number | null): Promise<void> {
  await desk.setting("late-work").set(deduction);
}

interface Marking {
  readonly team: NodeId;
  /** Null means all problems. */
  readonly problem: string | null;
  readonly decision: Decision | null;
}

/** What a mark is about. Someone who took part twice has one mark, so it has a key for each team. @throws ApiError */
function subjectOf(grades: SavedGrades, team: NodeId, problem: string | null) {
  if (grades.startsAt === null) throw new ApiError("DIKAST_NOT_STARTED", "the contest has not started");
  const own = grades.teams.find((each) => each.team === team);
  if (own === undefined) throw new ApiError("DIKAST_UNKNOWN_TEAM", "there is no such contestant");
  if (own.isDisqualified === true) throw new ApiError("DIKAST_UNKNOWN_TEAM", `${own.name} is disqualified`);
  const problems = grades.problems.filter(({ id }) => problem === null || id === problem);
  if (problems.length === 0) throw new ApiError("DIKAST_NOT_FOUND", `there is no problem ${problem}`);
  const teams = grades.teams.filter((each) => each === own || (own.person !== undefined && each.person === own.person));
  return { own, problems, keys: teams.flatMap((each) => problems.map(({ id }) => decisionKey(each.team, id))) };
}

/** @throws ApiError */
export async function setMark(
  node: ServiceNode,
  grades: SavedGrades,
  { team, problem, decision }: Marking,
): Promise<void> {
  const { own, problems, keys } = subjectOf(grades, team, problem);
  if (decision?.type === "mark") {
    if (problems.length > 1) throw malformed("a mark is for one problem; say which");
    const max = (problems[0]?.maxMicros ?? Number.POSITIVE_INFINITY) / MICROS;
    if (decision.points > max) throw malformed(`the mark must be between 0 and ${max}`);
  }
  if (decision?.type === "override") {
    const made = node.state.live?.ledger.submissions.get(decision.submission as Hash);
    if (made?.submitter !== team || made.problem !== problem)
      throw new ApiError("DIKAST_UNKNOWN_SUBMISSION", `${own.name} has no such submission to this problem`);
  }
  const { desk } = node.organizing;
  await desk.commit(keys.map((key) => desk.section("mark").change(key, decision ?? undefined)));
}

/** An empty text removes the comment. @throws ApiError */
export async function setMarkComment(
  node: ServiceNode,
  grades: SavedGrades,
  { team, problem, text }: { readonly team: NodeId; readonly problem: string; readonly text: string },
): Promise<void> {
  const { keys } = subjectOf(grades, team, problem);
  const value = text.trim().toWellFormed();
  const { desk } = node.organizing;
  await desk.commit(keys.map((key) => desk.section("comment").change(key, value)));
}

/** By `decisionKey`. */
export function markCommentsAt({ organizing: { desk } }: ServiceNode): Record<string, string> {
  return Object.fromEntries(desk.section("comment").all());
}

export function ownMarkComments(node: ServiceNode, team: NodeId): NonNullable<OwnGrade["comments"]> {
  return (node.manifest()?.problems ?? []).flatMap(({ id: problem }) => {
    const text = node.organizing.desk.section("comment").get(decisionKey(team, problem));
    return text === undefined ? [] : [{ problem, text }];
  });
}

/**
 * Grows with every outage, command and edit of a mark or team, but not with balloons, which change all the time. The
 * latest time would not do, because one edit with a clock that is ahead would hide all others.
 */
export function gradesRevision(node: ServiceNode): bigint {
  const commands = node.state.live?.ledger.administration.orders.length ?? 0;
  const times = node.organizing.desk
    .sections()
    .flatMap(({ affectsGrades, section }) => (affectsGrades ? section.ids().map((id) => section.changedAt(id)) : []));
  return times.reduce((sum, at) => sum + BigInt(at) + 1n, BigInt(lastOutageEnd(node) + commands));
}
