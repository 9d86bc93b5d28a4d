/** Finds uses of the old names that compat keeps for released programs. */
import path from "node:path/posix";

const ALIAS = /\b\w+ as (\w+)/g;
const NAMED_IMPORT = /\bimport (?:type )?\{([^}]*)\} from "(\.[^"]*index\.ts)"/g;

/** `texts` has every source file by its path. Only the tests of released versions may import an alias. */
export function aliasProblems(texts: ReadonlyMap<string, string>): readonly string[] {
  const aliases = new Map(
    [...texts]
      .filter(([file]) => file.startsWith("compat/"))
      .map(([file, text]) => [file, new Set([...text.matchAll(ALIAS)].map(([, name]) => name))]),
  );
  const aliasesOf = (index: string): ReadonlySet<string | undefined> | undefined =>
    aliases.get(/compat\/[\w-]+\.ts/.exec(texts.get(index) ?? "")?.[0] ?? "");
  return [...texts]
    .filter(([file]) => !/^(compat\/|test\/released\/|test\/scripts\/tidy)/.test(file))
    .flatMap(([file, text]) =>
      [...text.matchAll(NAMED_IMPORT)].flatMap(([, names = "", specifier = ""]) => {
        const old = aliasesOf(path.join(path.dirname(file), specifier));
        return names
          .split(",")
          .map((name) => /^\s*(?:type )?(\w*)/.exec(name)?.[1])
          .filter((name) => old?.has(name) === true)
          .map((name) => `${file}: ${name} is an alias for released programs; use the current name`);
      }),
    );
}
