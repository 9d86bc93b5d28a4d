/** TPS's `gen/data`: which tests each subtask has, and the command that makes each. */
import { posix } from "node:path";
import { SOURCE_BYTES_MAX } from "../bounds.ts";
import { generatorNamed } from "../generate/programs.ts";
import type { Position } from "../errors.ts";
import { shellWords } from "../scoring.ts";
import type { PackageTree } from "../tree.ts";
import { badValue, type Content, type Draft, type DraftTest, existing } from "./draft.ts";
import type { PlannedTests } from "./generated.ts";
import { bytesOf } from "./write.ts";

const DATA = "gen/data";
/** IOI 2022's version of TPS runs this to get `gen/data`. */
const DATA_SCRIPT = "gen/data.py";

export function hasGenerators(tree: PackageTree): boolean {
  return tree.has(DATA) || tree.has(DATA_SCRIPT);
}

/** The tests of each subtask, by its name. `answerOf` gives a test's answer. */
export async function plannedSubtasks(
  draft: Draft,
  tree: PackageTree,
  planned: PlannedTests,
  answerOf: (name: string, input: Content) => Content,
): Promise<ReadonlyMap<string, readonly DraftTest[]>> {
  const file = tree.has(DATA) ? DATA : DATA_SCRIPT;
  const text =
    file === DATA
      ? await draft.readText(tree, DATA, SOURCE_BYTES_MAX)
      : new TextDecoder().decode(await planned.run(file, []));
  const sets = new Map<string, Set<DraftTest>>();
  const subtasks = new Map<string, Set<DraftTest>>();
  let total = 0;
  let current: { readonly prefix: string; readonly tests: Set<DraftTest>; count: number } | undefined;
  for (const [index, line] of text.split("\n").entries()) {
    if (/^\s*(?:#|$)/.test(line)) continue;
    const position = file === DATA ? { file, line: index + 1 } : { file };
    const [command = "", ...args] = shellWords(line);
    if (command === "@subtask" || command === "@testset") {
      const name = args[0] ?? badValue(`"${command}" needs a name`, position);
      current = {
        prefix: command === "@subtask" ? String(subtasks.size) : name,
        tests: sets.get(name) ?? new Set(),
        count: 0,
      };
      sets.set(name, current.tests);
      if (command === "@subtask") subtasks.set(name, current.tests);
    } else if (current === undefined) badValue('a line with "@subtask" or "@testset" must come first', position);
    else if (command === "@include") {
      for (const name of args)
        for (const test of sets.get(name) ?? badValue(`"${name}" is not an earlier subtask or testset`, position))
          current.tests.add(test);
    } else if (command.startsWith("@")) badValue(`the command "${command}" is not known`, position);
    else {
      const number = String(draft.isOutputOnly ? ++total : ++current.count).padStart(2, "0");
      const name = draft.isOutputOnly ? number : `${current.prefix}-${number}`;
      const make = makerOf(tree, planned, command, args, position);
      const input = planned.input(async () => await framed(tree, await make()));
      current.tests.add({ name, input, answer: answerOf(name, input) });
    }
  }
  return new Map([...subtasks].map(([name, tests]) => [name, [...tests]]));
}

function makerOf(
  tree: PackageTree,
  planned: PlannedTests,
  command: string,
  args: readonly string[],
  position: Position,
): () => Promise<Uint8Array> {
  if (command === "manual" || command === "copy") {
    if (args.length !== 1) badValue(`"${command}" takes the name of one file`, position);
    const file = existing(tree, posix.join("gen", command === "manual" ? "manual" : "", args[0] ?? ""));
    return async () => await bytesOf(file);
  }
  const path = posix.join("gen", command);
  const generator =
    generatorNamed(tree, posix.dirname(path), posix.basename(path).replace(/\.exe$/, "")) ??
    badValue(`there is no generator "${command}" in gen/`, position);
  return async () => await planned.run(generator, args);
}

/** TPS puts `input.header` before every input, and `input.footer` after it. */
async function framed(tree: PackageTree, input: Uint8Array): Promise<Uint8Array> {
  const part = async (path: string): Promise<Uint8Array> =>
    tree.has(path) ? await bytesOf({ tree, path }) : new Uint8Array(0);
  return Buffer.concat([await part("gen/input.header"), input, await part("gen/input.footer")]);
}
