/** Operations on a contest's folder: while it is a draft, and while this node hosts the contest. */
import * as v from "valibot";
import { LANGUAGES } from "../../../protocol/model/language-table.ts";
import { TIME_LIMIT_MS_MAX } from "../../../protocol/model/problem.ts";
import type { GhostsReport } from "../../ghosts/index.ts";
import type { Distribution, LibraryRow, ProblemPage, RosterPreview } from "../views/index.ts";
import { BANK_OPERATIONS, librarySearch } from "./bank.ts";
import { CORRECTION_OPERATIONS, decision, EDITOR_OPERATIONS, line, UPLOAD_OPERATIONS, whole } from "./editor.ts";
import { type Contracts, typed } from "./operation.ts";
import { rosterUpload } from "./roster.ts";
import { flag } from "./schemas.ts";
import type { Setup, Taken } from "./setup.ts";
import { type Preset, PRESET_NAMES } from "../../../protocol/contest/settings/index.ts";

export type { GhostsReport };

const ITEMS_MAX = 1_000;

const copyFields = { name: line, keepsProblems: flag };
const trimmed = v.pipe(line, v.trim());

const problemChange = v.variant("type", [
  v.object({ type: v.literal("move"), to: whole }),
  v.object({ type: v.literal("label"), label: trimmed }),
  v.object({ type: v.literal("name"), name: trimmed }),
  v.object({ type: v.literal("color"), rgb: v.pipe(line, v.regex(/^#[0-9a-f]{6}$/i, "must look like #rrggbb")) }),
  v.object({
    type: v.literal("time"),
    timeMs: v.nullable(
      v.pipe(
        whole,
        v.check((ms) => ms > 0 && ms <= TIME_LIMIT_MS_MAX, `must be between 1 ms and ${TIME_LIMIT_MS_MAX / 1000} s`),
      ),
    ),
  }),
  v.object({ type: v.picklist(["points", "submissions"]), count: v.nullable(whole) }),
  v.object({ type: v.literal("leave-out") }),
  v.object({ type: v.literal("take-in") }),
]);

export const DRAFT_OPERATIONS = {
  ...UPLOAD_OPERATIONS,
  ...EDITOR_OPERATIONS,
  ...BANK_OPERATIONS,
  /** Lists the contests that were created in this data directory, newest first. */
  drafts: {
    reply: typed<{
      type: "drafts";
      drafts: readonly {
        folder: string;
        name: string;
        changedAt: number;
        class?: string;
        isEmpty?: true;
        isOwnFolder?: true;
        hasPreset?: true;
        emptyPreset?: Preset;
      }[];
    }>(),
    allow: ["owner"],
  },
  /** Deletes a draft that was created in the page. A folder that the user has opened is only taken off the list. */
  "delete-draft": { request: v.object({ folder: line }), allow: ["owner"] },
  /** The first of the organizer's other problems that match the search, and all that come with dikast. */
  library: {
    request: v.object(librarySearch),
    reply: typed<{
      type: "library";
      problems: readonly LibraryRow[];
      matching: number;
      shipped: readonly { directory: string; name: string; keywords: readonly string[]; isExercise: boolean }[];
    }>(),
    allow: ["owner"],
  },
  "take-from-library": { request: v.object({ directory: line }), allow: ["owner"] },
  /**
   * Creates a contest of that name, or opens a local folder that is empty or holds a contest. `isClass` is a lesson.
   */
  make: {
    request: v.union(
      [
        v.object({
          name: line,
          isClass: flag,
          preset: v.optional(v.picklist(PRESET_NAMES)),
          isWithoutVenue: flag,
        }),
        v.object({ folder: line }),
      ],
      "must have a name or a folder",
    ),
    allow: ["owner"],
  },
  /** Copies the contest in a folder with its roster, and opens the copy. */
  "copy-contest": { request: v.object({ folder: line, ...copyFields }), allow: ["owner"] },
  /** The contest that is being set up, or null. `fresh` reads the folder again, to find outside changes. */
  making: {
    request: v.object({ fresh: flag }),
    reply: typed<{ type: "making"; making: Setup | null }>(),
    allow: ["owner"],
  },
  "upload-end": {
    request: v.object({ upload: line, replace: flag, preview: v.optional(v.boolean(), false) }),
    reply: typed<{ type: "taken" } & Taken>(),
    allow: ["owner"],
  },
  /** Counts the teams in the folder's roster.csv, and says what was guessed or skipped in it. */
  "draft-roster": {
    reply: typed<
      { type: "draft-roster"; count: number; notes: readonly string[]; disclosure: readonly string[] } & Pick<
        RosterPreview,
        "disclosed"
      >
    >(),
    allow: ["owner"],
  },
  "draft-roster-preview": {
    request: rosterUpload,
    reply: typed<{ type: "roster-preview" } & RosterPreview>(),
    allow: ["owner"],
  },
  "save-draft-roster": { request: rosterUpload, allow: ["owner"] },
  "draft-roster-remove": { allow: ["owner"] },
  /** The real contest that the round is held against, or null. */
  "draft-ghosts": { reply: typed<{ type: "draft-ghosts"; ghosts: GhostsReport | null }>(), allow: ["owner"] },
  /** The upload is that contest's record. */
  "save-draft-ghosts": { request: v.object({ upload: line }), allow: ["owner"] },
  /** `label` is the problem's in the real contest. */
  "match-draft-ghosts": { request: v.object({ problem: line, label: v.nullable(line) }), allow: ["owner"] },
  "remove-draft-ghosts": { allow: ["owner"] },
  /** Null restores the default. */
  "set-setting": {
    request: v.object({ key: line, value: v.nullable(v.union([line, v.pipe(v.array(line), v.maxLength(ITEMS_MAX))])) }),
    allow: ["owner"],
  },
  "change-problem": { request: v.object({ problem: line, change: problemChange }), allow: ["owner"] },
  /**
   * Fixes every finding of a rule. A null `problem` means the contest itself. A null `rule` applies all automatic fixes
   * everywhere, except those of style if `skipsStyle` is set.
   */
  // tidy-allow: a released name.
  mend: {
    request: v.object({ problem: v.nullable(line), skipsStyle: flag, ...decision }),
    allow: ["owner"],
  },
  /** The problem as contestants will read it. */
  "preview-library": {
    request: v.object({ directory: line }),
    reply: typed<{ type: "preview"; page: ProblemPage }>(),
    allow: ["owner"],
  },
  preview: {
    request: v.object({ problem: line }),
    reply: typed<{ type: "preview"; page: ProblemPage }>(),
    allow: ["owner"],
  },
  /** Who will get each file of the problems. */
  "draft-distribution": {
    reply: typed<{ type: "distribution"; problems: readonly Distribution[] }>(),
    allow: ["owner"],
  },
  /** Starts building a language's pack. The contest's view shows the progress. */
  "add-language": { request: v.object({ language: v.picklist(LANGUAGES) }), allow: ["owner"] },
  /** Starts a network on this machine that submits the reference solutions. Null `participants` stops it. */
  rehearse: { request: v.object({ participants: v.nullable(whole) }), allow: ["owner"] },
  /**
   * Makes this node the contest's sage. Port 0 picks a free port. `announce` is a public address such as
   * `contest.example.org:9000`, or empty. `isNew` starts another contest even if one was opened from this folder
   * before.
   */
  "open-registration": { request: v.object({ port: whole, announce: line, isNew: flag }), allow: ["owner"] },
} satisfies Contracts;

/** Begins the id under which the files of `read-problem` are served. No short name has it. */
export const FROM_FOLDER = "~";

export const HOSTED_OPERATIONS = {
  ...UPLOAD_OPERATIONS,
  ...EDITOR_OPERATIONS,
  ...CORRECTION_OPERATIONS,
  /** A problem as the contest's folder has it, which the organizer can read before the start. */
  "read-problem": {
    request: v.object({ problem: line }),
    reply: typed<{ type: "preview"; page: ProblemPage }>(),
    allow: ["organizer"],
  },
  /** Saves this contest with its roster as a new draft. */
  "copy-hosted": {
    request: v.object(copyFields),
    reply: typed<{ type: "copied"; folder: string }>(),
    allow: ["organizer"],
  },
} satisfies Contracts;
