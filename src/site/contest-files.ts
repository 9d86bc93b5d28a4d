/** Writes one contest's statements, tests, solutions and submissions. */
import path from "node:path/posix";
import type { JudgeProfile } from "../../sandbox/index.ts";
import {
  byScoreAndTime,
  editorialFiles,
  editorialOf,
  filesOf,
  openedIn,
  pageOf,
  problemIn,
  referenceSolutionsOf,
  solutionOf,
  readProblemText,
} from "../api/archive/index.ts";
import type { ProblemPage } from "../api/views/index.ts";
import { toBase64 } from "../../protocol/model/base64.ts";
import type { OpenProblem } from "../node/practice/index.ts";
import type { ShownFile } from "../../problems/packages/shown/index.ts";
import type { DataFolder } from "./data-folder.ts";
import type {
  DataName,
  SiteAddresses,
  SiteContest,
  SiteProblem,
  SiteSolutions,
  SiteSource,
  SiteStatement,
  SiteSubmission,
} from "./format.ts";
import type { Publication } from "./plan.ts";
import { writeTests } from "./test-files.ts";

/** A browser shows these, but runs no script in them. Any other file gets an extension that it only saves. */
const SHOWN_EXTENSIONS = new Set([".gif", ".jpeg", ".jpg", ".pdf", ".png", ".webp"]);

/** Returns the name of the {@link SiteContest}. */
export async function writeContest(
  data: DataFolder,
  publication: Publication,
  build: { readonly version: string; readonly profile: JudgeProfile },
): Promise<DataName> {
  const { record, unpacked, judge, language } = publication;
  const problems: Record<string, SiteProblem> = {};
  const testsByDirectory = new Map<string, DataName>();
  for (const { id, hasTests } of record.problems) {
    const page = await pageOf(unpacked, id);
    const addresses = await writeShownFiles(data, page, (await readProblemText(unpacked, id)).files);
    const opened = openedIn(unpacked, id);
    const tests = await writeTests(data, opened, hasTests);
    testsByDirectory.set(opened.directory, tests);
    const statement = await data.addJson({ page, addresses } satisfies SiteStatement);
    problems[id] = { statement, tests, solutions: await data.addJson(await solutionsOf(data, publication, id)) };
  }
  const submissions: Record<string, DataName> = {};
  for (const { stored, ...submission } of publication.submissions) {
    // A verdict from before the tests were replaced is checked on the tests of its time.
    const tests =
      testsByDirectory.get(stored.directory) ??
      (await writeTests(data, (await problemIn(stored.directory)) as OpenProblem, true));
    testsByDirectory.set(stored.directory, tests);
    const files = await sourcesOf(stored);
    submissions[stored.submission.id] = await data.addJson({ ...submission, files, tests } satisfies SiteSubmission);
  }
  return await data.addJson({ ...build, record, judge, language, problems, submissions } satisfies SiteContest);
}

async function solutionsOf(
  data: DataFolder,
  { record, unpacked, submissions }: Publication,
  id: string,
): Promise<SiteSolutions> {
  const editorial = await editorialOf(unpacked, id);
  const stored = referenceSolutionsOf(unpacked, id);
  const names = new Map(record.teams.map((team) => [team.id, team.displayName]));
  const accepted = submissions
    .filter(({ problem }) => problem === id)
    .flatMap((each) => solutionOf(each.stored.submission, names.get(each.submitter) ?? "") ?? []);
  const references: Record<string, readonly SiteSource[]> = {};
  for (const each of stored) references[each.solution.id] = await sourcesOf(each);
  return {
    editorial,
    addresses: editorial === null ? {} : await writeShownFiles(data, editorial, await editorialFiles(unpacked, id)),
    solutions: [...stored.map(({ solution }) => solution), ...accepted.toSorted(byScoreAndTime)],
    references,
  };
}

async function sourcesOf(stored: Parameters<typeof filesOf>[0]): Promise<readonly SiteSource[]> {
  return (await filesOf(stored)).map(({ filename, source }) => ({ filename, source: toBase64(source) }));
}

/** Only the files that the page links to. A statement's source, with its comments, is not among them. */
async function writeShownFiles(
  data: DataFolder,
  page: ProblemPage,
  files: readonly ShownFile[],
): Promise<SiteAddresses> {
  const linked = new Set(
    [...page.attachments, ...page.statements].flatMap((each) => ("file" in each ? each.file : [])),
  );
  const html = page.statements.map((each) => (each.format === "html" ? each.html : "")).join("");
  const addresses: Record<string, string> = {};
  for (const { path: file, bytes } of files) {
    const address = `/files/${[page.id, ...file.split("/")].map(encodeURIComponent).join("/")}`;
    // Apostrophes are the only characters that HTML escapes and an address does not.
    if (!linked.has(file) && !html.includes(address.replace(/'.*/, ""))) continue;
    const extension = path.extname(file).toLowerCase();
    // Without a server's headers, an SVG file that is opened directly could run a script on the site's origin.
    if (extension === ".svg") addresses[address] = `data:image/svg+xml;base64,${toBase64(bytes)}`;
    else addresses[address] = `data/${await data.add(bytes, SHOWN_EXTENSIONS.has(extension) ? extension : ".dat")}`;
  }
  return addresses;
}
