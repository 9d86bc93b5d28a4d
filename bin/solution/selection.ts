/** Chooses which of the files that a program mentions go with it. */
import type { Language } from "../../protocol/model/index.ts";
import type { Need, Part } from "./imports.ts";
import type { MacroOptions } from "./macros.ts";
import { neededHeaders } from "./preprocessor.ts";

/** For each need, the named parts and all that are needed at least as surely. */
type Selection = Readonly<Record<Need, readonly Part[]>>;
type Compiles = (parts: readonly Part[]) => Promise<boolean>;

export function selectParts(
  parts: readonly Part[],
  namedCount: number,
  language: Language,
  macros: MacroOptions,
): Selection {
  if (parts.length > namedCount && (language === "c" || language === "cpp")) {
    const needs = neededHeaders(parts, namedCount, macros);
    const possible = parts.filter(({ file }) => needs.has(file));
    return { unlikely: possible, possible, certain: parts.filter(({ file }) => needs.get(file) === "certain") };
  }
  const importsOf = new Map(parts.map(({ file, imports }) => [file, imports]));
  const reachedBy = (needs: readonly Need[]): readonly Part[] => {
    const reached = new Set(parts.slice(0, namedCount).map(({ file }) => file));
    for (const importer of reached)
      for (const { file, need = "certain" } of importsOf.get(importer) ?? [])
        if (needs.includes(need)) reached.add(file);
    return parts.filter(({ file }) => reached.has(file));
  };
  return { unlikely: parts, possible: reachedBy(["certain", "possible"]), certain: reachedBy(["certain"]) };
}

/** Only a compiler can tell whether `Stack` means the library's class or the `Stack.java` beside the program. */
export async function neededSiblings(
  { certain, possible, unlikely }: Selection,
  compiles: Compiles,
): Promise<readonly Part[]> {
  if (certain.length === unlikely.length) return certain;
  if (await compiles(certain)) return certain;
  if (possible.length === unlikely.length) return possible;
  return (await compiles(unlikely)) ? unlikely : possible;
}

/** The judges check the syntax of every Python file, even of one whose import never runs. */
export async function validModules({ certain, possible }: Selection, compiles: Compiles): Promise<readonly Part[]> {
  if (certain.length === possible.length) return certain;
  if (await compiles(possible)) return possible;
  return (await compiles(certain)) ? certain : possible;
}
