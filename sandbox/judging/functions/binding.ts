/** What the languages share when they join a submission and its grader. */
import { BINDING, CALLEE, type FunctionCode, GRADER_NAME } from "../../../protocol/model/functions/grader-contract.ts";
import { NODE_TYPES, nodesOf, type NodeType, type Signature } from "../../../protocol/model/functions/signature.ts";
import type { CompileOutcome } from "../../engine.ts";
import type { SourceFile } from "../../sandbox.ts";
import { isLibraryFile } from "../libraries.ts";
import { classNamed, declarationsOf, type Definition, inherits, placeRank } from "./declarations.ts";
import { type Edit, fileOf, has, Source } from "./source.ts";

export interface Submission {
  readonly signature: Signature;
  readonly code: FunctionCode;
  /** `FunctionTask.version` */
  readonly version: number;
  /** The file with the function. */
  readonly source: Source;
  readonly others: readonly SourceFile[];
  /** Compiles these files, with the entry point first, in place of `source`. */
  readonly compile: (files: readonly SourceFile[]) => Promise<CompileOutcome>;
}

export type Bound =
  | CompileOutcome
  /** `names` are those of the functions that it does define. */
  | { readonly type: "missing"; readonly names: readonly string[] }
  | { readonly type: "unfit"; readonly advice?: string }
  | { readonly type: "only-prints" }
  | { readonly type: "no-return" };

export type Binder = (submission: Submission) => Promise<Bound>;

/** Each one takes a compilation. */
const CANDIDATES_MAX = 4;

/** Lets the compiler decide which definition fits. The likeliest must come first. */
export async function firstThatFits<T>(
  candidates: readonly T[],
  compile: (candidate: T) => Promise<Bound>,
): Promise<Bound> {
  for (const candidate of candidates.slice(0, CANDIDATES_MAX)) {
    const bound = await compile(candidate);
    if (bound.type !== "rejected" || !blamesGrader(bound.log)) return bound;
  }
  return { type: "unfit" };
}

/**
 * As `firstThatFits`, for definitions that may be methods. If one fits and its class cannot be instantiated, a namesake
 * is probably its helper, and must not be judged in its place.
 *
 * @param compile with `assumesInstance`, it calls the method on null, which shows only whether the method fits.
 */
export async function firstDefinitionThatFits<T extends { readonly definition: Definition }>(
  candidates: readonly T[],
  compile: (candidate: T, assumesInstance: boolean) => Promise<CompileOutcome>,
): Promise<Bound> {
  const blocked: Definition[] = [];
  const mayStandIn = (other: Definition): boolean => {
    const [first] = blocked;
    if (first === undefined || blocked.some((each) => inherits(other, each))) return true;
    // Another class of the same rank is as likely to have the answer.
    return placeRank(other) <= placeRank(first) && other.scopes.at(-1) !== first.scopes.at(-1);
  };
  for (const candidate of candidates.slice(0, CANDIDATES_MAX)) {
    const { definition } = candidate;
    if (!mayStandIn(definition)) continue;
    const outcome = await compile(candidate, false);
    if (outcome.type !== "rejected" || !blamesGrader(outcome.log)) return outcome;
    if (definition.scopes.length > 0 && (await compile(candidate, true)).type === "compiled") blocked.push(definition);
  }
  const name = blocked[0]?.scopes.at(-1)?.name;
  if (name === undefined) return { type: "unfit" };
  return { type: "unfit", advice: `The class ${name} needs a constructor without parameters, and cannot be abstract.` };
}

/** Go does not write "error". */
const ERROR_LINE = /^.{0,300}?(?::\d+: (?:fatal )?error|\.go:\d+:\d+: )/gm;

export const errorsIn = (log: string): readonly string[] => log.match(ERROR_LINE) ?? [];

/** Whether every error is in the grader, or in a library's header that the grader led to. */
export function blamesGrader(log: string): boolean {
  const instantiations = log.split("\n").filter((line) => /(?:requested|required from) here$/.test(line));
  const places = [...errorsIn(log), ...instantiations].filter((line) => !/^(?:<|\/usr\/)/.test(line));
  return places.length > 0 && places.every((line) => line.includes(GRADER_NAME));
}

export function graderWith({ grader }: FunctionCode, callee: string, binding = ""): string {
  return grader.replaceAll(CALLEE, () => callee).replaceAll(BINDING, () => binding);
}

export function declaresClass({ source, others }: Submission, name: string): boolean {
  const more = others.filter((file) => !isLibraryFile(file)).map((file) => new Source(file, source.language));
  return [source, ...more].some((each) => classNamed(declarationsOf(each), name) !== undefined);
}

/** Whether `name` stands for a type of another name, as in `typedef struct node ListNode;`. */
export function isAlias(source: Source, name: string): boolean {
  if (source.mentions("using", name, "=") || source.mentions("typealias", name, "=")) return true;
  let isInTypedef = false;
  return source.topLevel.some(({ text }, at, tokens) => {
    const isTag = text === name && tokens[at - 1]?.text === "struct";
    isInTypedef = text === "typedef" || (isInTypedef && text !== ";" && !isTag);
    return isInTypedef && text === name && has(tokens.slice(at + 1, at + 2), ",", ";");
  });
}

/** The nodes that a submission needs and does not declare. */
export function lackingNodes(submission: Submission): readonly NodeType[] {
  const { source, signature } = submission;
  return NODE_TYPES.filter((node) => nodesOf(signature).includes(node) || source.mentions(node)).filter(
    (node) => !declaresClass(submission, node) && !isAlias(source, node),
  );
}

const PRINTERS = ["print", "printf", "println", "Print", "Printf", "Println", "puts", "putchar", "cout"];

type Bodies = readonly Pick<Definition, "body">[];

/** C and C++ would compile such a function, and then crash or return anything. */
export function neverReturns({ source, signature }: Submission, definitions: Bodies): boolean {
  const macros = source.directives.filter((directive) => directive.startsWith("define")).join("\n");
  if (signature.inPlace || new Source(fileOf("", macros), source.language).mentions("return")) return false;
  return definitions.every(({ body }) => body !== undefined && !has(source.flatten(body.inside), "return"));
}

export function onlyPrints(submission: Submission, definitions: Bodies): boolean {
  const bodies = definitions.map(({ body }) => submission.source.flatten(body?.inside ?? []));
  return neverReturns(submission, definitions) && bodies.every((tokens) => has(tokens, ...PRINTERS));
}

/** Takes what the judge inserted out of the compiler's excerpts. */
export function withoutInsertions(outcome: CompileOutcome, edits: readonly Edit[]): CompileOutcome {
  const lines = outcome.log.split("\n");
  const insertions = new Set(
    edits.filter(({ at, end, text }) => at === end && text.length > 1).map(({ text }) => text),
  );
  for (const text of insertions)
    for (const [index, line] of lines.entries()) {
      if (!line.includes(text)) continue;
      const parts = line.split(text);
      const next = lines[index + 1] ?? "";
      lines[index] = parts.join("");
      if (!/^[\s|~]*\^[\s~^]*$/.test(next)) continue;
      let column = 0;
      const marks = parts.map((part, at) => {
        const start = column;
        column += part.length + text.length;
        return next.slice(start, at + 1 < parts.length ? start + part.length : undefined);
      });
      lines[index + 1] = marks.join("");
    }
  return { ...outcome, log: lines.join("\n") };
}
