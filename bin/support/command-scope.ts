/** The contest that the running command has chosen, and how its output names that contest if there are several. */
import { AsyncLocalStorage } from "node:async_hooks";
import type { Command } from "commander";
import type { Purpose } from "../../src/node/config/index.ts";
import { ARGUMENT, purposeOf, PURPOSES } from "./purposes.ts";

export interface ContestLabel {
  readonly name: string;
  /** One word that `--contest` understands. */
  readonly handle: string;
}

interface CommandScope {
  purpose?: Purpose | undefined;
  /** A command can change its contest's phase, and its later requests must still go to that contest. */
  chosen?: string;
  /** Undefined if there is no other contest to mistake it for. */
  label?: ContestLabel | undefined;
  /** False with `--json`, and for commands that are not about one contest. */
  namesContest?: boolean;
  hasNamed?: true;
}

export const commandScope = new AsyncLocalStorage<CommandScope>();

export function enterCommand(_program: Command, command: Command): void {
  const options = command.optsWithGlobals();
  const name = wordsOf(command).join(" ");
  const purpose = purposeOf(name, [...Object.keys(options), ...(command.args.length > 0 ? [ARGUMENT] : [])]);
  const isAboutAll = name === "combine" || (name === "stop" && options["all"] === true);
  const namesContest = purpose !== undefined && !isAboutAll && options["json"] !== true;
  Object.assign(commandScope.getStore() ?? {}, { purpose, namesContest });
}

export function wordsOf(command: Command): readonly string[] {
  return command.parent === null ? [] : [...wordsOf(command.parent), command.name()];
}

/** The name of the command's contest, the first time that it is asked for. */
export function takeContestName(): string | undefined {
  const scope = commandScope.getStore();
  if (scope?.hasNamed === true || scope?.label === undefined) return undefined;
  scope.hasNamed = true;
  return scope.label.name;
}

/** A suggested command stands in backticks or brackets, on an indented line, or after a colon or one of a few words. */
const HINT =
  /(?<=[`(]|: | {2}|\b(?:run|or|with|then|see) )dikast ([a-z-]+)( [a-z][a-z-]*)?(?![a-z-]|[^`\n]*\s*--contest)/g;

/**
 * Adds `--contest` to the commands that a text suggests. Many hints come from the node, which knows nothing of the
 * machine's other contests. Never pass it what a user wrote, such as a source, a statement or a question.
 */
export function hinted(text: string, given?: ContestLabel): string {
  const label = text.includes("dikast ") ? (given ?? commandScope.getStore()?.label) : undefined;
  if (label === undefined) return text;
  return text.replace(HINT, (hint, first: string, second: string = "") => {
    if (PURPOSES.has(first + second)) return `${hint} --contest ${label.handle}`;
    return PURPOSES.has(first) ? `dikast ${first} --contest ${label.handle}${second}` : hint;
  });
}
