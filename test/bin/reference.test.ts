import assert from "node:assert/strict";
import { test } from "node:test";
import { createProgram, loadAllCommands } from "../../bin/commands/index.ts";
import { afterHelp, cliReference } from "../../scripts/cli-reference.ts";

const reference = await cliReference();
const program = createProgram();
await loadAllCommands(program);

/** A command's section, and the notes of its help, which the reference may replace with a link. */
function sectionOf(name: string): string {
  const section = reference.split(/^## /m).find((each) => each.startsWith(`dikast ${name}\n`)) ?? assert.fail(name);
  return [section, ...afterHelp(program.commands.find((command) => command.name() === name))].join("\n\n");
}

test("command reference: contestants' commands avoid the protocol's terms", () => {
  for (const name of ["join", "web", "problems", "statement", "run", "test", "submit", "board", "clarify", "dispute"])
    assert.doesNotMatch(sectionOf(name), /\b(sage|cluster|council)s?\b/i, name);
});

test("command reference: the main commands have examples", () => {
  for (const name of ["demo", "init", "sage", "team", "join", "submit", "status", "board", "peers", "stop"])
    assert.match(sectionOf(name), /Examples?:\n\n```\ndikast /, name);
});
