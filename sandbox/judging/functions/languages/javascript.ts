/**
 * JavaScript and TypeScript. Trial code is taken out, and each remaining top-level statement is guarded, so that a
 * failure ends only that statement.
 */
import type { SyntaxNode } from "@lezer/common";
import { GRADER_NAME, OFFER, SUBMITTED_FILE } from "../../../../protocol/model/functions/grader-contract.ts";
import { isNode, NODE_TYPES } from "../../../../protocol/model/functions/signature.ts";
import { parserOf } from "../../../../problems/syntax/index.ts";
import type { CompileOutcome } from "../../../engine.ts";
import type { SourceFile } from "../../../sandbox.ts";
import { isLibraryFile } from "../../libraries.ts";
import { type Binder, graderWith } from "../binding.ts";
import { blank, type Edit, edited, fileOf, inserting } from "../source.ts";
import { childrenOf, descendantsOf, type Step, stepsOf, trialSteps } from "./javascript-steps.ts";
import { declaredTypes } from "./javascript-types.ts";

const utf8File = (name: string, text: string): SourceFile => ({ name, bytes: new TextEncoder().encode(text) });
const hasErrors = (node: SyntaxNode): boolean => descendantsOf(node, "⚠").length > 0;
/** The note about skipped lines stays short. */
const NAMED_LINES_MAX = 20;

const withExport = ({ statement }: Step): SyntaxNode =>
  statement.parent?.name === "ExportDeclaration" ? statement.parent : statement;

interface Owner {
  readonly step: Step;
  /** The class or object that has the function, or the function's own name. */
  readonly holder: string;
  readonly definition: SyntaxNode;
}

/** The module that a step imports or requires, also in `require("lodash").sum`. */
function moduleOf({ statement, value }: Step, text: string): string | undefined {
  const call = value?.name === "MemberExpression" ? value.firstChild : value;
  const isRequired = call?.name === "CallExpression" && text.slice(call.from, call.firstChild?.to) === "require";
  if (!isRequired && statement.name !== "ImportDeclaration") return undefined;
  const literal = (isRequired ? call.lastChild : statement)?.getChild("String");
  return literal ? text.slice(literal.from + 1, literal.to - 1) : undefined;
}

function ownerOf(step: Step, name: string, text: string): Owner | undefined {
  const nodeText = (node: SyntaxNode | null | undefined): string => (node ? text.slice(node.from, node.to) : "");
  const { statement, target, declares } = step;
  const definition = step.value ?? statement;
  const isPackage = moduleOf(step, text)?.startsWith(".") === false;
  const isResult = definition.name === "CallExpression" && nodeText(definition.firstChild) === name;
  if (isPackage || isResult) return undefined;
  if (declares.has(name) || nodeText(target) === name) return { step, holder: name, definition };
  const exported = childrenOf(statement.getChild("ExportGroup"));
  const alias = exported.findIndex((each, at) => each.name === "as" && nodeText(exported[at + 1]) === name);
  if (alias > 0) return { step, holder: `({ ${name}: ${nodeText(exported[alias - 1])} })`, definition };
  const holder = target === undefined ? [...declares][0] : nodeText(target);
  if (holder === undefined || !/^[\p{ID_Continue}$.]+$/u.test(holder)) return undefined;
  if (holder.endsWith(`.${name}`))
    return { step, holder: holder.slice(0, -name.length - 1).replace(/\.prototype$/, ""), definition };
  if (holder === "module.exports" && nodeText(definition.getChild("VariableDefinition")) === name)
    return { step, holder: `({ ${name}: ${holder} })`, definition };
  const members = childrenOf(definition.getChild("ClassBody") ?? definition);
  const member = members.find((each) => nodeText(each.getChild("PropertyDefinition")) === name);
  return member && { step, holder, definition: member };
}

/** A block or a function that runs at once can define the function, and pass it on. Only running shows how. */
function enclosingOwners(step: Step, name: string, text: string): readonly Owner[] {
  const definition = descendantsOf(step.value ?? step.statement, "FunctionDeclaration").find((each) => {
    const own = each.getChild("VariableDefinition");
    return own !== null && text.slice(own.from, own.to) === name;
  });
  if (definition === undefined || step.isDefinition) return [];
  return [...step.declares, name, "module.exports"].map((holder) => ({ step, holder, definition }));
}

const baseOf = ({ value, statement }: Step): SyntaxNode | undefined =>
  (value ?? statement).getChild("extends")?.nextSibling ?? undefined;

/** The steps that define the function, and the classes that inherit it. An heir comes before its base. */
function ownersOf(steps: readonly Step[], name: string, text: string): readonly Owner[] {
  const [owners, heirs]: [Owner[], Owner[]] = [[], []];
  const definitions = new Map<string, SyntaxNode>();
  for (const step of steps) {
    const base = baseOf(step);
    const inherited = base && definitions.get(text.slice(base.from, base.to));
    const [holder] = step.declares;
    const owner =
      ownerOf(step, name, text) ?? (inherited && holder ? { step, holder, definition: inherited } : undefined);
    if (owner === undefined) continue;
    definitions.set(owner.holder, owner.definition);
    (inherited ? heirs : owners).push(owner);
  }
  if (owners.length + heirs.length === 0) return steps.flatMap((step) => enclosingOwners(step, name, text));
  return [...heirs.reverse(), ...owners];
}

const isInNamespace = ({ step }: Owner): boolean => withExport(step).parent?.name === "Block";

/** What a variable gets in place of its value. Both kinds of pattern can take an empty array apart. */
const standInFor = ({ target }: Step): string => (target?.name === "VariableDefinition" ? "void 0" : "[]");
const isStatement = ({ name }: SyntaxNode): boolean => name.endsWith("Statement") || name === "Block";

function replacing({ from, to }: SyntaxNode, by: string, text: string): Edit[] {
  return [{ at: from, end: to, text: by + blank(text.slice(from, to)) }];
}

function skipping(step: Step, text: string): Edit[] {
  const { statement, value } = step;
  if (statement.name === "VariableDeclaration")
    return value === undefined ? [] : replacing(value, standInFor(step), text);
  const isOwnFile = text[(statement.getChild("String")?.from ?? 0) + 1] === ".";
  return isStatement(statement) || (statement.name === "ImportDeclaration" && !isOwnFile)
    ? replacing(statement, ";", text)
    : [];
}

function guarding(step: Step, line: number): Edit[] {
  const { statement, value } = step;
  const base = baseOf(step);
  // The base class may come from a test library that is not installed.
  if (base?.name === "VariableName" || base?.name === "MemberExpression")
    return [inserting(base.from, `(${OFFER}.guard(${line},Object,()=>`), inserting(base.to, ")??Object)")];
  if (step.isDefinition) return [];
  if (isStatement(statement))
    return [
      inserting(statement.from, "try{"),
      inserting(statement.to, `}catch(error){${OFFER}.failed(${line},error)}`),
    ];
  if (value === undefined || descendantsOf(value, "await").length > 0) return [];
  return [inserting(value.from, `${OFFER}.guard(${line},${standInFor(step)},()=>(`), inserting(value.to, "))")];
}

/** The grader has these packages as globals. */
function supplying(step: Step, text: string): Edit[] | undefined {
  const { statement, value } = step;
  const isRequired = value?.name === "CallExpression" && step.uses.reads.has("require");
  const literal = (isRequired ? value.lastChild : statement)?.getChild("String");
  const path = literal ? text.slice(literal.from + 1, literal.to - 1) : "";
  if (path !== "lodash" && !path.startsWith("@datastructures-js/")) return undefined;
  const object = path === "lodash" ? "globalThis._" : "globalThis";
  if (isRequired) return replacing(value, object, text);
  if (statement.name !== "ImportDeclaration" || step.declares.size === 0) return undefined;
  const names = [...step.declares].join();
  return replacing(statement, `const ${statement.getChild("ImportGroup") ? `{${names}}` : names}=${object};`, text);
}

/** At home, the nodes often come from another file, which is not submitted. */
function supplyingNodes(step: Step, text: string): Edit[] | undefined {
  const { statement, target, value, declares } = step;
  if (moduleOf(step, text) === undefined || ![...declares].some(isNode)) return undefined;
  if (value === undefined) return replacing(statement, ";", text);
  return replacing(
    value,
    target?.name === "VariableDefinition" ? `globalThis.${[...declares][0]}` : "globalThis",
    text,
  );
}

/** `if (require.main === module)` is false under the grader, but the function may need what it prepares. */
function enteringMainBlock({ statement }: Step, text: string): Edit[] {
  const condition = statement.name === "IfStatement" ? statement.getChild("ParenthesizedExpression") : null;
  const operands = childrenOf(condition?.getChild("BinaryExpression")).map(({ from, to }) => text.slice(from, to));
  const isGuard = operands.includes("require.main") && operands.includes("module") && operands[1]?.startsWith("=");
  return condition !== null && isGuard ? replacing(condition, "(true)", text) : [];
}

/** A class or an object needs a name to be offered to the grader. */
function namingDefaultExport(script: SyntaxNode): Edit[] {
  return script.getChildren("ExportDeclaration").flatMap((node) => {
    const [, keyword, value] = childrenOf(node);
    if (keyword?.name !== "default") return [];
    if (value?.name === "ObjectExpression") return [{ at: keyword.from, end: keyword.to, text: "const $default=" }];
    const word = value?.getChild("class");
    return word?.nextSibling?.type.isError ? [inserting(word.to, " $default")] : [];
  });
}

/** The positions must be asked for in order. */
function lineCounter(text: string): (position: number) => number {
  let [line, done] = [1, 0];
  return (position) => {
    for (; done < position; done += 1) if (text[done] === "\n") line += 1;
    return line;
  };
}

export const bindJavaScript: Binder = async ({ signature: { name }, version, code, source, others, compile }) => {
  const original = fileOf(source.name, source.text);
  const parser = (await parserOf(source.language))!;
  const written = new TextDecoder().decode(original.bytes);
  const tree = parser.parse(written);
  const text = edited(written, namingDefaultExport(tree.topNode));
  const script = (text === written ? tree : parser.parse(text)).topNode;
  // Code that is inserted before `#!` or "use strict" would disable them.
  const start =
    childrenOf(script).find((each) => each.name !== "Hashbang" && each.firstChild?.name !== "String")?.from ?? 0;
  const steps = stepsOf(script, text).filter(({ statement }) => statement.from >= start);
  const rankOf = ({ holder }: Owner): number => [name, "Solution"].indexOf(holder);
  const owners = ownersOf(steps, name, text).toSorted((a, b) => rankOf(b) - rankOf(a));
  const isUnderstood = !hasErrors(script);
  if (owners.length === 0 && isUnderstood)
    return { type: "missing", names: steps.filter((step) => step.isDefinition).flatMap((step) => [...step.declares]) };

  const outer = owners.filter((owner) => !isInNamespace(owner));
  const holders = new Set([...outer.map(({ holder }) => holder), ...(isUnderstood ? [] : ["Solution", name])]);
  const finderOf = (holder: string): string =>
    `()=>(${holder === name ? `{${name}:${name},dikastIsPlain:true}` : holder})`;
  const offers = [
    inserting(start, `;${OFFER}(${[...NODE_TYPES, ...holders].map(finderOf).join()});`),
    ...owners
      .filter(isInNamespace)
      .map(({ step, holder }) => inserting(withExport(step).parent!.from + 1, `${OFFER}.also(${finderOf(holder)});`)),
  ];
  const trial = trialSteps(
    steps,
    owners.map(({ step }) => step),
    name,
    text,
    version,
  );
  const broken = new Set(isUnderstood ? [] : [...new Set(steps.map(({ statement }) => statement))].filter(hasErrors));
  const isAlone = others.every(isLibraryFile);
  const lineAt = lineCounter(text);
  const skipped = new Set<number>();
  const edits = steps.flatMap((step) => {
    const line = lineAt(step.statement.from);
    if (broken.has(step.statement)) return [];
    const nodes = isAlone ? supplyingNodes(step, text) : undefined;
    if (nodes !== undefined) return nodes;
    if (!trial.has(step)) return supplying(step, text) ?? [...guarding(step, line), ...enteringMainBlock(step, text)];
    const skips = skipping(step, text);
    if (skips.length > 0 && skipped.size < NAMED_LINES_MAX) skipped.add(line);
    return skips;
  });
  // A loop that asks again after every error would otherwise never end.
  for (const clause of descendantsOf(script, "CatchClause"))
    edits.push(inserting((clause.lastChild?.from ?? 0) + 1, `${OFFER}.caught();`));

  const attempt = (changes: readonly Edit[], skippedLines: readonly number[]): Promise<CompileOutcome> => {
    const facts = {
      skippedLines,
      declaredTypes: owners[0] === undefined ? [] : declaredTypes(owners[0].step, owners[0].definition, script, text),
    };
    const named = { ...code, grader: code.grader.replace(SUBMITTED_FILE, () => JSON.stringify(source.name)) };
    return compile([
      utf8File(`${GRADER_NAME}.cjs`, graderWith(named, "", JSON.stringify(facts))),
      utf8File(source.name, edited(text, [...offers, ...changes])),
      ...Object.entries(code.modules ?? {}).map(([file, content]) => utf8File(file, content)),
    ]);
  };
  const outcome = await attempt(edits, [...skipped]);
  if (outcome.type === "compiled") return outcome;
  // Either the submission has a syntax error, or it has syntax that our parser misread.
  const alone = await compile([original]);
  return alone.type === "rejected" ? alone : await attempt([], []);
};
