/** Changes to a whole class. Each works on a registry in memory, and throws a `TeamError` to refuse. */
import { currentTime } from "../../../../system/clock/index.ts";
import type { ImportAnswers, RosterRow } from "../../rules/roster/index.ts";
import { distinctName, nameKey } from "../../../../protocol/model/index.ts";
import {
  assertAnswered,
  type ImportMode,
  type ImportPlan,
  planImport,
  recognize,
} from "../../../node/roster/editing/index.ts";
import { derivingInBackground, needsVerifier, withVerifiers } from "../../../node/roster/index.ts";
import {
  changeTimeOf,
  type ClassRecord,
  everyoneIn,
  isMember,
  newId,
  type Person,
  put,
  refuse,
  type Registry,
} from "../records.ts";
import { classList, saveChanges } from "./list.ts";
import { sharedCategory } from "./people.ts";

/** It is not saved yet. */
function newClass(name: string, kind: ClassRecord["kind"]): ClassRecord {
  // The id is written into contest.yaml, where a word tells the reader more than a number.
  const word = /[a-z\d]{1,20}/.exec(name.toLowerCase())?.[0] ?? kind;
  return { id: `${word}-${newId().slice(0, 8)}`, revision: 0, name, kind, best: null };
}

export function createClass(registry: Registry, name: string, kind: ClassRecord["kind"]): ClassRecord {
  return saveClass(registry, newClass(name, kind));
}

export function saveClass({ classes }: Registry, record: ClassRecord): ClassRecord {
  if ([...classes.values()].some(({ id, name }) => id !== record.id && nameKey(name) === nameKey(record.name)))
    throw refuse("DIKAST_NAME_TAKEN", `there is already a class ${record.name}`);
  put(classes, withChangeTimes(record, classes.get(record.id)));
  return record;
}

function withChangeTimes(record: ClassRecord, before: ClassRecord | undefined): ClassRecord {
  if (before === undefined || (before.name === record.name && before.best === record.best)) return record;
  const now = Math.max(currentTime(), before.revision + 1);
  const timeOf = (field: "name" | "best"): number =>
    before[field] === record[field] ? changeTimeOf(before, field) : now;
  return { ...record, changedAt: { name: timeOf("name"), best: timeOf("best") } };
}

/** People who are in no other class go with it. It can be undone. */
export function deleteClass(registry: Registry, record: ClassRecord): void {
  const changes = everyoneIn(registry).flatMap((before) => {
    const { [record.id]: deleted, ...places } = before.places;
    return deleted === undefined
      ? []
      : { before, after: Object.keys(places).length === 0 ? null : { ...before, places } };
  });
  const people = changes.flatMap(({ before, after }) => (after === null ? before : []));
  saveChanges(registry, changes, { type: "deletion", name: record.name, deleted: { record, people } });
  registry.classes.delete(record.id);
}

/** The class that this list is a version of: they share most of their people, or someone and their name. */
export function classLike(registry: Registry, rows: readonly RosterRow[]): ClassRecord | undefined {
  const shares = Array.from(registry.classes.values(), (record) => {
    const list = classList(registry, record);
    const shared = recognize(list, rows).people.filter((known) => known && isMember(known, record.id));
    if (shared.length > 0 && nameKey(sharedCategory(rows)) === nameKey(record.name)) return { record, share: 1 };
    return { record, share: shared.length / Math.max(rows.length, list.size()) };
  });
  return shares.filter(({ share }) => share > 0.5).sort((a, b) => b.share - a.share)[0]?.record;
}

/** It is named after the list's class column, if that has one value, and is not saved yet. */
export function newClassFor(
  registry: Registry,
  rows: readonly RosterRow[],
  otherwise: string,
  kind: ClassRecord["kind"],
): ClassRecord {
  const taken = new Set(Array.from(registry.classes.values(), ({ name }) => nameKey(name)));
  return newClass(distinctName(taken, sharedCategory(rows) || otherwise), kind);
}

/** What an import would do. */
export async function previewList(
  registry: Registry,
  target: ClassRecord,
  rows: readonly RosterRow[],
  mode: ImportMode,
  answers?: ImportAnswers,
): Promise<ImportPlan<Person>> {
  return await derivingInBackground(() => planImport(classList(registry, target), rows, mode, answers));
}

/** Derives the verifiers that saving this import needs, because an edit of the registry cannot wait for them. */
export async function prepareImport(
  ...[registry, target, rows, ...choices]: Parameters<typeof previewList>
): Promise<void> {
  if (!rows.some(({ password }) => needsVerifier(password))) return;
  await derivingInBackground(() => withVerifiers(planImport(classList(registry, target), rows, ...choices).changes));
}

/** Saves `target` if it is new, and takes the suggestion for each row that has no answer. */
export function importList(
  registry: Registry,
  target: ClassRecord,
  rows: readonly RosterRow[],
  mode: ImportMode,
  answers?: ImportAnswers,
): ImportPlan<Person> {
  const plan = planImport(classList(registry, target), rows, mode, answers);
  if (!registry.classes.has(target.id)) saveClass(registry, target);
  saveChanges(registry, plan.changes, { type: "import", name: target.name });
  return plan;
}

/** An import that is to be saved. @throws TeamError while a row is undecided */
export function importUndoably(...request: Parameters<typeof importList>): ImportPlan<Person> {
  const plan = importList(...request);
  assertAnswered(plan.questions);
  return plan;
}
