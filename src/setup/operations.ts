/** The handlers of a draft. The home page offers them to its owner, who is the draft's organizer. */
import path from "node:path";
import { readContest } from "../../problems/packages/index.ts";
import { DRAFT_OPERATIONS } from "../api/operations/draft.ts";
import type { TypesOf } from "../api/operations/operation.ts";
import { implement, route, type Routes } from "../api/operations/router.ts";
import { distributionOf } from "../api/service/index.ts";
import { removeGhostsFile } from "../ghosts/index.ts";
import type { ContestSetup } from "./contest-setup.ts";
import { EDITOR_HANDLERS, type EditorTarget, UPLOAD_HANDLERS } from "./editor-operations.ts";
import { ghostsIn, ghostsOfFolder, saveGhosts } from "./ghosts.ts";
import { draftRosterOf, folderOf, previewDraftRoster, removeDraftRoster, saveDraftRoster } from "./roster.ts";
import { LIBRARY_PAGE_ROWS } from "../api/views/index.ts";
import { BANK_HANDLERS } from "./bank-operations.ts";
import { EVERYONE, searchLibrary } from "./library-search.ts";
import { shippedProblems } from "./shipped-problems.ts";

const ROUTES: Routes<{ setup: ContestSetup; folder: EditorTarget }> = implement(DRAFT_OPERATIONS, {
  ...UPLOAD_HANDLERS,
  ...EDITOR_HANDLERS,
  ...BANK_HANDLERS,
  drafts: async ({ setup }) => ({ type: "drafts", drafts: await setup.drafts() }),
  "delete-draft": ({ setup }, { folder }) => setup.deleteDraft(folder),
  library: async ({ setup }, { search, isRefining }) => {
    const shelf = await setup.library.read(isRefining);
    const among = shelf.problems.flatMap(({ id, directory }) => (path.dirname(directory) === setup.folder ? [] : id));
    const { rows, matching } = searchLibrary(shelf, { search, among, count: LIBRARY_PAGE_ROWS }, EVERYONE);
    return { type: "library", problems: rows, matching, shipped: await shippedProblems() };
  },
  "take-from-library": ({ setup }, { directory }) => setup.takeFromLibrary(directory),
  make: ({ setup }, request) => setup.make(request),
  "copy-contest": ({ setup }, { folder, ...options }) => setup.copy(folder, options),
  making: async ({ setup }, { fresh }) => ({ type: "making", making: await setup.view(fresh) }),
  "upload-end": async ({ setup }, { upload, replace, preview }) => ({
    type: "taken",
    ...(await setup.endUpload(upload, replace, preview)),
  }),
  "draft-roster": async ({ setup }) => ({ type: "draft-roster", ...(await draftRosterOf(await folderOf(setup))) }),
  "draft-roster-preview": async ({ setup }, upload) => ({
    type: "roster-preview",
    ...(await previewDraftRoster(upload, (await setup.view())?.folder)),
  }),
  "save-draft-roster": async ({ setup }, upload) => await saveDraftRoster(await folderOf(setup), upload),
  "draft-roster-remove": async ({ setup }) => await removeDraftRoster(await folderOf(setup)),
  "draft-ghosts": async ({ setup }) => ({ type: "draft-ghosts", ghosts: await ghostsOfFolder(await folderOf(setup)) }),
  "save-draft-ghosts": async ({ setup }, { upload }) => {
    const ghosts = await setup.uploads.consume(upload, async ({ files }) => await ghostsIn(files[0] ?? ""));
    await saveGhosts(await folderOf(setup), ghosts, []);
  },
  "match-draft-ghosts": async ({ setup }, { problem, label }) =>
    void (await saveGhosts(await folderOf(setup), undefined, [[problem, label]])),
  "remove-draft-ghosts": async ({ setup }) => await removeGhostsFile(await folderOf(setup)),
  "set-setting": ({ setup }, { key, value }) => setup.set(key, value),
  "change-problem": ({ setup }, { problem, change }) => setup.changeProblem(problem, change),
  // tidy-allow: a released name.
  mend: ({ setup }, { problem, rule, value, file, skipsStyle }) =>
    setup.fix(problem, rule, { value, file: file && { name: file.name, bytes: file.source } }, skipsStyle),
  preview: async ({ setup }, { problem }) => ({ type: "preview", page: await setup.preview(problem) }),
  "preview-library": async ({ setup }, { directory }) => ({
    type: "preview",
    page: await setup.previewFromLibrary(directory),
  }),
  "draft-distribution": async ({ setup }) => ({
    type: "distribution",
    problems: await distributionOf(await readContest(await folderOf(setup))),
  }),
  "add-language": ({ setup }, { language }) => setup.addLanguage(language),
  rehearse: ({ setup }, { participants }) => setup.rehearse(participants),
  "open-registration": ({ setup }, { port, announce, isNew }) => setup.openRegistration(port, announce, isNew),
});

export type SetupOperations = TypesOf<typeof DRAFT_OPERATIONS>;

export function isSetupOperation(name: string): name is keyof SetupOperations {
  return Object.hasOwn(DRAFT_OPERATIONS, name);
}

/** @throws an error with a `DIKAST_*` code */
export async function callSetupOperation(
  setup: ContestSetup,
  name: keyof SetupOperations,
  request: unknown,
): Promise<unknown> {
  return await route(ROUTES, name, request, { roles: ["owner", "organizer"], target: { setup, folder: setup } });
}
