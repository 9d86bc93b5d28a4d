/** Who made a problem, and under which licence, according to problem.yaml. */
import type { PackageFile } from "./model.ts";
import { metadataOf } from "./names.ts";

const WITHOUT_CONDITIONS = /^(?:unknown|public domain|cc0)$/i;
const CREDIT_CHARACTERS_MAX = 1_000;

export function requiresCredit(files: readonly PackageFile[]): boolean {
  return textsIn(metadataOf(files)["license"]).some((licence) => !WITHOUT_CONDITIONS.test(licence));
}

/** One line, such as "Ada Lovelace · Spring Contest · CC BY-SA". Empty if the package says nothing. */
export function creditOf(files: readonly PackageFile[]): string {
  const { author, credits, source, source_url: url, rights_owner: owner, license } = metadataOf(files);
  // BAPCtools writes `rights_owner: author`.
  const owners = textsIn(owner).filter((name) => name !== "author");
  const licences = textsIn(license).filter((name) => name !== "unknown");
  const parts = [
    textsIn([author, credits]),
    textsIn([source, url]),
    owners.map((name) => `© ${name}`),
    licences.map((name) => (/^(?:cc|mit$)/.test(name) ? name.toUpperCase() : name)),
  ];
  const line = parts.flatMap((texts) => texts.join(", ") || []).join(" · ");
  return line.slice(0, CREDIT_CHARACTERS_MAX).toWellFormed();
}

/** A person or a source is a text, a map or a list of either. */
function textsIn(value: unknown): string[] {
  if (typeof value === "string") return value.trim() === "" ? [] : [value.trim()];
  if (typeof value !== "object" || value === null) return [];
  if (Array.isArray(value)) return value.flatMap(textsIn);
  const { authors, name, url } = value as Record<string, unknown>;
  return textsIn([authors, name, url]);
}
