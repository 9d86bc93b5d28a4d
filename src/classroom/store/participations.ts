/** Works out how a person of a class takes part in a contest. Two machines get the same result, keys included. */
import { nameKey, type NodeId } from "../../../protocol/model/index.ts";
import {
  derived,
  given,
  idOfKey,
  issueOf,
  type Keys,
  numbered,
  type Participation,
  RETIRED,
  type TeamStore,
} from "../../node/roster/index.ts";
import { PARTICIPATION_FIELDS, participationFieldsOf } from "../rules/roster/index.ts";
import { pseudonymOf } from "./pseudonyms.ts";
import { isMember, isPerson, type Person, type Tombstone } from "./records.ts";

export interface Situation {
  readonly contest: string;
  readonly classId: string;
  readonly hidesNames: boolean;
  readonly hasStarted: boolean;
  readonly hasEnded: boolean;
  readonly takesNewcomers: boolean;
  /** False if the log can no longer take a new login key. A reset then changes only the password. */
  readonly canSignOut: boolean;
  readonly hasDropped: (team: NodeId) => boolean;
  readonly isUnofficial: (team: NodeId) => boolean;
  /** True if the log is final, and knows no login of this team that a reset could replace. */
  readonly isFinalWithoutLogin: (team: NodeId) => boolean;
}

/** Undefined removes one. */
export type Participations = Map<NodeId, Participation | undefined>;

/** `own` are the participations that she has, with those of the people who were merged into her. */
export function participationsOf(
  person: Person | Tombstone,
  own: ReadonlyMap<NodeId, Participation>,
  situation: Situation,
): Participations {
  const { classId, contest, hasStarted, hidesNames, takesNewcomers } = situation;
  const result: Participations = new Map(Array.from(own.keys(), (id) => [id, undefined]));
  if (!isPerson(person)) {
    for (const [id, held] of hasStarted ? own : []) result.set(id, erased(id, held, person.id, situation));
    return result;
  }
  if (!hasStarted && !isMember(person, classId)) return result;

  const place = person.places[classId];
  const keep = (id: NodeId, held: Partial<Participation>, keys: Keys | undefined): void => {
    const ownName = keys === undefined || keys.isUnlogged ? derived(id, "pseudonym") : person.id;
    const pseudonym = held.pseudonym ?? (hidesNames ? pseudonymOf(ownName) : undefined);
    const position = place?.position ?? 0;
    result.set(id, { ...held, person: person.id, keys, position, pseudonym, isOfClass: true, isUnedited: undefined });
  };
  // The login of her first team is hers, even while the log does not have it.
  const withLogin = [...own].filter(([id, { keys }]) => keys && (!keys.isUnlogged || id === person.firstTeam));
  const working = withLogin.filter(([, { keys }]) => keys?.issue !== RETIRED);
  // Someone whose logins are all retired was merged, and that has been undone.
  const [mainId, main] = working.find(([, held]) => held.person === person.id) ?? working[0] ?? withLogin[0] ?? [];
  for (const [id, held] of own) {
    const hasLogin = withLogin.some(([other]) => other === id);
    if (id !== mainId && (hasStarted || !hasLogin))
      keep(id, held, hasLogin ? retired(held.keys, situation) : held.keys);
  }

  const kept = mainId && main?.keys && keysAfter(person, mainId, main.keys, situation);
  const hasJoined = place?.joinedIn === contest || own.has(person.firstTeam as NodeId);
  const isExpected = takesNewcomers && isMember(person, classId) && person.hasNode !== true && !hasJoined;
  if (mainId !== undefined && kept !== undefined) keep(mainId, main ?? {}, kept);
  else if (main !== undefined || isExpected) {
    let key = derived(person.secret, `team/${contest}`);
    let id = idOfKey(key);
    // The key of someone who left and came back has been banned.
    while (situation.hasDropped(id) || id === mainId) id = idOfKey((key = derived(person.secret, key)));
    const selfMade = main?.keys?.isSelfMade && { isSelfMade: true as const };
    keep(id, given(main ?? {}, PARTICIPATION_FIELDS), { key, loginKey: null, issue: issueOf(person), ...selfMade });
  }
  return result;
}

/** Undefined after a reset before the start, when there is nothing to keep, and she gets a new key. */
function keysAfter(person: Person, id: NodeId, keys: Keys, situation: Situation): Keys | undefined {
  const { hasStarted, hasEnded, canSignOut, isFinalWithoutLogin } = situation;
  const issue = issueOf(person);
  const { isSelfMade, isUnlogged, hasVault, ...plain } = keys;
  // Once her first round is over, a newcomer's login is like any other member's.
  const own = hasEnded ? {} : { ...(isSelfMade && { isSelfMade }) };
  if ((keys.issue || issue) === issue)
    return { ...plain, ...own, issue, ...(hasVault && { hasVault }), ...(isUnlogged && !hasEnded && { isUnlogged }) };
  if (!hasStarted) return undefined;
  // A login key that the log cannot learn would keep her from upsolving her first round.
  const keepsKey = !canSignOut || (id === person.firstTeam && isFinalWithoutLogin(id));
  return { ...plain, ...own, issue, loginKey: keepsKey ? keys.loginKey : derived(person.secret, `login/${id}`) };
}

function retired(keys: Keys | undefined, { canSignOut }: Situation): Keys | undefined {
  if (keys === undefined || keys.issue === RETIRED) return keys;
  const { key, issue, loginKey } = keys;
  return { key, loginKey: canSignOut ? derived(issue, key) : loginKey, issue: RETIRED };
}

function erased(id: NodeId, held: Participation, person: string, situation: Situation): Participation {
  const { keys, pseudonym, division, hidden } = held;
  return {
    person,
    ...participationFieldsOf({ division, hidden }),
    keys: keys?.isUnlogged ? undefined : retired(keys, situation),
    pseudonym,
    isOfClass: true,
    erased: held.erased ?? { unofficial: situation.isUnofficial(id) },
  };
}

/** Numbers the class's people among these teams of one name. The same namesake is "Anna (2)" in every contest. */
export function numberNamesakes(store: TeamStore, group: readonly NodeId[]): Participations {
  const own = group.flatMap((id) => {
    const held = store.participationOf(id);
    const person = held?.isOfClass && store.personOf(held.person);
    if (held === undefined || !isPerson(person)) return [];
    const isFurther = held.keys === undefined || held.keys.issue === RETIRED;
    return { id, held, name: person.name, order: `${person.username} ${person.id} ${Number(isFurther)} ${id}` };
  });
  const isTaken = (name: string): boolean =>
    store.withName(name).some((id) => !group.includes(id) && nameKey(store.recordOf(id)?.name ?? "") === nameKey(name));
  const result: Participations = new Map();
  let count = 0;
  for (const { id, held, name } of own.sort((a, b) => (a.order < b.order ? -1 : 1))) {
    do count += 1;
    while (isTaken(numbered(name, count)));
    if (count !== (held.namesake ?? 1)) result.set(id, { ...held, namesake: count === 1 ? undefined : count });
  }
  return result;
}
