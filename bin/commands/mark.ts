/** `dikast mark`: a teacher's marks, and what becomes of late work. */
import { type Command, InvalidArgumentError } from "commander";
import { plainNameOf } from "../../src/classroom/rules/roster/index.ts";
import { nameKey } from "../../protocol/model/index.ts";
import type { RequestOf } from "../../src/api/operations/index.ts";
import { withReading } from "../support/api.ts";
import { oneNamed } from "../support/nodes.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { print, printable, printJson, usageError } from "../support/output.ts";
import { hinted } from "../support/command-scope.ts";

interface Options extends SharedOptions {
  readonly countLate?: boolean;
  readonly deduct?: number;
  readonly excuse?: boolean;
  readonly clear?: boolean;
}

type Decision = RequestOf<"mark">["decision"];

export function registerMark(program: Command): void {
  withSharedOptions(program.command("mark"))
    .description("give a mark, count late work, or excuse someone (organizers)")
    .argument("[person]", "a name, username or id (default: everyone's late work)")
    .argument("[problem]", "a problem's letter or short name (default: all)")
    .argument("[points]", "the mark, which counts instead of every submission", parsePoints)
    .option("--count-late", "count the work that came after the due date")
    .option("--deduct <percent>", "count late work, less this share of its points", parsePercent)
    .option("--excuse", "leave the work out of the person's points and maximum")
    .option("--clear", "take the decision back")
    .addHelpText(
      "after",
      `
Marks change the grades and the grade book, but not the scoreboard. They can be given after finalizing, and while the
contest is not running. In a contest without points, a solved problem is 1 point.

Examples:
  dikast mark Ada B 80
  dikast mark Ada --excuse
  dikast mark --count-late --deduct 20
`,
    )
    .action(mark);
}

async function mark(
  person: string | undefined,
  problem: string | undefined,
  points: number | undefined,
  options: Options,
): Promise<void> {
  const decision = decisionOf(points, options);
  if (person === undefined && decision?.type === "excused") throw usageError("say whom to excuse");
  let contest = "";
  await withReading(options, async (api) => {
    contest = (await api.call("status", {})).status.name ?? "";
    if (person === undefined)
      return await api.call("late-work", { deduction: decision?.type === "late" ? decision.deduction : null });
    // The teacher's list calls "Anna (2)" Anna too, so that name must not simply mean the first one.
    const teams = (await api.call("roster", {})).teams.map((team) =>
      team.username !== null && plainNameOf(team.name) === nameKey(person) ? { ...team, name: person } : team,
    );
    const { id } = oneNamed(teams, person, "contestant", "DIKAST_UNKNOWN_TEAM");
    return await api.call("mark", { team: id, problem: problem ?? null, decision });
  });
  if (options.json === true) printJson({ type: "done" });
  // Without --contest, a running homework is chosen over the lesson that has just ended.
  else print(`Saved in "${printable(contest)}". ${hinted("See the result with: dikast grades")}`);
}

function decisionOf(points: number | undefined, { countLate, deduct, excuse, clear }: Options): Decision {
  const given: Decision[] = [];
  if (points !== undefined) given.push({ type: "mark", points });
  if (countLate === true || deduct !== undefined) given.push({ type: "late", deduction: deduct ?? 0 });
  if (excuse === true) given.push({ type: "excused" });
  if (clear === true) given.push(null);
  if (given.length === 1) return given[0] ?? null;
  throw usageError("give one of these: a problem and its points, --count-late, --excuse or --clear");
}

function parsePoints(text: string): number {
  if (!/^\d{1,9}(?:\.\d{1,6})?$/.test(text)) throw new InvalidArgumentError("Expected a number such as 80 or 7.5.");
  return Number(text);
}

function parsePercent(text: string): number {
  if (!/^(?:\d{1,2}|100)%?$/.test(text)) throw new InvalidArgumentError("Expected a whole number from 0 to 100.");
  return Number.parseInt(text, 10);
}
