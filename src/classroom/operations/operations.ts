/** The handlers for classes. The home page and the process's socket offer them, and commands run them directly. */
import { filledFieldsOf, PRIVATE_PERSON_FIELDS } from "../rules/roster/index.ts";
import { combinedAge } from "../../../protocol/model/results-age.ts";
import { CLASS_OPERATIONS } from "../../api/operations/classes.ts";
import { implement, route, type Routes } from "../../api/operations/router.ts";
import { previewOf, readUpload, rowsToImport } from "../../api/service/index.ts";
import type { ClassView, PersonView } from "../../api/views/index.ts";
import type { Spreadsheet } from "../../archive/index.ts";
import { practiceListsOf, readBank } from "../bank/index.ts";
import { bookSheet } from "../rules/grades/index.ts";
import { findNamed, type Named } from "../../../protocol/model/find-named.ts";
import {
  addPerson,
  changePerson,
  classLike,
  createClass,
  deleteClass,
  importUndoably,
  mergePeople,
  movePerson,
  newClassFor,
  personForTeam,
  prepareImport,
  previewList,
  resetPerson,
  saveClass,
  undoEffects,
  undoLastChange,
} from "../store/editing/index.ts";
import {
  bookOf,
  classNamed,
  type ClassRecord,
  contestsForBook,
  draftRegistry,
  editRegistry,
  everyoneIn,
  isMember,
  mentionsIn,
  peopleOf,
  type Person,
  personBehind,
  personNamed,
  readRegistry,
  refuse,
  type Registry,
  roundsOfClub,
} from "../store/index.ts";
import { contestsIn, contestsNamed, timeIn } from "../../node/config/index.ts";
import { defaultDetails, derivingInBackground, readablePassword } from "../../node/roster/index.ts";
import { warningGroupsOf, warningLinesOf } from "./book-warnings.ts";
import { type ClassHost, gradedContests, updateClubRounds } from "./contests.ts";
import { erasePerson, finishErasing } from "./erasing.ts";
import { ratingsIn, ratingsSheet } from "./ratings.ts";
import { groupContests, isUngrouped, rostersOf } from "./grouping.ts";
import { PRACTICE_HANDLERS } from "./practice.ts";
import type { TypesOf } from "../../api/operations/operation.ts";

export const CLASS_ROUTES: Routes<{ readonly host: ClassHost }> = implement(CLASS_OPERATIONS, {
  ...PRACTICE_HANDLERS,
  classes: ({ host: { options } }) => {
    const registry = readRegistry(options.root);
    const known = contestsIn(options.root);
    const classes = Array.from(registry.classes.values(), (record) => classView(registry, record, known));
    classes.sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
    const last = registry.lastChange;
    const lastChange = last && { type: last.type, name: last.name, at: last.at, effects: undoEffects(registry) };
    return {
      type: "classes",
      classes,
      lastChange,
      ungrouped: known.filter((each) => isUngrouped(registry, each)).length,
    };
  },
  "class-people": ({ host: { options } }, request) => {
    const registry = readRegistry(options.root);
    const record = classNamed(registry, request.class);
    const people = peopleOf(registry, record.id).map((person) => personView(person, !isMember(person, record.id)));
    return { type: "class-people", class: classView(registry, record, contestsIn(options.root)), people };
  },
  "create-class": async ({ host }, { name, kind }) => ({
    type: "class",
    class: await edit(host, (registry) => classView(registry, createClass(registry, name, kind), [])),
  }),
  "edit-class": async ({ host }, request) =>
    await edit(host, (registry) => {
      const record = classNamed(registry, request.class);
      const { name = record.name, best = record.best } = request;
      saveClass(registry, { ...record, name, best });
    }),
  "delete-class": async ({ host }, request) =>
    await edit(host, (registry) => {
      const { id, name, contests } = classView(
        registry,
        classNamed(registry, request.class),
        contestsIn(host.options.root),
      );
      if (contests.length > 0) throw refuse("DIKAST_CONTEST_NOT_EMPTY", `${name} has contests; delete those first`);
      if (practiceListsOf(readBank(host.options.root), id).length > 0)
        throw refuse("DIKAST_CONTEST_NOT_EMPTY", `${name} has practice lists; delete those first`);
      deleteClass(registry, classNamed(registry, id));
    }),
  "import-class": async ({ host }, { class: given, newName, keepsOthers, isPreview, answers, ...upload }) => {
    const read = await readUpload(upload);
    const rows = isPreview ? read.rows : rowsToImport(read);
    const mode = keepsOthers ? "add" : "replace";
    const before = readRegistry(host.options.root);
    const found =
      given === undefined ? await derivingInBackground(() => classLike(before, rows)) : classNamed(before, given);
    const target = found ?? newClassFor(before, rows, newName, "class");
    if (!isPreview) await prepareImport(before, target, rows, mode, answers);
    const plan = isPreview
      ? await previewList(before, target, rows, mode, answers)
      : await edit(host, (registry) =>
          importUndoably(registry, found ? classNamed(registry, found.id) : target, rows, mode, answers),
        );
    // A class keeps every column, and uses IDs to tell people apart.
    const preview = previewOf({ ...read, notes: read.notes.filter((note) => !UNUSED_COLUMNS.test(note)) }, plan);
    return {
      type: "class-import",
      ...preview,
      changes: plan.summary,
      class: { id: target.id, name: target.name, isNew: found === undefined },
    };
  },
  "add-person": async ({ host }, { class: given, cells, ...login }) =>
    await editPerson(host, (registry) =>
      addPerson(registry, classNamed(registry, given).id, { ...defaultDetails(login.name, null), ...login }, cells),
    ),
  "edit-person": async ({ host }, { person, cells, ...change }) =>
    await editPerson(host, (registry) => changePerson(registry, personNamed(registry, person), change, cells)),
  "reset-person": async ({ host }, { person, password }) =>
    await editPerson(host, (registry) => resetPerson(registry, personNamed(registry, person), password)),
  "move-person": async ({ host }, request) =>
    await editPerson(host, (registry) => {
      const [from, to] = [request.from, request.to].map((each) =>
        each === undefined ? each : classNamed(registry, each),
      );
      return movePerson(registry, personNamed(registry, request.person), from, to);
    }),
  "merge-people": async ({ host }, request) => {
    const kept = personNamed(readRegistry(host.options.root), request.into).id;
    const { id, name } = await anyoneNamed(host, request.person, kept);
    const linked = readRegistry(host.options.root).contests;
    const { contests } = await gradedContests(host, ({ contest }) => linked.has(contest));
    return await editPerson(host, (registry) => {
      const merged = registry.people.has(id) ? personNamed(registry, id) : personForTeam(registry, id, name);
      const teams = contests
        .flatMap(({ grades }) => grades.teams)
        .filter(({ team, person }) => personBehind(registry, team, person)?.id === merged.id)
        .map(({ team }) => team);
      return mergePeople(registry, merged, personNamed(registry, kept), teams);
    });
  },
  "undo-class-change": async ({ host }, request) =>
    await edit(host, (registry) => {
      const { type, name, at, notes } = undoLastChange(registry);
      if (at !== (request.at ?? at)) throw refuse("DIKAST_NOT_FOUND", "there has been another import or merge since");
      return { type: "undone", change: { type, name, at }, notes };
    }),
  "erase-person": async ({ host }, { person, isPreview }) => ({
    type: "erasure",
    ...(await erasePerson(host, await anyoneNamed(host, person), isPreview)),
  }),
  "finish-erasing": async ({ host }) => ({ type: "erased", warnings: await finishErasing(host) }),
  "group-contests": async ({ host }, { only, kind, isPreview }) => {
    const before = readRegistry(host.options.root);
    const chosen = only && contestToGroup(host, before, only.contest);
    const { contests, faults } = await gradedContests(host, (known) =>
      chosen === undefined ? isUngrouped(before, known) : known.contest === chosen,
    );
    for (const { known } of contests.filter((each) => each.known.isRunning))
      await host.opener.withNode(known, async (node) => await node.organizing.roster.saveCopy());
    const rosters = await rostersOf(contests);
    const work = (registry: Registry) =>
      groupContests(registry, rosters, kind, only && classNamed(registry, only.class));
    const groups = await edit(host, work, isPreview);
    const after = readRegistry(host.options.root).contests;
    await updateClubRounds(
      host,
      contests.flatMap(({ known }) => after.get(known.contest) ?? []),
    );
    if (isPreview) return { type: "groups", groups, warnings: faults };

    // A club has just admitted those who joined by name.
    const latest = readRegistry(host.options.root);
    const sizes = new Map(Array.from(latest.classes.values(), ({ id, name }) => [name, latest.people.countIn(id)]));
    const counted = groups.map((group) => ({ ...group, members: sizes.get(group.name) ?? group.members }));
    return { type: "groups", groups: counted, warnings: faults };
  },
  "grade-book": async ({ host }, { classes, best }) => {
    const { book, warnings, notes, open } = await openBook(host, classes, best);
    return { type: "grade-book", book, warnings, notes, open };
  },
  "club-ratings": async ({ host }, { class: name, search }) => ({
    type: "club-ratings",
    ratings: await ratingsIn(host, name, search),
  }),
  "ratings-sheet": async ({ host }, { class: name }) => await ratingsSheet(host, name),
  "grade-book-sheet": async ({ host }, { classes, best, platform }) => {
    const { name, book, warnings, age } = await openBook(host, classes, best);
    const { platformSpreadsheet, spreadsheetOf } = await import("../../archive/index.ts");
    if (platform !== undefined) return { ...(await platformSpreadsheet(name, book, platform, warnings)), age };
    const title = `${name} ${book.isRanked ? "standings" : "grade book"}`;
    return { ...(await spreadsheetOf(title, bookSheet(book), warnings)), age };
  },
});

export type ClassOperations = TypesOf<typeof CLASS_OPERATIONS>;

export async function callClassOperation(host: ClassHost, name: string, request: unknown): Promise<unknown> {
  return await route(CLASS_ROUTES, name, request, { roles: ["owner"], target: { host } });
}

const UNUSED_COLUMNS = /: columns? .* not used\.$/;

/** A preview works on a copy that is not saved. */
async function edit<T>({ options }: ClassHost, work: (registry: Registry) => T, isPreview = false): Promise<T> {
  return isPreview ? work(draftRegistry(options.root)) : await editRegistry(options.root, work);
}

async function editPerson(
  host: ClassHost,
  work: (registry: Registry) => Person,
): Promise<{ readonly type: "person"; readonly person: PersonView }> {
  return { type: "person", person: personView(await edit(host, work), false) };
}

function classView(
  registry: Registry,
  { id, name, kind, best }: ClassRecord,
  known: readonly { readonly contest: string }[],
): ClassView {
  const contests = known.flatMap(({ contest }) => (registry.contests.get(contest) === id ? [contest] : []));
  return { id, name, kind, best, members: registry.people.countIn(id), contests };
}

function personView(
  { id, name, username, password, listed, hasNode, ...details }: Person,
  hasLeft: boolean,
): PersonView {
  return {
    id,
    name,
    username,
    password: readablePassword(password),
    ...filledFieldsOf(details, PRIVATE_PERSON_FIELDS),
    listed: listed ?? null,
    hasLeft,
    ...(hasNode && { hasNode }),
  };
}

/** Also finds those who joined a class's contest without a login. Their id is their team's. */
async function anyoneNamed(host: ClassHost, text: string, except?: string): Promise<Named> {
  const registry = readRegistry(host.options.root);
  const { contests } = await gradedContests(
    host,
    (known) => registry.contests.has(known.contest) && mentionsIn(known)?.hasStrangers !== false,
  );
  const all = new Map<string, Named>(everyoneIn(registry).map((person) => [person.id, person]));
  for (const { team, person, name } of contests.flatMap(({ grades }) => grades.teams))
    if (personBehind(registry, team, person) === undefined) all.set(team, { id: team, name });
  all.delete(except ?? "");
  return findNamed([...all.values()], text, { noun: except === undefined ? "person" : "other person", refuse });
}

function contestToGroup({ options }: ClassHost, registry: Registry, text: string): string {
  const [found, second] = contestsNamed(options.root, text).filter(({ role }) => role === "sage");
  if (found === undefined) throw refuse("DIKAST_NO_CONTEST", `this machine has not organized a contest "${text}"`);
  if (second !== undefined) throw refuse("DIKAST_AMBIGUOUS", `several contests are called "${text}"; use an id`);
  if (registry.contests.has(found.contest)) throw refuse("DIKAST_NO_CONTEST", `"${text}" already belongs to a class`);
  return found.contest;
}

async function openBook(
  host: ClassHost,
  names: readonly string[],
  best: number | null | undefined,
): Promise<Pick<Spreadsheet, "name" | "age"> & Omit<ClassOperations["grade-book"]["reply"], "type">> {
  const unerased = await finishErasing(host);
  const registry = readRegistry(host.options.root);
  const classes = names.length === 0 ? [...registry.classes.values()] : names.map((each) => classNamed(registry, each));
  if (classes.length === 0) throw refuse("DIKAST_NOT_FOUND", "there is no class yet; see `dikast class --help`");
  const wanted = contestsForBook(registry, classes);
  const { contests, faults } = await gradedContests(host, ({ contest }) => wanted.has(contest));
  const shared = classes
    .flatMap(({ id, kind }) => (kind === "club" ? roundsOfClub(host.options.root, registry, id) : []))
    .flatMap(({ grades }) => (grades.club === undefined ? [] : [grades]));
  const own = contests.map(({ grades }) => grades);
  const all = [...new Map([...own, ...shared].map((grades) => [grades.contest, grades])).values()];
  const usual = classes.length === 1 ? (classes[0]?.best ?? null) : null;
  const now = timeIn(contestsIn(host.options.root));
  const book = bookOf(registry, classes, all, best === undefined ? usual : best, now);
  const shown = all.filter(({ contest }) => book.contests.some((each) => each.contest === contest));
  const open = warningGroupsOf(shown, now);
  const notes = [...unerased, ...faults];
  // Without one contest's age, nothing can be said about the whole.
  const ages = shown.flatMap(({ age }) => age ?? []);
  const age = ages.length === shown.length ? combinedAge(ages) : undefined;
  return {
    name: classes.map(({ name }) => name).join(" "),
    book,
    warnings: [...notes, ...warningLinesOf(open)],
    notes,
    open,
    age,
  };
}
