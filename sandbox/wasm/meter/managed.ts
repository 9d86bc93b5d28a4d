/**
 * Options for code that our own translator makes from a managed language, which checks most of its accesses and calls
 * many small functions through tables. In such code:
 *
 * - A `nop` before an `if` or a `br_if` says that the branch is hardly ever taken. It has a lower price, and the engine
 *   moves its code aside. After such a `br_if` no new region begins, so a run that takes it has paid for what it skips.
 * - A `nop` before a load says that it may wait for memory, and two say that the next such load waits for it. Three
 *   bring the line into the model of caches for free. No other load is shown to that model.
 * - Fuel and stack travel in registers through tables too, so only exported functions keep their signatures. A function
 *   that catches an exception loads the fuel that the thrower has stored.
 * - The model of caches is exported, so that the host can empty it and use an instance again. A module that
 *   imports its memory and its account imports that model too.
 */
import { unsupported } from "../binary/errors.ts";
import { EXTERNAL } from "../binary/module.ts";
import type { ModuleShape } from "./module-shape.ts";
import { appendToVector } from "./sections.ts";
import { TYPE } from "./snippets.ts";

export interface Hints {
  readonly unlikelyBranchCost: number;
  /** In the function with this index, the model of caches sees only the loads that are marked. */
  readonly markedFunction?: number;
}

export interface ManagedOptions extends Hints {
  /** What a handler pays for each byte of the frames that the exception has left: the engine searches every one. */
  readonly unwindingCost?: number;
  /** The code marks no loads, so the meter finds those that may wait for memory, as it does in other code. */
  readonly findsLoads?: boolean;
  /** The meter's globals are imported from the module with this name, so that two instances share one account. */
  readonly stateFrom?: string;
}

/** The import section with the meter's globals: two mutable `i64`, two mutable `i32`, and perhaps the alarm. */
export function importsWithState(
  section: Uint8Array | undefined,
  shape: ModuleShape,
  from: string,
  names: readonly string[],
): Uint8Array {
  // Imported globals come before defined ones, whose indices would change.
  if (shape.globalCount > 0) unsupported("globals in a module that shares its account");
  return appendToVector(section, names.length, (out) =>
    names.forEach((name, i) => {
      out.name(from);
      out.name(name);
      out.ops(EXTERNAL.global, i === 2 || i === 3 ? TYPE.i32 : TYPE.i64, 1);
    }),
  );
}

/** The import section with the memory of another module's model of caches, which has one page. */
export function importsWithModel(section: Uint8Array | undefined, from: string, name: string): Uint8Array {
  return appendToVector(section, 1, (out) => {
    out.name(from);
    out.name(name);
    out.ops(EXTERNAL.memory, 1, 1, 1);
  });
}
