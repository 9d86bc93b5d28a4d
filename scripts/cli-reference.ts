/** Prints the generated part of docs/reference/cli.md, for `src/manual/commands.ts`. */
import { Help, type Argument, type Command, type Option } from "commander";
import { createProgram, loadAllCommands } from "../bin/commands/index.ts";
import { dashed, SETTINGS } from "../src/node/config/index.ts";

/** A guide explains these commands, so the reference links to it instead of repeating the help's notes and examples. */
const GUIDES: Readonly<Record<string, string>> = {
  "dikast web": "../guides/participants.md#join-with-your-own-machine",
  "dikast demo": "../guides/demo.md",
  "dikast join": "../guides/participants.md#join-with-your-own-machine",
  "dikast test": "../guides/terminal.md",
  "dikast notice": "../guides/running.md",
  "dikast contest": "../guides/organizers.md#from-a-terminal",
  "dikast contest delete": "../guides/hosting.md#resume-leave-or-delete-a-contest",
  "dikast contest replace": "../guides/running.md#during-the-contest",
  "dikast contest keys": "../guides/secrecy.md#after-the-contest",
  "dikast sage": "../guides/hosting.md",
  "dikast sage card": "../guides/hosting.md#several-sages",
  "dikast sage transfer": "../guides/hosting.md#hand-over",
  "dikast team ban": "../guides/organizers.md#registration",
  "dikast login": "../guides/people.md#sign-in",
  "dikast statement": "../guides/terminal.md",
  "dikast run": "../guides/terminal.md",
  "dikast clarify": "../guides/running.md",
  "dikast dispute": "../guides/participants.md#disputing-a-verdict",
  "dikast hook install": "../guides/terminal.md#submit-by-committing",
  "dikast directory add": "../guides/hosting.md#publish-in-a-directory",
  "dikast forum serve": "../guides/rounds.md#run-a-forum",
  "dikast standby invite": "../guides/failures.md#standbys",
  "dikast recover": "../guides/failures.md#the-recovery-key",
  "dikast helpers add": "../guides/running.md#links-for-jury-members-and-assistants",
  "dikast jury": "../guides/running.md#reviewing-submissions",
  "dikast rejudge": "../guides/running.md#rejudging",
  "dikast export": "../guides/running.md#finalizing",
  "dikast site": "../guides/website.md",
  "dikast mark": "../guides/classroom.md#marks-and-late-work",
  "dikast class": "../guides/people.md",
  "dikast gradebook": "../guides/classroom.md#the-grade-book",
  "dikast combine": "scoring.md#grades",
  "dikast audit": "../guides/running.md#audit-the-archive",
  "dikast similar": "../guides/running.md#similar-solutions",
  "dikast languages": "languages.md#language-packs",
  "dikast completion": "../guides/installation.md#tab-completion",
  "dikast trace": "../guides/tools.md#traces",
  "dikast token new": "../guides/tools.md#tokens",
  "dikast backup": "../guides/failures.md#backups",
  "dikast restore": "../guides/failures.md#backups",
  "dikast repair": "../guides/troubleshooting.md#damaged-data",
  "dikast evaluator": "../guides/installation.md#what-runs-on-your-machine",
};

/** Most commands have exactly these shared options, so the reference says that once. */
const USUAL_OPTIONS = "`--data-dir`, `--json`, `--contest`";

/** An option with the same meaning in this many commands is described once. */
const SHARED_FROM = 3;

type Meanings = ReadonlyMap<string, string>;

export async function cliReference(): Promise<string> {
  const program = createProgram();
  await loadAllCommands(program);
  const groups = Map.groupBy(program.commands, (command) => command.helpGroup());
  const contents = [...groups].map(([heading, commands]) => `**${heading}** ${commands.map(linkTo).join(", ")}`);
  const shared = sharedOptions(program);
  const sections = program.commands.flatMap((command) => sectionsOf(command, "##", shared));
  const settings = [...shared].filter(([flags]) => isSetting(flags));
  const others = [...shared].filter(([flags]) => !isSetting(flags));
  const options = [
    "## Shared options",
    `A command takes ${USUAL_OPTIONS}, unless it lists its shared options or only groups other commands.`,
    `[Node configuration](configuration.md) explains ${settings.map(([flags]) => `\`${flags}\``).join(", ")}.`,
    others.map(([flags, meaning]) => listItem(flags, meaning)).join("\n"),
  ];
  return `\n${[...contents, ...options, ...sections].join("\n\n")}\n`;
}

function isSetting(flags: string): boolean {
  return Object.keys(SETTINGS).some((key) => flags.split(" ")[0] === `--${dashed(key)}`);
}

function linkTo(command: Command): string {
  return `[\`${command.name()}\`](#dikast-${command.name()})`;
}

function subcommandsOf(command: Command): readonly Command[] {
  return new Help().visibleCommands(command).filter((subcommand) => command.commands.includes(subcommand));
}

function optionsBelow(command: Command): readonly Option[] {
  return [...command.options.filter(({ hidden }) => !hidden), ...subcommandsOf(command).flatMap(optionsBelow)];
}

/** The most frequent meaning of each option that several commands have, by its flags. */
function sharedOptions(program: Command): Meanings {
  const shared = new Map<string, string>();
  const uses = Map.groupBy(optionsBelow(program), (option) => `${option.flags} ${meaningOf(option)}`);
  for (const [option, ...others] of [...uses.values()].sort((a, b) => b.length - a.length))
    if (option !== undefined && others.length + 1 >= SHARED_FROM && !shared.has(option.flags))
      shared.set(option.flags, meaningOf(option));
  return shared;
}

function sectionsOf(command: Command, level: string, shared: Meanings): readonly string[] {
  const options = command.options.filter(({ hidden }) => !hidden);
  const common = options.filter((option) => shared.get(option.flags) === meaningOf(option));
  const items = [
    ...command.registeredArguments.map((argument) => listItem(usageOf(argument), meaningOf(argument))),
    ...options.filter((option) => !common.includes(option)).map((option) => listItem(option.flags, meaningOf(option))),
  ];
  const sharedNames = common.map(({ long }) => `\`${long}\``).join(", ") || "none";
  const isGroup = options.length === 0 && command.commands.length > 0;
  const guide = GUIDES[fullName(command)];
  const description = command.description().replace(/^./, (first) => first.toUpperCase());
  return [
    `${level} ${fullName(command)}`,
    escaped(description.endsWith(".") ? description : `${description}.`),
    ...command.aliases().map((alias) => `Alias: \`${alias}\`.`),
    ...(items.length === 0 ? [] : [items.join("\n")]),
    ...(isGroup || sharedNames === USUAL_OPTIONS ? [] : [`[Shared](#shared-options): ${sharedNames}`]),
    ...(guide === undefined ? afterHelp(command) : [`See [the guide](${guide}).`]),
    ...subcommandsOf(command).flatMap((each) => sectionsOf(each, "###", shared)),
  ];
}

function fullName(command: Command): string {
  return command.parent === null ? command.name() : `${fullName(command.parent)} ${command.name()}`;
}

function meaningOf(item: Argument | Option): string {
  const { description, argChoices, defaultValueDescription } = item;
  const value: unknown = item.defaultValue;
  const fallback =
    defaultValueDescription ?? (typeof value === "string" || typeof value === "number" ? `${value}` : "");
  const notes = [
    "mandatory" in item && item.mandatory ? "required" : "",
    argChoices === undefined ? "" : `one of ${argChoices.join(", ")}`,
    fallback === "" ? "" : `default: ${fallback}`,
  ].filter((note) => note !== "");
  return escaped(notes.length === 0 ? description : `${description} (${notes.join("; ")})`);
}

/** The text that a command adds below its options. Indented lines become code blocks. */
export function afterHelp(command: Command): readonly string[] {
  let text = "";
  // Commander offers this text only through the event that prints it.
  (command as unknown as NodeJS.EventEmitter).emit("afterHelp", { command, write: (part: string) => (text += part) });
  return (text.match(/(?:^ .*\n)+|(?:^\S.*\n)+/gm) ?? []).map((block) =>
    block.startsWith(" ") ? `\`\`\`\n${block.replaceAll(/^ {2}/gm, "")}\`\`\`` : escaped(block.trimEnd()),
  );
}

/** Escapes what Markdown would read as markup, except inside backticks. */
function escaped(text: string): string {
  return text.replaceAll(/`[^`]*`|[<>*]/g, (found) => (found.length === 1 ? `\\${found}` : found));
}

function usageOf(argument: Argument): string {
  const name = `${argument.name()}${argument.variadic ? "..." : ""}`;
  return argument.required ? `<${name}>` : `[${name}]`;
}

function listItem(name: string, meaning: string): string {
  return `- \`${name}\`: ${meaning}`;
}

if (import.meta.main) process.stdout.write(await cliReference());
