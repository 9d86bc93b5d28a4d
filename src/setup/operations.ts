/** The operations of contest setup. Only a node without a contest offers them, and only to its owner. */
import * as v from "valibot";
import { operationOn, runOperation, type TypesOf } from "../api/operations/operation.ts";
import { base64, flag, nothing } from "../api/operations/schemas.ts";
import { LANGUAGES } from "../model/language-table.ts";
import type { ContestSetup } from "./contest-setup.ts";
import { EDITOR_OPERATIONS } from "./editor-operations.ts";
import { allow, copyFields, done, line, UPLOAD_OPERATIONS, whole } from "./upload-operations.ts";
import { rosterUpload } from "../api/operations/roster.ts";
import { draftRosterOf, folderOf, previewDraftRoster, removeDraftRoster, saveDraftRoster } from "./roster.ts";

const ITEMS_MAX = 1_000;
const TIME_MS_MAX = 600_000;

const operation = operationOn<ContestSetup>();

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
        v.check((ms) => ms > 0 && ms <= TIME_MS_MAX, `must be between 1 ms and ${TIME_MS_MAX / 1000} s`),
      ),
    ),
  }),
  v.object({ type: v.picklist(["points", "submissions"]), count: v.nullable(whole) }),
  v.object({ type: v.literal("leave-out") }),
  v.object({ type: v.literal("take-in") }),
]);

const SETUP_OPERATIONS = {
  ...UPLOAD_OPERATIONS,
  ...EDITOR_OPERATIONS,
  /** Lists the contests that were created in this data directory, newest first. */
  drafts: operation({
    request: nothing,
    allow,
    run: async (setup) => ({ type: "drafts", drafts: await setup.drafts() }),
  }),
  /** Lists the problems of all other contests and drafts. */
  library: operation({
    request: nothing,
    allow,
    run: async (setup) => ({
      type: "library",
      problems: (await setup.library()).map(({ directory, name, contest }) => ({ directory, name, contest })),
    }),
  }),
  "take-from-library": operation({
    request: v.object({ directory: line }),
    allow,
    run: (setup, { directory }) => done(setup.takeFromLibrary(directory)),
  }),
  /** Creates a contest of that name, or opens a local folder that is empty or holds a contest. */
  make: operation({
    request: v.union(
      [v.object({ name: line, isClass: flag }), v.object({ folder: line })],
      "must have a name or a folder",
    ),
    allow,
    run: (setup, request) => done(setup.make(request)),
  }),
  /** Copies the contest in a folder with its roster, and opens the copy. */
  "copy-contest": operation({
    request: v.object({ folder: line, ...copyFields }),
    allow,
    run: (setup, { folder, ...options }) => done(setup.copy(folder, options)),
  }),
  /** The contest that is being set up, or null. `fresh` reads the folder again, to find outside changes. */
  making: operation({
    request: v.object({ fresh: flag }),
    allow,
    run: async (setup, { fresh }) => ({ type: "making", making: await setup.view(fresh) }),
  }),
  "upload-end": operation({
    request: v.object({ upload: line, replace: flag, preview: v.optional(v.boolean(), false) }),
    allow,
    run: async (setup, { upload, replace, preview }) => ({
      type: "taken",
      ...(await setup.endUpload(upload, replace, preview)),
    }),
  }),
  /** Counts the teams in the folder's roster.csv, and says what was guessed or skipped in it. */
  "draft-roster": operation({
    request: nothing,
    allow,
    run: async (setup) => ({ type: "draft-roster", ...(await draftRosterOf(await folderOf(setup))) }),
  }),
  "draft-roster-preview": operation({
    request: rosterUpload,
    allow,
    run: async (_setup, upload) => ({ type: "roster-preview", ...(await previewDraftRoster(upload)) }),
  }),
  "save-draft-roster": operation({
    request: rosterUpload,
    allow,
    run: async (setup, upload) => await done(saveDraftRoster(await folderOf(setup), upload)),
  }),
  "draft-roster-remove": operation({
    request: nothing,
    allow,
    run: async (setup) => await done(removeDraftRoster(await folderOf(setup))),
  }),
  /** Null restores the default. */
  "set-setting": operation({
    request: v.object({ key: line, value: v.nullable(v.union([line, v.pipe(v.array(line), v.maxLength(ITEMS_MAX))])) }),
    allow,
    run: (setup, { key, value }) => done(setup.set(key, value)),
  }),
  "change-problem": operation({
    request: v.object({ problem: line, change: problemChange }),
    allow,
    run: (setup, { problem, change }) => done(setup.changeProblem(problem, change)),
  }),
  /**
   * Fixes every finding of a rule. A null `problem` means the contest itself. A null `rule` applies all automatic fixes
   * everywhere, except those of style if `skipsStyle` is set.
   */
  // tidy-allow: a released name.
  mend: operation({
    request: v.object({
      problem: v.nullable(line),
      rule: v.nullable(line),
      skipsStyle: flag,
      value: v.optional(line),
      file: v.optional(v.object({ name: line, source: base64 })),
    }),
    allow,
    run: (setup, { problem, rule, value, file, skipsStyle }) =>
      done(setup.fix(problem, rule, { value, file: file && { name: file.name, bytes: file.source } }, skipsStyle)),
  }),
  /** The problem as contestants will read it. */
  preview: operation({
    request: v.object({ problem: line }),
    allow,
    run: async (setup, { problem }) => ({ type: "preview", page: await setup.preview(problem) }),
  }),
  /** Starts building a language's pack. The contest's view shows the progress. */
  "add-language": operation({
    request: v.object({ language: v.picklist(LANGUAGES) }),
    allow,
    run: (setup, { language }) => done(setup.addLanguage(language)),
  }),
  /** Starts a network on this machine that submits the reference solutions. Null `participants` stops it. */
  rehearse: operation({
    request: v.object({ participants: v.nullable(whole) }),
    allow,
    run: (setup, { participants }) => done(setup.rehearse(participants)),
  }),
  /**
   * Makes this node the contest's sage. Port 0 picks a free port. `announce` is a public address such as
   * `contest.example.org:9000`, or empty. `isNew` starts another contest even if one was opened from this folder
   * before.
   */
  "open-registration": operation({
    request: v.object({ port: whole, announce: line, isNew: flag }),
    allow,
    run: (setup, { port, announce, isNew }) => done(setup.openRegistration(port, announce, isNew)),
  }),
};

export type SetupOperations = TypesOf<typeof SETUP_OPERATIONS>;

export function isSetupOperation(name: string): name is keyof SetupOperations {
  return Object.hasOwn(SETUP_OPERATIONS, name);
}

/** @throws an error with a `DIKAST_*` code */
export async function callSetupOperation(
  setup: ContestSetup,
  name: keyof SetupOperations,
  request: unknown,
): Promise<unknown> {
  return await runOperation<ContestSetup>(SETUP_OPERATIONS[name], ["owner"], setup, request);
}
