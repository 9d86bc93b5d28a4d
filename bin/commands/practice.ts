/** `dikast practice`: lists, shows and judges a club's old and listed problems. It needs no running node. */
import path from "node:path";
import process from "node:process";
import type { Command } from "commander";
import { currentTime, delay } from "../../system/clock/index.ts";
import { expectError } from "../../system/errors/index.ts";
import type { Sandbox } from "../../sandbox/index.ts";
import { type Instant, LANGUAGES, nameKey } from "../../protocol/model/index.ts";
import { SOURCE_BYTES_MAX } from "../../protocol/model/limits.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import type { PracticeState, ProblemPage } from "../../src/api/views/index.ts";
import { Membership, membershipsIn, outcomeOf, pageOf, roundProblem } from "../../src/classroom/practice/index.ts";
import { keyOf } from "../../src/host/key.ts";
import { contestsIn, isFinished, type KnownContest, loadSettings, shortNameOf } from "../../src/node/config/index.ts";
import { fastSigner } from "../../src/node/identity/index.ts";
import { openSandbox } from "../../src/node/runtime/index.ts";
import { withReading } from "../support/api.ts";
import { rootDirectory, settingsSources, type SharedOptions, withDirectoryOptions } from "../support/options.ts";
import {
  columns,
  CommandError,
  EXIT_NOT_ACCEPTED,
  EXIT_USAGE,
  oneLine,
  print,
  printable,
  printJson,
  printNote,
  table,
  verdictText,
} from "../support/output.ts";
import { problemText } from "../support/print-statement.ts";
import { readProgramFiles } from "../support/program-files.ts";
import { SEEN_IN_CLUB } from "../support/submissions.ts";
import { submit } from "./submit.ts";

/** Each round that no club has described yet must be opened, which takes a moment. */
const OPENED_ROUNDS_MAX = 5;
const POLL_MS = 50;
const POLLS_MAX = 200;
const LACKS_TESTS = "no verdict yet: this machine has not received the problem's hidden tests";
const KEPT = "your program is saved, and your organizer's machine judges it when dikast is next connected to it";

interface PracticeOptions extends SharedOptions {
  readonly language?: string;
}

interface Entry {
  readonly id: string;
  readonly name: string;
  /** Its short names in the rounds. */
  readonly aliases: readonly string[];
  readonly places: readonly string[];
  readonly state: PracticeState | null;
  readonly membership?: Membership;
  /** A round on this machine that has it. It judges the problem unless that has been downloaded. */
  readonly round?: { readonly contest: string; readonly problem: string } | undefined;
}

export function registerPractice(program: Command): void {
  withDirectoryOptions(program.command("practice"))
    .description("list the problems of earlier rounds and of your club's practice lists, show one, or solve it")
    .argument("[problem]", "its name in the list")
    .argument("[file...]", "the source files, the main one first")
    .option("-l, --language <language>", `override the language given by the file extension: ${LANGUAGES.join(", ")}`)
    .addHelpText(
      "after",
      `
This machine judges your program at once, without a network, and exits with 0 if it is accepted and 3 if not.
In a club, your organizer sees your practice: it is sent when dikast is next connected to one of her machines.
Until she has given out a problem's tests, your program waits for her machine's verdict.

Examples:
  dikast practice
  dikast practice lanterns
  dikast practice lanterns main.cpp
`,
    )
    .action(practice);
}

async function practice(
  wanted: string | undefined,
  files: readonly string[],
  options: PracticeOptions,
  command: Command,
): Promise<void> {
  const root = rootDirectory(options);
  const memberships = membershipsIn(root).map((club) => new Membership(root, club));
  const offered = (await Promise.all(memberships.map(async (each) => await entriesOfClub(root, each)))).flat();
  const isOffered = wanted !== undefined && named(offered, wanted).length > 0;
  const entries = isOffered ? offered : [...(await entriesOfRounds(root, memberships, options)), ...offered];
  if (wanted === undefined) return printList(entries, options);

  const [entry, ...others] = named(entries, wanted);
  if (entry === undefined || others.length > 0) {
    const what = entry === undefined ? `there is no problem "${wanted}"` : `several problems are called "${wanted}"`;
    throw new CommandError("DIKAST_UNKNOWN_PROBLEM", `${what}; \`dikast practice\` lists their names`, EXIT_USAGE);
  }
  const { id, name, round, membership } = entry;
  if (round !== undefined && membership?.shelf.about(id) === undefined) {
    if (files.length > 0)
      return await submit(files, { ...options, ...round, watch: true, isPractice: true }, command).catch(
        async (error: unknown) => {
          expectError(error, "DIKAST_NOT_RUNNING");
          const club = membership ?? memberships.find((each) => each.hasRound(round.contest));
          const problem = membership === undefined ? roundProblem(round.contest, round.problem) : id;
          if (club !== undefined) await keepForOrganizer(root, club, problem, files, options);
          const next = club === undefined ? (error as Error).message : KEPT;
          throw new CommandError("DIKAST_PROBLEM_SEALED", `${LACKS_TESTS}; ${next}`);
        },
      );
    const page = await withReading({ ...options, ...round }, async (api) => await pageInRound(api, round.problem));
    return options.json === true
      ? printJson({ type: "problem", page })
      : print(problemText(page, { columns: columns() }));
  }
  if (membership === undefined) return;
  const shelved = membership.open(id);
  if (files.length > 0) return await judge(root, membership, id, files, options);
  const page = { ...(await pageOf({ id, name }, shelved, LANGUAGES)), label: wanted };
  if (options.json === true) return printJson({ type: "problem", page });
  print(problemText(page, { columns: columns(), pathOf: (file) => path.join(shelved.directory, file) }));
}

/** A round that was closed needs a moment to unpack its problems. */
async function pageInRound(api: ApiClient, problem: string): Promise<ProblemPage> {
  const isOpen = async (): Promise<boolean> =>
    (await api.call("problems", {})).problems.some(({ id, state }) => id === problem && state === "open");
  for (let polls = 0; polls < POLLS_MAX && !(await isOpen()); polls += 1) await delay(POLL_MS);
  return (await api.call("problem-page", { problem })).page;
}

async function entriesOfClub(root: string, membership: Membership): Promise<readonly Entry[]> {
  const here = new Set<string>(contestsIn(root).map(({ contest }) => contest));
  return (await membership.problems()).map(({ id, name, places, state, uses }) => {
    const rounds = uses.map((use) => use.split("/")).map(([contest = "", problem = ""]) => ({ contest, problem }));
    const round = rounds.find(({ contest }) => here.has(contest));
    return { id, name, places, state, membership, round, aliases: rounds.map(({ problem }) => problem) };
  });
}

/** A round may have ended since the last contact with its organizer, or may not belong to a club yet. */
async function entriesOfRounds(
  root: string,
  memberships: readonly Membership[],
  options: SharedOptions,
): Promise<readonly Entry[]> {
  const uses = memberships.flatMap(({ offered }) => offered.problems.flatMap((problem) => problem.uses));
  const isLeft = ({ contest, directory, role }: KnownContest): boolean =>
    role !== "sage" && isFinished(directory) && !uses.some((use) => use.startsWith(contest));
  const entries: Entry[] = [];
  for (const { contest, name: title } of contestsIn(root).filter(isLeft).slice(0, OPENED_ROUNDS_MAX))
    await withReading({ ...options, contest }, async (api) => {
      const { submissions } = await api.call("submissions", { of: (await api.call("node", {})).node });
      for (const { id, label, name } of (await api.call("problems", {})).problems) {
        const own = submissions.filter(({ problem }) => problem === id);
        const accepted = own.filter(({ verdict }) => verdict === "AC");
        const solved = accepted.some((each) => !each.practice) ? "solved" : "upsolved";
        entries.push({
          id: `${(contest as string).slice(0, 8)}-${label.toLowerCase()}`,
          name,
          aliases: [id],
          places: [`${title} · ${label}`],
          state: accepted.length > 0 ? solved : own.length > 0 ? "tried" : null,
          round: { contest, problem: id },
        });
      }
    });
  return entries;
}

function named(entries: readonly Entry[], text: string): readonly Entry[] {
  const ways: readonly ((entry: Entry) => boolean)[] = [
    ({ id }) => id === text.toLowerCase(),
    ({ name }) => shortNameOf(name) === text.toLowerCase() || nameKey(name) === nameKey(text),
    ({ aliases }) => aliases.includes(text),
  ];
  return ways.map((isMeant) => entries.filter(isMeant)).find(({ length }) => length > 0) ?? [];
}

function printList(entries: readonly Entry[], { json }: SharedOptions): void {
  const byShortName = Map.groupBy(entries, ({ name }) => shortNameOf(name));
  const rows = entries.map(({ id, name, places, state }) => {
    const short = shortNameOf(name);
    return { problem: short !== "" && byShortName.get(short)?.length === 1 ? short : id, name, places, state };
  });
  if (json === true) return printJson({ type: "practice-problems", problems: rows });
  if (rows.length === 0)
    return print(
      "nothing to practise yet; a round's problems appear when it is over, and a club's when you join its round",
    );
  const cells = rows.map(({ problem, name, places, state }) =>
    [problem, name, places.join(", "), state ?? ""].map(oneLine),
  );
  print(table([["problem", "title", "from", ""], ...cells]));
  printNote(
    `to read one, run: dikast practice PROBLEM\nto solve it, run: dikast practice PROBLEM FILE\n${SEEN_IN_CLUB}\n`,
  );
}

async function keepForOrganizer(
  root: string,
  membership: Membership,
  problem: string,
  paths: readonly string[],
  options: PracticeOptions,
): Promise<void> {
  const { language, files } = await readProgramFiles(paths, options.language, SOURCE_BYTES_MAX);
  // Without the tests, the queue fails before it needs a sandbox, and leaves the submission without a result.
  const queue = membership.createQueue(fastSigner(await keyOf(root)).id, async () => await sandboxIn(root));
  try {
    await queue.submit(problem, language, files, currentTime() as Instant);
  } finally {
    await queue.stop();
  }
}

async function sandboxIn(root: string): Promise<Sandbox> {
  return await openSandbox(await loadSettings(settingsSources({ dataDirectory: root })), undefined, true);
}

async function judge(
  root: string,
  membership: Membership,
  id: string,
  paths: readonly string[],
  options: PracticeOptions,
): Promise<void> {
  const { problem, fullScoreMicros } = membership.open(id);
  const bytesMax = Math.min(SOURCE_BYTES_MAX, problem.limits.codeKiB * 1024);
  const { language, files } = await readProgramFiles(paths, options.language, bytesMax);
  if (problem.outputOnly !== undefined || problem.languages?.includes(language) === false)
    throw new CommandError("DIKAST_NO_LANGUAGE", `this problem cannot be practised in ${language}`, EXIT_USAGE);
  const sandbox = await sandboxIn(root);
  const queue = membership.createQueue(
    fastSigner(await keyOf(root)).id,
    async (): Promise<Sandbox> => await Promise.resolve(sandbox),
  );
  try {
    const judged = new Promise<void>((resolve) =>
      queue.subscribe(({ verdict }) => void (verdict !== null && resolve())),
    );
    const submission = await queue.submit(id, language, files, currentTime() as Instant);
    await judged;
    const result = queue.all()[0]?.result;
    if (result == null) return;
    const outcome = outcomeOf(result, fullScoreMicros);
    if (result.verdict !== "AC") process.exitCode = EXIT_NOT_ACCEPTED;
    if (options.json === true) return printJson({ type: "practice-verdict", submission, ...outcome });
    const partly = result.verdict === "AC" && !outcome.isSolved ? " (partially correct)" : "";
    print(`${verdictText(result.verdict)}${partly}  judged on this machine`);
    const failed = result.tests.find(({ verdict }) => verdict !== "AC");
    if (failed !== undefined) print(`first failed test: ${printable(failed.id)} (${failed.verdict})`);
    if (result.verdict === "CE" || result.verdict === "JE") print(`\n${printable(result.compileLog).trimEnd()}`);
    printNote(`${SEEN_IN_CLUB}\n`);
  } finally {
    await queue.stop();
    await sandbox.close();
  }
}
