/** A contest's own headers and Python modules. A program gets the files that it can reach as additional sources. */
import type { Language } from "../../protocol/model/language.ts";
import type { LibraryFile } from "../../protocol/model/problem.ts";
import type { SourceFile } from "../sandbox.ts";

/** Library files are named `library/PATH`. A submitted file has no `/` in its name, so the two cannot collide. */
export const LIBRARY_FOLDER = "library";

const INCLUDE = /(?:#[ \t]{0,99}include|__has_include[ \t]{0,9}\()[ \t]{0,99}[<"]([^>"\n]{1,300})[>"]/g;
const SAFE_PATH = /^(?!.*(?:^|\/)\.{0,2}(?:\/|$))[^\\\0]{1,255}$/;

export function isLibraryFile({ name }: SourceFile): boolean {
  return name.startsWith(`${LIBRARY_FOLDER}/`) && SAFE_PATH.test(name);
}

/** The names in a C or C++ source's `#include` lines, whatever conditions surround them. */
function includedNames(text: string): string[] {
  return Array.from(text.matchAll(INCLUDE), ([, name = ""]) => name);
}

/**
 * The names of files that another file includes. A grader may include the submission, which is then not compiled alone.
 */
export function includedByOthers(sources: readonly SourceFile[]): ReadonlySet<string> {
  return new Set(
    sources.flatMap(({ name, bytes }) =>
      includedNames(new TextDecoder().decode(bytes)).filter((other) => other !== name),
    ),
  );
}

/**
 * The sources, followed by the library files that they may use. A program that uses none compiles as without a library.
 */
export function withLibrary(
  language: Language,
  sources: readonly SourceFile[],
  library: readonly LibraryFile[] = [],
): readonly SourceFile[] {
  if (library.length === 0) return sources;
  const texts = sources.map(({ bytes }) => new TextDecoder().decode(bytes));
  const find = { c: headersFor, cpp: headersFor, python3: modulesFor }[language as string];
  const used = (find?.(texts, library) ?? []).map((file) => ({
    name: `${LIBRARY_FOLDER}/${file.path}`,
    bytes: new TextEncoder().encode(file.text),
  }));
  return [...sources, ...used.filter(isLibraryFile)];
}

function headersFor(texts: readonly string[], library: readonly LibraryFile[]): readonly LibraryFile[] {
  const byPath = new Map(library.map((file) => [file.path, file]));
  const reached = new Set<LibraryFile>();
  const follow = (text: string, folder: string): void => {
    for (const name of includedNames(text)) {
      for (const file of [byPath.get(normalized(`${folder}/${name}`)), byPath.get(normalized(name))])
        if (file !== undefined) reached.add(file);
    }
  };
  for (const text of texts) follow(text, ".");
  // A set's iterator also visits what is added on the way.
  for (const file of reached) follow(file.text, `${file.path}/..`);
  return library.filter((file) => reached.has(file));
}

/** Resolves `.`, `..` and double slashes. A path that names no file below the library's root gives "". */
function normalized(path: string): string {
  if (path.startsWith("/") || path.endsWith("/")) return "";
  const parts: string[] = [];
  for (const part of path.split("/")) {
    if (part === ".." && parts.pop() === undefined) return "";
    if (part !== ".." && part !== "." && part !== "") parts.push(part);
  }
  return parts.join("/");
}

/** Modules can import each other in too many ways to follow, so a program that names one of them gets them all. */
function modulesFor(texts: readonly string[], library: readonly LibraryFile[]): readonly LibraryFile[] {
  const modules = library.filter((file) => file.path.endsWith(".py"));
  const words = new Set(texts.flatMap((text) => text.match(/\w+/g) ?? []));
  return modules.some((file) => words.has(file.path.split(/[/.]/)[0] ?? "")) ? modules : [];
}
