/** The commands, options, operations, routes, modules and exported names of every released version still exist. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import type { Command } from "commander";
import { createProgram, loadAllCommands } from "../../bin/commands/index.ts";
import { checkoutModules, targetsOf } from "../../compat/paths/forwarders.mjs";
import { MOVED_MODULES } from "../../compat/paths/table.mjs";
import { endpoints, modulePaths } from "../../scripts/record-release.ts";
import { RELEASED_COMMITS, RELEASES, recordedLines, releasedModules } from "../support/released.ts";

interface Surface {
  readonly faces: Readonly<Record<string, readonly string[]>>;
  readonly commands: Readonly<Record<string, readonly string[]>>;
}

const ROOT = path.resolve(import.meta.dirname, "..", "..");
const surfaces = RELEASED_COMMITS.map(
  (commit) => JSON.parse(readFileSync(path.join(RELEASES, `${commit}.surface.json`), "utf8")) as Surface,
);

/** Read from the help text, so a hidden option does not count. */
function optionsOf(command: Command): readonly string[] {
  return [...command.helpInformation().matchAll(/^ {2}(?:-\w, )?(--[\w-]+)/gm)].map((match) => match[1] ?? "");
}

test("released: every command and option is still offered", async () => {
  const program = createProgram();
  await loadAllCommands(program);
  const missing = surfaces
    .flatMap(({ commands }) => Object.entries(commands))
    .flatMap(([name, options]) => {
      let command: Command | undefined = program;
      for (const word of name === "dikast" ? [] : name.split(" "))
        command = command?.commands.find((each) => each.name() === word || each.aliases().includes(word));
      if (command === undefined) return [name];
      const offered = optionsOf(command);
      return options.filter((option) => !offered.includes(option)).map((option) => `${name} ${option}`);
    });
  assert.deepEqual(missing, []);
});

test("released: every exported name is still exported from where it was", async () => {
  const missing: string[] = [];
  for (const [face, names] of surfaces.flatMap(({ faces }) => Object.entries(faces))) {
    const exported = (await import(pathToFileURL(path.join(ROOT, face)).href)) as object;
    missing.push(...names.filter((name) => !(name in exported)).map((name) => `${face}: ${name}`));
  }
  assert.deepEqual(missing, []);
});

test("released: renamed methods answer to their old names", async () => {
  const { RunningNode } = await import("../../src/node/runtime/index.ts");
  const { ContestMaker } = await import("../../src/contest-making/index.ts");
  const { StartingBackend } = await import("../../src/web/index.ts");
  for (const [{ prototype }, released, current] of [
    [RunningNode, "hearAll", "subscribeUnfiltered"],
    [RunningNode, "tell", "emit"],
    // tidy-allow: a released name.
    [ContestMaker, "mend", "fix"],
    [StartingBackend, "tell", "report"],
  ]) {
    assert.equal(typeof prototype[released], "function", released);
    assert.equal(prototype[released], prototype[current]);
  }
});

const without = (all = [], some = []) => all.filter((each) => !some.includes(each));

test("released: every operation and REST route keeps its callers and fields, and requires no new field", () => {
  const current = endpoints();
  const broken = recordedLines("endpoints.jsonl").flatMap((line) => {
    const { name, ...released } = JSON.parse(line);
    const now = current[name];
    if (now === undefined) return [`${name} is gone`];
    return [
      ...["allow", "request", "reply"].flatMap((part) =>
        without(released[part], now[part]).map((lost) => `${name}: ${part} has lost ${String(lost)}`),
      ),
      ...without(now.required, released.required).map((field) => `${name} now requires ${String(field)}`),
    ];
  });
  assert.deepEqual(broken, []);
});

test("released: every module is where it was, or has a row in compat/paths/table.mjs", async () => {
  const current = new Set(modulePaths());
  const gone = (modules) => modules.filter((module) => !current.has(module)).sort();
  const forwarded = new Set([...checkoutModules().filter(targetsOf), ...Object.keys(MOVED_MODULES)]);
  assert.deepEqual([...forwarded].sort(), gone(releasedModules()));
  const lost = [...forwarded].filter((module) => gone(targetsOf(module).map((each) => each.split(": ")[0])).length > 0);
  assert.deepEqual(lost, []);
  const targets = Object.values(MOVED_MODULES).flatMap((row) => row.map((target) => target.split(": ")));
  for (const [module, list] of targets.filter((target) => target.length > 1)) {
    const exported = Object.keys(await import(pathToFileURL(path.join(ROOT, `${module}.ts`)).href));
    const names = list
      .replaceAll(/ as \w+/g, "")
      .split(", ")
      .filter((name) => !name.startsWith("type "));
    assert.deepEqual(without(names, exported), [], module);
  }
});
