/**
 * The program and its table of commands, built with the library Commander. To start quickly, it loads only the command
 * that runs, and `dikast --help` loads none. A new command needs one row in `GROUPS`.
 */
import process from "node:process";
import { Command } from "commander";
import { fitParagraphs } from "../support/paragraphs.ts";
import { version } from "../../src/host/version.ts";
import { AFTER_HELP, HELP_TOPICS } from "./help-topics.ts";
import { groupOptions } from "../support/option-groups.ts";

/** Adds a command to the program. `allCommands` builds the whole program, for a command that must know the others. */
type Register = (program: Command, allCommands: () => Promise<Command>) => void;
/** The line in `dikast --help`, and the module that defines the command. */
type Row = readonly [summary: string, load: () => Promise<Register>];

/** By heading, in the order of the help text. */
// biome-ignore format: one row per command
const GROUPS: Readonly<Record<string, Readonly<Record<string, Row>>>> = {
  "Common commands": {
    web: ["create, join and open contests in your browser", async () => (await import("./web.ts")).registerWeb],
    demo: ["run a demo contest on this machine", async () => (await import("./demo.ts")).registerDemo],
    join: ["join a contest with an invite", async () => (await import("./join.ts")).registerJoin],
    tui: ["compete on one screen of your terminal", async () => (await import("./tui.ts")).registerTui],
    problems: ["list the problems", async () => (await import("./problems.ts")).registerProblems],
    test: ["run a solution on a problem's samples", async () => (await import("./test.ts")).registerTest],
    submit: ["submit a solution", async () => (await import("./submit.ts")).registerSubmit],
    board: ["show the scoreboard", async () => (await import("./board.ts")).registerBoard],
    contest: ["create, start, control, list or leave contests", async () => (await import("./contest.ts")).registerContest],
    sage: ["host a contest as its organizer (also: dikast host)", async () => (await import("./sage.ts")).registerSage],
    team: ["manage teams, their logins and their time", async () => (await import("./team.ts")).registerTeam],
    status: ["show the state of the node and the contest", async () => (await import("./status.ts")).registerStatus],
    stop: ["stop the running node", async () => (await import("./stop.ts")).registerStop],
  },
  "More for contestants": {
    begin: ["start your individual window", async () => (await import("./homework.ts")).registerBegin],
    login: ["sign in as a team of the roster", async () => (await import("./login.ts")).registerLogin],
    logout: ["sign out of your team", async () => (await import("./login.ts")).registerLogout],
    statement: ["show a problem's statement", async () => (await import("./problems.ts")).registerStatement],
    run: ["compile and run a program in the sandbox", async () => (await import("./run.ts")).registerRun],
    stress: ["search for an input on which a solution is wrong", async () => (await import("./stress.ts")).registerStress],
    submissions: ["list your submissions", async () => (await import("./submissions.ts")).registerSubmissions],
    practice: ["solve old problems and your club's lists, also offline", async () => (await import("./practice.ts")).registerPractice],
    clarify: ["ask, answer and read clarifications", async () => (await import("./clarify.ts")).registerClarify],
    dispute: ["dispute a verdict", async () => (await import("./dispute.ts")).registerDispute],
    hook: ["submit by committing to Git", async () => (await import("./hook.ts")).registerHook],
  },
  "More for organizers": {
    verify: ["judge the jury solutions of problem packages", async () => (await import("./verify.ts")).registerVerify],
    invite: ["print an invite", async () => (await import("./invite.ts")).registerInvite],
    directory: ["publish contests in a directory, or list one", async () => (await import("./directory.ts")).registerDirectory],
    forum: ["serve a page of contests, or post yours to one", async () => (await import("./forum.ts")).registerForum],
    registration: ["list or withdraw registrations", async () => (await import("./registration.ts")).registerRegistration],
    standby: ["add a machine that takes over if yours fails", async () => (await import("./standby.ts")).registerStandby],
    "recovery-key": ["print the key that recovers a contest", async () => (await import("./recover.ts")).registerRecoveryKey],
    recover: ["take a contest over with its recovery key", async () => (await import("./recover.ts")).registerRecover],
    judges: ["list, add or remove trusted judges", async () => (await import("./judges.ts")).registerJudges],
    helpers: ["create links for the jury and other helpers", async () => (await import("./helpers.ts")).registerHelpers],
    notice: ["post an announcement", async () => (await import("./notice.ts")).registerNotice],
    mail: ["send logins, announcements and results by email", async () => (await import("./mail.ts")).registerMail],
    jury: ["show all submissions with sources and tests", async () => (await import("./jury.ts")).registerJury],
    rejudge: ["rejudge submissions", async () => (await import("./rejudge.ts")).registerRejudge],
    decide: ["list and answer what could still change the results", async () => (await import("./decide.ts")).registerDecide],
    export: ["export results, submissions or an archive", async () => (await import("./export.ts")).registerExport],
    site: ["publish contests as a static website", async () => (await import("./site.ts")).registerSite],
    grades: ["list or export each contestant's points", async () => (await import("./grades.ts")).registerGrades],
    mark: ["give a mark, or count late work", async () => (await import("./mark.ts")).registerMark],
    class: ["keep a class or club across contests", async () => (await import("./class.ts")).registerClass],
    bank: ["keep your problems, and clubs' practice lists", async () => (await import("./bank.ts")).registerBank],
    gradebook: ["list a class's points in all its contests", async () => (await import("./grades.ts")).registerGradeBook],
    combine: ["add up the standings of several contests", async () => (await import("./grades.ts")).registerCombine],
    audit: ["verify a contest archive offline", async () => (await import("./audit.ts")).registerAudit],
    similar: ["find copied solutions", async () => (await import("./similar.ts")).registerSimilar],
  },
  "Your node": {
    doctor: ["check that this machine is ready", async () => (await import("./doctor.ts")).registerDoctor],
    languages: ["list languages, and add Java, Kotlin or Go", async () => (await import("./languages.ts")).registerLanguages],
    completion: ["print a tab completion script", async () => (await import("./completion.ts")).registerCompletion],
    limit: ["show or lower what your node uses", async () => (await import("./limit.ts")).registerLimit],
    peers: ["list the other nodes", async () => (await import("./peers.ts")).registerPeers],
    trace: ["show a submission's timeline", async () => (await import("./trace.ts")).registerTrace],
    log: ["show the node's log", async () => (await import("./log.ts")).registerLog],
    token: ["manage tokens for the HTTP API", async () => (await import("./token.ts")).registerToken],
    init: ["create a data directory with a new key", async () => (await import("./init.ts")).registerInit],
    backup: ["save your key and contests to one file", async () => (await import("./backup.ts")).registerBackup],
    restore: ["bring a backup to this machine", async () => (await import("./backup.ts")).registerRestore],
    repair: ["check stored data, and repair what is damaged", async () => (await import("./repair.ts")).registerRepair],
    evaluator: ["list or stop the background compiler process", async () => (await import("./evaluator.ts")).registerEvaluator],
    version: ["print the version", async () => (await import("./version.ts")).registerVersion],
  },
  Research: {
    sim: ["simulate contest networks", async () => (await import("./sim.ts")).registerSim],
  },
};

/** Commander's own width if there is no terminal. */
const HELP_COLUMNS = 80;

const SEARCH_HINT = "\nTo search the manual for all your words, put --search before them.";

/** The pages of the manual that have a command's name. They are listed, because loading the manual takes time. */
const NAMESAKE_PAGES: ReadonlyMap<string, string> = new Map([
  ["demo", "guides/demo"],
  ["grades", "classroom grades"],
  ["jury", "running reviewing-submissions"],
  ["languages", "reference/languages"],
  ["mail", "guides/mail"],
  ["practice", "guides/practice"],
]);

export function createProgram(): Command {
  return new Command("dikast")
    .description("Programming contests without a server: the contestants' own machines judge and keep the score.")
    .version(version(), "-V, --version", "print the version")
    .helpOption("-h, --help", "show help")
    .commandsGroup("Help:")
    .helpCommand("help [command]", "show help for a command")
    .showHelpAfterError("(run dikast help --all for a list of commands)")
    .addHelpText("after", AFTER_HELP)
    .exitOverride()
    .enablePositionalOptions()
    .configureHelp({
      sortOptions: false,
      subcommandTerm: commandTerm,
      // Commander wraps each line separately, which leaves a short line after each long one.
      commandDescription: (command) => fitParagraphs(command.description(), helpColumns()),
    })
    .configureOutput({
      writeOut: (text) => void process.stdout.write(fitParagraphs(text, helpColumns())),
      // Commander suggests only a command's siblings, so `runCommand` reports an unknown command itself.
      outputError: (text, write) => write(text.replace(/^(error: unknown command .*\n)\(Did you mean .*\n/, "$1")),
    });
}

function helpColumns(): number {
  return process.stdout.columns ?? HELP_COLUMNS;
}

/** Top-level commands are listed by name alone, because their arguments are unknown until they are loaded. */
function commandTerm(command: Command): string {
  if (command.parent?.parent === null) return command.name();
  const args = command.registeredArguments.map((argument) => {
    const name = `${argument.name()}${argument.variadic ? "..." : ""}`;
    return argument.required ? `<${name}>` : `[${name}]`;
  });
  return [command.name(), ...args].join(" ");
}

/** Loads the command that `args` name. If they name none, empty commands stand in for the help and for suggestions. */
export async function loadCommands(program: Command, args: readonly string[]): Promise<void> {
  const [first, second, ...rest] = args.filter((arg) => !arg.startsWith("-"));
  const typedName = first === "help" ? second : first;
  const commandName = typedName === "host" ? "sage" : typedName;
  const topic = first === "help" ? HELP_TOPICS.get(second ?? "") : undefined;
  const isCommand = isCommandName(commandName ?? "");
  const [, word = "-"] = args;
  const wantsManual = args[0] === "help" && (word === "--search" || !(word.startsWith("-") || hasOwnHelp(word)));

  if (wantsManual) {
    (await import("./help-manual.ts")).registerManualHelp(program, hasOwnHelp);
  } else if (first === "help" && second === "contest.yaml") {
    (await import("./help-contest-yaml.ts")).registerContestYamlHelp(program);
  } else if (topic !== undefined) {
    program.command("help <topic>").action(() => void process.stdout.write(fitParagraphs(topic, helpColumns())));
  } else if (isCommand) {
    await addCommands(program, (name) => (name === commandName ? "load" : "skip"));
    const page = first === "help" ? NAMESAKE_PAGES.get(second ?? "") : undefined;
    if (page !== undefined) program.addHelpText("afterAll", `\nThe manual has a page too: dikast help ${page}`);
    // A question such as "limit the number of submissions" can begin with a command's name.
    if (first === "help" && rest.length > 1) program.addHelpText("afterAll", SEARCH_HINT);
  } else if (commandName === undefined && !args.includes("--all")) {
    await addCommands(program, (name) => (Object.hasOwn(GROUPS["Common commands"] ?? {}, name) ? "list" : "skip"));
  } else {
    await addCommands(program, () => "list");
    // Commander's own help command takes no options.
    if (commandName === undefined)
      program
        .command("help", { hidden: true })
        .option("--all")
        .action(() => program.help());
  }
}

function isCommandName(word: string): boolean {
  return Object.values(GROUPS).some((rows) => Object.hasOwn(rows, word));
}

/** These words keep their meaning, even if a guide has the same name. */
function hasOwnHelp(word: string): boolean {
  return isCommandName(word) || HELP_TOPICS.has(word) || word === "host" || word === "contest.yaml";
}

/** For the reference page and for shell completion. */
export async function loadAllCommands(program: Command): Promise<void> {
  await addCommands(program, () => "load");
}

export async function wholeProgram(): Promise<Command> {
  const program = createProgram();
  await loadAllCommands(program);
  return program;
}

/** `modeOf` says for each command whether to load its module, to list only its name and summary, or to leave it out. */
async function addCommands(program: Command, modeOf: (name: string) => "load" | "list" | "skip"): Promise<void> {
  for (const [heading, rows] of Object.entries(GROUPS)) {
    for (const [name, [summary, load]] of Object.entries(rows)) {
      const mode = modeOf(name);
      if (mode === "skip") continue;

      if (mode === "load") (await load())(program, wholeProgram);
      else program.command(name);
      program.commands
        .find((command) => command.name() === name)
        ?.summary(summary)
        .helpGroup(`${heading}:`)
        .exitOverride()
        .showHelpAfterError(`(run dikast ${name} --help for usage)`);
    }
  }
  groupOptions(program);
}
