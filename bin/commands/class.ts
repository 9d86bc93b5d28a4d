/** `dikast class …`: lasting lists of people, each with one login for all of a class's contests. */
import { type Command, InvalidArgumentError } from "commander";
import type { ListChange, PersonView } from "../../src/api/operations/index.ts";
import { type SharedOptions, withDirectoryOptions } from "../support/options.ts";
import { counted, print, printable, printJson, styled, usageError } from "../support/output.ts";
import { callClasses } from "./class/call.ts";
import { type ImportOptions, printTable, uploadOf, withListOptions } from "./roster.ts";
import { answersTo } from "./roster/questions.ts";
import { formatTime } from "../../system/platform/index.ts";

interface Options extends ImportOptions {
  readonly club?: boolean;
  readonly passwords?: boolean;
  readonly keepOthers?: boolean;
  readonly rename?: string;
  readonly username?: string;
  readonly password?: string;
  readonly set?: Readonly<Record<string, string>>;
  readonly from?: string;
  readonly to?: string;
  readonly yes?: boolean;
}

const UNDO = " To take this back, run: dikast class undo";
const CLASS = ["<class>", "a class's name or id"] as const;
const PERSON = ["<person>", "a name, username or id"] as const;
const SET = ["--set <column=value>", "fill in or add a column of the list (repeatable)", withCell] as const;
const PASSWORD = ["--password <text>", "the password (default: generated)"] as const;

export function registerClass(program: Command): void {
  const parent = program
    .command("class")
    .description("keep a class or club, with one login for all of its contests")
    .addHelpText(
      "after",
      `
A contest belongs to a class if its contest.yaml says "class: NAME". These commands also work while dikast is not running.

Examples:
  dikast class new 9A
  dikast class import 9A 9a.xlsx
  dikast class move "Ada Lovelace" --from 9B --to 9A
  dikast gradebook 9A --out term.xlsx
`,
    );
  const command = (name: string, description: string): Command =>
    withDirectoryOptions(parent.command(name, { isDefault: name === "list" })).description(description);
  addClassCommands(command);
  addPersonCommands(command);
}

type NewCommand = (name: string, description: string) => Command;

function addClassCommands(command: NewCommand): void {
  command("list", "list the classes, or the people of one")
    .argument("[class]", CLASS[1])
    .option("--passwords", "show the passwords too")
    .action(
      async (name: string | undefined, options: Options) =>
        await (name === undefined ? listClasses(options) : listPeople(name, options)),
    );
  command("new", "create an empty class")
    .argument("<name>", "its name")
    .option("--club", "it has standings instead of grades, and names that every machine can see")
    .action(async (name: string, options: Options) => {
      const reply = await callClasses(options, "create-class", { name, kind: options.club ? "club" : "class" });
      report(options, reply, `Created ${name}. Add "class: ${name}" to the contest.yaml of its contests.`);
    });
  withListOptions(command("import", "bring a class up to date with a list; everyone keeps their password"))
    .argument(...CLASS)
    .argument("<files...>", "a class list (CSV, xlsx, ods)")
    .option("--dry-run", "show the differences, and change nothing")
    .option("--keep-others", "people who are not on the list stay in the class")
    .action(importList);
  command("undo", "take back the last import, merge or deletion of a class").action(async (options: Options) => {
    const reply = await callClasses(options, "undo-class-change", {});
    const { type, name, at } = reply.change;
    report(
      options,
      reply,
      [
        `Undid the ${type === "import" ? "import into" : `${type} of`} ${name} (${formatTime(at)}).`,
        ...reply.notes,
      ].join(" "),
    );
  });
  command("rename", "rename a class")
    .argument(...CLASS)
    .argument("<name>", "its new name")
    .action(async (given: string, name: string, options: Options) =>
      report(options, await callClasses(options, "edit-class", { class: given, name }), `Renamed it to ${name}.`),
    );
  command("delete", "delete a class that has no contests")
    .argument(...CLASS)
    .action(async (given: string, options: Options) =>
      report(options, await callClasses(options, "delete-class", { class: given }), `Deleted ${given}.${UNDO}`),
    );
  command("group", "make classes from the rosters of contests that have no class")
    .argument("[contest]", "only this contest, which joins the class of --to")
    .option("--to <class>", CLASS[1])
    .option("--club", "make clubs instead of classes")
    .option("-y, --yes", "do it (default: show a preview)")
    .action(group);
}

function addPersonCommands(command: NewCommand): void {
  command("add", "add a person to a class, and to its contests that are not over")
    .argument(...CLASS)
    .argument("<name>", "the person's name")
    .option("--username <text>", "the username (default: generated)")
    .option(...PASSWORD)
    .option(...SET)
    .action(async (given: string, name: string, options: Options) => {
      const { username, password, set: cells } = options;
      showLogin(options, await callClasses(options, "add-person", { class: given, name, username, password, cells }));
    });
  command("edit", "rename a person, or change their columns")
    .argument(...PERSON)
    .option("--rename <name>", "the new name")
    .option("--username <text>", "the new username")
    .option(...SET)
    .action(async (person: string, options: Options) => {
      const { rename: name, username, set: cells } = options;
      if ((name ?? username ?? cells) === undefined) throw usageError("give --rename, --username or --set");
      const reply = await callClasses(options, "edit-person", { person, name, username, cells });
      report(options, reply, `Changed ${reply.person.name}.`);
    });
  command("reset", "set a new password, and sign the person's devices out of all contests")
    .argument(...PERSON)
    .option(...PASSWORD)
    .action(async (person: string, options: Options) =>
      showLogin(options, await callClasses(options, "reset-person", { person, password: options.password })),
    );
  command("move", "let a person leave a class, join one, or both; they keep their login and results")
    .argument(...PERSON)
    .option("--from <class>", "the class that they leave")
    .option("--to <class>", "the class that they join")
    .action(async (person: string, options: Options) => {
      const { from, to } = options;
      if ((from ?? to) === undefined) throw usageError("give --from, --to or both");
      const reply = await callClasses(options, "move-person", { person, from, to });
      const done = [from && `left ${from}`, to && `joined ${to}`].filter(Boolean).join(" and ");
      report(options, reply, `${reply.person.name} has ${done}.`);
    });
  command("merge", "count two entries as one person")
    .argument("<person>", "the entry that disappears, such as someone who joined with the entry code")
    .argument("<into>", "the person whose name and login stay")
    .action(async (person: string, into: string, options: Options) => {
      const reply = await callClasses(options, "merge-people", { person, into });
      report(options, reply, `${reply.person.name} now has the results of both.${UNDO}`);
    });
  command("erase", "remove a person's name, columns, marks, drafts and programs from this machine")
    .argument(...PERSON)
    .option("-y, --yes", "do it, which cannot be undone (default: show a preview)")
    .action(erase);
}

function withCell(text: string, cells: Options["set"]): Options["set"] {
  const at = text.indexOf("=");
  if (at < 1) throw new InvalidArgumentError('Expected a heading and a value, such as "Student ID=1234".');
  return { ...cells, [text.slice(0, at)]: text.slice(at + 1) };
}

function report({ json }: SharedOptions, reply: { readonly type: string }, ...lines: readonly string[]): void {
  if (json === true) printJson(reply);
  else for (const line of lines) print(printable(line));
}

function showLogin(options: Options, reply: { readonly type: string; readonly person: PersonView }): void {
  const { name, username, password } = reply.person;
  report(options, reply, `${name}: username ${username}, password ${password ?? "as given"}`);
}

async function listClasses(options: Options): Promise<void> {
  const reply = await callClasses(options, "classes", {});
  if (options.json === true) return printJson(reply);
  const rows = reply.classes.map(({ name, kind, members, contests }) => ({
    name,
    kind,
    people: String(members),
    contests: String(contests.length),
  }));
  if (rows.length > 0) printTable(rows);
  else print("There are no classes yet. Create one with: dikast class new NAME");
  if (reply.ungrouped > 0)
    print(`${counted(reply.ungrouped, "contest has", "contests have")} logins but no class. See: dikast class group`);
}

async function listPeople(given: string, options: Options): Promise<void> {
  const reply = await callClasses(options, "class-people", { class: given });
  const people = reply.people.map((person) => (options.passwords === true ? person : { ...person, password: null }));
  if (options.json === true) return printJson({ ...reply, people });
  if (people.length === 0) return print("It has no people yet. Import a list with: dikast class import CLASS FILE");
  printTable(
    people.map(({ id, name, username, password, hasLeft }) => ({
      name,
      username,
      password: password ?? "",
      id,
      note: hasLeft ? "has left" : "",
    })),
  );
}

const CHANGES: Readonly<Record<ListChange["type"], string>> = {
  added: "new",
  joined: "joins with an existing login",
  moved: "comes from",
  renamed: "was called",
  changed: "other columns change",
  left: "leaves, and keeps the results",
};

async function importList(given: string, files: readonly string[], options: Options): Promise<void> {
  const request = {
    ...(await uploadOf(files, options)),
    class: given,
    keepsOthers: options.keepOthers,
    isPreview: options.dryRun,
  };
  const { questions } = await callClasses(options, "import-class", { ...request, isPreview: true });
  const reply = await callClasses(options, "import-class", {
    ...request,
    answers: await answersTo(questions, options),
  });
  if (options.json === true) return printJson(reply);
  const { changes, notes, disclosure } = reply;
  if (changes.length > 0)
    printTable(changes.map(({ type, name, from = "" }) => ({ name, change: `${CHANGES[type]} ${from}`.trim() })));
  for (const note of notes) print(styled("yellow", `note: ${printable(note)}`));
  for (const sentence of disclosure) print(printable(sentence));
  if (options.dryRun === true)
    print(`Nothing was changed. The import would make ${counted(changes.length, "change")}.`);
  else print(`Made ${counted(changes.length, "change")}. No password has changed.${changes.length > 0 ? UNDO : ""}`);
}

async function group(contest: string | undefined, options: Options): Promise<void> {
  const { to, club, yes = false } = options;
  if ((contest === undefined) !== (to === undefined)) throw usageError("give both a contest and --to, or neither");
  const only = contest === undefined || to === undefined ? undefined : { contest, class: to };
  const reply = await callClasses(options, "group-contests", { only, kind: club ? "club" : "class", isPreview: !yes });
  const lines = reply.groups.flatMap(({ name, isNew, members, contests, notes }) => [
    `${name} (${isNew ? "new, " : ""}${counted(members, "person", "people")}): ${contests.join(", ")}`,
    ...notes.map((note) => `  ${note}`),
  ]);
  const last = yes ? "The contests are grouped." : "Nothing was changed. Add --yes to group them like this.";
  report(options, reply, ...lines, ...reply.warnings, lines.length === 0 ? "There is nothing to group." : last);
}

async function erase(person: string, options: Options): Promise<void> {
  const reply = await callClasses(options, "erase-person", { person, isPreview: options.yes !== true });
  const what = `${reply.name} from the classes and from ${counted(reply.contests.length, "contest")}`;
  report(
    options,
    reply,
    options.yes === true ? `Erased ${what}.` : `Nothing was changed. Add --yes to erase ${what}.`,
    ...(options.yes === true ? [] : ["That also deletes all copies in replaced-files/ in the data directory."]),
    "The local backup starts again, so it can no longer bring back any contest that you have deleted.",
    "These stay:",
    "  Verdicts, times, questions and comments, in the signed logs.",
    ...reply.namedIn.map((contest) => `  The name, in the signed log of ${contest}, until you delete that contest.`),
    ...reply.files.map((file) => `  What ${file} has about them.`),
    "  Everything in other backups and exported files, and on other machines.",
  );
}
