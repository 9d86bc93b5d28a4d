/**
 * The ghosts of Codeforces' gym, in the format of the judge TestSys:
 *
 * ```
 * @contest "NAME"
 * @contlen MINUTES
 * @p LABEL,NAME,PENALTY,0
 * @t ID,0,1,"NAME"
 * @s TEAM,LABEL,TRY,SECONDS,VERDICT
 * ```
 *
 * TestSys writes its scoreboard as text before these lines, and the character 26 between the two.
 */
import { withPlainLineEnds } from "../../protocol/model/text.ts";
import {
  checkCount,
  quoted,
  type RecordedContest,
  recordedContest,
  type RecordedSubmission,
  StandingsError,
  SUBMISSIONS_MAX,
} from "./contest.ts";
import { VerdictReader } from "./verdicts.ts";

const END_OF_TEXT = "\u001A";

interface Line {
  readonly number: number;
  readonly value: string;
}

export function isGhostFile(text: string): boolean {
  return /@(?:contlen|problems|teams|submissions)[ \t]+\d/i.test(text);
}

/** @throws StandingsError */
export function contestOfGhostFile(text: string): RecordedContest {
  const lines = linesOf(text);
  const listed = (tag: string, header: string): readonly Line[] => {
    const [found = [], [announced] = []] = [lines.get(tag), lines.get(header)];
    if (announced === undefined || numberIn(announced, announced.value, `@${header}`) === found.length) return found;
    throw new StandingsError(`@${header} says ${announced.value}, but the file lists ${found.length}; is it complete?`);
  };
  const [length] = lines.get("contlen") ?? [];
  if (length === undefined) throw new StandingsError("the ghost file has no @contlen with the contest's minutes");
  const [problemLines, teamLines] = [listed("p", "problems"), listed("t", "teams")];
  const [problemOf, teamOf] = [indexesOf(problemLines, "problem"), indexesOf(teamLines, "team")];
  const verdicts = new VerdictReader();
  const submissions = listed("s", "submissions").map((line): RecordedSubmission => {
    const [team = "", problem = "", , seconds = "", word] = fieldsOf(line);
    if (word === undefined) fail(line, "a submission needs a team, a problem, a try, its seconds and a verdict");
    const verdict = verdicts.read(word);
    return {
      ms: Math.round(1000 * numberIn(line, seconds, "the time")),
      team: teamOf.get(keyOf(team)) ?? fail(line, `no @t line has the team ${quoted(team)}`),
      problem: problemOf.get(keyOf(problem)) ?? fail(line, `no @p line has the problem ${quoted(problem)}`),
      verdict,
      costsPenalty: ![null, "AC", "CE"].includes(verdict),
    };
  });
  return recordedContest({
    format: "ghost file",
    name: unquoted(lines.get("contest")?.[0]?.value ?? ""),
    durationMs: 60_000 * numberIn(length, length.value, "@contlen"),
    problems: problemLines.map((line) => {
      const [id = ""] = fieldsOf(line);
      return { id, label: id, name: unquoted(line.value.replace(/^[^,]*,?/, "").replace(/(?:,\s*\d+\s*){1,2}$/, "")) };
    }),
    teams: teamLines.map((line) => ({ id: fieldsOf(line)[0] ?? "", name: nameIn(line), isOfficial: true })),
    submissions,
    untimed: [],
    notes: verdicts.notes(),
  });
}

/** By their tag. */
function linesOf(text: string): ReadonlyMap<string, readonly Line[]> {
  const lines = new Map(
    ["contest", "contlen", "problems", "teams", "submissions", "p", "t", "s"].map((tag) => [tag, [] as Line[]]),
  );
  let number = 0;
  for (const [line] of withPlainLineEnds(text).matchAll(/[^\n]*\n?/g)) {
    number += 1;
    const [, tag = "", value = ""] = /^@(\w+)\s(.*)$/s.exec(line.replace(END_OF_TEXT, "").trim()) ?? [];
    const count = lines.get(tag.toLowerCase())?.push({ number, value: value.trim() });
    checkCount(count ?? 0, SUBMISSIONS_MAX, `@${tag} lines`);
  }
  return lines;
}

/** Only names can contain commas, and they come after the fields that matter. */
function fieldsOf({ value }: Line): readonly string[] {
  return value.split(",", 5).map((field) => field.trim());
}

function nameIn({ value }: Line): string {
  return unquoted(value.replace(/^(?:[^,]*,){3}/, ""));
}

/** Converters differ in whether they quote a name, and none escapes the quotes inside it. */
function unquoted(text: string): string {
  const name = text.trim();
  return /^".*"$/s.test(name) ? name.slice(1, -1) : name;
}

/** TestSys pads its teams' numbers with zeros. */
function keyOf(id: string): string {
  return id.toUpperCase().replace(/^0+(?=\d)/, "");
}

function indexesOf(lines: readonly Line[], what: string): ReadonlyMap<string, number> {
  const indexes = new Map<string, number>();
  for (const line of lines) {
    const [id = ""] = fieldsOf(line);
    if (indexes.has(keyOf(id))) fail(line, `the ${what} ${quoted(id)} is listed twice`);
    indexes.set(keyOf(id), indexes.size);
  }
  return indexes;
}

function numberIn(line: Line, text: string, what: string): number {
  return /^-?\d{1,12}(?:\.\d+)?$/.test(text) ? Number(text) : fail(line, `${what} is ${quoted(text)}, not a number`);
}

function fail({ number }: Line, reason: string): never {
  throw new StandingsError(`line ${number}: ${reason}`);
}
