/**
 * Once the log has a person's team, a reset cannot replace that team, because her work is on it. A machine that had not
 * heard of the start has replaced it all the same. That reset then counts like one after the start: as a new login key.
 */
import type { NodeId } from "../../../protocol/model/index.ts";
import type { Participation } from "./participations.ts";
import { derived, issueOf, type Person } from "./people.ts";
import { RETIRED } from "./records.ts";

export type IsLogged = (team: NodeId) => boolean;

export interface Return {
  readonly id: NodeId;
  readonly participation: Participation;
  /** Her other teams, which must never reach the log. */
  readonly doubles: readonly NodeId[];
}

const hasLogin = ({ keys }: Participation): boolean => keys !== undefined && !keys.isUnlogged && keys.issue !== RETIRED;

/** `own` includes her replaced teams. Undefined if nothing is amiss. Every machine gets the same result. */
export function returnToLog(
  person: Person,
  own: readonly (readonly [NodeId, Participation])[],
  isLogged: IsLogged,
): Return | undefined {
  const current = own.filter(([, held]) => !held.isReplaced && hasLogin(held));
  const doubles = current.flatMap(([id]) => (isLogged(id) ? [] : [id]));
  const [id, held] =
    current.find(([each]) => isLogged(each)) ??
    own.find(([each, { isReplaced, keys }]) => isReplaced && keys !== undefined && isLogged(each)) ??
    [];
  if (id === undefined || held?.keys === undefined || (!held.isReplaced && doubles.length === 0)) return undefined;

  const { isReplaced, ...participation } = held;
  const { key, loginKey, isSelfMade } = held.keys;
  const issue = issueOf(person);
  // A replaced team's devices are signed out even if her new login has yet to arrive.
  const fits = held.keys.issue === issue && (!isReplaced || loginKey !== null);
  const renewed = { key, loginKey: derived(person.secret, `login/${id}`), issue, ...(isSelfMade && { isSelfMade }) };
  return { id, participation: { ...participation, keys: fits ? held.keys : renewed }, doubles };
}
