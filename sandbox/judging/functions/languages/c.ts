/**
 * C and C++. The grader is appended, because a single file compiles fastest. A declaration that is inserted right after
 * the function repeats its parameters' types, where the same macros and aliases apply. The grader does not compile
 * without that declaration, so it never calls a library's function of the same name.
 */
import { GRADER_NAME, RETURNED_NUMBER, RETURNED_STRING } from "../../../../protocol/model/functions/grader-contract.ts";
import { isNode, NODE_TYPES, type Signature } from "../../../../protocol/model/functions/signature.ts";
import type { CompileOutcome } from "../../../engine.ts";
import {
  type Binder,
  blamesGrader,
  type Bound,
  errorsIn,
  firstDefinitionThatFits,
  graderWith,
  isAlias,
  lackingNodes,
  neverReturns,
  onlyPrints,
  type Submission,
  withoutInsertions,
} from "../binding.ts";
import {
  declarationsOf,
  type Definition,
  inherits,
  placeRank,
  type Scope,
  takes,
  withInherited,
} from "../declarations.ts";
import { type Edit, edited, fileOf, has, inserting, isWord, Source, splitAtCommas, type Token } from "../source.ts";
import { notingStrings } from "./c-strings.ts";

/** What the judge supplies around a submission. */
interface Surroundings {
  /** Directives. Some of the sandbox's own repairs count lines, so these are added only if they are needed. */
  readonly headers?: string;
  readonly opening?: string;
  readonly closing?: string;
}

type Attempt = (surroundings: Surroundings) => Promise<CompileOutcome>;

interface Dialect {
  readonly markerOf: (definition: Definition, submission: Submission) => string;
  readonly graderOf: (
    definition: Definition,
    submission: Submission,
    sizes: number,
    assumesInstance: boolean,
  ) => string;
  /** How many sizes of arrays a function may take in addition to the starter code's parameters. */
  readonly sizeCounts: (signature: Signature) => readonly number[];
  /** Compiles with the standard names that the submission lacks. */
  readonly supply: (submission: Submission, attempt: Attempt) => Promise<CompileOutcome>;
}

const COPY_NAME = "dikast_copy";
const TYPE_WORDS = new Set("void char short int long float double signed unsigned _Bool const".split(" "));
/** clang's and GCC's words for a name that they do not know. */
const UNKNOWN_TO_GCC = /was not declared|not been declared|does not name a|not a member of .{1,3}std|incomplete type/;
const UNKNOWN_TO_CLANG = /undeclared|unknown type name|no template named|implicit declaration|undefined symbol/;

const isMember = ({ scopes }: Definition): boolean => ["class", "struct"].includes(scopes.at(-1)?.keyword ?? "");
const isTemplateClass = ({ head }: Scope): boolean => has(head, "template");
/** As in `int gcd(a, b) int a, b; { … }`. */
const isOldStyle = ({ head, tokens, parameters = [] }: Definition): boolean =>
  parameters.some((each) => each.length === 1 && has(tokens.slice(head.length + 2), each[0]!.text));
const isSettled = (outcome: CompileOutcome): boolean => outcome.type === "compiled" || blamesGrader(outcome.log);
const lacksNames = ({ log }: CompileOutcome): boolean => UNKNOWN_TO_CLANG.test(log) || UNKNOWN_TO_GCC.test(log);

function better(first: CompileOutcome, second: CompileOutcome): CompileOutcome {
  return isSettled(second) || errorsIn(second.log).length < errorsIn(first.log).length ? second : first;
}

async function bind(submission: Submission, { markerOf, graderOf, sizeCounts, supply }: Dialect): Promise<Bound> {
  const { source, signature, code } = submission;
  const declarations = declarationsOf(source);
  const { functions } = declarations;
  // A missing brace would show up as errors in the grader.
  if (!source.isBalanced) {
    const alone = await supply(submission, attemptWith(submission, [], ""));
    if (errorsIn(alone.log).length > 0) return alone;
  }
  // The body of a class's or namespace's function may follow outside it.
  const isDefinedLater = (each: Definition): boolean =>
    isMember(each) || source.mentions(each.scopes.at(-1)?.name ?? "", "::", each.name, "(");
  const defined = functions.filter((each) => each.body !== undefined || isDefinedLater(each));
  const named = defined.filter(({ name }) => name === signature.name);
  if (named.length === 0 && functions.some((each) => each.name === signature.name && isOldStyle(each)))
    return { type: "unfit", advice: "Write the types of its parameters inside the parentheses." };
  if (named.length === 0) return { type: "missing", names: defined.map(({ name }) => name) };
  if (onlyPrints(submission, named)) return { type: "only-prints" };
  // C would return whatever is in a register, which is 0 here and passes some tests.
  if (neverReturns(submission, named)) return { type: "no-return" };
  const [starter] = declarationsOf(new Source(fileOf("", `${code.declaration} {}`), source.language)).functions;
  const wanted = starter?.parameters?.map(typeKey) ?? [];
  const differences = ({ parameters = [] }: Definition): number =>
    parameters.filter((each, index) => typeKey(each) !== wanted[index]).length;
  const ranked = withInherited(named, declarations).toSorted(
    (a, b) => placeRank(a) - placeRank(b) || differences(a) - differences(b),
  );
  const candidates = [...new Set(sizeCounts(signature))].flatMap((sizes) =>
    ranked.filter((each) => takes(each, wanted.length + sizes)).map((definition) => ({ definition, sizes })),
  );
  const likeliest = candidates[0]?.definition;
  const template = likeliest?.scopes.find(isTemplateClass);
  // The compiler cannot show whether the method of a class template fits, so no helper may be judged in its place.
  const eligible = candidates.filter(
    ({ definition }) =>
      template === undefined || definition.scopes.includes(template) || inherits(definition, likeliest!),
  );
  const mains = functions.filter(({ name, scopes }) => name === "main" && scopes.length === 0);
  // A menu may call `main` again, so it stays declared.
  const erased = mains.flatMap(({ tokens }) => [inserting(tokens[0]!.at, "signed main();"), ...source.erasing(tokens)]);
  const bound = await firstDefinitionThatFits(eligible, async ({ definition: found, sizes }, assumesInstance) => {
    const calling = (name: string, copy = ""): Promise<CompileOutcome> => {
      const marker = inserting(found.tokens.at(-1)!.end, copy + markerOf(found, submission));
      const grader = graderOf({ ...found, name }, submission, sizes, assumesInstance);
      return supply(submission, attemptWith(submission, [marker, ...erased], grader));
    };
    const copy = copyOf(found, source);
    if (copy === undefined) return await calling(found.name);
    const copied = await calling(COPY_NAME, copy);
    if (isSettled(copied)) return copied;
    // Errors in the copy have the wrong line.
    const plain = await calling(found.name);
    return plain.type === "rejected" ? plain : copied;
  });
  if (bound.type !== "unfit" || template === undefined) return bound;
  return { type: "unfit", advice: `The class ${template.name} is a template. Make it an ordinary class.` };
}

function attemptWith(submission: Submission, edits: readonly Edit[], grader: string): Attempt {
  const { source, signature, code, compile } = submission;
  const nodes = lackingNodes(submission).map((node) => code.nodes?.[node].replaceAll(/\s+/g, " "));
  const macros = source.directives.flatMap((directive) => /^define\s+(\w+)/.exec(directive)?.[1] ?? []);
  const undefs = macros.filter((macro) => macro !== signature.name).map((macro) => `#undef ${macro}\n`);
  const appended = grader === "" ? "" : `\n\n#line 1 "${GRADER_NAME}"\n${undefs.join("")}${grader}`;
  const noted =
    (source.mentions(RETURNED_STRING) ? `extern const char* ${RETURNED_STRING}; ` : "") +
    (source.mentions(RETURNED_NUMBER) ? `extern long long ${RETURNED_NUMBER}; ` : "");
  const [first] = source.topLevel;
  return async ({ headers = "", opening = "", closing = "" }) => {
    const supplied = nodes.join("") + noted + opening;
    const hasRoom = first !== undefined && !first.isConditional;
    const all = hasRoom ? [inserting(first.at, supplied), ...edits] : edits;
    const above = hasRoom ? headers : headers + supplied;
    const text = (above === "" ? "" : `${above}\n#line 1\n`) + edited(source.text, all) + closing + appended;
    return withoutInsertions(await compile([fileOf(source.name, text)]), all);
  };
}

function withoutDefault(parameter: readonly Token[]): readonly Token[] {
  const equals = parameter.findIndex(({ text }) => text === "=");
  return equals < 0 ? parameter : parameter.slice(0, equals);
}

/** The words of a parameter's type, without qualifiers and pointers. */
function typeKey(parameter: readonly Token[]): string {
  const words = withoutDefault(parameter)
    .filter(isWord)
    .map(({ text }) => text);
  if (words.length > 1 && !TYPE_WORDS.has(words.at(-1) ?? "")) words.pop();
  return words.filter((word) => !["const", "std", "register", "restrict", "__restrict"].includes(word)).join(" ");
}

/** The names that the submission declares outside any function or class. */
function globalNames({ topLevel }: Source): readonly string[] {
  const names = new Set<string>();
  let isValue = false;
  for (const [at, token] of topLevel.entries()) {
    if (["=", ";", ","].includes(token.text)) isValue = token.text === "=";
    if (token.text === "{" && has(topLevel.slice(Math.max(0, at - 2), at), "enum"))
      for (const [name] of splitAtCommas(token.inside)) names.add(name!.text);
    const endsDeclarator = has(topLevel.slice(at + 1, at + 2), "(", "[", "{", "=", ",", ";");
    if (isWord(token) && endsDeclarator && !isValue && !token.text.startsWith("_")) names.add(token.text);
  }
  return [...names].filter((name) => !TYPE_WORDS.has(name) && !["struct", "union", "enum", "main"].includes(name));
}

const C_HEADERS = "assert ctype float inttypes limits math stdbool stddef stdint stdio stdlib string time".split(" ");

/** The headers' own `abs` or `remove` gets another name if the submission has one too. */
function including(headers: readonly string[], source: Source): string[] {
  const own = globalNames(source);
  return [
    ...own.map((name) => `#define ${name} dikast_library_${name}`),
    ...headers.map((header) => `#include <${header}.h>`),
    ...own.map((name) => `#undef ${name}`),
  ];
}

/** What people have from LeetCode, `sys/param.h` or `conio.h`. A function has no keyboard and no screen. */
const MACROS: Readonly<Record<string, string>> = {
  MAX: "(a, b) ((a) > (b) ? (a) : (b))",
  MIN: "(a, b) ((a) < (b) ? (a) : (b))",
  ...Object.fromEntries(["getch", "_getch", "getche", "_getche"].map((name) => [name, "() getchar()"])),
  clrscr: "() ((void)0)",
};

/** The definitions of those that the compiler missed. */
function macrosFor({ log }: CompileOutcome, source: Source): string {
  const own = globalNames(source);
  const lowerCase = source.language === "c" && { max: MACROS["MAX"], min: MACROS["MIN"] };
  return Object.entries({ ...MACROS, ...lowerCase })
    .filter(([name]) => !own.includes(name) && new RegExp(`['‘]${name}['’]|symbol: ${name}\\b`).test(log))
    .map(([name, definition]) => `#define ${name}${definition}\n`)
    .join("");
}

async function withMacros(source: Source, attempt: Attempt, surroundings: Surroundings): Promise<CompileOutcome> {
  const outcome = await attempt(surroundings);
  const macros = outcome.type === "rejected" && lacksNames(outcome) ? macrosFor(outcome, source) : "";
  if (macros === "") return outcome;
  return better(outcome, await attempt({ ...surroundings, headers: (surroundings.headers ?? "") + macros }));
}

/** For each of the starter code's parameters, its place in the definition, which may take a size before its array. */
function placesOf({ parameters = [] }: Definition, signature: Signature): readonly number[] {
  const isArray = (at: number): boolean => has(parameters[at] ?? [], "*", "[");
  const places: number[] = [];
  const add = (count: number): void => {
    for (let added = 0; added < count; added += 1) places.push(places.length);
  };
  for (const { type } of signature.parameters) {
    const at = places.length;
    if (type.depth === 1 && !isArray(at) && isArray(at + 1)) places.push(at + 1, at);
    else add(1 + type.depth);
  }
  add(signature.inPlace ? 0 : signature.result.depth);
  return places;
}

/** Before C99, people defined `bool` as an enum or an int. */
const C: Dialect = {
  sizeCounts: () => [0],
  markerOf: (found, { signature }) => {
    const types = placesOf(found, signature).map((place) => typeKey(found.parameters?.[place] ?? []));
    return ` enum { dikast_defined };${types.map((type, index) => ` typedef ${type} dikast_type_${index};`).join("")}`;
  },
  graderOf: (found, { code, source, signature }) => {
    const passed = placesOf(found, signature).map((place) => `dikast_argument_${place}`);
    const taken = passed.map((_, place) => `dikast_argument_${place}`);
    const call = `#define dikast_call(${passed.join()}) ${found.name}(${taken.join()})`;
    const aliases = NODE_TYPES.filter((node) => isAlias(source, node));
    const grader = [...including(["stdio"], source), call, graderWith(code, "dikast_call")].join("\n");
    return aliases.reduce((text, node) => text.replaceAll(`struct ${node}`, node), grader);
  },
  supply: async ({ source, code }, attempt) => {
    const plain = await attempt({});
    if (!lacksNames(plain)) return plain;
    const lines = including(C_HEADERS, source);
    if (source.mentions("UT_hash_handle") && plain.log.includes("UT_hash_handle"))
      lines.push(code.modules?.["uthash.h"] ?? "");
    const supplied = await withMacros(source, attempt, { headers: `${lines.join("\n")}\n` });
    return plain.type === "compiled" && supplied.type === "rejected" ? plain : better(plain, supplied);
  },
};

const USING_STD: Surroundings = { opening: "using namespace ::std; " };
/** Inside a namespace, the submission's own `count` or `max` hides the library's. */
const OWN_NAMES_FIRST: Surroundings = {
  opening: `${USING_STD.opening}inline namespace dikast_own { `,
  closing: "\n\n}",
};

function surroundingsOf(source: Source): readonly Surroundings[] {
  const { topLevel } = source;
  if (
    topLevel.some(
      ({ text }, at) => text === "using" && source.spell(topLevel.slice(at + 1, at + 3)) === "namespace std",
    )
  )
    return [{}];
  const hasOwnNames = globalNames(source).some((name) => name !== "Solution" && !isNode(name));
  const supplied = hasOwnNames ? [OWN_NAMES_FIRST, USING_STD] : [USING_STD];
  return source.directives.some((directive) => directive.startsWith("include")) ? [{}, ...supplied] : supplied;
}

/** A template gets the starter code's types. */
const isTemplate = ({ head, parameters = [] }: Definition): boolean =>
  has(head, "template") || parameters.some((each) => has(each, "auto"));

/**
 * The compiler may prefer a library's function to the submission's template: `exp2` of C, or `max` after
 * `using std::max;`. So a renamed copy is called. It is on one line, which leaves no room for `#if`.
 */
function copyOf(found: Definition, source: Source): string | undefined {
  const { head, tokens, body } = found;
  if (source.language !== "cpp" || !isTemplate(found) || isMember(found) || body === undefined) return undefined;
  if (source.flatten(tokens).some(({ isConditional }) => isConditional !== body.isConditional)) return undefined;
  return ` ${source.spell(head)} ${COPY_NAME}${source.spell(tokens.slice(head.length + 1))}`;
}

const CPP: Dialect = {
  sizeCounts: ({ parameters, result, inPlace }) => {
    const count = parameters.reduce((sum, { type }) => sum + type.depth, 0);
    return [0, count, inPlace ? count : count + result.depth];
  },
  markerOf: (found, { source }) => {
    const required = isTemplate(found) ? [] : (found.parameters ?? []).map(withoutDefault);
    const marker = `void dikast_parameters(${required.map((each) => source.spell(each)).join(", ")});`;
    return isMember(found) ? ` friend struct dikast_grader; public: static ${marker}` : ` ${marker}`;
  },
  graderOf: (found, { code }, sizes, assumesInstance) => {
    const path = found.scopes
      .map((scope) => (scope.name === "" ? "" : `::${scope.name}${isTemplateClass(scope) ? "<>" : ""}`))
      .join("");
    const isOnInstance = isMember(found) && !has(found.head, "static");
    const instance = assumesInstance ? `static_cast<${path}*>(nullptr)` : `(new ${path}())`;
    const callee = (isOnInstance ? `${instance}->` : `${path}::`) + found.name;
    return `#define DIKAST_SIZES ${sizes}\n${graderWith(code, callee, path)}`;
  },
  supply: async ({ source }, attempt) => {
    let best: CompileOutcome | undefined;
    for (const surroundings of surroundingsOf(source)) {
      let outcome = await withMacros(source, attempt, surroundings);
      // The embedded compiler always has every header.
      if (outcome.type === "rejected" && UNKNOWN_TO_GCC.test(outcome.log))
        outcome = better(
          outcome,
          await withMacros(source, attempt, { ...surroundings, headers: "#include <bits/stdc++.h>\n" }),
        );
      best = best === undefined ? outcome : better(best, outcome);
      const mayImprove = surroundings === OWN_NAMES_FIRST || (!isSettled(outcome) && lacksNames(outcome));
      if (outcome.type === "compiled" || !mayImprove) break;
    }
    return best!;
  },
};

async function bindNotingStrings(submission: Submission, dialect: Dialect): Promise<Bound> {
  const edits = notingStrings(submission);
  if (edits.length === 0) return await bind(submission, dialect);
  const { name, text, language } = submission.source;
  const bound = await bind({ ...submission, source: new Source(fileOf(name, edited(text, edits)), language) }, dialect);
  return "log" in bound ? withoutInsertions(bound, edits) : bound;
}

export const bindC: Binder = (submission) => bindNotingStrings(submission, C);
export const bindCpp: Binder = (submission) => bindNotingStrings(submission, CPP);
