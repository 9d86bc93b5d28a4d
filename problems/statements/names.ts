/** The problem's names in problem.yaml: one for each language, or one for all. */
import { parse } from "yaml";
import { yamlExcess } from "../../system/yaml/index.ts";
import type { PackageFile } from "./model.ts";
import { decodeStatementFile } from "./text.ts";

const BYTES_MAX = 256 * 1024;

export function namesOf(files: readonly PackageFile[]): ReadonlyMap<string, string> {
  const file = files.find(({ path }) => path === "problem.yaml");
  if (file === undefined || file.bytes.length > BYTES_MAX) return new Map();
  let document: unknown;
  try {
    const text = decodeStatementFile(file.bytes);
    if (yamlExcess(text) !== undefined) return new Map();
    document = parse(text, { logLevel: "silent", uniqueKeys: false });
  } catch {
    // The package was read earlier, so the caller has already reported any error.
    return new Map();
  }
  const name = typeof document === "object" && document !== null ? (document as { name?: unknown }).name : undefined;
  if (typeof name === "string") return new Map([["en", name]]);
  if (typeof name !== "object" || name === null) return new Map();
  return new Map(Object.entries(name).filter((entry): entry is [string, string] => typeof entry[1] === "string"));
}
