/** In Java, Kotlin and Go, a file uses those beside it without importing them. Their declarations identify them. */
import path from "node:path";
import { isScratchName } from "./names.ts";

interface Outline {
  readonly words: ReadonlySet<string>;
  /** The names that it declares for other files. */
  readonly shared: readonly string[];
  /** The names that it declares at any depth. */
  readonly own: ReadonlySet<string>;
  /** The Go types that it adds methods to. */
  readonly receivers: readonly string[];
  readonly hasMain: boolean;
}

const JAVA = /\b(?:class|interface|enum|record) (\w+)/g;
const KOTLIN =
  /\b(?:class|interface|object|typealias|va[lr]|fun(?! interface))\b ?(?:<[^(=]{1,99}?> )?(?:\w+(?:<[^(=]{1,99}>)?\??\.)?(\w+)/g;
const GO = /\b(?:func|type|var|const) (\w+(?:, ?\w+)*)/g;
const DECLARATIONS: Readonly<Record<string, RegExp>> = { ".java": JAVA, ".kt": KOTLIN, ".go": GO };
const GO_GROUP = /^(?:var|const|type) ?\(([^]*?)(?:^\)|(?![^]))/gm;
/** Comments, strings and characters. */
const IGNORED =
  /\/\/.*|\/\*[^]*?(?:\*\/|$)|"""[^]*?(?:"""|$)|`[^`]*`?|"(?:[^"\\\n]+|\\.)*"?|'(?:[^'\\\n]|\\.\w{0,8})'/g;

export function usesSiblings(file: string): boolean {
  return path.extname(file) in DECLARATIONS;
}

export function withoutCommentsAndStrings(text: string): string {
  // Kotlin has code in its strings.
  return text.replaceAll(IGNORED, (ignored) =>
    ignored.startsWith('"') ? ` ${ignored.match(/\$\w+|\$\{[^{}]*\}/g)?.join(" ") ?? ""} ` : " ",
  );
}

export class Siblings {
  readonly #read: (file: string) => Promise<string>;
  readonly #outlines = new Map<string, Outline>();

  constructor(read: (file: string) => Promise<string>) {
    this.#read = read;
  }

  /** The files that `file` needs besides those `chosen`. `names` lists its folder. */
  async usedBy(file: string, names: readonly string[], chosen: readonly string[]): Promise<readonly string[]> {
    const { words, own } = await this.#outline(file);
    const taken = new Set<string>();
    for (const each of chosen) for (const name of (await this.#outline(each)).shared) taken.add(name);
    const used = new Set<string>();
    const providers = new Map<string, string[]>();
    for (const name of names.toSorted()) {
      if (path.extname(name) !== path.extname(file) || isScratchName(name) || /^grader\.|_test\.go$/i.test(name))
        continue;
      const other = path.join(path.dirname(file), name);
      if (chosen.some((each) => path.resolve(each) === path.resolve(other))) continue;
      const { shared, receivers, hasMain } = await this.#outline(other);
      // Another solution to a function problem has no `main`, but it declares the same names.
      if (hasMain || shared.some((each) => taken.has(each))) continue;
      if (receivers.some((type) => taken.has(type))) used.add(other);
      for (const each of new Set(shared))
        if (words.has(each) && !own.has(each)) providers.set(each, [...(providers.get(each) ?? []), other]);
    }
    // Among several versions, only the one named after the declaration is certain.
    for (const [name, files] of providers)
      for (const other of files)
        if (files.length === 1 || path.parse(other).name.toLowerCase() === name.toLowerCase()) used.add(other);
    return [...used];
  }

  async #outline(file: string): Promise<Outline> {
    const outline = this.#outlines.get(file) ?? outlineOf(await this.#read(file), path.extname(file));
    this.#outlines.set(file, outline);
    return outline;
  }
}

function outlineOf(text: string, extension: string): Outline {
  const code = withoutCommentsAndStrings(text).replaceAll(/[ \t]+/g, " ");
  const declaration = DECLARATIONS[extension] ?? JAVA;
  const grouped = [...code.matchAll(GO_GROUP)].flatMap(([, group = ""]) =>
    namesIn(topLevelOf(group), /^ ?(\w+(?:, ?\w+)*)/gm),
  );
  const visible = topLevelOf(code).replaceAll(/\bprivate .*|\bfunc init\b/g, "");
  return {
    words: new Set<string>(code.match(/\w+/g) ?? []),
    shared: [...namesIn(visible, declaration), ...grouped].filter((name) => name !== "_"),
    own: new Set([...namesIn(code, declaration), ...namesIn(code, /\b(\w+) ?:=/g)]),
    receivers: namesIn(code, /^func ?\((?:\w+ )?\*?(\w+)/gm),
    hasMain: /\b(?:void|func?)\s+main\s*\(/.test(code),
  };
}

function namesIn(code: string, pattern: RegExp): string[] {
  return [...code.matchAll(pattern)].flatMap(([, list = ""]) => list.split(/, ?/));
}

/** Empties all braces and parentheses. */
function topLevelOf(code: string): string {
  let depth = 0;
  return code.replaceAll(/[{}()]|[^{}()]+/g, (piece) => {
    if (piece === "}" || piece === ")") depth -= 1;
    const kept = depth === 0 ? piece : "";
    if (piece === "{" || piece === "(") depth += 1;
    return kept;
  });
}
