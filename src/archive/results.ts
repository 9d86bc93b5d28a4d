/**
 * Grades and combined standings as spreadsheets, from a running contest or from archives. An archive may be handed out.
 * Names, marks and the class list are private, so they are added from `home`, the data directory, if the contest was
 * hosted there. A platform is a learning system such as Moodle.
 *
 * `micros` are millionths of a point. The `registry` has the data directory's classes and people.
 */
import { addExternalIds } from "../../protocol/contest/export/index.ts";
import { roundedPoints } from "../../protocol/contest/index.ts";
import { createReadStream } from "node:fs";
import path from "node:path";
import { isFile } from "../../system/files/index.ts";
import {
  bookSheet,
  type CombinedContest,
  combinedSheet,
  contestantsIn,
  type ContestGrades,
  contestGradesOf,
  type ContestResults,
  gradeSheet,
  bookOfContest,
  type GradeBook,
  type GradeDoubt,
  lateWorkWarnings,
  type Platform,
  PLATFORMS,
  platformSheet,
  mergedBy,
  pointsFrom,
} from "../classroom/rules/grades/index.ts";
import { leftOpenIn } from "../../protocol/ledger/administration/left-open.ts";
import { combinedAge } from "../../protocol/model/results-age.ts";
import { contestsIn } from "../node/config/index.ts";
import { fastVerifier } from "../node/identity/index.ts";
import { type AuditedArchive, auditArchive, auditDirectory, type AuditOptions } from "./audit.ts";
import { loggedDoubts, loggedWarnings } from "./logged-warnings.ts";
import { type Spreadsheet, spreadsheetOf } from "./spreadsheet.ts";
import { loginKeysOf, type RosterRow } from "../classroom/rules/roster/index.ts";
import { resultsIn } from "../classroom/rules/results/index.ts";
import {
  bookOf,
  GRADES_FILE,
  isPseudonym,
  personBehind,
  readRegistry,
  type SavedGrades,
} from "../classroom/store/index.ts";
import { asGeneratedPassword } from "../../protocol/model/login.ts";
import { withTitles } from "../../protocol/model/hidden-titles.ts";

/** A contest on every school day of a year. */
const ARCHIVES_MAX = 200;

export class ResultsError extends Error {
  override readonly name = "ResultsError";
  readonly code = "DIKAST_RESULTS";
}

export async function gradeSpreadsheet(
  results: ContestResults,
  warnings: readonly string[],
  platform: Platform | undefined,
): Promise<Spreadsheet> {
  const sheet =
    platform === undefined
      ? await spreadsheetOf(`${results.name} grades`, gradeSheet(await withAddedTeams(results)), warnings)
      : await platformSpreadsheet(results.name, bookOfContest(results), platform, warnings);
  return { ...sheet, age: results.age };
}

/** Gives the teams that were added by hand a row in the list's columns. A learning platform would not know them. */
async function withAddedTeams(results: ContestResults): Promise<ContestResults> {
  const classList = new Map(results.classList);
  const added = [...(results.usernames ?? [])].filter(([name]) => (classList.get(name)?.rows.length ?? 0) === 0);
  const headings = [...classList.values()].find(({ rows }) => rows.length > 0)?.headings;
  if (headings === undefined || added.length === 0) return results;

  const columns = (await import("../classroom/lists/index.ts")).columnsOfHeadings(headings);
  const nameAt = columns.indexOf(columns.includes("team") ? "team" : "person");
  // The sheet then adds a column for the name.
  if (nameAt < 0) return results;
  for (const [name, username] of added) {
    const row = columns.map((column) => (column === "username" ? username : "")).with(nameAt, name);
    classList.set(name, { position: classList.get(name)?.position ?? Number.MAX_SAFE_INTEGER, headings, rows: [row] });
  }
  return { ...results, classList };
}

/** `home` is the data directory. @throws ResultsError */
export async function gradesInArchive(file: string, home: string, platform?: Platform): Promise<Spreadsheet> {
  const audited = await audit(file, home);
  const rows = await rosterOf(audited, home);
  const classList = new Map(
    rows.map(({ name, listed }, position) => [name, { headings: [], rows: [], ...listed, position }]),
  );
  const usernames = new Map(rows.flatMap(({ name, username }) => (username === "" ? [] : [[name, username] as const])));

  // The class list has no keys, so its external IDs are matched to the scoreboard by name.
  const archived = resultsOf(audited, home);
  const idsByName = new Map(rows.map(({ name, externalId }) => [name, externalId]));
  const ids = new Map(archived.board.rows.map(({ team, displayName }) => [team, idsByName.get(displayName)]));
  const results = { ...archived, board: addExternalIds(archived.board, (team) => ids.get(team)), classList, usernames };

  const hadList = [...audited.ledger.administration.teams.values()].some(({ enrolled }) => enrolled === true);
  const warnings = [
    ...archiveWarnings(audited, results, home),
    ...(hadList && classList.size === 0 ? [NO_CLASS_LIST] : []),
  ];
  return await gradeSpreadsheet(results, warnings, platform);
}

/** @throws ResultsError */
export async function platformSpreadsheet(
  name: string,
  book: GradeBook,
  platform: Platform,
  warnings: readonly string[],
): Promise<Spreadsheet> {
  const title = PLATFORMS[platform];
  const exported = platformSheet(book, platform);
  if (exported === undefined)
    throw new ResultsError(
      `no one has an ID or an email address that ${title} could know; import the list from ${title} first`,
    );
  const spreadsheet = await spreadsheetOf(`${name} for ${title}`, exported.sheet, [...warnings, ...exported.warnings]);
  return { ...spreadsheet, isForPlatform: true };
}

const NO_CLASS_LIST =
  "the rows are in alphabetical order, because only the machine that hosted the contest, or its backup, has the class list";

/** Archives are handed out to contestants, so a list's private columns stay in the host's data directory. */
async function rosterOf({ contest }: AuditedArchive, home: string): Promise<readonly RosterRow[]> {
  const directory = hostedDirectory(contest, home);
  const { readFolderRoster } = await import("../node/roster/index.ts");
  return directory === undefined ? [] : ((await readFolderRoster(directory))?.rows ?? []);
}

function hostedDirectory(id: string, home: string): string | undefined {
  return contestsIn(home).find(({ contest, role }) => contest === id && role === "sage")?.directory;
}

/** With `best`, only so many contests count for each contestant. @throws ResultsError */
export async function combineArchives(files: readonly string[], home: string, best?: number): Promise<Spreadsheet> {
  if (files.length > ARCHIVES_MAX) throw new ResultsError(`at most ${ARCHIVES_MAX} archives can be combined`);
  const contests = new Map<string, CombinedContest & { file: string; startsAt: number; grades: ContestGrades }>();
  const warnings: string[] = [];
  for (const file of files) {
    const audited = await audit(file, home);
    const duplicate = contests.get(audited.contest)?.file;
    if (duplicate !== undefined)
      throw new ResultsError(
        `"${path.basename(duplicate)}" and "${path.basename(file)}" are archives of the same contest`,
      );
    const results = resultsOf(audited, home);
    const { name } = results;
    const grades = contestGradesOf(audited.contest, results);
    contests.set(audited.contest, {
      ...standingsOf(results, grades, await rosterOf(audited, home)),
      file,
      grades,
      startsAt: audited.log.startsAt,
    });
    warnings.push(...archiveWarnings(audited, results, home).map((warning) => `${name}: ${warning}`));
  }

  const ordered = [...contests.values()].toSorted((a, b) => a.startsAt - b.startsAt);
  const age = combinedAge(ordered.flatMap(({ grades }) => grades.age ?? []));
  const registry = readRegistry(home);
  const classes = ordered.flatMap(
    ({ grades }) => registry.classes.get(registry.contests.get(grades.contest) ?? "") ?? [],
  );

  // If all contests belong to classes, the registry knows who is who. Otherwise people are matched by clues.
  if (classes.length > 0 && classes.length === ordered.length) {
    const book = bookOf(
      registry,
      [...new Set(classes)],
      ordered.map(({ grades }) => grades),
      best ?? null,
    );
    return { ...(await spreadsheetOf("combined standings", bookSheet(book), warnings)), age };
  }
  warnings.push(...contestantsIn(ordered).guesses);
  return { ...(await spreadsheetOf("combined standings", combinedSheet(ordered, best), warnings)), age };
}

/** The scoreboard with the teacher's marks, and what identifies its contestants. */
function standingsOf(
  { name, board }: ContestResults,
  { teams }: ContestGrades,
  roster: readonly RosterRow[],
): CombinedContest {
  const grades = new Map(mergedBy(teams, ({ team, person }) => person ?? team).map((grade) => [grade.team, grade]));
  const rosterRows = new Map(roster.map((row) => [row.name, row]));
  const rows = board.rows.flatMap((row) => {
    const grade = grades.get(row.team);
    if (grade === undefined || grade.isErased === true) return [];
    const micros = Math.max(
      0,
      grade.cells.reduce((sum, cell) => sum + cell.micros, grade.adjustedMicros ?? 0),
    );
    return {
      ...row,
      displayName: grade.name,
      ...(board.rules === "ioi"
        ? { pointsMicros: roundedPoints(micros, board.scorePrecision, grade.cells.length) }
        : { solved: pointsFrom(micros) }),
    };
  });

  // Clues show that two contests' rows are one contestant: a person's id, a login, or the columns of a class list.
  const cluesOf: CombinedContest["cluesOf"] = ({ team, displayName }) => {
    const row = rosterRows.get(displayName);
    const person = grades.get(team)?.person ?? (isPseudonym(displayName) ? displayName : undefined);
    // A password that someone chose, such as that of a lab's computer, may serve a different person each time.
    const logins = row !== undefined && asGeneratedPassword(row.password) !== undefined ? loginKeysOf(row) : [];
    return { keys: person === undefined ? logins : [person, ...logins], listed: row?.listed };
  };
  return { name, board: { ...board, rows }, cluesOf };
}

/** The log of an ended contest may stop before the end, so only finalizing shows that an archive is complete. */
function archiveWarnings(
  { contest, log, ledger }: AuditedArchive,
  results: ContestResults,
  home: string,
): readonly string[] {
  const saved = savedGradesOf(contest, home);
  const leftOpen = leftOpenIn(ledger);
  const unfinalized = [
    ...(log.finalized === null ? ["the results were not finalized"] : []),
    ...(leftOpen === undefined ? [] : [`the results were finalized while this was still open: ${leftOpen}`]),
  ];
  // Practice makes the host's log longer, but its saved warnings still fit an archive that has the same grades.
  const isHostAhead = saved?.logAt !== undefined && saved.logAt > ledger.blockAt;
  const hasSameGrades = isHostAhead && comparableGrades(saved) === comparableGrades(contestGradesOf(contest, results));
  if (saved?.logAt === ledger.blockAt || hasSameGrades) return [...unfinalized, ...saved.warnings];
  if (isHostAhead)
    return [
      ...unfinalized,
      "the results have changed since this archive was written; export it again",
      ...saved.warnings,
    ];

  // The host's saved warnings are missing or outdated, so only the log can tell what was unfinished.
  const logged = [...loggedWarnings(ledger, results.board.problems), ...lateWorkWarnings(results)];
  return [...new Set([...(saved?.outage ?? []), ...unfinalized, ...logged])];
}

/** Equal for two sets of grades that differ only in their order, or in teams that have done nothing. */
function comparableGrades({ teams }: ContestGrades): string {
  return teams
    .filter(({ submissions, adjustedMicros }) => submissions > 0 || adjustedMicros !== undefined)
    .map(({ team, penalty, pending, adjustedMicros, cells }) =>
      [team, penalty, pending, adjustedMicros, ...cells.map(({ micros }) => micros)].join(),
    )
    .sort()
    .join();
}

function savedGradesOf(contest: string, home: string): SavedGrades | undefined {
  const directory = hostedDirectory(contest, home);
  return directory === undefined ? undefined : GRADES_FILE.read(directory)?.grades;
}

/** Marks and a class's names are private, so only the host's data directory has them. */
function resultsOf({ contest, log, ledger, titles: signedTitles }: AuditedArchive, home: string): ContestResults {
  const saved = savedGradesOf(contest, home);
  const registry = readRegistry(home);
  const entrants = new Map(
    saved?.teams.map(({ team, name, person, isErased, isAbsent, outage }) => [
      team,
      { name, isErased, isAbsent, outage, person: personBehind(registry, team, person)?.id ?? person },
    ]),
  );
  const results = resultsIn(ledger, entrants);
  const titles = new Map([
    ...signedTitles,
    ...(saved?.problems.map(({ label, name }) => [label, name] as const) ?? []),
  ]);
  return {
    ...results,
    rules: withTitles(results.rules, titles, results.rules.problems),
    board: log.board,
    marks: saved?.marks,
    doubts: doubtsAbout(ledger, saved),
  };
}

/** The host has already worked out which cells are open, and knows the answers that are not in the log. */
function doubtsAbout(ledger: AuditedArchive["ledger"], saved: SavedGrades | undefined): readonly GradeDoubt[] {
  const isSavedOlder = (saved?.logAt ?? 0) < ledger.blockAt;
  // A newer log knows better about verdicts, but nothing about silent devices, drafts and absences.
  const teams = (saved?.teams ?? []).filter(
    ({ outage, isAbsent }) => !isSavedOlder || (outage ?? isAbsent) !== undefined,
  );
  const known = teams.flatMap(({ team, cells }) => {
    const problems = saved?.problems.flatMap(({ id }, index) => (cells[index]?.isOpen ? id : [])) ?? [];
    return problems.length === 0 ? [] : [{ teams: [team], problems, effect: "changes-marks" as const }];
  });
  return isSavedOlder ? [...known, ...loggedDoubts(ledger)] : known;
}

/**
 * Results are taken only from an archive that passes the audit. The verdicts of a scoreboard that was never revealed
 * are encrypted in it, and only the organizer's data directory has the keys.
 */
async function audit(file: string, home: string): Promise<AuditedArchive> {
  if (!(await isFile(file))) throw new ResultsError(`"${file}" is not a file`);
  const audited = await auditWith(file, undefined);
  if (audited.ledger.secrecy.sealed.size === 0) return audited;

  const hosted = hostedDirectory(audited.contest, home);
  const { loadOrganized } = await import("../node/organizer/index.ts");
  const keys = hosted === undefined ? undefined : (await loadOrganized(hosted))?.problemKeys;
  if (keys !== undefined) return await auditWith(file, new Map(keys.map(({ problem, key }) => [problem, key])));
  throw new ResultsError(
    `"${path.basename(file)}" was saved while its verdicts were hidden; use the machine that hosted the contest, or unfreeze the scoreboard and save the archive again`,
  );
}

async function auditWith(file: string, keys: AuditOptions["keys"]): Promise<AuditedArchive> {
  const { directory, cleanUp } = await auditDirectory();
  try {
    const result = await auditArchive(createReadStream(file), { verifier: fastVerifier, directory, keys });
    if (result.ok) return result.audited;
    throw new ResultsError(`"${path.basename(file)}" is not a valid contest archive: ${result.fault.reason}`);
  } finally {
    await cleanUp();
  }
}
