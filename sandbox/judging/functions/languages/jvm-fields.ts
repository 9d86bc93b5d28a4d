/**
 * Fields of Java and Kotlin that read input. A function has none, so their class could not be loaded. As in Python and
 * JavaScript, each of them may fail alone. It is then zero or null.
 */
import { GRADER_NAME } from "../../../../protocol/model/functions/grader-contract.ts";
import { type Declarations, KOTLIN_STARTS, startInKotlin } from "../declarations.ts";
import { type Edit, has, inserting, isWord, type Source, type Token } from "../source.ts";

/** A field's value, or a block that runs with them. */
interface Initializer {
  /** Undefined for a block. */
  readonly name?: string;
  /** The token before a Java field's name, or before that of the first field in its declaration. */
  readonly type?: string;
  readonly tokens: readonly Token[];
}

/** The search takes quadratic time. A program that reads in its fields is far below this. */
const MEMBER_TOKENS_MAX = 2_000;
const DECLARATIONS_MAX = 200;
const KOTLIN_READERS = ["readln", "readlnOrNull", "readLine"];
const NUMBERS = ["byte", "short", "char", "int", "long", "float", "double"];

function javaInitializers(members: readonly Token[]): readonly Initializer[] {
  const textAt = (index: number): string => members[index]?.text ?? ";";
  let type = "";
  return members.flatMap((token, at): Initializer[] => {
    if (token.text === "{" && ["static", ";"].includes(textAt(at - 1))) return [{ tokens: [token] }];
    if (!isWord(token) || !["=", ",", ";"].includes(textAt(at + 1)) || textAt(at + 2) === "=") return [];
    if (isWord(members[at - 1]) || ["[", ">"].includes(textAt(at - 1))) type = textAt(at - 1);
    if (textAt(at + 1) !== "=") return [];
    // Other commas belong to a generic type.
    const end = members.findIndex(
      ({ text }, index) => index > at && (text === ";" || (text === "," && ["=", ";"].includes(textAt(index + 2)))),
    );
    const tokens = members.slice(at + 2, Math.max(end, 0));
    return tokens.length === 0 || tokens[0]?.text === "{" ? [] : [{ name: token.text, type, tokens }];
  });
}

function kotlinInitializers(members: readonly Token[], source: Source): readonly Initializer[] {
  return members.flatMap(({ text }, at): Initializer[] => {
    const next = members[at + 1];
    if (text === "init" && next?.text === "{") return [{ tokens: [next] }];
    if ((text !== "val" && text !== "var") || !isWord(next)) return [];
    const stop = members.findIndex((token, index) => index > at && has([token], ";", ...KOTLIN_STARTS));
    const end = stop < 0 ? undefined : members[stop]?.text === ";" ? stop : startInKotlin(source, members, stop);
    const declaration = members.slice(at, end);
    const equals = declaration.findIndex((token) => token.text === "=");
    const tokens = equals < 0 ? [] : declaration.slice(equals + 1);
    return tokens.length === 0 ? [] : [{ name: next.text, tokens }];
  });
}

/** Those that use standard input, also through a function or another field. */
function readingInitializers(source: Source, { functions, classes }: Declarations): readonly Initializer[] {
  const initializers = [source.topLevel, ...classes.map((path) => path.at(-1)!.members)]
    .filter((members) => members.length <= MEMBER_TOKENS_MAX)
    .flatMap((members) =>
      source.language === "kotlin" ? kotlinInitializers(members, source) : javaInitializers(members),
    );
  const all = [...initializers, ...functions];
  if (initializers.length === 0 || all.length > DECLARATIONS_MAX) return [];
  const readers = new Set(source.language === "kotlin" ? [...KOTLIN_READERS, "`in`"] : []);
  const reads = ({ tokens }: Pick<Initializer, "tokens">): boolean =>
    source
      .flatten(tokens)
      .some(({ text }, at, flat) => readers.has(text) || (text === "in" && flat[at - 2]?.text === "System"));
  for (let known = -1; known < readers.size; ) {
    known = readers.size;
    for (const each of all)
      if (each.name !== undefined && !readers.has(each.name) && reads(each)) readers.add(each.name);
  }
  return initializers.filter(reads);
}

export function guardingFields(source: Source, declarations: Declarations): readonly Edit[] {
  return readingInitializers(source, declarations).flatMap(({ name, type = "", tokens }) => {
    const [start, end] = [tokens[0]!.at, tokens.at(-1)!.end];
    const around = (before: string, after: string): Edit[] => [inserting(start, before), inserting(end, after)];
    const line = source.text.slice(0, start).split("\n").length;
    const isKotlin = source.language === "kotlin";
    const failure = isKotlin ? "dikast_error: Exception" : "Exception dikast_error";
    const noting = `catch (${failure}) { ${GRADER_NAME}.dikast_skipped(${line});`;
    if (name === undefined) return around("{ try ", ` ${noting} } }`);
    if (isKotlin) return around(`${GRADER_NAME}.dikast_guard(${line}) { `, " }");
    const zero = NUMBERS.includes(type) ? "0" : type === "boolean" ? "false" : "null";
    // Only a switch lets an expression have statements, and keeps its conversions.
    return around("switch (0) { default -> { try { yield ", `; } ${noting} yield ${zero}; } } }`);
  });
}
