/** DOMjudge's own settings of a problem. */
import { YAML_BYTES_MAX } from "./bounds.ts";
import type { PackageTree } from "./tree.ts";

export const INI = "domjudge-problem.ini";
/** These name a checker or an interactor that is installed on the DOMjudge server. */
export const SPECIAL_KEYS = ["special_compare", "special_run"];

/** Each line is `name = value`, in quotes or not. */
export async function readIni(tree: PackageTree): Promise<ReadonlyMap<string, string>> {
  if (!tree.has(INI)) return new Map();
  const text = await tree.readText(INI, YAML_BYTES_MAX);
  const lines = text.matchAll(/^[ \t]*([a-z_-]+)[ \t]*=[ \t]*(?:'([^'\r\n]*)'|"([^"\r\n]*)"|([^'"\s][^'"\r\n]*)$)/gim);
  const entries = [...lines].map(
    ([, name = "", single, double, bare]) => [name.toLowerCase(), single ?? double ?? bare?.trim() ?? ""] as const,
  );
  return new Map(entries.filter(([, value]) => value !== ""));
}
