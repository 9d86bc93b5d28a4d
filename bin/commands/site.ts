/** `dikast site`: publishes finished contests and problem packages as a static website. */
import { rmSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { type Command, Option } from "commander";
import { currentTime } from "../../system/clock/index.ts";
import { statOf } from "../../system/files/index.ts";
import { installedPacks } from "../../sandbox/packs/using/index.ts";
import { auditDirectory } from "../../src/archive/index.ts";
import { siteClient } from "../../src/host/page.ts";
import { version } from "../../src/host/version.ts";
import { formatBytes } from "../../protocol/model/format.ts";
import { EMBEDDED_LANGUAGES, LANGUAGE_NAMES, LANGUAGE_TABLE, LANGUAGES } from "../../protocol/model/language-table.ts";
import { everyoneIn, GRADES_FILE, readRegistry } from "../../src/classroom/store/index.ts";
import { isZipFile, unpackPackageZip } from "../../problems/packages/archive/index.ts";
import { type Contest, readContest } from "../../problems/packages/index.ts";
import {
  type ArchiveChoices,
  checkFolder,
  type ContestSummary,
  joinPackages,
  planSite,
  type ProblemSummary,
  type Publication,
  publishArchive,
  publishPackages,
  type SiteRemark,
  SOURCE_CHOICES,
  writeSite,
} from "../../src/site/index.ts";
import { contestsIn } from "../../src/node/config/index.ts";
import { withApiAt } from "../support/api.ts";
import { confirm } from "../support/confirm.ts";
import { keysIn } from "../support/key-file.ts";
import { rootDirectory } from "../support/options.ts";
import {
  CommandError,
  counted,
  EXIT_INTERRUPTED,
  EXIT_USAGE,
  print,
  printable,
  printJson,
  Progress,
  styled,
  usageError,
} from "../support/output.ts";
import { LATE_FACTS_TEXT } from "../../protocol/model/results-age.ts";
import { printMistakes } from "./contest/folder-check.ts";
import { passGate } from "./judging/gate.ts";
import { warnUnknown } from "../support/unknown.ts";
import { openItemsOf } from "../support/other-contests.ts";

interface SiteOptions {
  readonly out: string;
  readonly anonymous?: true;
  readonly sources?: ArchiveChoices["sources"];
  readonly problemsOnly?: true;
  readonly dataDir?: string;
  readonly keys?: string;
  readonly solutions?: true;
  readonly name?: string;
  readonly unfinished?: true;
  readonly dryRun?: true;
  readonly yes?: true;
  readonly json?: true;
}

/** A contest on every school day of a year. */
const INPUTS_MAX = 200;

export function registerSite(program: Command): void {
  program
    .command("site")
    .description("publish finished contests or problem packages as a static website that judges in the browser")
    .argument("<archive...>", "contest archives; or contest folders and problem packages, which become practice sets")
    .requiredOption("-o, --out <folder>", "the website's folder; an earlier site in it is replaced")
    .option("--anonymous", "replace the contestants' names with numbers, and leave out their keys")
    .addOption(
      new Option(
        "--sources <which>",
        "the contestants' submissions to publish (default: accepted, or none with --anonymous)",
      ).choices(SOURCE_CHOICES),
    )
    .addOption(
      new Option(
        "--problems-only",
        "publish an archive's problems and tests as a practice set, without any results",
      ).conflicts("sources"),
    )
    .option("--keys <file>", "with --problems-only: the key file (dikast contest keys), if the tests were not released")
    .option("--solutions", "practice sets: also publish the editorials and the accepted reference solutions")
    .option("--name <name>", 'the name of the practice set that single packages form (default: "Practice")')
    .option("--unfinished", "publish a contest that has not ended, with its tests")
    .option("--dry-run", "only list what would be published")
    .option("-y, --yes", "do not ask before writing")
    .option(
      "--data-dir <directory>",
      "the data directory whose classes have the names to look for (default: ~/.dikast)",
    )
    .option("--json", "print JSON Lines")
    .addHelpText(
      "after",
      `
The command lists what becomes public before it writes anything. Upload the folder to any web server, such as GitHub Pages.
Visitors read the statements and the scoreboard, and their browsers judge their solutions on the full tests.

Examples:
  dikast site spring.dikast-archive autumn.dikast-archive --out public
  dikast site lesson.dikast-archive --anonymous --out public
  dikast site problems/ --solutions --out public
`,
    )
    .action(site);
}

async function site(inputs: readonly string[], options: SiteOptions): Promise<void> {
  if (inputs.length > INPUTS_MAX) throw usageError(`a site can have at most ${INPUTS_MAX} archives and folders`);
  const { directory: work } = await auditDirectory();
  process.once("exit", () => rmSync(work, { recursive: true, force: true }));
  process.once("SIGINT", () => process.exit(EXIT_INTERRUPTED));
  const plan = await planSite(await read(inputs, work, options), installedPacks());
  await checkFolder(plan, options.out);
  for (const { summary } of plan.contests)
    if (options.json === true) printJson({ type: "site-contest", ...summary });
    else printSummary(summary);
  if (options.dryRun === true) return;
  const isAsked = options.yes !== true && options.json !== true;
  if (isAsked && (await confirm(`Write this to ${options.out}?`)) === false)
    throw new CommandError("DIKAST_CANCELLED", "nothing was written");
  const progress = new Progress();
  const written = await writeSite(plan, options.out, {
    client: await siteClient().files(),
    version: version(),
    onToolchain: (language) => progress.show(`preparing ${LANGUAGE_NAMES[language]} for browsers …`),
  }).finally(() => progress.clear());
  if (options.json === true) printJson({ type: "site", directory: path.resolve(options.out), ...written });
  else
    print(
      `${options.out}: ${counted(written.files, "file")}, ${formatBytes(written.bytes)}. Upload this folder to any web server.`,
    );
}

/** In the order of the arguments, with the set of single packages last. */
async function read(inputs: readonly string[], work: string, options: SiteOptions): Promise<readonly Publication[]> {
  const isAnonymous = options.anonymous === true;
  const sources = options.sources ?? (isAnonymous ? "none" : "accepted");
  const isProblemsOnly = options.problemsOnly === true;
  if (options.keys !== undefined && !isProblemsOnly) throw usageError("--keys needs --problems-only");
  const keys = await keysIn(options.keys);
  // The archive of a class has only pseudonyms.
  const people = isAnonymous || isProblemsOnly ? everyoneIn(readRegistry(rootDirectory(options))) : [];
  const names = people.flatMap(({ name, members }) => [name, ...members]);
  const choices = {
    names,
    isAnonymous,
    sources,
    isProblemsOnly,
    keys,
    allowsRunning: options.unfinished === true,
    countOpenItems: async (contest: string) => await countOpenItems(rootDirectory(options), contest),
    now: currentTime(),
  };
  const packs: readonly string[] = installedPacks().map(({ language }) => language);
  const languages = LANGUAGES.filter((language) => EMBEDDED_LANGUAGES.includes(language) || packs.includes(language));
  const practiceSet = async (contest: Contest, directory: string): Promise<Publication> =>
    await publishPackages(await withTimeLimits(contest), directory, {
      hasSolutions: options.solutions === true,
      languages,
    });
  const publications: Publication[] = [];
  const packages: Contest[] = [];
  for (const [index, input] of inputs.entries()) {
    const directory = path.join(work, String(index));
    const found = await statOf(input);
    if (found === undefined) throw new CommandError("DIKAST_NO_FILE", `${input} does not exist`, EXIT_USAGE);
    if (found.isFile() && !(await isZipFile(input))) {
      publications.push(await publishArchive(input, directory, choices));
      continue;
    }
    const contest = await readContest(
      found.isFile() ? await unpackPackageZip(input, path.join(directory, "zip")) : input,
    );
    if (contest.problems[0]?.package.directory === contest.directory) packages.push(contest);
    else publications.push(await practiceSet(contest, directory));
  }
  const [first, ...others] = packages;
  if (first !== undefined)
    publications.push(
      await practiceSet(joinPackages([first, ...others], options.name ?? "Practice"), path.join(work, "packages")),
    );
  else if (options.name !== undefined)
    throw usageError("--name needs single problem packages; a contest has its own name");
  if (options.solutions === true && publications.every(({ kind }) => kind === "archive"))
    throw usageError(
      "--solutions is for practice sets; add solutions to an archive with `dikast export --archive FILE --solutions FOLDER`",
    );
  return publications;
}

/** Zero unless the contest was hosted from this data directory. A closed contest has saved its list with its grades. */
async function countOpenItems(root: string, id: string): Promise<number> {
  const known = contestsIn(root).find(({ contest }) => contest === id);
  if (known === undefined) return 0;
  // A contestant's node refuses.
  const items = known.isRunning
    ? await withApiAt(known.directory, openItemsOf).catch(warnUnknown("what is still open"))
    : undefined;
  return (items ?? GRADES_FILE.read(known.directory)?.grades.warnings ?? []).length;
}

function printSummary(summary: ContestSummary): void {
  const { name, folder, kind, problems, teams, isAnonymous, announcements, sources, languages, remarks } = summary;
  print(`${styled("bold", printable(name))} (${folder}/) will publish:`);
  for (const problem of problems) print(`  ${printable(`${problem.label}. ${problem.name}`)}: ${contentsOf(problem)}`);
  if (kind === "archive") {
    print(
      `  the scoreboard of ${counted(teams, "team")}, ${isAnonymous ? "with numbers in place of names" : "with their names, members and organizations"}`,
    );
    print(`  ${counted(announcements, "announcement or public answer", "announcements and public answers")}`);
    print(
      sources === 0
        ? "  no contestant's source code"
        : `  the source code of ${counted(sources, "submission")}${isAnonymous ? "" : ", signed with the contestants' public keys"}`,
    );
  }
  print(`  compilers for ${languages.map((language) => LANGUAGE_NAMES[language]).join(", ")}`);
  if (isAnonymous && sources > 0)
    print(styled("yellow", "  note: source code can still reveal its author, for example through a nickname"));
  for (const remark of remarks) print(styled("yellow", `  note: ${remarkText(remark)}`));
  print();
}

function contentsOf({ hasStatement, tests, testBytes, hasEditorial, referenceSolutions }: ProblemSummary): string {
  if (!hasStatement) return "only its name, because the archive does not have it";
  return [
    "statement",
    tests === null
      ? "samples (the other tests are not published)"
      : `${counted(tests, "test")} (${formatBytes(testBytes)})`,
    ...(hasEditorial ? ["editorial"] : []),
    ...(referenceSolutions > 0 ? [counted(referenceSolutions, "reference solution")] : []),
  ].join(", ");
}

function remarkText(remark: SiteRemark): string {
  switch (remark.type) {
    case "not-finalized":
      return "the results were not finalized";
    case "late-facts":
      return LATE_FACTS_TEXT;
    case "open-items":
      return `${counted(remark.count, "open item")} could still change these results; see \`dikast decide\``;
    case "frozen":
      return `the scoreboard is still frozen or hidden, so the results of ${counted(remark.count, "submission")} are left out`;
    case "named-sources":
      return `${counted(remark.count, "source is", "sources are")} left out for containing a contestant's name`;
    case "no-tests":
      return `visitors cannot submit to ${remark.problems.join(", ")} without the tests; --problems-only publishes the tests without the results`;
    case "suspected-names": {
      const place = remark.problem === null ? remark.part : `${remark.part} of ${remark.problem}`;
      return printable(`these words in the ${place} may be contestants' names: ${remark.words.join(", ")}`);
    }
    case "no-compiler": {
      const advice =
        LANGUAGE_TABLE[remark.language].sandbox === "pack" ? `; run \`dikast languages add ${remark.language}\`` : "";
      return `${LANGUAGE_NAMES[remark.language]} cannot be judged on the site${advice}`;
    }
  }
}

/** The limits that the gate has found for these problems, or else those that they state or that are measured. */
async function withTimeLimits(contest: Contest): Promise<Contest> {
  const packages = contest.problems.map((problem) => problem.package);
  const gated = await passGate({ findings: [], contest, packages }, { sandbox: "wasm", onlyRecalls: true });
  printMistakes(gated.findings, contest.directory);
  return gated.contest ?? contest;
}
