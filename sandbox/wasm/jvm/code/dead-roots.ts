/**
 * A slot of the shadow stack keeps its object alive until it is overwritten. A program that makes a large array for
 * each of its test cases would then need twice the memory. So a submission clears the slots of dead variables before
 * the calls that are likely to allocate much, if they may hold something.
 */
import { HEAP } from "../link/loader.ts";
import type { Method } from "../link/model.ts";
import { type Block, NONE, type Statement, statement } from "./ir.ts";
import type { Roots } from "./liveness.ts";

/** The bits of a mask. Further slots are never cleared. */
const SLOTS_MAX = 32;
const ALLOCATING = /^(?:<init>|clone|copyOf|toArray|newArrays|start|gc)/;

export function clearDeadRoots(method: Method, blocks: readonly Block[], roots: Roots): void {
  const slots = roots.variables.slice(0, SLOTS_MAX);
  const allocates = ({ collects, method: callee }: Statement): boolean =>
    collects &&
    callee !== undefined &&
    callee !== method &&
    (!callee.inImage || callee.owner.name === HEAP || ALLOCATING.test(callee.name));
  const inLoops = blocks.some((block) => block.loop !== undefined && !block.cold && block.statements.some(allocates));
  const dead = new Map<Statement, number>();
  for (const block of blocks) {
    // What is cleared before a loop is not cleared again in every round.
    const entersLoop = inLoops && block.targets.some((target) => target.loop === target && target.order > block.order);
    const last = entersLoop ? [statement("keep", NONE, {})] : [];
    block.statements.push(...last);
    const clearings = new Map<Statement, Statement>();
    roots.visit(block, (each, isLive) => {
      if (each !== last[0] && !allocates(each)) return;
      const clearing = statement("clear", NONE, {});
      clearings.set(each, clearing);
      dead.set(
        clearing,
        slots.reduce((mask, variable, slot) => (isLive(variable) ? mask : mask | (1 << slot)), 0),
      );
    });
    block.statements = block.statements.flatMap((each) => (clearings.has(each) ? [clearings.get(each)!, each] : each));
  }

  // The slots that may hold something at the start of each block. At first all do, from earlier frames.
  const used = blocks.map((block) => (block.order === 0 || block.isLanding ? -1 : 0));
  for (let changed = true; changed; ) {
    changed = false;
    for (const block of blocks) {
      let mask = used[block.order]!;
      for (const each of block.statements) {
        if (each.type === "clear") {
          each.number = mask & dead.get(each)!;
          mask &= ~each.number;
        } else if (each.rooted && slots.includes(each.result)) mask |= 1 << slots.indexOf(each.result);
      }
      for (const { order } of block.targets) {
        changed ||= order <= block.order && (mask & ~used[order]!) !== 0;
        used[order]! |= mask;
      }
    }
  }
}
