/** Finds a contest's settings files under the names that people and their systems give them. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { statOf } from "../../system/files/index.ts";
import { decodeText, plainText } from "../../protocol/model/text.ts";
import { YAML_BYTES_MAX } from "./bounds.ts";
import { ContestError, type Warning } from "./errors.ts";

/** In order of preference. JSON is valid YAML, and CLICS packages may use either. */
const ENDINGS: Readonly<Record<"contest" | "problems" | "problemset", readonly string[]>> = {
  contest: [".yaml", ".yml"],
  problems: [".yaml", ".yml", ".json"],
  problemset: [".yaml", ".yml"],
};

/**
 * Reads `contest.yaml`, in any letter case. Returns undefined if there is none.
 * @throws ContestError if it is too large, is not text, or has an ambiguous encoding.
 */
export async function readContestFile(
  root: string,
  name: keyof typeof ENDINGS,
  warn: (warning: Warning) => void,
): Promise<{ readonly file: string; readonly text: string } | undefined> {
  const beside = await readdir(root);
  const named = (file: string): string | undefined =>
    beside.find((each) => each === file) ?? beside.find((each) => each.toLowerCase() === file);
  const [file, ...others] = ENDINGS[name].flatMap((ending) => named(name + ending) ?? []);
  for (const other of others) warn({ file: other, message: `is not read: "${file}" is` });
  // Windows hides the last extension.
  const hidden = named(`${name}.yaml.txt`);
  if (file === undefined && hidden !== undefined)
    throw new ContestError("DIKAST_CONTEST_BAD_VALUE", `is not read under this name: rename it to ${name}.yaml`, {
      file: hidden,
    });
  return file === undefined ? undefined : { file, text: await readText(root, file) };
}

async function readText(root: string, file: string): Promise<string> {
  const info = await statOf(join(root, file));
  if (info?.isFile() !== true || info.size > YAML_BYTES_MAX)
    throw new ContestError("DIKAST_CONTEST_BAD_VALUE", `must be a file of at most ${YAML_BYTES_MAX} bytes`, { file });
  const decoded = decodeText(new Uint8Array(await readFile(join(root, file))));
  if (decoded.type === "text") return plainText(decoded.text);
  throw new ContestError("DIKAST_CONTEST_BAD_VALUE", decoded.reason, { file, line: decoded.line });
}
