/** A participation: what one contest knows about a person. With her record, it makes a team. */
import {
  type FieldName,
  PARTICIPATION_FIELDS,
  type ParticipationFields,
  PERSON_FIELDS,
  type PersonFields,
  type SomeDetails,
} from "../../classroom/rules/roster/index.ts";
import { distinctName, type NodeId } from "../../../protocol/model/index.ts";
import { merged, type Versioned } from "../desk/index.ts";
import { derived, isPerson, issueOf, NO_LOGIN, type Person, type Tombstone } from "./people.ts";
import { defaultDetails, type Login, newSecretKey, RETIRED, type TeamRecord } from "./records.ts";
import { isSamePassword } from "./verifiers.ts";

/** What a guest has chosen when she joined by name. */
export interface Choices {
  readonly unofficial?: true;
  readonly division?: string;
}

export interface Keys extends Pick<Login, "key" | "loginKey" | "isSelfMade"> {
  /** Says which of the person's logins these keys belong to, or is {@link RETIRED}. */
  readonly issue: string;
  /** She joined by name. Her login stays out of the log until a reset, or until her club's round ends. */
  readonly isUnlogged?: true;
  /** For admitting her again if every sage is lost. */
  readonly choices?: Choices;
  /** This contest generated her password before it joined a class, so it keeps its vault. */
  readonly hasVault?: true;
}

/** Its id is the team's public key. */
export interface Participation extends ParticipationFields {
  readonly person: string;
  /** Absent for a node, and for a browser that has not handed over its key. */
  readonly keys?: Keys | undefined;
  /** Where she stands in the list. */
  readonly position?: number | undefined;
  readonly pseudonym?: string | undefined;
  /** The 2 of "Anna (2)". */
  readonly namesake?: number | undefined;
  /** She takes part as one of a class's or a club's people. */
  readonly isOfClass?: true | undefined;
  /** No one has edited her, so her registration still has her details. */
  readonly isUnedited?: true | undefined;
  /** A reset before the start has given her another team. It stays for another machine's edits, or its start. */
  readonly isReplaced?: true;
  /** What decides an erased person's rank stays, so that no one else moves on the scoreboard. */
  readonly erased?: Pick<PersonFields, "unofficial"> | undefined;
}

/** Undefined while the team has no record of its own, or waits for its person or for her merge or erasure. */
export function teamOf(
  id: NodeId,
  held: Participation,
  person: Person | Tombstone | undefined,
): TeamRecord | undefined {
  const { keys, position, pseudonym, namesake = 1, erased } = held;
  const own = {
    ...given(held, PARTICIPATION_FIELDS),
    ...(held.isOfClass && { person: held.person }),
    ...(pseudonym !== undefined && { pseudonym }),
  };
  if (erased !== undefined) {
    const name = `Erased ${id.slice(-6)}`;
    const login = keys === undefined ? null : retiredLogin(keys);
    return { id, name, ...defaultDetails(name, null), ...erased, ...own, login, isErased: true };
  }
  if (held.isUnedited || !isPerson(person)) return undefined;
  return {
    id,
    name: numbered(person.name, namesake),
    ...(given(person, PERSON_FIELDS) as PersonFields),
    ...own,
    login: keys === undefined || keys.isUnlogged ? null : loginOf(held, keys, person),
    ...(position !== undefined && { listed: { headings: [], rows: [], ...person.listed, position } }),
  };
}

export function loginOf({ isOfClass }: Participation, keys: Keys, person: Person): Login {
  if (keys.issue === RETIRED) return retiredLogin(keys);
  const { key, loginKey, issue, isSelfMade, hasVault = false } = keys;
  const { username, password, isGenerated } = person;
  const marks = { ...(isOfClass && { issue }), ...(isSelfMade && { isSelfMade }) };
  return { username, password, isGenerated: isGenerated || hasVault, key, loginKey, ...marks };
}

function retiredLogin({ key, loginKey }: Keys): Login {
  return { username: "", password: "", isGenerated: false, issue: RETIRED, key, loginKey };
}

export function numbered(name: string, namesake: number): string {
  let count = 0;
  return namesake === 1 ? name : distinctName({ has: () => (count += 1) < namesake, add: () => {} }, name);
}

/** The two records of a team that has been edited. A team that has just been reset passes its earlier records. */
export function recordsOf(
  team: TeamRecord,
  before: Participation | undefined,
  known: Person | undefined,
): { readonly participation: Participation; readonly person: Person | undefined } {
  const { login, listed } = team;
  const id = before?.person ?? team.person ?? team.id;
  // The "(2)" of a namesake belongs to this contest alone.
  const keepsName = known !== undefined && team.name === numbered(known.name, before?.namesake ?? 1);
  const person: Person = {
    ...(known ? without(known, PERSON_FIELDS) : { id, revision: 0, username: team.name, ...NO_LOGIN, places: {} }),
    name: keepsName ? known.name : team.name,
    ...(given(team, PERSON_FIELDS) as PersonFields),
    ...(login !== null && login.issue !== RETIRED && loginAfter(login, before?.keys, known)),
    listed: listed?.headings.length ? { headings: listed.headings, rows: listed.rows } : undefined,
  };
  const participation: Participation = {
    person: id,
    ...given(team, PARTICIPATION_FIELDS),
    keys: login === null ? (before?.keys?.isUnlogged ? before.keys : undefined) : keysOf(login, before?.keys, person),
    position: listed?.position,
    pseudonym: team.pseudonym,
    namesake: keepsName ? before?.namesake : undefined,
    isOfClass: team.person === undefined ? before?.isOfClass : true,
    erased: team.isErased && { unofficial: team.unofficial },
  };
  return { participation, person: team.isErased ? undefined : person };
}

/** The first secret follows from the key, so that two machines that hear of one login store the same. */
function loginAfter(login: Login, keys: Keys | undefined, known: Person | undefined): Partial<Person> {
  const { username, password, isGenerated, key, loginKey } = login;
  if (keys === undefined || known === undefined)
    return { username, password, isGenerated, secret: derived(loginKey ?? key, "secret") };
  if (key === keys.key && loginKey === keys.loginKey && isSamePassword(password, known.password)) return { username };
  return { username, password, isGenerated, secret: newSecretKey(), resets: (known.resets ?? 0) + 1 };
}

function keysOf({ key, loginKey, issue, isSelfMade }: Login, before: Keys | undefined, person: Person): Keys {
  if (issue === RETIRED) return { key, loginKey, issue };
  // If the person has been reset elsewhere, the link must still see that these keys are older.
  if (before?.key === key && before.loginKey === loginKey && !before.isUnlogged) return before;
  return { key, loginKey, issue: issueOf(person), ...(isSelfMade && { isSelfMade }) };
}

const isDetail = (name: string): boolean => PARTICIPATION_FIELDS.includes(name as FieldName);

/** A participation's seat, division and the like, with their history, for the team that replaces it. */
export function detailsToPassOn({ value, history }: Versioned): Versioned {
  const edits = history.edits.map(({ fields = [], replaced = [], ...edit }) => ({
    ...edit,
    fields: fields.filter(isDetail),
    replaced: replaced.filter(isDetail),
  }));
  // Merging puts the history into its usual form, without the edits that are now empty.
  const details = { value: { ...given(value, PARTICIPATION_FIELDS) }, history: { edits } };
  return merged(details, details);
}

/** What the two records become when a guest who joined by name hands over her key. */
export function selfMadeRecords(
  id: NodeId,
  { username, password, isGenerated, key }: Login,
  held: Participation = { person: id, isUnedited: true },
  known?: Person,
  choices?: Choices,
): { readonly participation: Participation; readonly person: Person } {
  const blank = { id, revision: 0, name: username, ...defaultDetails(username, null), places: {} };
  const person = { ...(known ?? blank), username, password, isGenerated, secret: derived(key, "secret") };
  const keys = { key, loginKey: null, issue: issueOf(person), isSelfMade: true, isUnlogged: true } as const;
  return { participation: { ...held, keys: { ...keys, ...(choices && { choices }) } }, person };
}

/** A field that was cleared stays, because for some that differs from never having had a value. */
export function given(source: SomeDetails, names: readonly FieldName[]): object {
  const fields: Record<string, unknown> = {};
  for (const name of names) if (source[name] !== undefined) fields[name] = source[name];
  return fields;
}

function without(person: Person, names: readonly FieldName[]): Person {
  const rest: Record<string, unknown> = { ...person };
  for (const name of names) rest[name] = undefined;
  return rest as unknown as Person;
}
