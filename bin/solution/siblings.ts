/** In Java, Kotlin and Go, a file uses those beside it without importing them. Their declarations identify them. */
import path from "node:path";
import { isLibraryName } from "./library-names.ts";
import { isScratchName } from "./names.ts";

/** How sure it is, from the text alone, that a program needs a file. */
export type Need = "certain" | "possible" | "unlikely";

interface Sibling {
  readonly file: string;
  readonly need: Need;
}

interface Outline {
  /** Without comments and strings. */
  readonly code: string;
  readonly packageName: string;
  readonly imports: readonly string[];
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

  /** The files that `file` may need, unless they clash with those `chosen`. `names` lists its folder. */
  async usedBy(file: string, names: readonly string[], chosen: readonly string[]): Promise<readonly Sibling[]> {
    const user = await this.#outline(file);
    const { words, own } = user;
    const taken = new Set<string>();
    for (const each of chosen) for (const name of (await this.#outline(each)).shared) taken.add(name);
    const used: Sibling[] = [];
    const providers = new Map<string, string[]>();
    for (const name of names.toSorted()) {
      if (path.extname(name) !== path.extname(file) || isScratchName(name) || /^grader\.|_test\.go$/i.test(name))
        continue;
      const beside = path.join(path.dirname(file), name);
      const other = chosen.find((each) => path.resolve(each) === path.resolve(beside)) ?? beside;
      const outline = await this.#outline(other);
      const { shared, receivers, hasMain } = outline;
      // Another solution to a function problem has no `main`, but it declares the same names.
      const isRival = !chosen.includes(other) && shared.some((each) => taken.has(each));
      if (other === file || hasMain || isRival) continue;
      if (receivers.some((type) => taken.has(type))) used.push({ file: other, need: "certain" });
      for (const each of new Set(shared))
        if (words.has(each) && !own.has(each) && canSee(user, outline, each))
          providers.set(each, [...(providers.get(each) ?? []), other]);
    }
    // Among several versions, only the one named after the declaration is certain.
    for (const [name, files] of providers)
      for (const other of files)
        if (files.length === 1 || path.parse(other).name.toLowerCase() === name.toLowerCase())
          used.push({ file: other, need: needOf(name, user, await this.#outline(other), path.extname(file)) });
    return used;
  }

  async #outline(file: string): Promise<Outline> {
    const outline = this.#outlines.get(file) ?? outlineOf(await this.#read(file), path.extname(file));
    this.#outlines.set(file, outline);
    return outline;
  }
}

function canSee(user: Outline, { packageName }: Outline, name: string): boolean {
  // `import java.util.LinkedList` hides a `LinkedList.java` in the same folder.
  const imported = user.imports.find((each) => each.endsWith(`.${name}`));
  if (imported !== undefined) return packageName !== "" && imported.startsWith(`${packageName}.`);
  if (packageName === user.packageName || user.imports.includes(name)) return true;
  return packageName !== "" && user.code.includes(`${packageName}.`);
}

/** The word may also be a variable, a member such as `Map.Entry`, or a class of the library. */
function needOf(name: string, user: Outline, provider: Outline, extension: string): Need {
  const has = (pattern: string): boolean => new RegExp(pattern.replaceAll("NAME", name)).test(user.code);
  if (extension === ".java") {
    const isVariable = has(
      String.raw`(?:\b(?!implements|throws|extends|instanceof)\w+ |[\]>] ?)NAME ?[=;,:)]|\bNAME ?=`,
    );
    const isType = has(String.raw`\b(?:new|extends|implements) NAME\b`);
    const isUnqualified = has(String.raw`(?<![\w.])NAME\b`) || provider.packageName !== "";
    if (!isType && (isVariable || !isUnqualified)) return "unlikely";
    if (!isType && !has(String.raw`\bNAME(?:\.|::)\w`)) return "possible";
  } else if (/^[a-z]/.test(name) && !has(String.raw`\bNAME ?[({<]`)) return "possible";
  const wildcards = user.imports.filter((each) => each.endsWith("*"));
  if (!isLibraryName(name, extension, wildcards)) return "certain";
  return canReplaceClass(name, user, provider) ? "possible" : "unlikely";
}

/** Whether the file is complete, and has the methods that the program calls on the class and its variables. */
function canReplaceClass(name: string, { code }: Outline, provider: Outline): boolean {
  if (provider.code.split("{").length !== provider.code.split("}").length) return false;
  const generic = new RegExp(`\\b${name} ?<`);
  if (generic.test(code) && !generic.test(provider.code)) return false;
  const receivers = new Set([name, ...namesIn(code, new RegExp(`\\b${name}\\b(?: ?<[^;=(]{0,99}>)? ?(\\w+)`, "g"))]);
  const calls = [...code.matchAll(/\b(\w+)\.(\w+) ?\(/g)];
  return calls.every(([, receiver = "", method = ""]) => !receivers.has(receiver) || provider.words.has(method));
}

function outlineOf(text: string, extension: string): Outline {
  const code = withoutCommentsAndStrings(text).replaceAll(/[ \t]+/g, " ");
  const declaration = DECLARATIONS[extension] ?? JAVA;
  const grouped = [...code.matchAll(GO_GROUP)].flatMap(([, group = ""]) =>
    namesIn(topLevelOf(group), /^ ?(\w+(?:, ?\w+)*)/gm),
  );
  const visible = topLevelOf(code).replaceAll(/\bprivate .*|\bfunc init\b/g, "");
  return {
    code,
    packageName: /\bpackage ([\w.]+)/.exec(code)?.[1] ?? "",
    imports: namesIn(code, /\bimport (?:static )?([\w.*]+)/g),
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
