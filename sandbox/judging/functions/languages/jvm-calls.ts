/**
 * Writes the Java or Kotlin code with which the grader calls a contestant's function.
 *
 * - The *grader* is the generated main program, which reads the arguments, makes the call and prints the result.
 * - A *candidate* is one definition that could be that function, together with the code that would call it.
 * - `scopes` are the classes and objects around a definition, the outermost first. Its `head` is the tokens before its
 *   name, such as modifiers.
 * - A *node* is an element of a linked list or a tree. In the grader's template, `@Name@` stands for a node's class.
 */
import { contains, nodesOf, type Signature } from "../../../../protocol/model/functions/signature.ts";
import { graderWith, type Submission } from "../binding.ts";
import {
  classNamed,
  type Declarations,
  declarationsOf,
  type Definition,
  isInAbstractClass,
  type Scope,
} from "../declarations.ts";
import { fileOf, has, isWord, Source, splitAtCommas, type Token } from "../source.ts";
import { ArgumentReaders, type Declared, declaredType } from "./jvm-readers.ts";

const KOTLIN_PRIMITIVES = ["Int", "Long", "Short", "Double", "Float", "Boolean", "Char"];

export const isKotlin = ({ language }: Source): boolean => language === "kotlin";
/** The qualified name, such as `Outer.Inner`. */
const pathOf = (scopes: readonly Scope[]): string =>
  scopes
    .map(({ name }) => name)
    .filter(Boolean)
    .join(".");

/** The type in `int[] values` (Java), or in `values: IntArray = default` (Kotlin). */
function parameterType(parameter: readonly Token[], source: Source): Declared {
  if (!isKotlin(source)) return declaredType(parameter.toSpliced(parameter.findLastIndex(isWord), 1));
  const end = has(parameter, "=") ? parameter.findIndex(({ text }) => text === "=") : undefined;
  return declaredType(parameter.slice(parameter.findIndex(({ text }) => text === ":") + 1, end));
}

export const isVariadic = (parameter: readonly Token[] = []): boolean => has(parameter, "...", "vararg");

/**
 * The type as which argument `index` is passed, and Kotlin's spread operator as `prefix` if it needs one. A variadic
 * parameter takes the last argument if that is a list, and otherwise all that are left.
 */
function receiverOf(
  { parameters = [] }: Pick<Definition, "parameters">,
  index: number,
  signature: Signature,
  source: Source,
): { readonly declared: Declared; readonly prefix?: string } {
  const variadicIndex = parameters.findIndex((parameter) => isVariadic(parameter));
  if (variadicIndex < 0 || index < variadicIndex) return { declared: parameterType(parameters[index] ?? [], source) };

  const element = parameterType(
    parameters[variadicIndex]!.filter((token) => !isVariadic([token])),
    source,
  );
  if (variadicIndex < signature.parameters.length - 1 || signature.parameters[index]?.type.depth === 0)
    return { declared: element };

  // The argument is the last one and a list, so it is passed as the whole array.
  if (!isKotlin(source)) return { declared: { name: "Array", parts: [element] } };
  const isPrimitive = KOTLIN_PRIMITIVES.includes(element.name) && !element.isNullable;
  return { declared: { name: isPrimitive ? `${element.name}Array` : "Array", parts: [element] }, prefix: "*" };
}

/** The expression that makes an instance, without its arguments. An inner class needs one of the class around it. */
function constructorOf(scopes: readonly Scope[], source: Source): string {
  const { name, head, keyword } = scopes.at(-1)!;
  const outer = scopes.slice(0, -1);
  const newKeyword = isKotlin(source) ? "" : "new ";
  const isInner = isKotlin(source)
    ? has(head.slice(-2), "inner")
    : keyword === "class" && outer.at(-1)?.keyword === "class" && !has(head, "static");
  return isInner && outer.length > 0
    ? `${constructorOf(outer, source)}().${newKeyword}${name}`
    : newKeyword + pathOf(scopes);
}

/** The expression that makes a node. A Java class may have no constructor for the value alone. */
function makerOf(scopes: readonly Scope[], { functions }: Declarations, source: Source): string {
  const { name: node, members } = scopes.at(-1)!;
  const constructors = functions.filter(
    ({ name, scopes: enclosing }) => name === node && enclosing.at(-1)?.name === node,
  );
  const [fewestParameters] = constructors.flatMap(({ parameters }) => parameters?.length || []).sort((a, b) => a - b);
  const creation = constructorOf(scopes, source);
  // Without a constructor that takes the value, the grader's `dikast_filled` sets it afterwards.
  if (fewestParameters === undefined && members.length > 0 && !isKotlin(source)) return `dikast_filled(${creation}())`;
  return `${creation}(dikast_int()${", null".repeat((fewestParameters ?? 1) - 1)})`;
}

/** An abstract class or an interface may lack nothing, so that an empty subclass will do. */
export const needsSubclass = (definition: Definition): boolean =>
  isInAbstractClass(definition) && !has(definition.head, "static");

/** Null as an instance of this class. Kotlin has no raw types, so it needs a star for each type parameter. */
function nullOf(scopes: readonly Scope[], source: Source): string {
  if (!isKotlin(source)) return `((${pathOf(scopes)}) null)`;
  const stars = typeVariablesIn(scopes.at(-1)?.bases ?? []).map(() => "*");
  return `(null as ${pathOf(scopes)}${stars.length > 0 ? `<${stars.join()}>` : ""})`;
}

/**
 * The expression that names the function, without its arguments. With `assumesInstance` it is called on null, so that
 * the call compiles without a constructor.
 */
function calleeOf(definition: Definition, source: Source, assumesInstance: boolean): string {
  const { name, head, scopes } = definition;
  if (assumesInstance) return `${nullOf(scopes, source)}.${name}`;
  if (needsSubclass(definition)) {
    const base = constructorOf(scopes, source);
    if (!isKotlin(source)) return `${base}() {}.${name}`;
    return `(object : ${base}${scopes.at(-1)?.keyword === "class" ? "()" : ""} {}).${name}`;
  }

  // An enum's method is called on its first constant, and another instance method on a new instance.
  const owner = scopes.at(-1);
  const isEnum = owner !== undefined && (owner.keyword === "enum" || has(owner.head.slice(-1), "enum"));
  if (isEnum && !has(head, "static")) return `${pathOf(scopes)}.values()[0].${name}`;
  const needsInstance = isKotlin(source) ? scopes.at(-1)?.keyword === "class" : !has(head, "static");
  if (scopes.length === 0) return name;
  return `${needsInstance ? `${constructorOf(scopes, source)}()` : pathOf(scopes)}.${name}`;
}

/** The records or data classes that a definition names. They can stand for a tuple in its result. */
function recordsOf(
  { tokens }: Definition,
  { classes }: Declarations,
  { result }: Signature,
): readonly (readonly Scope[])[] {
  return (contains(result, "tuple") ? classes : []).filter((path) => {
    const { keyword, name, head, bases } = path.at(-1)!;
    return (keyword === "record" || has(head.slice(-1), "data")) && bases?.[0]?.text === "(" && has(tokens, name);
  });
}

/** The grader's method that lists the members of such a record. The embedded JVM has no reflection on members. */
function membersMethod(records: readonly (readonly Scope[])[], source: Source): string {
  const cases = records.map((path) => {
    const members = splitAtCommas(path.at(-1)!.bases![0]!.inside).map((member, index) =>
      isKotlin(source) ? `v.component${index + 1}()` : `r.${member.at(-1)!.text}()`,
    );
    return isKotlin(source)
      ? `if (v is ${pathOf(path)}) return arrayOf<Any?>(${members.join()});`
      : `if (v instanceof ${pathOf(path)} r) return new Object[] {${members.join()}};`;
  });
  const head = isKotlin(source) ? "private fun dikast_members(v: Any): Any?" : "static Object dikast_members(Object v)";
  return `  ${head} { ${cases.join(" ")} return null; }\n`;
}

export interface Candidate {
  readonly definition: Definition;
  /** How far its parameters are from those of the starter code. It is 0 if they are the same. */
  readonly distance: number;
  /** The grader's source. */
  readonly grader: string;
  /** The classes that the grader uses. */
  readonly scopes: readonly Scope[];
}

/** Writes the grader for one definition. Returns undefined if an argument cannot be read as its parameter's type. */
export function candidateOf(
  definition: Definition,
  declarations: Declarations,
  { source, signature, code }: Submission,
  assumesInstance = false,
): Candidate | undefined {
  // The starter code is what the contestant was given. A Kotlin property has no parameters, and gets the starter's.
  const [starter] = declarationsOf(new Source(fileOf("", `${code.declaration} {}`), source.language)).functions;
  const starterParameters = starter?.parameters ?? [];
  const { head, parameters = starterParameters } = definition;

  // A node's class is looked for in the definition's own class first, then in the whole submission.
  const nodeClass = (name: string): readonly Scope[] =>
    declarations.classes.find((path) => pathOf(path) === `${pathOf(definition.scopes)}.${name}`) ??
    classNamed(declarations, name) ?? [{ keyword: "class", name, head: [], members: [] }];

  // Each argument gets an expression that reads it. A type variable or an alias is open: it may stand for any type.
  const typeVariables = typeVariablesIn(head);
  const isOpen = (name: string): boolean => typeVariables.includes(name) || source.mentions("typealias", name);
  const readers = new ArgumentReaders(isKotlin(source), isOpen, (node) => pathOf(nodeClass(node)));
  const argumentExpressions: string[] = [];
  let distance = Math.abs(parameters.length - starterParameters.length);
  for (const [index, { type }] of signature.parameters.entries()) {
    const { declared, prefix = "" } = receiverOf({ parameters }, index, signature, source);
    const reading = readers.reading(type, declared, parameterType(starterParameters[index] ?? [], source));
    if (reading === undefined) return undefined;
    distance += reading.distance;
    // If the function changes its first argument in place, the grader keeps that argument as the result.
    argumentExpressions.push(
      prefix + (signature.inPlace && index === 0 ? `dikast_keep(${reading.expression})` : reading.expression),
    );
  }

  // The grader needs helper methods for these arguments, records and nodes.
  const records = recordsOf(definition, declarations, signature);
  const methods = [...readers.methods, membersMethod(records, source)];
  for (const node of nodesOf(signature))
    if (makerOf(nodeClass(node), declarations, source).startsWith("dikast_filled"))
      methods.push(`  static @${node}@ dikast_filled(@${node}@ node) { node.val = dikast_int(); return node; }\n`);

  // The call and the methods go into the template, and then the nodes' classes replace their placeholders.
  let grader = graderWith(
    code,
    `${calleeOf(definition, source, assumesInstance)}(${argumentExpressions.join(", ")})`,
    methods.join(""),
  );
  for (const node of nodesOf(signature))
    grader = grader
      .replaceAll(`@new ${node}@(dikast_int())`, () => makerOf(nodeClass(node), declarations, source))
      .replaceAll(`@${node}@`, () => pathOf(nodeClass(node)));
  return {
    definition,
    distance,
    grader,
    scopes: [...definition.scopes, ...nodesOf(signature).flatMap(nodeClass), ...records.flat()],
  };
}

/** The names of the type parameters, such as `T` and `U` in `static <T, U>`. */
function typeVariablesIn(head: readonly Token[]): readonly string[] {
  const modifiers = ["fun", "public", "private", "protected", "static", "final"];
  const openIndex = head.findLastIndex(
    ({ text }, at) => text === "<" && (at === 0 || has([head[at - 1]!], ...modifiers)),
  );
  if (openIndex < 0) return [];
  const list = head.slice(
    openIndex,
    head.findIndex(({ text }, at) => at > openIndex && text === ">"),
  );
  return list.filter((_, at) => at > 0 && has([list[at - 1]!], "<", ",", "reified")).map(({ text }) => text);
}
