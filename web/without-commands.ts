/** The node's messages are written for terminals too. The page leaves out advice that names a command or an option. */

const ASIDES = / \((?:dikast |--)[^)]*\)| with --name\b|, or run `dikast [^`]*`/g;
const NAMES_A_COMMAND = /(?:^| )--[a-z]|`dikast |run dikast /;

/** The first clause says what happened, and always stays. */
export function withoutCommands(message: string): string {
  const clauses = message.replaceAll(ASIDES, "").split(/(?=; |[.?] [A-Z`]|: (?:run )?`)/);
  const kept = clauses.filter((clause, index) => index === 0 || !NAMES_A_COMMAND.test(clause)).join("");
  return message.endsWith(".") && !kept.endsWith(".") ? `${kept}.` : kept;
}
