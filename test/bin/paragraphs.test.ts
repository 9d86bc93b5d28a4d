import assert from "node:assert/strict";
import { test } from "node:test";
import { createProgram, loadCommands } from "../../bin/commands/index.ts";
import { fitParagraphs } from "../../bin/support/paragraphs.ts";

test("help: paragraphs fill the terminal's width; lists and commands stay as they are", () => {
  const list = "\nExamples:\n  dikast submit sum.cpp --problem A --watch\n";
  const text = `\nA node that was stopped resumes\nwhere it was.\n${list}`;
  assert.equal(fitParagraphs(text, 20), `\nA node that was\nstopped resumes\nwhere it was.\n${list}`);
  assert.equal(fitParagraphs(text, 31), text);
});

test("help: a description of several lines is wrapped as one paragraph", async () => {
  const program = createProgram();
  await loadCommands(program, ["contest"]);
  const contest = program.commands.find((command) => command.name() === "contest");
  const help = contest.commands.find((command) => command.name() === "import").helpInformation();
  const lines = help.split("\n\n")[1].split("\n");
  for (const line of lines.slice(0, -1)) assert.ok(line.length > 60 && line.length <= 80, line);
});
