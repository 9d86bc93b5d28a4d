/** Runs an archive's service in the browser, on the site's files. */
import type { Sandbox } from "../../sandbox/index.ts";
import { type PublishedContest, TrainingService, TrainingSession } from "../../src/api/archive/training/index.ts";
import type {
  SiteAddresses,
  SiteContest,
  SiteProblem,
  SiteSolutions,
  SiteStatement,
  SiteSubmission,
  SiteTests,
} from "../../src/site/index.ts";
import { fileAddresses, publishedIds } from "./addresses.ts";
import { loadJson, readTestFile } from "./data.ts";
import { sourcesOf } from "./evidence.ts";
import { siteFacts } from "./parts.ts";
import { lazySandbox } from "./sandbox.ts";
import { BrowserStore } from "./store.ts";

export interface OpenedContest {
  readonly site: SiteContest;
  readonly service: TrainingService;
  readonly store: BrowserStore;
  readonly sandbox: Sandbox;
}

let opening: Promise<OpenedContest> | undefined;

export async function siteContest(): Promise<OpenedContest> {
  return await (opening ??= open());
}

async function open(): Promise<OpenedContest> {
  const site = await loadJson<SiteContest>(document.documentElement.dataset["file"] ?? "");
  for (const id of Object.keys(site.submissions)) publishedIds.add(id);
  siteFacts.language = site.language;
  const untested = site.record.manifest.problems.filter(
    ({ id }) => !site.record.problems.some((each) => each.id === id && each.hasTests),
  );
  siteFacts.untested = untested.map(({ label }) => label);
  const store = new BrowserStore(site.record.contest);
  const sandbox = lazySandbox(site.profile);
  const training = new TrainingSession(publishedOf(site), store, async () => sandbox, Date.now);
  await training.load();
  // A website cannot reach the editors on the visitor's machine, and does not offer it.
  const service = new TrainingService({
    training,
    dataDirectory: "",
    version: site.version,
    pid: 0,
    sendToEditors: async () => 0,
  });
  store.onOtherTab((name) => void service.refresh(name));
  return { site, service, store, sandbox };
}

function publishedOf(site: SiteContest): PublishedContest {
  const entryOf = (problem: string): SiteProblem => site.problems[problem] as SiteProblem;
  const solutionsOf = async (problem: string): Promise<SiteSolutions> =>
    withAddresses(await loadJson<SiteSolutions>(entryOf(problem).solutions));
  return {
    record: site.record,
    open: async (id) => {
      const directory = entryOf(id).tests;
      const { problem } = await loadJson<SiteTests>(directory);
      return { problem, directory, read: async (file) => await readTestFile(directory, file) };
    },
    page: async (problem) => withAddresses(await loadJson<SiteStatement>(entryOf(problem).statement)).page,
    editorial: async (problem) => (await solutionsOf(problem)).editorial,
    solutions: async (problem) => (await solutionsOf(problem)).solutions,
    files: async (problem, id) => {
      const submission = site.submissions[id];
      const files =
        submission === undefined
          ? (await solutionsOf(problem)).references[id]
          : (await loadJson<SiteSubmission>(submission)).files;
      return files && sourcesOf(files);
    },
  };
}

function withAddresses<T extends { readonly addresses: SiteAddresses }>(loaded: T): T {
  for (const [path, address] of Object.entries(loaded.addresses)) fileAddresses.set(path, address);
  return loaded;
}
