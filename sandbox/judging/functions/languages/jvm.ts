/** Java and Kotlin. The grader is another file of the submission's package. */
import { GRADER_NAME } from "../../../../src/model/functions/grader-contract.ts";
import { isNode, nodesOf } from "../../../../src/model/functions/signature.ts";
import type { CompileOutcome } from "../../../engine.ts";
import type { SourceFile } from "../../../sandbox.ts";
import {
  type Binder,
  type Bound,
  declaresClass,
  errorsIn,
  firstThatFits,
  graderWith,
  lackingNodes,
  onlyPrints,
  type Submission,
  withoutInsertions,
} from "../binding.ts";
import {
  classNamed,
  type Declarations,
  declarationsOf,
  type Definition,
  isInAbstractClass,
  placeRank,
  type Scope,
  takes,
  withInherited,
} from "../declarations.ts";
import { type Edit, edited, fileOf, has, inserting, isWord, Source, type Token } from "../source.ts";
import { ArgumentReaders, type Declared, declaredType } from "./jvm-readers.ts";

const TIME_AND_TEXT = ["java.time", "java.time.format", "java.time.temporal", "java.text"];
/** A submission's own classes and its imports of single names hide these. */
const JAVA_PACKAGES = [
  "java.util",
  "java.util.Map",
  "java.util.function",
  "java.util.stream",
  "java.util.regex",
  "java.util.concurrent",
  "java.util.concurrent.atomic",
  "java.math",
  "java.io",
  ...TIME_AND_TEXT,
];
const KOTLIN_PACKAGES = ["java.util", "java.math", "kotlin.math", ...TIME_AND_TEXT];
/** More than anyone writes. */
const OVERLOADS_MAX = 50;
/** As long as `main`, so that columns stay right. */
const RENAMED_MAIN = "m4iN";

const isKotlin = ({ language }: Source): boolean => language === "kotlin";
const pathOf = (scopes: readonly Scope[]): string =>
  scopes
    .map(({ name }) => name)
    .filter(Boolean)
    .join(".");

function parameterType(parameter: readonly Token[], source: Source): Declared {
  if (!isKotlin(source)) return declaredType(parameter.toSpliced(parameter.findLastIndex(isWord), 1));
  const end = has(parameter, "=") ? parameter.findIndex(({ text }) => text === "=") : undefined;
  return declaredType(parameter.slice(parameter.findIndex(({ text }) => text === ":") + 1, end));
}

/** The expression that makes an instance, without its arguments. An inner class needs one of the class around it. */
function constructorOf(scopes: readonly Scope[], source: Source): string {
  const { name, head, keyword } = scopes.at(-1)!;
  const outer = scopes.slice(0, -1);
  const creates = isKotlin(source) ? "" : "new ";
  const isInner = isKotlin(source)
    ? has(head.slice(-2), "inner")
    : keyword === "class" && outer.at(-1)?.keyword === "class" && !has(head, "static");
  return isInner && outer.length > 0 ? `${constructorOf(outer, source)}().${creates}${name}` : creates + pathOf(scopes);
}

/** The expression that makes a node. A Java class may have no constructor for the value alone. */
function makerOf(scopes: readonly Scope[], { functions }: Declarations, source: Source): string {
  const { name: node, members } = scopes.at(-1)!;
  const constructors = functions.filter(({ name, scopes: own }) => name === node && own.at(-1)?.name === node);
  const [fewest] = constructors.flatMap(({ parameters }) => parameters?.length || []).sort((a, b) => a - b);
  const creation = constructorOf(scopes, source);
  if (fewest === undefined && members.length > 0 && !isKotlin(source)) return `dikast_filled(${creation}())`;
  return `${creation}(dikast_int()${", null".repeat((fewest ?? 1) - 1)})`;
}

/** An abstract class or an interface may lack nothing, so that an empty subclass will do. */
const needsSubclass = (definition: Definition): boolean =>
  isInAbstractClass(definition) && !has(definition.head, "static");

function calleeOf(definition: Definition, source: Source): string {
  const { name, head, scopes } = definition;
  if (needsSubclass(definition)) {
    const base = constructorOf(scopes, source);
    if (!isKotlin(source)) return `${base}() {}.${name}`;
    return `(object : ${base}${scopes.at(-1)?.keyword === "class" ? "()" : ""} {}).${name}`;
  }
  const needsInstance = isKotlin(source) ? scopes.at(-1)?.keyword === "class" : !has(head, "static");
  if (scopes.length === 0) return name;
  return `${needsInstance ? `${constructorOf(scopes, source)}()` : pathOf(scopes)}.${name}`;
}

interface Candidate {
  readonly definition: Definition;
  readonly distance: number;
  readonly grader: string;
  /** The classes that the grader uses. */
  readonly scopes: readonly Scope[];
}

function candidateOf(
  definition: Definition,
  declarations: Declarations,
  { source, signature, code }: Submission,
): Candidate | undefined {
  const [starter] = declarationsOf(new Source(fileOf("", `${code.declaration} {}`), source.language)).functions;
  const usual = starter?.parameters ?? [];
  const { head, parameters = usual } = definition;
  const nodeClass = (name: string): readonly Scope[] =>
    declarations.classes.find((path) => pathOf(path) === `${pathOf(definition.scopes)}.${name}`) ??
    classNamed(declarations, name) ?? [{ keyword: "class", name, head: [], members: [] }];
  const variables = typeVariablesIn(head);
  const isOpen = (name: string): boolean => variables.includes(name) || source.mentions("typealias", name);
  const readers = new ArgumentReaders(isKotlin(source), isOpen, (node) => pathOf(nodeClass(node)));
  const values: string[] = [];
  let distance = parameters.length - usual.length;
  for (const [index, { type }] of signature.parameters.entries()) {
    const declared = parameterType(parameters[index] ?? [], source);
    const reading = readers.reading(type, declared, parameterType(usual[index] ?? [], source));
    if (reading === undefined) return undefined;
    distance += reading.distance;
    values.push(signature.inPlace && index === 0 ? `dikast_keep(${reading.expression})` : reading.expression);
  }
  const methods = [...readers.methods];
  for (const node of nodesOf(signature))
    if (makerOf(nodeClass(node), declarations, source).startsWith("dikast_filled"))
      methods.push(`  static @${node}@ dikast_filled(@${node}@ node) { node.val = dikast_int(); return node; }\n`);
  let grader = graderWith(code, `${calleeOf(definition, source)}(${values.join(", ")})`, methods.join(""));
  for (const node of nodesOf(signature))
    grader = grader
      .replaceAll(`@new ${node}@(dikast_int())`, () => makerOf(nodeClass(node), declarations, source))
      .replaceAll(`@${node}@`, () => pathOf(nodeClass(node)));
  return { definition, distance, grader, scopes: [...definition.scopes, ...nodesOf(signature).flatMap(nodeClass)] };
}

function typeVariablesIn(head: readonly Token[]): readonly string[] {
  const modifiers = ["fun", "public", "private", "protected", "static", "final"];
  const open = head.findLastIndex(({ text }, at) => text === "<" && (at === 0 || has([head[at - 1]!], ...modifiers)));
  if (open < 0) return [];
  const list = head.slice(
    open,
    head.findIndex(({ text }, at) => at > open && text === ">"),
  );
  return list.filter((_, at) => at > 0 && has([list[at - 1]!], "<", ",", "reified")).map(({ text }) => text);
}

/** The grader is in another class, so nothing that it uses may be private. */
function opening({ definition, scopes }: Candidate, source: Source): Edit[] {
  const modifiersIn = (head: readonly Token[]): readonly Token[] => (isKotlin(source) ? head.slice(-3) : head);
  const tokens = scopes.flatMap(({ name, head, members }) => [
    ...modifiersIn(head),
    ...members.filter((_, at) => isNode(name) || members[at + 1]?.text === name),
  ]);
  return [...modifiersIn(definition.head), ...tokens]
    .filter(({ text }) => text === "private")
    .flatMap((token) => source.erasing([token]));
}

/** The tokens of the `package` or `import` at this index. */
function clauseAt({ topLevel }: Source, start: number): readonly Token[] {
  if (start < 0) return [];
  let end = start + (topLevel[start + 1]?.text === "static" ? 3 : 2);
  while (topLevel[end]?.text === ".") end += 2;
  return topLevel.slice(start, topLevel[end]?.text === ";" ? end + 1 : end);
}

/** Kotlin's `@file:Suppress(…)` must come before the imports. */
function afterFileAnnotations({ topLevel }: Source): number {
  let at = 0;
  while (topLevel[at]?.text === "@" && topLevel[at + 1]?.text === "file") at += topLevel[at + 4]?.text === "(" ? 5 : 4;
  return at === 0 ? 0 : (topLevel[at]?.at ?? 0);
}

/** Compiles with the standard packages, or without them if they clash with the submission's imports. */
async function compileWith(submission: Submission, grader: string, edits: readonly Edit[]): Promise<CompileOutcome> {
  const { source, code, compile } = submission;
  const extension = isKotlin(source) ? "kt" : "java";
  const clause = clauseAt(
    source,
    source.topLevel.findIndex(({ text }) => text === "package"),
  );
  const supplied = lackingNodes(submission).map((node) => code.nodes?.[node]);
  if (source.mentions("Pair") && !declaresClass(submission, "Pair")) supplied.push(code.modules?.["Pair.java"]);
  const javafx = source.topLevel.findIndex(
    ({ text }, at) => text === "import" && source.topLevel[at + 1]?.text === "javafx",
  );
  // Compilers take the first file whatever its name, but that is now the grader.
  const name = source.name.endsWith(`.${extension}`) ? source.name : `${source.name}.${extension}`;
  const filesWith = (all: readonly Edit[]): SourceFile[] => [
    fileOf(`${GRADER_NAME}.${extension}`, `${source.spell(clause)}\n${grader}${supplied.join("")}`),
    fileOf(name, edited(source.text, [...all, ...source.erasing(clauseAt(source, javafx))])),
  ];
  const attempt = async (all: readonly Edit[]): Promise<CompileOutcome> => {
    const outcome = withoutInsertions(await compile(filesWith(all)), all);
    const log = outcome.log.replaceAll(RENAMED_MAIN, "main").replaceAll(/^Note: .*\n?/gm, "");
    return { ...outcome, log };
  };
  const imports = (isKotlin(source) ? KOTLIN_PACKAGES : JAVA_PACKAGES).map((each) => `import ${each}.*;`).join("");
  const last = clause.at(-1);
  const importing =
    last === undefined
      ? inserting(afterFileAnnotations(source), imports)
      : inserting(last.end, last.text === ";" ? imports : `;${imports}`);
  // `java.util.*` would hide Kotlin's own `ArrayDeque`, so there it is the second choice.
  const [first, second] = isKotlin(source) ? [edits, [importing, ...edits]] : [[importing, ...edits], edits];
  const outcome = await attempt(first);
  const mayHelp = isKotlin(source) ? /unresolved reference/i : /is ambiguous/;
  if (outcome.type === "compiled" || !mayHelp.test(outcome.log)) return outcome;
  let other = await attempt(second);
  if (isKotlin(source) && other.type === "rejected" && source.mentions("ArrayDeque")) {
    const mixed = await attempt([...second, inserting(importing.at, "import kotlin.collections.ArrayDeque;")]);
    if (errorsIn(mixed.log).length < errorsIn(other.log).length) other = mixed;
  }
  return errorsIn(other.log).length < errorsIn(outcome.log).length ? other : outcome;
}

const isAbstract = ({ definition }: Candidate): number => Number(needsSubclass(definition));
const isPrivate = ({ definition }: Candidate): number => Number(has(definition.head, "private"));

async function bind(submission: Submission, declarations: Declarations, edits: readonly Edit[]): Promise<Bound> {
  const { source, signature } = submission;
  if (!source.isBalanced) {
    const alone = await compileWith(submission, "", edits);
    if (errorsIn(alone.log).length > 0) return alone;
  }
  const defined = declarations.functions.filter(({ body }) => body !== undefined || isKotlin(source));
  const named = defined.filter(({ name }) => name === signature.name).slice(0, OVERLOADS_MAX);
  if (named.length === 0) return { type: "missing", names: defined.map(({ name }) => name) };
  if (onlyPrints(submission, named)) return { type: "only-prints" };
  const candidates = withInherited(named, declarations)
    .filter((each) => takes(each, signature.parameters.length))
    .flatMap((each) => candidateOf(each, declarations, submission) ?? [])
    .sort(
      (a, b) =>
        isAbstract(a) - isAbstract(b) ||
        placeRank(a.definition) - placeRank(b.definition) ||
        isPrivate(a) - isPrivate(b) ||
        a.distance - b.distance,
    );
  return await firstThatFits(candidates, (found) =>
    compileWith(submission, found.grader, [...edits, ...opening(found, source)]),
  );
}

const JUNIT_ANNOTATIONS = "Test ParameterizedTest Before BeforeEach BeforeAll After AfterEach AfterAll".split(" ");

/** JUnit is not installed, and its tests are trial code. */
function withoutTests(source: Source, { functions }: Declarations): Edit[] {
  const { topLevel } = source;
  const imports = topLevel.flatMap(({ text }, at) =>
    text === "import" && has(topLevel.slice(at + 1, at + 5), "junit") ? clauseAt(source, at) : [],
  );
  if (imports.length === 0) return [];
  const tests = functions.filter(({ head }) =>
    head.some(({ text }, at) => head[at - 1]?.text === "@" && JUNIT_ANNOTATIONS.includes(text)),
  );
  return [...imports, ...tests.flatMap(({ tokens }) => tokens)].flatMap((token) => source.erasing([token]));
}

export const bindJava: Binder = (submission) => {
  const { source } = submission;
  const declarations = declarationsOf(source);
  const { functions, classes } = declarations;
  const isBare =
    source.isBalanced &&
    functions.some(({ scopes, name }) => scopes.length === 0 && name === submission.signature.name);
  if (!isBare) return bind(submission, declarations, withoutTests(source, declarations));
  // Methods without a class get one.
  const name = classNamed(declarations, "Solution") === undefined ? "Solution" : "Methods";
  const wrapper: Scope = { keyword: "class", name, head: [], members: [] };
  const lastClause = clauseAt(
    source,
    source.topLevel.findLastIndex(({ text }) => text === "import" || text === "package"),
  );
  const wrapped = {
    functions: functions.map((each) => ({ ...each, scopes: [wrapper, ...each.scopes] })),
    classes: classes.map((path) => [wrapper, ...path]),
  };
  const edits = [inserting(lastClause.at(-1)?.end ?? 0, `final class ${name} {`), inserting(source.text.length, "\n}")];
  return bind(submission, wrapped, edits);
};

export const bindKotlin: Binder = (submission) => {
  const { tokens } = submission.source;
  // Docker runs Kotlin from a jar, which can have only one `main`.
  const mains = tokens.filter(({ text }, at) => text === "main" && tokens[at + 1]?.text === "(");
  return bind(
    submission,
    declarationsOf(submission.source),
    mains.map(({ at, end }) => ({ at, end, text: RENAMED_MAIN })),
  );
};
