/** The problems that come with dikast. */
import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { ifUnreadable } from "../../system/files/index.ts";
import { parseYamlText } from "../../system/yaml/index.ts";

export interface ShippedProblem {
  readonly directory: string;
  readonly name: string;
  readonly keywords: readonly string[];
  readonly isExercise: boolean;
}

/** They share one line in the picker. */
const KEYWORDS_MAX = 5;

const EXAMPLES = fileURLToPath(new URL("../../examples", import.meta.url));

/** Estimates for a club's round, shown and searched like a keyword. The package format has no field for them. */
const DIFFICULTIES: Readonly<Record<string, "easy" | "medium" | "hard">> = {
  "demo/lanterns": "medium",
  "demo/majority": "easy",
  "demo/notes": "hard",
  "demo/rope": "easy",
  "demo/tides": "easy",
  "kinds/communication": "medium",
  "kinds/fastest": "easy",
  "kinds/function": "easy",
  "kinds/generated": "medium",
  "kinds/optimization": "hard",
  "kinds/output-only": "hard",
};

export async function shippedProblems(): Promise<readonly ShippedProblem[]> {
  return (await Promise.all(["exercises", "demo", "kinds"].map(problemsIn))).flat();
}

/** Reads only each problem.yaml. `group` is a folder in `examples/`. */
async function problemsIn(group: string): Promise<readonly ShippedProblem[]> {
  const found: ShippedProblem[] = [];
  for (const parent of [path.join(EXAMPLES, group), path.join(EXAMPLES, group, "problems")])
    for (const entry of (await readdir(parent).catch(ifUnreadable([]))).toSorted((a, b) => a.localeCompare(b))) {
      const directory = path.join(parent, entry);
      const text = await readFile(path.join(directory, "problem.yaml"), "utf8").catch(ifUnreadable(undefined));
      if (text === undefined) continue;
      const { document } = parseYamlText(text);
      const name = [document.get("name"), document.getIn(["name", "en"])].find(isText) ?? entry;
      const own = Array.from({ length: KEYWORDS_MAX }, (_, index) => document.getIn(["keywords", index]));
      const keywords = [DIFFICULTIES[`${group}/${entry}`], ...own].filter(isText);
      found.push({ directory, name, keywords, isExercise: group === "exercises" });
    }
  return found;
}

function isText(value: unknown): value is string {
  return typeof value === "string";
}
