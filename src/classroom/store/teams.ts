/** Works out a contest's teams from its class. Two organizers' machines get the same result, keys included. */
import { createHmac } from "node:crypto";
import { distinctName, type NodeId } from "../../../protocol/model/index.ts";
import {
  defaultDetails,
  idOfKey,
  type Login,
  newSecretKey,
  RETIRED,
  type TeamRecord,
  isSamePassword,
} from "../../node/roster/index.ts";
import {
  isErased,
  isMember,
  isPerson,
  membersOf,
  type Person,
  personBehind,
  type Registry,
  type Tombstone,
} from "./records.ts";
import { participationFieldsOf, personFieldsOf } from "../rules/roster/index.ts";
import { pseudonymOf } from "./pseudonyms.ts";

export interface Situation {
  readonly contest: string;
  readonly classId: string;
  readonly hidesNames: boolean;
  readonly hasStarted: boolean;
  readonly takesNewcomers: boolean;
  /** False if the log can no longer take a new login key. A reset then changes only the password. */
  readonly canSignOut: boolean;
  readonly hasDropped: (team: NodeId) => boolean;
  readonly selfMadeLoginOf?: (team: NodeId) => Login | null;
  /** True if the log is final, and knows no login of this team that a reset could replace. */
  readonly isFinalWithoutLogin?: (team: NodeId) => boolean;
}

/** Returns the teams that belong to people. Any other team changes only if it has taken a person's name. */
export function teamsFor(
  registry: Registry,
  teams: readonly TeamRecord[],
  situation: Situation,
): { readonly records: readonly TeamRecord[]; readonly removed: readonly NodeId[] } {
  const { classId, hasStarted, hidesNames } = situation;
  const byPerson = Map.groupBy(
    teams.map((team) => withFirstLogin(registry, team, situation)),
    ({ id, person }) => personBehind(registry, id, person),
  );
  for (const member of situation.takesNewcomers ? membersOf(registry, classId) : [])
    byPerson.set(member, byPerson.get(member) ?? []);
  const names = new Set<string>();
  const [records, owned]: [TeamRecord[], TeamRecord[]] = [[], []];
  const retired = (team: TeamRecord): TeamRecord => withoutLogin(team, situation);
  // In this order, the same namesake is "Anna (2)" in every contest.
  for (const [person, own] of [...byPerson].sort(([a], [b]) => (orderOf(a) < orderOf(b) ? -1 : 1))) {
    if (person === undefined) continue;
    // The node of another club's member has registered here like any stranger's, and must not be removed.
    const isVisitor = isPerson(person) && person.places[classId] === undefined && person.firstTeam !== undefined;
    if (isVisitor && own.every((team) => team.person === undefined)) continue;
    if (isErased(person) || isPerson(person)) owned.push(...own);
    if (isErased(person) && hasStarted) records.push(...own.map((team) => erased(retired(team), person.id)));
    if (!isPerson(person) || !(hasStarted || isMember(person, classId))) continue;
    const withLogin = own.filter(({ login }) => login !== null && login.issue !== RETIRED);
    // Someone whose logins are all retired was merged, and that has been undone.
    const main =
      withLogin.find((team) => (team.person ?? registry.teams.get(team.id)) === person.id) ??
      withLogin[0] ??
      own.find(({ login }) => login !== null);
    const isExpected = situation.takesNewcomers && isMember(person, classId) && person.hasNode !== true;
    const needsLogin = main !== undefined || isExpected;
    const further = own.filter((team) => team !== main && (hasStarted || team.login === null)).map(retired);
    for (const team of [...(needsLogin ? [withLoginOf(person, main, situation)] : []), ...further]) {
      const { listed, places } = person;
      const ownName = team.login === null ? derived(team.id, "pseudonym") : person.id;
      records.push({
        id: team.id,
        name: distinctName(names, person.name),
        ...personFieldsOf(person),
        // These belong to the contest, and not to the person.
        ...participationFieldsOf(own.find(({ id }) => id === team.id) ?? main ?? {}),
        login: team.login,
        listed: { headings: [], rows: [], ...listed, position: places[classId]?.position ?? 0 },
        person: person.id,
        pseudonym: team.pseudonym ?? (hidesNames ? pseudonymOf(ownName) : undefined),
      });
    }
  }
  // The sage cannot refuse a name that it knows only as a pseudonym.
  for (const team of byPerson.get(undefined) ?? []) {
    const name = distinctName(names, team.name);
    if (name !== team.name) records.push({ ...team, name });
  }
  const kept = new Set(records.map(({ id }) => id));
  return { records, removed: owned.flatMap(({ id }) => (kept.has(id) ? [] : [id])) };
}

/** A member who first joined by name keeps that round's key, and from now on her club's login unlocks it. */
function withFirstLogin(registry: Registry, team: TeamRecord, { selfMadeLoginOf }: Situation): TeamRecord {
  const person = team.login === null ? personBehind(registry, team.id, team.person) : undefined;
  const own = isPerson(person) && person.firstTeam === team.id ? selfMadeLoginOf?.(team.id) : null;
  if (own == null) return team;
  const { isSelfMade: _isSelfMade, ...login } = own;
  return { ...team, login };
}

function orderOf(person: Person | Tombstone | undefined): string {
  return isPerson(person) ? `${person.username} ${person.id}` : "";
}

function derived(secret: string, purpose: string): string {
  return createHmac("sha256", secret).update(`dikast/class/${purpose}`).digest("hex");
}

/** Before the start there is nothing to keep, so a reset gives a new key. Afterwards it gives a new login key. */
function withLoginOf(
  { username, password, isGenerated, secret, firstTeam }: Person,
  team: TeamRecord | undefined,
  { contest, hasStarted, canSignOut, hasDropped, isFinalWithoutLogin }: Situation,
): Pick<TeamRecord, "id" | "login" | "pseudonym"> {
  const fields = { username, password, isGenerated, issue: derived(secret, "issue").slice(0, 16) };
  if (team?.login != null) {
    const { login } = team;
    const isReset = !isSamePassword(login.password, password) || (login.issue ?? fields.issue) !== fields.issue;
    // A login key that the log cannot learn would keep her from upsolving her first round.
    const keepsKey = !canSignOut || (team.id === firstTeam && isFinalWithoutLogin?.(team.id) === true);
    const loginKey = isReset && !keepsKey ? derived(secret, `login/${team.id}`) : login.loginKey;
    // A password that an earlier contest generated keeps its vault there.
    const kept = { ...login, ...fields, isGenerated: isReset ? isGenerated : login.isGenerated, loginKey };
    if (!isReset || hasStarted) return { ...team, login: kept };
  }
  let key = derived(secret, `team/${contest}`);
  // The key of someone who left and came back has been banned.
  while (hasDropped(idOfKey(key))) key = derived(secret, key);
  return { id: idOfKey(key), login: { ...fields, key, loginKey: null } };
}

function withoutLogin(team: TeamRecord, { canSignOut }: Situation): TeamRecord {
  if (team.login === null || team.login.issue === RETIRED) return team;
  const { key, issue = "" } = team.login;
  const loginKey = canSignOut ? (issue === "" ? newSecretKey() : derived(issue, key)) : team.login.loginKey;
  const login: Login = { username: "", password: "", isGenerated: false, issue: RETIRED, key, loginKey };
  return { ...team, login };
}

/** What decides the ranking stays, so that an erasure moves no one else on the scoreboard. */
function erased({ id, login, pseudonym, unofficial, division, hidden }: TeamRecord, person: string): TeamRecord {
  const name = `Erased ${id.slice(-6)}`;
  const details = { ...defaultDetails(name, null), unofficial, ...participationFieldsOf({ division, hidden }) };
  return { id, name, ...details, login, person, pseudonym, isErased: true };
}
