/** Java and Kotlin. The grader is another file of the submission's package. */
import { GRADER_NAME } from "../../../../protocol/model/functions/grader-contract.ts";
import { isNode } from "../../../../protocol/model/functions/signature.ts";
import type { CompileOutcome } from "../../../engine.ts";
import type { SourceFile } from "../../../sandbox.ts";
import { withoutUnreachable } from "../absent-libraries.ts";
import {
  type Binder,
  type Bound,
  declaresClass,
  errorsIn,
  firstDefinitionThatFits,
  lackingNodes,
  onlyPrints,
  type Submission,
  withoutInsertions,
} from "../binding.ts";
import {
  classNamed,
  type Declarations,
  declarationsOf,
  inherits,
  placeRank,
  type Scope,
  takes,
  withInherited,
} from "../declarations.ts";
import { type Edit, edited, fileOf, has, inserting, Source, type Token } from "../source.ts";
import { guardingFields } from "./jvm-fields.ts";
import { type Candidate, candidateOf, isKotlin, isVariadic, needsSubclass } from "./jvm-calls.ts";

const TIME_AND_TEXT = ["java.time", "java.time.format", "java.time.temporal", "java.text"];
/** A submission's own classes and its imports of single names hide these. */
const JAVA_PACKAGES = [
  "java.util",
  "java.util.Map",
  "java.util.AbstractMap",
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

/** An abstract class comes last, unless it is `Solution`, defines the function and has no subclass. */
function abstractRank({ definition }: Candidate, { classes }: Declarations): number {
  if (!needsSubclass(definition)) return 0;
  const isDefined = definition.body !== undefined || has(definition.tokens, "=");
  return Number(!isDefined || placeRank(definition) > 0 || classes.some((scopes) => inherits({ scopes }, definition)));
}

/** As in Kotlin's `fun IntArray.average()`. */
function declaresExtension({ tokens }: Source, name: string): boolean {
  let isInHead = false;
  return tokens.some(({ text }, at) => {
    isInHead = text === "fun" || (isInHead && text !== "(");
    return isInHead && text === name && tokens[at - 1]?.text === "." && tokens[at + 1]?.text === "(";
  });
}

const isPrivate = ({ definition }: Candidate): number => Number(has(definition.head, "private"));

async function bind(submission: Submission, declarations: Declarations, edits: readonly Edit[]): Promise<Bound> {
  const { source, signature } = submission;
  if (!source.isBalanced) {
    const alone = await compileWith(submission, "", edits);
    if (errorsIn(alone.log).length > 0) return alone;
  }
  const defined = declarations.functions.filter(({ body }) => body !== undefined || isKotlin(source));
  const named = defined.filter(({ name }) => name === signature.name).slice(0, OVERLOADS_MAX);
  if (named.length === 0 && isKotlin(source) && declaresExtension(source, signature.name))
    return { type: "unfit", advice: "It is an extension function. Make its receiver the first parameter." };
  if (named.length === 0) return { type: "missing", names: defined.map(({ name }) => name) };
  if (onlyPrints(submission, named)) return { type: "only-prints" };
  const count = signature.parameters.length;
  const candidates = withInherited(named, declarations)
    .filter((each) => takes(each, count) || each.parameters?.slice(0, count).some((parameter) => isVariadic(parameter)))
    .flatMap((each) => candidateOf(each, declarations, submission) ?? [])
    .sort(
      (a, b) =>
        abstractRank(a, declarations) - abstractRank(b, declarations) ||
        placeRank(a.definition) - placeRank(b.definition) ||
        isPrivate(a) - isPrivate(b) ||
        a.distance - b.distance,
    );
  const guards = guardingFields(source, declarations);
  return await firstDefinitionThatFits(candidates, async (found, assumesInstance) => {
    const all = [...edits, ...opening(found, source)];
    if (assumesInstance)
      return await compileWith(submission, candidateOf(found.definition, declarations, submission, true)!.grader, all);
    const guarded = await compileWith(submission, found.grader, [...all, ...guards]);
    // The guards must not cause an error, or show in one.
    return guarded.type === "compiled" || guards.length === 0
      ? guarded
      : await compileWith(submission, found.grader, all);
  });
}

const JUNIT_ANNOTATIONS = `Test ParameterizedTest RepeatedTest TestFactory Before BeforeEach BeforeAll BeforeClass After
  AfterEach AfterAll AfterClass`.split(/\s+/);

/** JUnit is not installed, and its tests are trial code. No annotation has an effect here, so all are taken out. */
function withoutTests(source: Source, { functions }: Declarations, name: string): Edit[] {
  const { topLevel, tokens: all } = source;
  const imports = topLevel.flatMap(({ text }, at) =>
    text === "import" && has(topLevel.slice(at + 1, at + 5), "junit") ? clauseAt(source, at) : [],
  );
  if (imports.length === 0) return [];
  const tests = functions.filter(({ head }) =>
    head.some(({ text }, at) => head[at - 1]?.text === "@" && JUNIT_ANNOTATIONS.includes(text)),
  );
  const annotations = all.flatMap(({ text }, at) => {
    const isUse = text === "@" && all[at + 1]?.text !== "interface" && all[at + 2]?.text !== ".";
    return isUse ? all.slice(at, all[at + 2]?.text === "(" ? at + 3 : at + 2) : [];
  });
  const erased = [...imports, ...annotations, ...tests.flatMap(({ tokens }) => tokens)];
  return [...erased.flatMap((token) => source.erasing([token])), ...withoutUnreachable(source, name)];
}

export const bindJava: Binder = (submission) => {
  const { source } = submission;
  const declarations = declarationsOf(source);
  const { functions, classes } = declarations;
  const isBare =
    source.isBalanced &&
    functions.some(({ scopes, name }) => scopes.length === 0 && name === submission.signature.name);
  if (!isBare) return bind(submission, declarations, withoutTests(source, declarations, submission.signature.name));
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
