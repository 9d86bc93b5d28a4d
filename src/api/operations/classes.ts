/** Operations on the classes of a data directory (docs/guides/people.md). */
import * as v from "valibot";
import type { Spreadsheet } from "../../archive/index.ts";
import type { GradeBook } from "../../classroom/rules/grades/index.ts";
import { USERNAME_CHARACTERS_MAX } from "../../classroom/rules/roster/index.ts";
import type {
  ClassImport,
  ClassView,
  ContestGroup,
  Erasure,
  PersonView,
  Ratings,
  UndoableChange,
} from "../views/index.ts";
import { PRACTICE_GRID_OPERATIONS } from "./club-practice.ts";
import { type Contracts, typed } from "./operation.ts";
import { line, name, password, rosterUpload, teamChange } from "./roster.ts";
import { integer, text } from "./schemas.ts";

const CLASSES_MAX = 100;

/** A name or an id. A person can also be given by username. */
const named = v.pipe(text(200), v.minLength(1));
const kind = v.picklist(["class", "club"]);
const best = v.nullish(integer(1, 1_000_000));
/** Cells of the list, by their heading. */
const cells = v.optional(v.record(text(100), line(100)));
/** Changes nothing, and replies with what would happen. */
const isPreview = v.optional(v.boolean(), false);
/** No classes means all of them. Without `best`, a single class's own choice applies. */
const ofBook = v.object({ classes: v.pipe(v.array(named), v.maxLength(CLASSES_MAX)), best });
const personReply = typed<{ type: "person"; person: PersonView }>();

export interface WarningGroup {
  /** The kind of the open items, or null for one text of an older summary. */
  readonly kind: string | null;
  readonly contests: readonly { readonly contest: string; readonly name: string; readonly texts: readonly string[] }[];
}

export const CLASS_OPERATIONS = {
  /** `ungrouped` counts the contests that have logins but no class. */
  classes: {
    reply: typed<{
      type: "classes";
      classes: readonly ClassView[];
      ungrouped: number;
      lastChange?: UndoableChange | undefined;
    }>(),
    allow: ["owner"],
  },
  "class-people": {
    request: v.object({ class: named }),
    reply: typed<{ type: "class-people"; class: ClassView; people: readonly PersonView[] }>(),
    allow: ["owner"],
  },
  "create-class": {
    request: v.object({ name, kind }),
    reply: typed<{ type: "class"; class: ClassView }>(),
    allow: ["owner"],
  },
  "edit-class": { request: v.object({ class: named, name: v.optional(name), best }), allow: ["owner"] },
  /** Possible only while it has no contests. */
  "delete-class": { request: v.object({ class: named }), allow: ["owner"] },
  /**
   * Without `class`, the list goes to the class that it is a version of, or else to a new one. That is named after the
   * list's class column or `newName`. Those who are not on the list leave the class, unless `keepsOthers` is set.
   */
  "import-class": {
    request: v.object({
      ...rosterUpload.entries,
      class: v.optional(named),
      newName: v.optional(name, "Class"),
      keepsOthers: v.optional(v.boolean(), false),
      isPreview,
    }),
    reply: typed<{ type: "class-import" } & ClassImport>(),
    allow: ["owner"],
  },
  "add-person": {
    request: v.object({ class: named, name, username: v.optional(line(USERNAME_CHARACTERS_MAX), ""), password, cells }),
    reply: personReply,
    allow: ["owner"],
  },
  "edit-person": {
    request: v.object({ person: named, ...teamChange.entries, cells }),
    reply: personReply,
    allow: ["owner"],
  },
  "reset-person": { request: v.object({ person: named, password }), reply: personReply, allow: ["owner"] },
  /** Without `from` the person joins a further class, and without `to` they only leave. */
  "move-person": {
    request: v.object({ person: named, from: v.optional(named), to: v.optional(named) }),
    reply: personReply,
    allow: ["owner"],
  },
  /** `person` can also be someone who joined a contest without a login. */
  "merge-people": { request: v.object({ person: named, into: named }), reply: personReply, allow: ["owner"] },
  /** Takes back the last import or merge. With `at`, it fails if there has been another one since. */
  "undo-class-change": {
    request: v.object({ at: v.optional(v.number()) }),
    reply: typed<{ type: "undone"; change: UndoableChange; notes: readonly string[] }>(),
    allow: ["owner"],
  },
  "erase-person": {
    request: v.object({ person: named, isPreview }),
    reply: typed<{ type: "erasure" } & Erasure>(),
    allow: ["owner"],
  },
  /** Erases those who were erased earlier from a contest that has come back from a backup. */
  "finish-erasing": { reply: typed<{ type: "erased"; warnings: readonly string[] }>(), allow: ["owner"] },
  /** Makes classes of the contests that share their people. With `only`, one contest joins one class instead. */
  "group-contests": {
    request: v.object({
      only: v.optional(v.object({ contest: named, class: named })),
      kind: v.optional(kind, "class"),
      isPreview,
    }),
    reply: typed<{ type: "groups"; groups: readonly ContestGroup[]; warnings: readonly string[] }>(),
    allow: ["owner"],
  },
  "grade-book": {
    request: ofBook,
    reply: typed<{
      type: "grade-book";
      book: GradeBook;
      /** `notes` and `open` together, as lines. */
      warnings: readonly string[];
      /** What went wrong in reading the contests. */
      notes: readonly string[];
      open: readonly WarningGroup[];
    }>(),
    allow: ["owner"],
  },
  /** The members whose name contains `search`: only the leaders, if they are many. */
  "club-ratings": {
    request: v.object({ class: named, search: v.optional(text(100), "") }),
    reply: typed<{ type: "club-ratings"; ratings: Ratings }>(),
    allow: ["owner"],
  },
  "ratings-sheet": { request: v.object({ class: named }), reply: typed<Spreadsheet>(), allow: ["owner"] },
  "grade-book-sheet": {
    request: v.object({ ...ofBook.entries, platform: v.optional(v.picklist(["canvas", "moodle"])) }),
    reply: typed<Spreadsheet>(),
    allow: ["owner"],
  },
  ...PRACTICE_GRID_OPERATIONS,
} satisfies Contracts;
