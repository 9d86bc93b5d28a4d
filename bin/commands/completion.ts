/** `dikast completion`: prints a tab completion script, generated from the commands' definitions. */
import { Argument, type Command } from "commander";
import { print } from "../support/output.ts";

/** One command or subcommand. */
interface Entry {
  /** Its words joined by slashes, such as `/contest/check`. Empty for `dikast` itself. */
  readonly path: string;
  readonly subcommands: readonly string[];
  readonly flags: readonly string[];
}

const SCRIPTS = { bash, zsh, fish } as const;

/** @param allCommands returns the program with every command loaded. */
export function registerCompletion(program: Command, allCommands: () => Promise<Command>): void {
  program
    .command("completion")
    .description("print a tab completion script for your shell")
    .addArgument(new Argument("<shell>", "your shell").choices(Object.keys(SCRIPTS)))
    .addHelpText("after", "\nExample:\n  dikast completion fish > ~/.config/fish/completions/dikast.fish\n")
    .action(async (shell: keyof typeof SCRIPTS) => print(SCRIPTS[shell](entriesOf(await allCommands(), ""))));
}

function entriesOf(command: Command, path: string): readonly Entry[] {
  const help = command.createHelp();
  const subcommands = help.visibleCommands(command).filter((each) => command.commands.includes(each));
  const flags = help.visibleOptions(command).flatMap(({ long }) => long ?? []);
  return [
    { path, subcommands: subcommands.map((each) => each.name()), flags },
    ...subcommands.flatMap((each) => entriesOf(each, `${path}/${each.name()}`)),
  ];
}

/** Prints the running contest's labels. They come from its organizer, so only plain ones reach the shell. */
const LABELS = `dikast problems --json 2>/dev/null | grep -o '"label":"[A-Za-z0-9_]*"' | cut -d'"' -f4`;

/** For bash and zsh: follows the words typed so far, and sets `names` and `flags` for the command that they name. */
function lookup(entries: readonly Entry[], typed: string): string {
  const cases = entries.map(
    ({ path, subcommands, flags }) => `      "${path}") names="${subcommands.join(" ")}" flags="${flags.join(" ")}" ;;`,
  );
  return `  local at="" names="" flags="" word
  for word in "" ${typed}; do
    case "$at\${word:+/$word}" in
${cases.join("\n")}
      *) continue ;;
    esac
    at="$at\${word:+/$word}"
  done`;
}

function bash(entries: readonly Entry[]): string {
  return `_dikast() {
${lookup(entries, '"${COMP_WORDS[@]:1:COMP_CWORD-1}"')}
  word=\${COMP_WORDS[COMP_CWORD]}
  [[ \${COMP_WORDS[COMP_CWORD-1]} == -* ]] && names=""
  case \${COMP_WORDS[COMP_CWORD-1]} in --problem|statement) names=$(${LABELS}) ;; esac
  [[ $word == -* ]] && names=$flags
  COMPREPLY=($(compgen -W "$names" -- "$word"))
}
complete -o default -F _dikast dikast`;
}

function zsh(entries: readonly Entry[]): string {
  return `_dikast() {
${lookup(entries, '"${(@)words[2,CURRENT-1]}"')}
  [[ $words[CURRENT-1] == -* ]] && names=""
  case $words[CURRENT-1] in --problem|statement) names=$(${LABELS}) ;; esac
  [[ $PREFIX == -* ]] && names=$flags
  compadd -- \${=names} || _files
}
compdef _dikast dikast`;
}

function fish(entries: readonly Entry[]): string {
  const rules = entries.flatMap(({ path, subcommands, flags }) => {
    const rule = `complete -c dikast -n '__dikast_at "${path}"'`;
    return [
      ...(subcommands.length === 0 ? [] : [`${rule} -a '${subcommands.join(" ")}'${path === "" ? " -f" : ""}`]),
      `${rule} ${flags.map((flag) => `-l ${flag.slice(2)}`).join(" ")}`,
    ];
  });
  return `function __dikast_at
  set -l at ""
  for word in (commandline -opc)[2..-1]
    contains -- "$at/$word" ${entries.map(({ path }) => path).join(" ")}; and set at "$at/$word"
  end
  test "$at" = "$argv[1]"
end
function __dikast_labels
  contains -- (commandline -opc)[-1] --problem statement; and ${LABELS}
end
complete -c dikast -a '(__dikast_labels)'
${rules.join("\n")}`;
}
