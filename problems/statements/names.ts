/** The problem's names in problem.yaml: one for each language, or one for all. */
import { parse } from "yaml";
import { yamlExcess } from "../../system/yaml/index.ts";
import type { PackageFile } from "./model.ts";
import { decodeStatementFile } from "./text.ts";
import { unlessMalformed } from "../../protocol/model/decoding.ts";

const BYTES_MAX = 256 * 1024;

/** The content of problem.yaml, unchecked. */
export function metadataOf(files: readonly PackageFile[]): Readonly<Record<string, unknown>> {
  const file = files.find(({ path }) => path === "problem.yaml");
  if (file === undefined || file.bytes.length > BYTES_MAX) return {};
  // The package was read earlier, so the caller has already reported any error.
  return (
    unlessMalformed(() => {
      const text = decodeStatementFile(file.bytes);
      if (yamlExcess(text) !== undefined) return {};
      const document: unknown = parse(text, { logLevel: "silent", uniqueKeys: false });
      return typeof document === "object" ? { ...document } : {};
    }) ?? {}
  );
}

export function namesOf(files: readonly PackageFile[]): ReadonlyMap<string, string> {
  const { name } = metadataOf(files);
  if (typeof name === "string") return new Map([["en", name]]);
  if (typeof name !== "object" || name === null) return new Map();
  return new Map(Object.entries(name).filter((entry): entry is [string, string] => typeof entry[1] === "string"));
}
