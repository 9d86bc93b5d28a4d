/**
 * Turns a method's graph into a WebAssembly function. Blocks are nested along the dominator tree (Ramsey, "Beyond
 * Relooper", 2022), and what follows a loop is placed after it.
 */
import type { Writer } from "../../binary/writer.ts";
import { OP } from "../../meter/opcodes.ts";
import { EMPTY_BLOCK } from "../../meter/snippets.ts";
import type { Method } from "../link/model.ts";
import { LINK_BYTES } from "./call-chain.ts";
import { clearDeadRoots } from "./dead-roots.ts";
import { countBeforeTesting, findLoops, isInLoop, orderBlocks, rotateLoops, routeThroughSwitch } from "./flow.ts";
import { type Block, type Graph, not, type Statement, type Value } from "./ir.ts";
import { markRoots } from "./liveness.ts";
import { predicateLoops } from "./loops.ts";
import { markOrigin, type OriginMap } from "./origins.ts";
import { useSelects } from "./selects.ts";
import { parseMethod } from "./parser.ts";
import { refineProbes } from "./probes.ts";
import { type InitializationTest, StatementWriter, WASM_TYPES } from "./statement-writer.ts";
import type { Unit } from "./unit.ts";

/** Each tells whether it has changed the graph. */
const PASSES: readonly ((graph: Graph, blocks: readonly Block[]) => boolean)[] = [
  useSelects,
  (_, blocks) => countBeforeTesting(blocks),
  (_, blocks) => rotateLoops(blocks),
  predicateLoops,
];

/** Where a block is written. */
interface Placement {
  /** The blocks that are reached by a branch out of this one's code: inside its loop, and after its loop. */
  readonly merges: Block[];
  readonly followers: Block[];
  /** It is one of those. Otherwise it is written where its only predecessor jumps to it. */
  labelled: boolean;
  /** How many frames were open, with that of its label and that of its loop. */
  label: number;
  loopLabel: number;
  /** The size of its part of the dominator tree. */
  weight: number;
}

/** The code at a function's end that throws for the failed checks of one kind and one line. */
interface Failure {
  readonly method: Method;
  readonly origin: number;
  readonly label: number;
}

const failureKey = ({ method, origin }: Statement): string => `${method!.name} ${origin}`;

export class FunctionWriter {
  /** By offsets in the code of all functions. */
  readonly origins: OriginMap = { offsets: [], origins: [] };
  /** By offsets in the current function's instructions. */
  #ownOrigins: OriginMap = { offsets: [], origins: [] };
  readonly #unit: Unit;
  readonly #writer: StatementWriter;
  readonly #out: Writer;
  #places: Placement[] = [];
  #failures = new Map<string, Failure>();
  #depth = 0;
  #caught = -1;

  constructor(unit: Unit) {
    this.#unit = unit;
    this.#writer = new StatementWriter(unit);
    this.#out = this.#writer.out;
  }

  /** Appends the function's locals and code to `code`, and returns the tests in it with their offsets there. */
  write(method: Method, code: Writer): InitializationTest[] {
    const unit = this.#unit;
    const graph = parseMethod(unit, method);
    let blocks = orderBlocks(graph.entry);
    let reducible = findLoops(blocks);
    for (const pass of unit.isHot(method) ? PASSES : [])
      if (reducible && pass(graph, blocks)) reducible = findLoops((blocks = orderBlocks(graph.entry)));
    if (reducible && unit.refinesProbes === true) refineProbes(blocks);
    const liveness = markRoots(graph, blocks);
    const roots = liveness.variables;
    if (unit.role === "submission" && roots.length > 0) clearDeadRoots(method, blocks, liveness);
    if (!reducible) findLoops((blocks = orderBlocks(routeThroughSwitch(graph, blocks))));
    this.#places = place(blocks);
    this.#caught = graph.caught;
    this.#ownOrigins = { offsets: [], origins: [] };
    markOrigin(this.#ownOrigins, 0, unit.origins?.at(method, 0, 0) ?? 0);
    this.#writer.begin(graph, roots, this.#frameBytes(graph, blocks, roots.length));
    this.#body(blocks);

    const types = this.#writer.locals.map((kind) => WASM_TYPES[kind]!);
    const groupStarts = types.map((_, i) => i).filter((i) => types[i] !== types[i - 1]);
    code.u32(groupStarts.length);
    groupStarts.forEach((start, i) => {
      code.u32((groupStarts[i + 1] ?? types.length) - start);
      code.byte(types[start]!);
    });
    const offset = code.length;
    code.raw(this.#out.view());
    const { offsets, origins } = this.#ownOrigins;
    offsets.forEach((at, i) => markOrigin(this.origins, offset + at, origins[i]!));
    return this.#writer.initializationTests.map(({ start, end, flag }) => ({
      start: start + offset,
      end: end + offset,
      flag,
    }));
  }

  #frameBytes(graph: Graph, blocks: readonly Block[], rootCount: number): number | undefined {
    const { frameBytesMin, linksCalls = false } = this.#unit;
    const calls = frameBytesMin > 0 && blocks.some(({ statements }) => statements.some((each) => each.collects));
    const bytes = Math.max(4 * rootCount + (linksCalls ? LINK_BYTES : 0), calls ? frameBytesMin : 0);
    return bytes > 0 || graph.caught >= 0 ? bytes : undefined;
  }

  #body(blocks: readonly Block[]): void {
    const out = this.#out;
    this.#depth = 0;
    this.#failures = new Map();
    const checks = blocks.flatMap(({ statements, handler }) =>
      handler === undefined ? statements.filter(({ type }) => type === "check") : [],
    );
    const firstOfEachKind = [...Map.groupBy(checks, ({ method }) => method).values()].map(([first]) => first!);
    const first = this.#openFailures(firstOfEachKind);
    if (checks.every((check) => this.#failures.has(failureKey(check)))) this.#tree(blocks[0]!);
    else {
      // The meter charges the code after a block together with the code before it, unless a branch leaves the block. A
      // branch that never runs keeps the failures of further lines free, also in a function that never returns.
      const around = this.#open(OP.block);
      const further = this.#openFailures(checks);
      this.#open(OP.block);
      this.#tree(blocks[0]!);
      this.#close();
      out.byte(OP.br);
      out.u32(this.#depth - around);
      this.#closeFailures(further);
      this.#close();
    }
    out.byte(OP.unreachable);
    this.#closeFailures(first);
    out.byte(OP.end);
  }

  /** Opens a block for each check that has none yet. */
  #openFailures(checks: readonly Statement[]): Failure[] {
    const known = this.#failures.size;
    for (const check of checks) {
      if (this.#failures.has(failureKey(check))) continue;
      this.#out.byte(OP.block);
      this.#out.signed(this.#unit.functions.typeIndex([], check.method!.parameterKinds));
      this.#failures.set(failureKey(check), { method: check.method!, origin: check.origin, label: ++this.#depth });
    }
    return [...this.#failures.values()].slice(known);
  }

  #closeFailures(failures: readonly Failure[]): void {
    for (const { method, origin } of failures.toReversed()) {
      this.#close();
      this.#mark(origin);
      this.#writer.call(method);
      this.#out.byte(OP.unreachable);
    }
  }

  #mark(origin: number): void {
    this.#writer.origin = origin;
    if (origin !== 0) markOrigin(this.#ownOrigins, this.#out.length, origin);
  }

  /** Writes a block and all that it dominates. The code never falls through its end. */
  #tree(root: Block): void {
    for (let block: Block | undefined = root; block !== undefined; ) {
      const placement: Placement = this.#places[block.order]!;
      const { merges, followers } = placement;
      const isLoop = block.loop === block;
      this.#openLabels(followers);
      if (isLoop) placement.loopLabel = this.#open(OP.loop);
      this.#openLabels(merges);
      // The last part is written by this loop, so that long methods do not exhaust the stack.
      let next = this.#block(block);
      for (const part of isLoop ? [...merges, undefined, ...followers] : merges) {
        if (next !== undefined) this.#tree(next);
        this.#close();
        next = part;
      }
      block = next;
    }
  }

  #openLabels(blocks: readonly Block[]): void {
    for (let i = blocks.length - 1; i >= 0; i--) this.#places[blocks[i]!.order]!.label = this.#open(OP.block);
  }

  #open(op: number): number {
    this.#out.byte(op);
    this.#out.byte(EMPTY_BLOCK);
    return ++this.#depth;
  }

  #close(): void {
    this.#out.byte(OP.end);
    this.#depth--;
  }

  /** @returns the block whose code must follow. */
  #block(block: Block): Block | undefined {
    const [writer, out] = [this.#writer, this.#out];
    const { handler, value } = block;
    if (block.isLanding) writer.setStackTop();
    if (handler !== undefined) this.#open(OP.try);
    for (const statement of block.statements) {
      this.#mark(statement.origin);
      if (statement.type === "check") this.#check(statement, handler !== undefined);
      else writer.statement(statement);
    }
    if (handler !== undefined) {
      out.ops(OP.catch, 0);
      writer.local(OP.localSet, this.#caught);
      this.#jump(OP.br, block, handler);
      this.#close();
    }
    this.#mark(block.origin);
    if (block.exit === "goto") return this.#goto(block, block.targets[0]!);
    if (block.exit === "branch") return this.#branch(block, value!);
    if (block.exit === "return") writer.popFrame();
    if (value !== undefined) writer.value(value);
    if (block.exit === "switch") {
      out.byte(OP.brTable);
      out.u32(block.targets.length - 1);
      for (const target of block.targets) out.u32(this.#distance(block, target));
    } else if (block.exit === "throw") out.ops(OP.throw, 0);
    else out.byte(block.exit === "return" ? OP.return : OP.unreachable);
    return undefined;
  }

  #check(check: Statement, inTry: boolean): void {
    const { method, operands, guard } = check;
    const [writer, out] = [this.#writer, this.#out];
    const isCast = method!.name === "throwCast";
    const condition = isCast ? operands[0]! : guard!;
    if (isCast) {
      writer.unlikelyIf(guard!);
      this.#depth++;
    }
    if (inTry) writer.unlikelyIf(condition);
    for (const operand of operands) writer.value(operand);
    if (inTry) {
      writer.call(method!);
      out.ops(OP.unreachable, OP.end);
    } else {
      writer.value(condition);
      out.ops(OP.nop, OP.brIf);
      out.u32(this.#depth - this.#failures.get(failureKey(check))!.label);
      for (let i = 0; i < operands.length; i++) out.byte(OP.drop);
    }
    if (isCast) this.#close();
  }

  #branch(block: Block, condition: Value): Block | undefined {
    const [yes, no] = block.targets as [Block, Block];
    // Which way is written first: a cold one, a jump back, a jump forward, or the smaller one.
    const rank = (target: Block): number => {
      if (target.cold && !block.cold) return -3;
      if (!this.#isJump(block, target)) return this.#places[target.order]!.weight;
      return target.order <= block.order ? -2 : -1;
    };
    const [first, second] = rank(yes) <= rank(no) ? [yes, no] : [no, yes];
    this.#writer.value(first === yes ? condition : not(condition));
    if (first.cold && !block.cold) this.#out.byte(OP.nop);
    if (this.#isJump(block, first)) this.#jump(OP.brIf, block, first);
    else {
      this.#open(OP.if);
      this.#tree(first);
      this.#close();
    }
    return this.#goto(block, second);
  }

  #goto(from: Block, to: Block): Block | undefined {
    if (!this.#isJump(from, to)) return to;
    this.#jump(OP.br, from, to);
    return undefined;
  }

  #isJump(from: Block, to: Block): boolean {
    return to.order <= from.order || this.#places[to.order]!.labelled;
  }

  #jump(op: number, from: Block, to: Block): void {
    this.#out.byte(op);
    this.#out.u32(this.#distance(from, to));
  }

  #distance(from: Block, to: Block): number {
    const { label, loopLabel } = this.#places[to.order]!;
    return this.#depth - (to.order <= from.order ? loopLabel : label);
  }
}

function place(blocks: readonly Block[]): Placement[] {
  const places = blocks.map(
    (): Placement => ({ merges: [], followers: [], labelled: false, label: 0, loopLabel: 0, weight: 1 }),
  );
  for (const block of blocks) {
    const { dominator } = block;
    if (dominator === undefined) continue;
    const forward = block.predecessors.filter((other) => other.order < block.order).length;
    const needsLabel = forward > 1 || dominator.exit === "switch" || dominator.handler === block;
    // The outermost loop that it leaves. Code that only throws stays where it is.
    let left: Block | undefined;
    if (needsLabel || !block.cold || block.targets.length > 0)
      for (let loop = dominator.loop; loop !== undefined && !isInLoop(block, loop); loop = loop.outerLoop) left = loop;
    if (left !== undefined) places[left.order]!.followers.push(block);
    else if (needsLabel) places[dominator.order]!.merges.push(block);
    places[block.order]!.labelled = needsLabel || left !== undefined;
  }
  for (const { dominator, order } of blocks.toReversed())
    if (dominator !== undefined) places[dominator.order]!.weight += places[order]!.weight;
  return places;
}
