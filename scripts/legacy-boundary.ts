/**
 * Code that only contests of protocols 1 to 6 need is in `legacy/` folders (docs/internals/older-contests.md). This is
 * the boundary around all of them. It counts the places in which a reader of the current protocol meets an older one.
 */

/** Old protocols get no new rules, so this should only fall. A new difference belongs in a rulebook. */
const VERSION_CHECKS_MAX = 58;

/** The simulator models older contests on purpose, and the other two files define the questions. */
const NOT_COUNTED = /\/legacy\/|(?:^|\/)sim\/|^compat\/|^protocol\/model\/(?:protocol-versions|rulebook)\.ts$/;

const IMPORT = /^(?:import|export) (?:type )?\{([^}]*)\} from "([^"]*)";/gm;
/** What is left once the named imports are removed: `import *`, `export *`, and a module that is only loaded. */
const WHOLE_LEGACY_MODULE = /\b(?:from |import[ (])"\.[^"]*\/legacy\//g;
const COMMENT = /\/\*[\s\S]*?\*\/|(?<![:"])\/\/.*/g;

/** A question about a capability, about the number itself, or about whether the ledger has facts. */
const QUESTION = new RegExp(
  [
    String.raw`(?<![\w.])supports\((?!language)`,
    String.raw`\bversionOf\((?!records)`,
    String.raw`\b(?:manifest|invite)\??\.protocol [=!<>]`,
    String.raw`\bprotocol(?: \?\? 1\))? [=!<>]=* (?:\d|PROTOCOL)`,
    String.raw`\bCAPABILITIES[.[]|\brulebook\.(?:size|has|get)\b`,
    String.raw`\bfacts(?: [=!]==? null|\?\.)`,
  ].join("|"),
  "g",
);
/** An expression that is nothing but the answer to such a question. */
const ANSWER = String.raw`(?:[\w.]+ !== null && )?!?supports\([^;]*?, "\w+"\);`;
const PREDICATE = new RegExp(String.raw`(\w+)\([^;{]*(?:\{[^;}]*\}[^;{]*)?\): boolean \{\s+return ${ANSWER}`, "g");
const FLAG = new RegExp(String.raw`(#?\w+) = ${ANSWER}`, "g");
/** A rule with a constant value exists only in order to be replaced. */
const EMPTY_RULE =
  /= rule\(\s*\([^;]*?\)(?:: [^;{]+)? => (?:\{\s*(?:return (?:true|false|undefined);\s*)?\}|true|false)/g;

function countOf(code: string, name: string): number {
  return code.match(new RegExp(String.raw`(?<![\w#])${name}\b`, "g"))?.length ?? 0;
}

function namesIn(code: string, pattern: RegExp): readonly string[] {
  return [...code.matchAll(pattern)].map(([, name = ""]) => name);
}

/**
 * Counts the version checks of each file. A check is a question about the version, a use of a predicate or a flag
 * that only stands for one, an empty rule, or a use of anything from a `legacy/` folder.
 */
export function versionChecks(texts: ReadonlyMap<string, string>): ReadonlyMap<string, number> {
  const counted = [...texts].filter(([file]) => !NOT_COUNTED.test(file));
  const predicates = new Set(counted.flatMap(([, text]) => namesIn(text, PREDICATE)));
  const counts = new Map<string, number>();
  for (const [file, text] of counted) {
    const code = text.replace(COMMENT, "").replace(IMPORT, "");
    let count = [QUESTION, EMPTY_RULE, WHOLE_LEGACY_MODULE].flatMap((pattern) => code.match(pattern) ?? []).length;
    // The question in the definition stands for one of the uses.
    for (const name of [...namesIn(code, PREDICATE), ...namesIn(code, FLAG)]) {
      const definitions = name.startsWith("#") ? 2 : 1;
      count += Math.max(0, countOf(code, name) - definitions - 1);
    }
    for (const [, list = "", source = ""] of text.matchAll(IMPORT)) {
      const names = list.match(/\w+(?=\s*(?:,|$))/g) ?? [];
      const isLegacy = source.startsWith(".") && source.includes("/legacy/");
      for (const name of names) if (isLegacy || predicates.has(name)) count += Math.max(1, countOf(code, name));
    }
    if (count > 0) counts.set(file, count);
  }
  return counts;
}

/** `texts` has the sources by their paths. */
export function legacyProblems(texts: ReadonlyMap<string, string>, max = VERSION_CHECKS_MAX): readonly string[] {
  const counts = versionChecks(texts);
  const total = [...counts.values()].reduce((sum, count) => sum + count, 0);
  if (total <= max) return [];
  return [
    `${total} version checks are outside legacy/ folders, and at most ${max} may be; see docs/internals/older-contests.md`,
    ...[...counts].map(([file, count]) => `  ${file}: ${count}`),
  ];
}
