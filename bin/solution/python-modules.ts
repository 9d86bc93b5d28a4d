/** Decides whether a Python program means the contestant's own module. All code here has no comments or strings. */

/**
 * Drops the body of each `try` whose handler defines stand-ins. Its author expects the judges to lack the module:
 *
 *     try: from debug import show
 *     except ImportError: show = lambda *values: None
 */
export function withoutOptionalImports(code: string): string {
  const statements = code.split(/^(?=\S)/m);
  return statements.filter((statement, index) => !isOptional(statement, statements[index + 1])).join("");
}

function isOptional(statement: string, handler = ""): boolean {
  if (!/^try\b/.test(statement) || !/^except\s*(?::|.*(?:Import|ModuleNotFound)Error)/.test(handler)) return false;
  if (/\b(?:import|raise|exit)\b/.test(handler)) return false;
  const standIns = definedNames(handler);
  if (standIns.size === 0) return false;
  const imported = namesAfter(statement, /\bimport\b([\w, \t]*)/g, /\w+\s+as\b/g);
  return imported.every((name) => standIns.has(name) || /\bFalse\b/.test(handler));
}

/** Whether a file with a standard module's name has what `code` takes from it. A generator in `random.py` does not. */
export function providesUsedNames(module: string, moduleCode: string, code: string): boolean {
  const defined = definedNames(moduleCode);
  const alias = new RegExp(`\\b${module} +as +(\\w+)`).exec(code)?.[1] ?? module;
  const used = [
    ...namesAfter(code, new RegExp(`\\bfrom +${module} +import\\b *(\\([\\w\\s,]*|[\\w, ]*)`, "g"), /\bas\s+\w+/g),
    ...namesAfter(code, new RegExp(`(?<![\\w.])${alias}\\.(\\w+)`, "g")),
  ];
  if (used.length > 0) return used.every((name) => defined.has(name));
  if (!new RegExp(`\\bfrom +${module} +import *\\*`).test(code)) return false;
  const [words, own] = [new Set<string>(code.match(/\w+/g) ?? []), definedNames(code)];
  return namesAfter(moduleCode, /^(?:def|class) +(\w+)/gm).some((name) => words.has(name) && !own.has(name));
}

function definedNames(code: string): ReadonlySet<string> {
  return new Set([...namesAfter(code, /\b(?:def|class) +(\w+)/g), ...namesAfter(code, /\b(\w+) *=(?!=)/g)]);
}

/** The words in the first group of each match. */
function namesAfter(code: string, pattern: RegExp, ignored?: RegExp): readonly string[] {
  return [...code.matchAll(pattern)].flatMap(
    ([, list = ""]) => (ignored === undefined ? list : list.replaceAll(ignored, "")).match(/\w+/g) ?? [],
  );
}
