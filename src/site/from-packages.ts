/** Turns problem packages into a practice set: a contest without teams, whose problems are all open. */
import { randomBytes } from "node:crypto";
import path from "node:path";
import { problemIn, recordOfProblems, type UnpackedProblems } from "../api/archive/index.ts";
import { storePackageMaterials } from "../archive/index.ts";
import {
  type Hash,
  hashOf,
  type Instant,
  type Language,
  type Manifest,
  type ProblemEntry,
} from "../../protocol/model/index.ts";
import { BundleFiles } from "../node/bundles/index.ts";
import { manifestSettings } from "../node/organizer/index.ts";
import { openSealed, packContestProblem } from "../node/packing/index.ts";
import type { OpenProblem } from "../node/practice/index.ts";
import { type Contest, CONTEST_PROBLEMS_MAX, labelAt } from "../../problems/packages/index.ts";
import { SiteError } from "./errors.ts";
import { type Publication, usualLanguage } from "./plan.ts";

export interface PackageChoices {
  /** Publishes the editorials and the accepted reference solutions. */
  readonly hasSolutions: boolean;
  /** The languages of a contest that names none. */
  readonly languages: readonly Language[];
}

/** Joins single packages, each of which was read as a contest of its own. @throws SiteError */
export function joinPackages(packages: readonly [Contest, ...Contest[]], name: string): Contest {
  const problems = packages
    .flatMap((each) => each.problems)
    .map((problem, index) => ({ ...problem, label: labelAt(index) }));
  if (problems.length > CONTEST_PROBLEMS_MAX)
    throw new SiteError(
      "DIKAST_SITE_INPUT",
      `a practice set can have at most ${CONTEST_PROBLEMS_MAX} problems; put them into several folders`,
    );
  const twin = problems.find(({ id }, index) => problems.findIndex((other) => other.id === id) < index);
  if (twin !== undefined) throw new SiteError("DIKAST_SITE_INPUT", `two packages have the short name "${twin.id}"`);
  // One scoring problem gives the whole set its rules.
  const model = packages.find(({ settings }) => settings.rules === "score") ?? packages[0];
  return { ...model, id: "practice", name, problems };
}

/**
 * Packs and unpacks each problem as a contest would, so that the site gets the same files and judges in the same way.
 * `directory` is needed until the site is written.
 */
export async function publishPackages(
  contest: Contest,
  directory: string,
  choices: PackageChoices,
): Promise<Publication> {
  const bundles = new BundleFiles(path.join(directory, "bundles"));
  const entries: ProblemEntry[] = [];
  const problems = new Map<string, OpenProblem>();
  for (const problem of contest.problems) {
    const key = new Uint8Array(randomBytes(32));
    const entry = await packContestProblem({ ...problem, finalTests: [], interactiveSamples: true }, key, bundles);
    const target = path.join(directory, `problem-${entries.length}`);
    await openSealed(bundles.chunks(entry.sealedBundle as Hash), key, target);
    problems.set(problem.id, (await problemIn(target)) as OpenProblem);
    entries.push({ ...entry, openBundle: null, sealedBundle: null, submissionsMax: null });
  }
  // The browser keeps the visitor's progress under this id, so it must survive changes to the problems.
  const id = hashOf(new TextEncoder().encode(`practice set\0${contest.id}\0${contest.name}`));
  const settings = manifestSettings(contest, contest.languages ?? choices.languages, 0);
  const manifest: Manifest = { ...settings, startsAt: null, problems: entries, judgeProfile: id };
  const materials = choices.hasSolutions ? await storePackageMaterials(contest, directory) : [];
  const models = contest.problems
    .flatMap((each) => each.package.submissions)
    .filter((each) => each.path.startsWith("accepted/"));
  const language = usualLanguage(models.map((each) => each.language));
  return { ...practiceSetOf({ manifest, problems, statements: new Map(), materials }, id), language };
}

/** A contest without teams or results. The browser keeps the visitor's progress under `id`. */
export function practiceSetOf(unpacked: UnpackedProblems, id: Hash): Publication {
  const { manifest } = unpacked;
  const record = {
    ...recordOfProblems(unpacked),
    contest: id,
    rules: { ...manifest.rules, startsAt: 0 as Instant, durationMs: manifest.durationMs, problems: manifest.problems },
    teams: [],
    submissions: [],
    hiddenFrom: null,
    notices: [],
    questions: [],
    finalized: null,
    unfinished: { isRunning: false, unjudged: 0, deadLetters: 0, unanswered: 0, rejudgings: 0, disputes: 0 },
    received: 0,
    judged: 0,
    blocks: 0,
    head: id,
  };
  return {
    kind: "problems",
    record,
    unpacked,
    judge: null,
    packs: [],
    submissions: [],
    isAnonymous: false,
    remarks: [],
  };
}
