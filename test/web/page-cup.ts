/** The problem and the people of the journeys that take a page to the real sandbox. */
import path from "node:path";
import { gather, Machine } from "../src/host/machine.ts";
import { SHARED_EVALUATOR } from "../support/command.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { publicYaml } from "../support/public-settings.ts";
import { type Tree, writeTree } from "../support/trees.ts";

const TESTS = 12;

/** Reads a number and prints twice as much. */
const DOUBLE: Tree = {
  "problem.yaml":
    "problem_format_version: 2025-09\nname: Double\nuuid: 0a3f9f4e-5d0f-4b8e-9d64-9b6f3f1c7a11\nlimits:\n  time_limit: 10\n",
  "statement/problem.en.md":
    "Print **twice** the number $n$.\n\n<script>document.title = 'broken'</script>\n\n## Input\n\nOne integer $n$.\n",
  "statement/problem.sv.md": "Skriv ut det dubbla.\n",
  "data/sample/1.in": "3\n",
  "data/sample/1.ans": "6\n",
  "data/sample/2.in": "10\n",
  "data/sample/2.ans": "20\n",
  ...Object.fromEntries(
    Array.from({ length: TESTS }, (_, index) => [
      [`data/secret/${String(index + 10)}.in`, `${index * 7}\n`],
      [`data/secret/${String(index + 10)}.ans`, `${index * 14}\n`],
    ]).flat(),
  ),
  "attachments/hint.txt": "2n\n",
  "submissions/accepted/double.js": 'console.log(2 * Number(require("fs").readFileSync(0, "utf8")));\n',
};

export const RIGHT = 'console.log(2 * Number(require("fs").readFileSync(0, "utf8")));\n';
export const WRONG = 'console.log(3 + Number(require("fs").readFileSync(0, "utf8")));\n';

const YAML =
  "name: Page Cup\nproblems: [double]\nsession_length: 1:00:00\ncluster_size: 3\nlanguages: [javascript, python3]\n";

/** Everyone has joined, and the contest has not begun. Ada's name is markup, which must stay text. */
export async function openCup(t) {
  const directory = await temporaryDirectory(t);
  const files = Object.fromEntries(Object.entries(DOUBLE).map(([name, text]) => [`double/${name}`, text]));
  const folder = await writeTree(path.join(directory, "contest"), { ...files, "contest.yaml": publicYaml(YAML) });
  const environment = { ...SHARED_EVALUATOR, DIKAST_SANDBOX: "wasm" };
  const machines = ["sage", "Ada <b>Lovelace</b>", "Grace Hopper", "Ñandú"].map((name, index) =>
    Object.assign(new Machine(path.join(directory, `${index}`), environment), { name }),
  );
  const [sage, ada, grace] = machines;
  const { contest } = await gather(t, folder, machines, (each) =>
    each === sage || each === ada ? [] : ["--web", "off"],
  );
  return { contest, folder, machines, sage, ada, grace };
}
