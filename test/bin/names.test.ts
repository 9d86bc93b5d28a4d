import assert from "node:assert/strict";
import { test } from "node:test";
import { createProgram, loadAllCommands, loadCommands, PREFERRED_NAMES } from "../../bin/commands/index.ts";

test("help: the thirteen common commands fit on a screen of 24 lines", async () => {
  const program = createProgram();
  await loadCommands(program, ["--help"]);
  const screen = program.helpInformation().split("\n").slice(0, 23).join("\n");
  const names = [...screen.matchAll(/^ {2}([a-z]+) /gm)].map(([, name]) => name);
  assert.equal(names.join(" "), "web demo join tui problems test submit board contest sage team status stop");
});

function usagesOf(command, path = "") {
  const words = [
    ...command.registeredArguments.map((each) => each.name()),
    ...command.options.map(({ flags }) => flags),
  ];
  return [`${path} ${words.join(" ")}`, ...command.commands.flatMap((each) => usagesOf(each, each.name()))];
}

test("command names: a preferred name takes all arguments and options of the released one", async () => {
  const program = createProgram();
  await loadAllCommands(program);
  const at = (words) =>
    words.split(" ").reduce(({ commands }, word) => commands.find((each) => each.name() === word), program);
  for (const [released, preferred] of PREFERRED_NAMES)
    assert.partialDeepStrictEqual(new Set(usagesOf(at(preferred))), new Set(usagesOf(at(released))));
});
