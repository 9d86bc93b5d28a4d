/**
 * Puts a solution's files side by side. A submission has no folders, and judges of every release must agree on it, so
 * this happens before it is tested or signed. Line numbers stay as they are.
 */
import path from "node:path";
import type { GivenFile, Language } from "../../protocol/model/index.ts";
import { FILENAME } from "../../protocol/model/program.ts";
import type { Part } from "./imports.ts";

/** The first `named.length` parts were named by the user, and `named` has their names in the submission. */
export function flattened(parts: readonly Part[], named: readonly string[], language: Language): readonly GivenFile[] {
  const root = path.dirname(parts[0]?.file ?? "");
  const stepsTo = (file: string): string[] => path.relative(root, file).split(path.sep);
  if (language === "python3") return flatModules(parts, named, stepsTo);
  const names = new Map<string, string>();
  for (const [index, { file }] of parts.entries()) {
    const wanted =
      named[index] ??
      stepsTo(file)
        .filter((step) => step !== "..")
        .join("-");
    names.set(file, unusedName(wanted, new Set(names.values())));
  }
  const prefix = language === "c" || language === "cpp" ? "" : "./";
  return parts.map((part) => ({ filename: names.get(part.file) ?? "", source: withNewPaths(part, names, prefix) }));
}

function unusedName(wanted: string, used: ReadonlySet<string>): string {
  const isValid = FILENAME.test(wanted) && wanted.length <= 100;
  const valid = isValid ? wanted : wanted.slice(-90).replaceAll(/^\W|[^\w.+-]/g, "_");
  let name = valid;
  for (let number = 2; used.has(name); number += 1) name = `${number}-${valid}`;
  return name;
}

function withNewPaths({ content, imports }: Part, names: ReadonlyMap<string, string>, prefix: string): Uint8Array {
  const pieces: Uint8Array[] = [];
  let from = 0;
  for (const { file, place } of imports) {
    const name = names.get(file);
    if (place === undefined || name === undefined) continue;
    const quote = String.fromCodePoint(content[place.end] ?? 0).replace(">", '"');
    const written = Buffer.from(content.subarray(place.start, place.end)).toString();
    if (name === path.basename(file) && /^(?:\.\/)?[^/\\]+$/.test(written)) continue;
    pieces.push(content.subarray(from, place.start - 1), Buffer.from(quote + prefix + name + quote));
    from = place.end + 1;
  }
  return from === 0 ? content : new Uint8Array(Buffer.concat([...pieces, content.subarray(from)]));
}

/** `lib/tools.py` becomes `lib.tools.py`, and a new `lib.py` tells Python where to find it. */
function flatModules(
  parts: readonly Part[],
  named: readonly string[],
  stepsTo: (file: string) => readonly string[],
): readonly GivenFile[] {
  const imported = new Set(parts.flatMap(({ imports }) => imports.map(({ file }) => file)));
  const packages = new Set<string>();
  const files = parts.map(({ file, content }, index) => {
    const [first = "", ...rest] = index > 0 && imported.has(file) ? stepsTo(file) : [named[index]];
    if (rest.length > 0) packages.add(`${first}.py`);
    return { filename: [first, ...rest].join("."), source: content };
  });
  // As in Python itself, a module hides a plain folder of the same name.
  for (const { filename } of files) packages.delete(filename);
  const source = new TextEncoder().encode(PACKAGE_LOADER);
  return [...files, ...Array.from(packages, (filename) => ({ filename, source }))];
}

const PACKAGE_LOADER = `# Added by dikast. A submission has no folders, so the module a.b is in the file a.b.py.
import os
import sys
from importlib.machinery import ModuleSpec, SourceFileLoader

PACKAGE, HERE = __name__, os.path.dirname(__file__)
FILES = set(os.listdir(HERE)) - {PACKAGE + ".py"}


class Finder:
    @staticmethod
    def find_spec(name, path=None, target=None):
        if name.split(".")[0] != PACKAGE or not any(file.startswith(name + ".") for file in FILES):
            return None
        for file, is_package in (name + ".__init__.py", True), (name + ".py", False):
            if file in FILES:
                origin = os.path.join(HERE, file)
                spec = ModuleSpec(name, SourceFileLoader(name, origin), origin=origin, is_package=is_package)
                spec.has_location = True
                return spec
        return ModuleSpec(name, None, is_package=True)


sys.meta_path.insert(0, Finder)
del sys.modules[PACKAGE]
__import__(PACKAGE)
`;
