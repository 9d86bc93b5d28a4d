/**
 * How virtual calls find their methods. A method of a class has a slot in the virtual table that follows the class's
 * record. A method of an interface has a column in one table that all classes share (`rows.ts`). Only methods that
 * have more than one implementation, or that a submission could override, get a slot or a column.
 */
import { ACCESS } from "../classes/class-file.ts";
import { TranslationError, Unavailable } from "../errors.ts";
import { type JavaClass, type Method, selectMethod } from "./model.ts";

export type CallPlan =
  /** No instance of the receiver's type exists. */
  | { readonly type: "never" }
  | { readonly type: "direct"; readonly method: Method }
  /** `likely` is the only implementation that is known here. */
  | { readonly type: "slot" | "column"; readonly index: number; readonly likely: Method | undefined };

/** The table has this many columns to spare for a submission's classes and interface methods. */
export const SPARE_COLUMNS = 16_384;

export interface Columns {
  /** The columns of interface methods, by name and descriptor. */
  readonly methods: ReadonlyMap<string, number>;
  readonly count: number;
}

export class Dispatch {
  readonly #image: Columns | undefined;
  readonly #columns = new Map<string, number>();
  readonly #plans = new Map<JavaClass, Map<Method, CallPlan>>();
  readonly #tables = new Map<JavaClass, readonly Method[]>();
  #count: number;

  /** @param image the columns of the image that a submission is linked to. */
  constructor(image?: Columns) {
    this.#image = image;
    this.#count = image?.count ?? 1;
  }

  get columns(): Columns {
    return { methods: this.#columns, count: this.#count };
  }

  newColumn(): number {
    if (this.#image !== undefined && this.#count === this.#image.count + SPARE_COLUMNS)
      throw new TranslationError("The program has too many classes and interface methods.");
    return this.#count++;
  }

  columnOf(method: Method): number | undefined {
    return this.#image?.methods.get(method.key) ?? this.#columns.get(method.key);
  }

  /**
   * Gives out the slots and columns, once all calls are known.
   * @param linkable submissions will inline this code, and they know only a call's declared method.
   */
  assign(classes: Iterable<JavaClass>, linkable: boolean): void {
    for (const receiver of classes) {
      if (receiver.inImage) continue;
      for (const declared of receiver.calls) {
        const targets = targetsOf(receiver, declared);
        const single = linkable ? targets.every((each) => each === declared) : targets.length <= 1;
        if (single && isClosed(receiver, declared) && !(linkable && declared.owner.isInterface)) continue;
        if (!declared.owner.isInterface) {
          const root = rootOf(declared);
          if (!root.inImage) root.ownsSlot = true;
        } else if (this.columnOf(declared) === undefined) this.#columns.set(declared.key, this.newColumn());
      }
    }
  }

  /** The methods that own the slots of a class's virtual table. */
  tableOf(type: JavaClass): readonly Method[] {
    let table = this.#tables.get(type);
    if (table === undefined) {
      const inherited = type.superclass === undefined ? [] : this.tableOf(type.superclass);
      const own = [...type.methods.values()].filter((method) => method.ownsSlot);
      table = own.length === 0 ? inherited : [...inherited, ...own];
      this.#tables.set(type, table);
    }
    return table;
  }

  /** @throws Unavailable */
  plan(receiver: JavaClass, declared: Method): CallPlan {
    if (!declared.isVirtual || declared.is(ACCESS.final) || receiver.component !== undefined)
      return { type: "direct", method: declared };
    let plans = this.#plans.get(receiver);
    if (plans === undefined) this.#plans.set(receiver, (plans = new Map()));
    let plan = plans.get(declared);
    if (plan === undefined) plans.set(declared, (plan = this.#makePlan(receiver, declared)));
    return plan;
  }

  #makePlan(receiver: JavaClass, declared: Method): CallPlan {
    const targets = targetsOf(receiver, declared);
    const [first] = targets;
    if (!receiver.inImage && isClosed(receiver, declared) && targets.length <= 1)
      return first === undefined ? { type: "never" } : { type: "direct", method: first };
    if (receiver.inImage && receiver.is(ACCESS.final)) return { type: "direct", method: declared };
    const fallback = receiver.inImage && !declared.is(ACCESS.abstract) ? declared : undefined;
    const likely = targets.length > 1 ? undefined : (first ?? fallback);
    if (declared.owner.isInterface) {
      const index = this.columnOf(declared);
      if (index !== undefined) return { type: "column", index, likely };
    } else {
      const root = rootOf(declared);
      if (root.ownsSlot) return { type: "slot", index: this.tableOf(root.owner).indexOf(root), likely };
      if (receiver.inImage) return { type: "direct", method: declared };
    }
    throw new Unavailable(declared.fullName);
  }
}

/** Whether all classes that could override the method are in this module. */
function isClosed(receiver: JavaClass, declared: Method): boolean {
  return !receiver.open || declared.isPackagePrivate;
}

/** The implementations among the classes that this module instantiates. Two are enough to know. */
function targetsOf(receiver: JavaClass, declared: Method): Method[] {
  const targets: Method[] = [];
  for (const type of receiver.instances) {
    const target = selectMethod(type, declared);
    if (target !== undefined && target !== targets[0] && targets.push(target) === 2) break;
  }
  return targets;
}

/** The highest declaration that a method overrides and can share a slot with. */
function rootOf(method: Method): Method {
  let root = method;
  for (let at = method.owner.superclass; at !== undefined; at = at.superclass) {
    const above = at.methods.get(method.key);
    if (above === undefined || !above.isVirtual || above.isPackagePrivate !== method.isPackagePrivate) continue;
    if (method.isPackagePrivate && at.packageName !== method.owner.packageName) continue;
    // The image's tables are finished.
    if (!above.inImage || above.ownsSlot) root = above;
  }
  return root;
}
