/**
 * The exams that this process serves. While a pupil takes one, the data directory's other contests are closed to
 * them.
 */
import { awaitsStart, isOverFor, isOverForAll } from "../../../protocol/contest/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { Devices, isExam } from "../handlers/devices.ts";
import type { ServiceNode } from "../handlers/node-info.ts";

export interface Served {
  readonly node: ServiceNode;
  /** The data directory. */
  readonly root: string;
}

/** Every contest is listed, because a standby learns only later whether its own is an exam. */
export const servedContests = new Set<Served>();

export function isInAnotherExam(served: Served, team: NodeId): boolean {
  return otherExamOf(served, team) !== undefined;
}

/** The id of the exam that closes this contest to the team. */
export function otherExamOf({ node, root }: Served, team: NodeId): string | undefined {
  const exams = [...servedContests].filter((each) => each.root === root && each.node !== node && isUnderWay(each.node));
  // Two exams at the same time must not lock each other.
  if (exams.length === 0 || isTaking(node, team)) return undefined;
  const { roster, access } = node.organizing;
  const person = access.visitorOf(team)?.person.id;
  const record = person === undefined ? roster.recordOf(team) : { person, login: null };
  if (record === null) return undefined;
  return exams.find(({ node: exam }) => exam.organizing.roster.teamsLike(record).some((id) => isTaking(exam, id)))?.node
    .contest;
}

/** A contest that has started cannot drop the people whom a wrong class list added, even once that is corrected. */
export function wasAddedByMistake(node: ServiceNode, team: NodeId): boolean {
  const { roster, classLink } = node.organizing;
  const person = roster.recordOf(team)?.person;
  const departure = person === undefined ? undefined : classLink.departureOf(person);
  if (departure !== "left") return departure === "undone";
  // Importing the right list makes them leave. But a wrong list does that to the real pupils, who must stay in.
  const ledger = node.state.live?.ledger;
  if (ledger === undefined || ledger.administration.finalized !== null) return false;
  const wasListedAtStart = ledger.basis.roster.guests?.some(({ id }) => id === team) === true;
  return !wasListedAtStart && !new Devices(node).hasAttended(team);
}

function isUnderWay(node: ServiceNode): boolean {
  if (!isExam(node) || node.isReadOnly) return false;
  const { live, now } = node.stateNow();
  return live !== null && now >= live.basis.startsAt && !isOverForAll(live.ledger.administration.timeline, now);
}

function isTaking(node: ServiceNode, team: NodeId): boolean {
  const { live, now } = node.stateNow();
  if (live === null || !isUnderWay(node) || wasAddedByMistake(node, team)) return false;
  const { timeline } = live.ledger.administration;
  return !awaitsStart(timeline, team) && !isOverFor(timeline, team, now);
}
