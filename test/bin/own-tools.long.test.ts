/** Working with a contestant's own tools: sample files for `oj test`, and tab completion. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { writeSamples, writeStatement } from "../../bin/support/sample-files.ts";
import { dikast } from "../support/in-process.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { writeTree } from "../support/trees.ts";

test("statements: saved with their images and attachments, and never outside the folder", async (t) => {
  const directory = await temporaryDirectory(t);
  const names = [
    "problem_statement/problem.en.tex",
    "problem_statement/../../x.png",
    "attachments/a.txt",
    "data/sample/1.in",
  ];
  await writeStatement(
    directory,
    "A",
    names.map((name) => ({ path: name, bytes: btoa(name) })),
  );
  const written = globSync("**/*.*", { cwd: directory });
  assert.deepEqual(written.map((name) => name.replaceAll(path.sep, "/")).sort(), [
    "A/attachments/a.txt",
    "A/statement/problem.en.tex",
    "A/statement/x.png",
  ]);
});

test("samples: numbered in natural order, beside the contestant's files, and never outside the folder", async (t) => {
  const directory = await temporaryDirectory(t);
  await writeTree(directory, { "A/main.py": "mine", "A/test/sample-1.in": "old" });
  const names = ["sample/10.in", "sample/10.ans", "sample/2.in", "sample/2.ans", "sample/3.in", "secret/1.in"];
  const files = names.map((name) => ({ path: `data/${name}`, bytes: btoa(name) }));
  assert.equal(await writeSamples(directory, "A", files), 2);
  const written = globSync("A/**/*.*", { cwd: directory }).sort();
  assert.deepEqual(
    written.map((file) => `${path.basename(file)}=${readFileSync(path.join(directory, file), "utf8")}`),
    [
      "main.py=mine",
      "sample-1.in=sample/2.in",
      "sample-1.out=sample/2.ans",
      "sample-2.in=sample/10.in",
      "sample-2.out=sample/10.ans",
    ],
  );
  await writeSamples(directory, "../B", files);
  assert.equal(globSync("___B/test/*", { cwd: directory }).length, 4);
});

/**
 * Each prints the candidates for a line, one per line. zsh completes only in a terminal, so its `compadd` is replaced.
 */
const DRIVERS = {
  bash: (line: string) =>
    `COMP_WORDS=(${line}); COMP_CWORD=$((\${#COMP_WORDS[@]} - 1)); _dikast; printf '%s\\n' "\${COMPREPLY[@]}"`,
  zsh: (line: string) =>
    `compadd() { shift; print -l -- \${(M)@:#$PREFIX*} }; words=(${line}); CURRENT=$#words; PREFIX=$words[-1]; _dikast`,
  fish: (line: string) => `complete -C '${line}'`,
};

for (const [shell, driver] of Object.entries(DRIVERS)) {
  const skip = spawnSync(shell, ["--version"]).status !== 0 && `${shell} is not installed`;
  test(`completion: ${shell}: commands, subcommands and options`, { skip }, async () => {
    const { stdout: script } = await dikast(["completion", shell]);
    const answer = `echo '{"problems":[{"label":"A1"},{"label":"A2"},{"label":"B"},{"label":"A$(x)"}]}'`;
    const contest = shell === "fish" ? `function dikast; ${answer}; end` : `dikast() { ${answer}; }`;
    const candidates = (line: string) =>
      spawnSync(shell, ["-c", `${script}\n${contest}\n${driver(line)}`], { encoding: "utf8" })
        .stdout.trim()
        .split("\n")
        .sort();
    assert.deepEqual(candidates("dikast submi"), ["submissions", "submit"]);
    assert.deepEqual(candidates("dikast clarify ans"), ["answer"]);
    assert.deepEqual(candidates("dikast test a.cpp --wat"), ["--watch"]);
    assert.deepEqual(candidates("dikast clarify list --una"), ["--unanswered"]);
    assert.deepEqual(candidates("dikast submit a.cpp --problem A"), ["A1", "A2"]);
    assert.deepEqual(candidates("dikast statement B"), ["B"]);
  });
}
