/**
 * Finds the trial code of JavaScript or TypeScript: top-level code that calls the function, prints or reads,
 * and that the function does not depend on. Python's grader follows the same rules.
 */
import type { SyntaxNode } from "@lezer/common";

/** A statement at the top level or in a namespace, or one variable of a declaration. */
export interface Step {
  readonly statement: SyntaxNode;
  /** What is declared or assigned, and its value. */
  readonly target?: SyntaxNode | undefined;
  readonly value?: SyntaxNode | undefined;
  /** It only defines a function or a class. */
  readonly isDefinition: boolean;
  readonly declares: ReadonlySet<string>;
  readonly uses: Uses;
}

/** What a piece of code does with names that it does not declare. */
interface Uses {
  readonly reads: Set<string>;
  readonly assigns: Set<string>;
  /** The objects whose members it assigns. */
  readonly stores: Set<string>;
  /** The objects whose methods it calls without using the result. */
  readonly commands: Set<string>;
  readonly properties: Set<string>;
  /** Whether it changes any object, also through a local name. */
  mutates: boolean;
}

export const FUNCTIONS = ["FunctionDeclaration", "FunctionExpression", "ArrowFunction", "MethodDeclaration"];
const DEFINITIONS = [...FUNCTIONS, "ClassDeclaration", "ClassExpression"];
const SCOPES = [...DEFINITIONS, "Block", "ForStatement", "CatchClause", "Property", "SwitchBody"];
const LOOPS = ["ForStatement", "WhileStatement", "DoStatement"];
const OUTSIDE_WORLD = ["console", "process", "prompt", "alert", "confirm", "require", "readline", "document", "assert"];
const GLOBAL_OBJECTS = ["module", "exports", "globalThis", "global", "window"];
const EXTENDERS = ["Object.assign", "Object.defineProperty", "Object.defineProperties"];
const MUTATORS = ["push", "pop", "shift", "unshift", "splice", "sort", "reverse", "fill", "set", "add", "delete"];

export function childrenOf(node: SyntaxNode | null | undefined): SyntaxNode[] {
  const children: SyntaxNode[] = [];
  for (let child = node?.firstChild; child; child = child.nextSibling)
    if (!child.name.endsWith("Comment")) children.push(child);
  return children;
}

export function descendantsOf(node: SyntaxNode, name: string): SyntaxNode[] {
  const found: SyntaxNode[] = [];
  node.cursor().iterate((each) => {
    if (each.name === name) found.push(each.node);
  });
  return found;
}

export function stepsOf(script: SyntaxNode, text: string): readonly Step[] {
  const stepOf = (
    statement: SyntaxNode,
    nodes: readonly SyntaxNode[],
    target?: SyntaxNode,
    value?: SyntaxNode,
  ): Step => {
    const declares = new Set<string>();
    const uses = noUses();
    for (const node of nodes) collect(node, text, uses, declares, declares);
    return { statement, target, value, isDefinition: DEFINITIONS.includes((value ?? statement).name), declares, uses };
  };
  return childrenOf(script).flatMap((outer) => {
    const exported =
      outer.name === "ExportDeclaration" && childrenOf(outer).find(({ name }) => name.endsWith("Declaration"));
    const statement = exported || outer;
    const body = statement.name === "NamespaceDeclaration" ? statement.getChild("Block") : null;
    if (body !== null) return stepsOf(body, text).filter((step) => !["{", "}"].includes(step.statement.name));
    const [first, ...rest] = childrenOf(statement);
    if (first?.name === "AssignmentExpression")
      return [stepOf(statement, [statement], childrenOf(first)[0], childrenOf(first).at(-1))];
    if (statement.name !== "VariableDeclaration") return [stepOf(statement, [statement])];
    const variables: SyntaxNode[][] = [[]];
    for (const node of rest) {
      if (node.name === ",") variables.push([]);
      else if (node.name !== ";") variables.at(-1)?.push(node);
    }
    return variables.map((nodes) =>
      stepOf(statement, nodes, nodes[0], nodes.at(-2)?.name === "Equals" ? nodes.at(-1) : undefined),
    );
  });
}

const NAME_SETS = ["reads", "assigns", "stores", "commands"] as const;

function noUses(): Uses {
  return {
    reads: new Set(),
    assigns: new Set(),
    stores: new Set(),
    commands: new Set(),
    properties: new Set(),
    mutates: false,
  };
}

function merge(into: Uses, from: Uses, except?: ReadonlySet<string>): void {
  for (const key of NAME_SETS) for (const name of from[key]) if (!except?.has(name)) into[key].add(name);
  for (const name of from.properties) into.properties.add(name);
  into.mutates ||= from.mutates;
}

function rootOf(node: SyntaxNode): SyntaxNode {
  let root = node;
  while (root.firstChild !== null && /^(?:Member|Call|Postfix)Expression$/.test(root.name)) root = root.firstChild;
  return root;
}

/** `block` gets the names that `let` declares, and `hoisted` those of `var`. */
function collect(node: SyntaxNode, text: string, uses: Uses, block: Set<string>, hoisted: Set<string>): void {
  const nodeText = ({ from, to }: SyntaxNode): string => text.slice(from, to);
  const children = childrenOf(node);
  if (node.name === "VariableDefinition" || node.name === "TypeDefinition") block.add(nodeText(node));
  if (node.name === "VariableName" || (node.name === "Property" && children.length === 1))
    uses.reads.add(nodeText(node));
  if (node.name === "PropertyName" || node.name === "PropertyDefinition") uses.properties.add(nodeText(node));
  noteChanges(node, children, nodeText, uses);
  if (!SCOPES.includes(node.name)) {
    for (const child of children) collect(child, text, uses, children[0]?.name === "var" ? hoisted : block, hoisted);
    return;
  }
  const [inner, local] = [noUses(), new Set<string>()];
  const isFunction = children.some(({ name }) => name === "ParamList");
  for (const child of children) {
    if (child.name === "VariableDefinition" && node.name.endsWith("Declaration")) block.add(nodeText(child));
    else collect(child, text, inner, local, isFunction ? local : hoisted);
  }
  merge(uses, inner, local);
}

function noteChanges(
  node: SyntaxNode,
  children: readonly SyntaxNode[],
  nodeText: (node: SyntaxNode) => string,
  uses: Uses,
): void {
  const [first, second] = children;
  if (first === undefined || second === undefined) return;
  const assign = (target: SyntaxNode): void => {
    if (target.name === "MemberExpression") {
      uses.stores.add(nodeText(rootOf(target)));
      uses.mutates = true;
    } else if (target.firstChild === null) uses.assigns.add(nodeText(target));
    else childrenOf(target).forEach(assign);
  };
  if (node.name === "AssignmentExpression" || (node.name === "PostfixExpression" && second.name === "ArithOp"))
    assign(first);
  if (node.name === "UnaryExpression" && ["++", "--", "delete"].includes(nodeText(first))) assign(second);
  if (node.name !== "CallExpression" || first.name !== "MemberExpression") return;
  const [, extended] = childrenOf(second);
  if (extended !== undefined && EXTENDERS.includes(nodeText(first))) uses.stores.add(nodeText(rootOf(extended)));
  const isCommand = node.parent?.name === "ExpressionStatement" || MUTATORS.includes(nodeText(first.lastChild!));
  if (isCommand && !OUTSIDE_WORLD.includes(nodeText(rootOf(first))) && nodeText(first.lastChild!) !== "forEach") {
    uses.commands.add(nodeText(rootOf(first)));
    uses.mutates = true;
  }
}

const meets = (names: Iterable<string>, set: ReadonlySet<string>): boolean => [...names].some((name) => set.has(name));

/** The analysis is not metered, and takes more than linear time. A longer program runs whole. */
const STEPS_MAX = 500;
const ROUNDS_MAX = 10;

/** `owners` are the steps that define the function `name`. */
export function trialSteps(
  steps: readonly Step[],
  owners: readonly Step[],
  name: string,
  text: string,
  version: number,
): ReadonlySet<Step> {
  if (steps.length > STEPS_MAX) return new Set();
  const bindingsOf = (step: Step): string[] =>
    step.isDefinition && step.target !== undefined
      ? [text.slice(rootOf(step.target).from, rootOf(step.target).to)]
      : [...step.declares, ...(step.isDefinition ? [] : step.uses.assigns)];
  const declared = new Set(steps.flatMap(bindingsOf));
  const helpers = steps.filter((step) => step.isDefinition && !owners.includes(step));
  const running = steps.filter((step) => !step.isDefinition && !owners.includes(step));
  const helpersByName = Map.groupBy(helpers, (step) => bindingsOf(step)[0]);
  const withHelpers = (...own: readonly Step[]): Uses => {
    const all = noUses();
    for (const step of own) merge(all, step.uses);
    // A set's iterator also visits what is added meanwhile.
    for (const read of all.reads) for (const helper of helpersByName.get(read) ?? []) merge(all, helper.uses);
    return all;
  };
  const effects = new Map(running.map((step) => [step, withHelpers(step)]));
  // `LETTERS.reverse()` calls a function named `reverse` only if `LETTERS` can be an object that has it.
  const holders = new Set([...GLOBAL_OBJECTS, ...owners.flatMap(bindingsOf)]);
  for (const step of running)
    if (meets(effects.get(step)?.reads ?? [], holders)) for (const each of bindingsOf(step)) holders.add(each);
  const calls = ({ reads, properties }: Uses): boolean =>
    reads.has(name) || (properties.has(name) && (version < 3 || meets(reads, holders)));

  const trial = new Set<Step>();
  const tainted = new Set(OUTSIDE_WORLD.filter((each) => !declared.has(each)));
  for (const [step, uses] of effects) {
    if (!calls(uses) && !meets(uses.reads, tainted) && step.statement.name !== "ImportDeclaration") continue;
    trial.add(step);
    for (const each of [...step.declares, ...uses.assigns]) tainted.add(each);
  }

  const own = withHelpers(...owners, ...owners.flatMap(bindingsOf).flatMap((each) => helpersByName.get(each) ?? []));
  const state = new Set([...own.assigns, ...own.stores, ...own.commands].filter((each) => declared.has(each)));
  const data = new Set(running.flatMap(bindingsOf));
  const needed = new Set([...own.reads, ...owners.flatMap(bindingsOf)]);
  const isNeeded = (step: Step, uses: Uses): boolean => {
    if (meets(step.declares, needed)) return true;
    // `result = f(3)` would spoil a function that collects its own result there.
    if (
      step.target?.name === "VariableName" &&
      calls(step.uses) &&
      (step.uses.assigns.has(name) || meets(step.uses.assigns, state))
    )
      return false;
    const extendsBuiltIn = [...uses.stores].some(
      (each) => !declared.has(each) && !tainted.has(each) && /^(?:[A-Z]|global)/.test(each),
    );
    if (extendsBuiltIn || meets([...uses.assigns, ...uses.stores], needed)) return true;
    // As in `Solution.prepare()`.
    if (!calls(uses) && meets(uses.commands, needed) && meets(uses.commands, declared)) return true;
    const fillsMemo =
      LOOPS.includes(step.statement.name) && calls(uses) && state.size > 0 && !meets(uses.reads, tainted);
    return fillsMemo || (uses.mutates && [...uses.reads].some((each) => needed.has(each) && data.has(each)));
  };
  for (let known = -1, round = 0; known < needed.size; round += 1) {
    if (round === ROUNDS_MAX) return new Set();
    known = needed.size;
    for (const [step, uses] of [...effects].reverse()) {
      const isAlias =
        /^(?:VariableName|MemberExpression)$/.test(step.value?.name ?? "") && !calls(uses) && meets(uses.reads, needed);
      if (!isAlias && !isNeeded(step, uses)) continue;
      trial.delete(step);
      effects.delete(step);
      for (const each of [...uses.reads, ...step.declares]) needed.add(each);
    }
  }
  return trial;
}
