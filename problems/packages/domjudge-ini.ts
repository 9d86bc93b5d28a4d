/** DOMjudge's own settings of a problem. */
import { YAML_BYTES_MAX } from "./bounds.ts";
import type { PackageTree } from "./tree.ts";

export const INI = "domjudge-problem.ini";
/** These name a checker or an interactor that is installed on the DOMjudge server. */
export const SPECIAL_KEYS = ["special_compare", "special_run"];

export async function readIni(tree: PackageTree): Promise<ReadonlyMap<string, string>> {
  return parseIni(tree.has(INI) ? await tree.readText(INI, YAML_BYTES_MAX) : "");
}

/** Each line is `name = value`, in quotes or not. */
export function parseIni(text: string): ReadonlyMap<string, string> {
  const lines = text.matchAll(/^[ \t]*([a-z_-]+)[ \t]*=[ \t]*(?:'([^'\r\n]*)'|"([^"\r\n]*)"|([^'"\s][^'"\r\n]*)$)/gim);
  const entries = [...lines].map(
    ([, name = "", single, double, bare]) => [name.toLowerCase(), single ?? double ?? bare?.trim() ?? ""] as const,
  );
  return new Map(entries.filter(([, value]) => value !== ""));
}

/** The package's problem.yaml or, if it has none, one that says what DOMjudge would assume. */
export async function problemYamlOf(tree: PackageTree): Promise<string> {
  if (tree.has("problem.yaml")) return await tree.readText("problem.yaml", YAML_BYTES_MAX);
  const ini = await readIni(tree);
  const hasChecker =
    ini.has("special_compare") || ["output_validators", "output_validator"].some((folder) => tree.hasDirectory(folder));
  const validation = ini.has("special_run") ? "custom interactive" : hasChecker ? "custom" : "default";
  const flags = ini.get("special_compare_args");
  // "validation: default" would say that the jury wants no checker, even if one is added later.
  const first = validation === "default" ? "problem_format_version: legacy" : `validation: ${validation}`;
  return `${first}\n${flags === undefined ? "" : `validator_flags: ${JSON.stringify(flags)}\n`}`;
}

/** The keys that have no effect here. */
export function unusedKeysIn(ini: ReadonlyMap<string, string>): readonly string[] {
  return [...ini.keys()].filter((key) => !["name", "timelimit", "special_compare_args", ...SPECIAL_KEYS].includes(key));
}
