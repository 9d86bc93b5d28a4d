/**
 * The files of a package that contestants may see. This is separate from the format's readers, because every node loads
 * it.
 */
import { readdir, readFile, stat } from "node:fs/promises";
import path from "node:path";
import { ifMissing } from "../../../system/files/index.ts";
import { type Constants, constantsInFile } from "../../../protocol/model/constants.ts";
import { type Problem, type TestGroup, testsOf } from "../../../protocol/model/problem.ts";
import { ROOT_STATEMENTS } from "../../../protocol/model/statement-files.ts";
import { markedToUtf8, toUtf8 } from "../../../protocol/model/text.ts";
import { INPUTS_FOLDER } from "../../../protocol/model/answers.ts";
import { generatedStarters } from "../../../protocol/model/starter-code.ts";

/** A larger statement, sample or image is omitted. */
export const SHOWN_LIMITS = "8 MiB per file, and 500 files or 32 MiB in total";
const FILE_BYTES_MAX = 8 * 1024 * 1024;
const FILES_MAX = 500;
const TOTAL_BYTES_MAX = 32 * 1024 * 1024;
/** With the inputs of an output-only problem. All files must fit into one reply of the node, in base64. */
export const WITH_INPUTS_BYTES_MAX = 44 * 1024 * 1024;
/** Everything that contestants may see; the rest of a package is for judges. */
const SHOWN_FILES = ["problem.yaml", ...ROOT_STATEMENTS];
const SHOWN = ["statement", "problem_statement", "attachments", "data/sample"];
/**
 * A sample's input for the interactor, which is often the secret itself. Contestants see the `.interaction` file
 * instead (formats legacy and 2025-09, "Interactive problems").
 */
const INTERACTOR_INPUT = /^data\/sample\/.*\.(?:in|ans|args|files\/.*)$/;
/** The files in which constants are substituted. */
const STATEMENT = /^(?:(?:problem_)?statement\/[^/]*|problem)\.(?:md|tex|html|txt)$/;

export interface ShownFile {
  /** Inside the package: `statement/problem.en.md`, `data/sample/1.in`, `attachments/kit.zip`. */
  readonly path: string;
  readonly bytes: Uint8Array;
}

/** `onTooLarge` gets each file that is left out because of the limits. */
export async function shownFiles(
  directory: string,
  problem: Pick<Problem, "function" | "constants" | "validator" | "outputOnly"> & Partial<Pick<Problem, "root">>,
  onTooLarge: (path: string) => void = () => {},
): Promise<readonly ShownFile[]> {
  const { constants, validator, outputOnly = [], function: task, root } = problem;
  const files = await filesIn(directory, constants, onTooLarge);
  if (task !== undefined) files.push(...generatedStarters(task, files));
  if (task !== undefined && root !== undefined && validator.type === "default")
    files.push(...sampleSettings(root, files));
  let total = files.reduce((sum, { bytes }) => sum + bytes.length, 0);
  for (const { name, inputFile } of outputOnly) {
    const file = path.join(directory, inputFile);
    const { size } = await stat(file);
    if (total + size > WITH_INPUTS_BYTES_MAX) onTooLarge(inputFile);
    else {
      total += size;
      files.push({ path: `${INPUTS_FOLDER}${name}.in`, bytes: markedToUtf8(new Uint8Array(await readFile(file))) });
    }
  }
  return validator.type === "interactive" ? files.filter((file) => !INTERACTOR_INPUT.test(file.path)) : files;
}

/** The samples may inherit `any_order` from a file that is not shown, and a downloaded problem needs it too. */
function sampleSettings(root: TestGroup, files: readonly ShownFile[]): readonly ShownFile[] {
  const file = "data/sample/test_group.yaml";
  const args = testsOf(root).find(({ id }) => id.startsWith("sample/"))?.validatorArgs ?? [];
  if (args.length === 0 || files.some((each) => each.path === file)) return [];
  return [{ path: file, bytes: new TextEncoder().encode(`output_validator_args: ${JSON.stringify(args)}\n`) }];
}

/** Converts text files to UTF-8, and returns other files unchanged. */
function normalizeShownFile(file: string, bytes: Uint8Array, constants: Constants | undefined): Uint8Array {
  if (STATEMENT.test(file)) return constantsInFile(toUtf8(bytes), constants);
  return file.startsWith("data/sample/") ? markedToUtf8(bytes) : bytes;
}

async function filesIn(
  directory: string,
  constants: Constants | undefined,
  onTooLarge: (path: string) => void,
): Promise<ShownFile[]> {
  const files: ShownFile[] = [];
  let total = 0;
  // These make the folder that `dikast statement --out` writes a package that `dikast test` accepts.
  for (const name of SHOWN_FILES) {
    const bytes = await readFile(path.join(directory, name)).catch(ifMissing(undefined));
    if (bytes === undefined) continue;
    if (bytes.length > FILE_BYTES_MAX) onTooLarge(name);
    else files.push({ path: name, bytes: normalizeShownFile(name, new Uint8Array(bytes), constants) });
  }
  for (const folder of SHOWN) {
    const entries = await readdir(path.join(directory, folder), { recursive: true, withFileTypes: true }).catch(
      ifMissing([]),
    );
    const names = entries.filter((entry) => entry.isFile()).map((entry) => path.join(entry.parentPath, entry.name));
    for (const name of names.toSorted()) {
      const { size } = await stat(name);
      const relative = path.relative(directory, name).split(path.sep).join("/").normalize("NFC");
      if (size > FILE_BYTES_MAX || files.length >= FILES_MAX || total + size > TOTAL_BYTES_MAX) {
        onTooLarge(relative);
        continue;
      }
      total += size;
      const bytes = new Uint8Array(await readFile(name));
      files.push({ path: relative, bytes: normalizeShownFile(relative, bytes, constants) });
    }
  }
  return files;
}
