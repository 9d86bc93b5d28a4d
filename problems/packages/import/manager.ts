/** The manager of a communication task from CMS, TPS or task-maker. */
import type { Communication } from "../../../protocol/model/problem.ts";
import { SOURCE_BYTES_MAX } from "../bounds.ts";
import { MANAGER_FOLDER } from "../communication.ts";
import { folderOf, languageOfProgram, nameOf, readGenerator } from "../generate/programs.ts";
import type { PackageTree } from "../tree.ts";
import { type Draft, SOURCE, unsupported } from "./draft.ts";
import { bytesOf } from "./write.ts";

/** What instances write to the manager counts as their output here, but CMS does not limit it. */
const OUTPUT_MIB = 256;

/** Uses the program at `path` as the manager, with the headers or modules that it needs. */
export async function setManager(draft: Draft, tree: PackageTree, path: string, rules: Communication): Promise<void> {
  const language = await languageOfProgram(tree, path);
  if (language !== "c" && language !== "cpp" && language !== "python3")
    unsupported("only managers with source code in C, C++ or Python can be imported", path);
  // A header's functions may be in a source file of its name.
  const main = await tree.readHead(path, SOURCE_BYTES_MAX);
  const others = tree
    .list(folderOf(path))
    .filter(
      ({ name }) =>
        /\.c(?:c|pp)?$/.test(name) && !main.includes(`"${name}"`) && main.includes(`"${name.replace(/\.\w+$/, ".h")}"`),
    );
  const { sources } = await readGenerator(tree, path, { others: others.map((entry) => entry.path) });
  const texts = sources.map(({ bytes }) => Buffer.from(bytes).toString("latin1"));
  if (
    texts.some(
      (text) =>
        /^[^/#\n]*\b(?:std::thread|pthread_create|fork|select|poll|threading\.Thread)\s*[\w ]*\(/m.test(text) &&
        /<thread>|pthread\.h|poll\.h|select\.h|import (?:select|threading)/.test(text),
    )
  )
    unsupported("uses threads, select or poll, but a manager here can wait for only one pipe at a time", path);
  for (const [index, { name, bytes }] of sources.entries()) {
    const target = index === 0 && language === "python3" && sources.length > 1 ? "__main__.py" : name;
    draft.files.set(`${MANAGER_FOLDER}/${target}`, bytes);
  }
  draft.read.push(
    ...tree
      .below("")
      .filter(
        (entry) =>
          entry.path === path || sources.slice(1).some(({ name }) => name === entry.name || name === `${entry.name}.h`),
      )
      .map((entry) => ({ tree, path: entry.path })),
  );
  draft.communication = { ...rules, source: path };
  draft.outputMiB = OUTPUT_MIB;
  draft.fileIo = {};
}

/** The source code of the stubs, without their headers. */
export async function stubsOf(draft: Draft): Promise<string> {
  const stubs = [...draft.files].filter(([path]) => path.startsWith("include/") && SOURCE.test(path));
  return Buffer.concat(await Promise.all(stubs.map(async ([, content]) => await bytesOf(content)))).toString("latin1");
}

/** Whether the stubs open pipes that their arguments name. TPS's settings do not say, and its versions differ. */
export function opensPipes(stubs: string): boolean {
  return /(?:open|stream(?:\s+\w+)?|FileReader|FileWriter)\s*\(\s*(?:sys\.)?arg[sv]\s*\[/i.test(stubs);
}

/** TPS keeps the manager's headers beside the stubs', but contestants get all included files. */
export function hideManagerHeaders(draft: Draft, stubs: string, moduleName: string): void {
  for (const path of draft.files.keys()) {
    const name = nameOf(path);
    const isManagers = path.startsWith("include/") && draft.files.has(`${MANAGER_FOLDER}/${name}`);
    if (isManagers && name !== `${moduleName}.h` && !stubs.includes(`"${name}"`)) draft.files.delete(path);
  }
}
