/**
 * Finds the methods that can run, by rapid type analysis: a virtual call reaches the overriding methods of the classes
 * that are instantiated somewhere.
 */
import { JVM, nextInstruction } from "../classes/bytecode.ts";
import { ACCESS, type Code } from "../classes/class-file.ts";
import { constantAt } from "../classes/constant-pool.ts";
import { Unavailable } from "../errors.ts";
import type { Bootstraps } from "./bootstraps.ts";
import type { Loader } from "./loader.ts";
import { type JavaClass, type Method, selectMethod } from "./model.ts";

/** A submission may inline methods of the image up to this length, so it must be able to call what they call. */
export const LINKED_INLINE_BYTES_MAX = 110;
/** Factories such as `iterator()` are this short. */
const FACTORY_BYTES_MAX = 24;

export interface ReachabilityOptions {
  readonly loader: Loader;
  readonly bootstraps: Bootstraps;
  /** Whether calls of a method are always replaced by instructions. */
  readonly isIntrinsic: (method: Method) => boolean;
}

export class Reachability {
  /** In the order in which they were reached. */
  readonly methods: Method[] = [];
  /** The methods that short methods call. */
  readonly calledByShort = new Set<Method>();
  /** Messages about what reachable code needs and cannot have, with the first method that needs it. */
  readonly unavailable = new Map<string, Method>();
  readonly #options: ReachabilityOptions;
  #current: Method | undefined;
  #scanned = 0;

  constructor(options: ReachabilityOptions) {
    this.#options = options;
  }

  reach(method: Method | undefined): void {
    if (method === undefined || method.reached || this.#options.isIntrinsic(method)) return;
    method.reached = true;
    method.reachedFrom = this.#current;
    this.methods.push(method);
  }

  instantiate(type: JavaClass): void {
    if (type.instantiated) return;
    type.instantiated = true;
    for (const supertype of type.supertypes) {
      supertype.instances.push(type);
      for (const declared of supertype.calls) this.reach(selectMethod(type, declared));
      // The image calls these without knowing the submission's classes.
      if (supertype.inImage && !type.inImage)
        for (const declared of supertype.methods.values())
          if (declared.isVirtual) this.reach(selectMethod(type, declared));
    }
  }

  callVirtually(receiver: JavaClass, declared: Method): void {
    if (!declared.isVirtual || declared.is(ACCESS.final) || receiver.component !== undefined) this.reach(declared);
    else if (!receiver.calls.has(declared)) {
      receiver.calls.add(declared);
      for (const type of receiver.instances) this.reach(selectMethod(type, declared));
    }
  }

  initialize(type: JavaClass): void {
    for (let at = type.firstWithInitializer; at !== undefined; at = at.superclass?.firstWithInitializer) {
      if (at.initializer!.reached) return;
      this.reach(at.initializer);
      // `EnumSet` and `EnumMap` get the constants through the class.
      if (at.is(ACCESS.enum)) this.reach(enumValuesOf(at));
    }
  }

  /** Follows the code of all methods that were reached. */
  complete(): void {
    while (this.#scanned < this.methods.length) {
      const method = this.methods[this.#scanned++]!;
      this.#current = method;
      if (method.code === undefined) continue;
      if (!method.inImage) this.#scan(method, method.code);
      else if (method.isVirtual && method.code.bytes.length <= FACTORY_BYTES_MAX)
        this.#scan(method, method.code, JVM.new);
    }
    this.#current = undefined;
  }

  /** @param only an opcode. What a factory of the image makes tells which methods a submission is likely to call. */
  #scan(method: Method, code: Code, only?: number): void {
    const { bytes } = code;
    for (let at = 0; at < bytes.length; at = nextInstruction(bytes, at)) {
      const op = bytes[at]!;
      if (only === undefined ? op < JVM.getstatic && op !== JVM.ldc && op !== JVM.ldcW : op !== only) continue;
      try {
        this.#instruction(method, code, at);
      } catch (error) {
        if (!(error instanceof Unavailable)) throw error;
        if (!this.unavailable.has(error.message)) this.unavailable.set(error.message, method);
      }
    }
  }

  #instruction(method: Method, { bytes, pool }: Code, at: number): void {
    const { loader, bootstraps } = this.#options;
    const op = bytes[at]!;
    const index = op === JVM.ldc ? bytes[at + 1]! : (bytes[at + 1]! << 8) | bytes[at + 2]!;
    switch (op) {
      case JVM.ldc:
      case JVM.ldcW: {
        const constant = pool.at(index);
        if (constant.tag === "class") this.initialize(loader.load(constant.name));
        return;
      }
      case JVM.getstatic:
      case JVM.putstatic: {
        const field = loader.field(constantAt(pool, index, "member"));
        if (field.constant === undefined) this.initialize(field.owner);
        return;
      }
      case JVM.invokevirtual:
      case JVM.invokeinterface:
      case JVM.invokespecial:
      case JVM.invokestatic: {
        const reference = constantAt(pool, index, "member");
        const access = bootstraps.accessTarget(reference);
        if (access !== undefined) return this.reach(access);
        const callee = loader.method(reference);
        if (bytes.length <= LINKED_INLINE_BYTES_MAX) this.calledByShort.add(callee);
        if (op === JVM.invokevirtual || op === JVM.invokeinterface)
          return this.callVirtually(loader.load(reference.owner), callee);
        if (op === JVM.invokestatic && !this.#options.isIntrinsic(callee)) this.initialize(callee.owner);
        return this.reach(callee);
      }
      case JVM.invokedynamic:
        return this.reach(bootstraps.target(method.owner, pool, index));
      case JVM.new: {
        const type = loader.load(constantAt(pool, index, "class").name);
        this.initialize(type);
        return this.instantiate(type);
      }
      default:
    }
  }
}

export function enumValuesOf(type: JavaClass): Method | undefined {
  return type.is(ACCESS.enum) ? type.methods.get(`values()[L${type.name};`) : undefined;
}
