/** Lets Stryker rewrite the sources, so that each has all of its mutants behind switches. */
import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { sourceFiles } from "../sources.ts";
import { toolPath } from "../testing/tools.ts";
import { AREAS } from "./areas.ts";
import { instrumentedPath, load, save, writeText } from "./files.ts";

export interface Mutant {
  /** The number of Stryker's switch within the file. */
  readonly id: string;
  /** Unlike the id, it stays the same when other lines are edited. */
  readonly name: string;
  readonly area: string;
  readonly file: string;
  readonly line: number;
  readonly original: string;
  readonly replacement: string;
}

interface Source {
  readonly name: string;
  readonly area: string;
  readonly content: string;
}

interface StrykerMutant {
  readonly id: string;
  readonly replacement: string;
  readonly location: Readonly<Record<"start" | "end", { readonly line: number; readonly column: number }>>;
}

interface Instrumented {
  readonly files: readonly Pick<Source, "name" | "content">[];
  readonly mutants: readonly StrykerMutant[];
}

/** The area of each source that can be mutated. */
export function areasOfSources(): ReadonlyMap<string, string> {
  const areas = new Map<string, string>();
  for (const [area, { sources }] of Object.entries(AREAS))
    for (const file of sourceFiles(...sources)) if (!areas.has(file)) areas.set(file, area);
  return areas;
}

export async function mutantsOf(
  sources: readonly (readonly [file: string, area: string])[],
): Promise<readonly Mutant[]> {
  const mutants: Mutant[] = [];
  for (const [name, area] of sources)
    mutants.push(...(await mutantsIn({ name, area, content: readFileSync(name, "utf8") })));
  return mutants;
}

/** Rewriting all sources takes minutes, so each result is kept until its source changes. */
async function mutantsIn(source: Source): Promise<readonly Mutant[]> {
  const digest = hash("sha256", JSON.stringify(source));
  const saved = load<{ digest: string; mutants: readonly Mutant[] }>(`mutants/${source.name}`);
  if (saved?.digest === digest) return saved.mutants;

  const instrumented = await instrument(source);
  for (const { name, content } of instrumented.files) writeText(instrumentedPath(name), content);
  const mutants = describe(source, instrumented.mutants);
  save(`mutants/${source.name}`, { digest, mutants });
  return mutants;
}

async function instrument(source: Source): Promise<Instrumented> {
  const entry = await toolPath("@stryker-mutator/instrumenter/dist/src/index.js");
  const { Instrumenter } = await import(pathToFileURL(entry).href);
  const logger = { debug: () => undefined, info: () => undefined, warn: console.warn, isDebugEnabled: () => false };
  return await new Instrumenter(logger).instrument([{ ...source, mutate: true }], {
    plugins: null,
    excludedMutations: [],
    ignorers: [],
  });
}

function describe({ name: file, area, content }: Source, found: readonly StrykerMutant[]): readonly Mutant[] {
  const lines = content.split(/(?<=\n)/);
  const names = new Set<string>();
  return found.map(({ id, replacement, location: { start, end } }) => {
    const toEnd = lines.slice(start.line, end.line).join("") + lines[end.line]?.slice(0, end.column);
    let name = JSON.stringify([file, lines[start.line], start.column, replacement]);
    do name = hash("sha256", name).slice(0, 10);
    while (names.has(name));
    names.add(name);
    return { id, name, area, file, line: start.line + 1, original: toEnd.slice(start.column), replacement };
  });
}

/** Every mutant is equally likely, and a larger sample with the same seed begins with the smaller one. */
export function draw(mutants: readonly Mutant[], seed: string, count: number): readonly Mutant[] {
  return mutants
    .map((mutant) => ({ mutant, lot: hash("sha256", `${seed}/${mutant.name}`) }))
    .sort((a, b) => (a.lot < b.lot ? -1 : 1))
    .slice(0, count)
    .map(({ mutant }) => mutant);
}
