/**
 * Loads `node:test` without its async hook. To know the current test, Node 24 lists every promise in a map and watches
 * for its collection, which takes a fifth of the time of the quick tests. An `AsyncLocalStorage`
 * knows the same for almost nothing, so `node:test` is given one in the shape of the hook.
 */
import type { HookCallbacks } from "node:async_hooks";
import type * as NodeTest from "node:test";

const hooks = process.getBuiltinModule("node:async_hooks");
const { AsyncLocalStorage, AsyncResource, createHook, executionAsyncId } = hooks;

/** The async id of the current test, suite or hook. */
const current = new AsyncLocalStorage<number>();
let listener: HookCallbacks | undefined;

/** Tests and their reporter are async resources, and run their functions through `runInAsyncScope`. */
class TestResource extends AsyncResource {
  readonly #isOfTests: boolean;

  constructor(...args: ConstructorParameters<typeof AsyncResource>) {
    super(...args);
    const [type] = args;
    // Node's other modules get this class too, if `node:test` is the first to load them.
    this.#isOfTests = type.startsWith("Test");
    if (this.#isOfTests) listener?.init?.(this.asyncId(), type, this.triggerAsyncId(), this);
  }

  override runInAsyncScope<This, Result>(
    work: (this: This, ...args: unknown[]) => Result,
    self?: This,
    ...args: unknown[]
  ): Result {
    if (!this.#isOfTests) return super.runInAsyncScope(work, self, ...args);
    return super.runInAsyncScope(() => current.run(this.asyncId(), () => work.apply(self as This, args)));
  }
}

const REPLACEMENTS = {
  AsyncResource: TestResource,
  executionAsyncId: (): number => current.getStore() ?? 0,
  createHook: (callbacks: HookCallbacks) => ({
    enable: (): void => void (listener = callbacks),
    disable: (): void => void (listener = undefined),
  }),
};

/** Nothing may have imported `node:test` before, because it keeps what it finds in `node:async_hooks` at first. */
export function loadNodeTest(): Pick<typeof NodeTest, "describe" | "test"> {
  // Later versions may find the current test in another way.
  if (process.versions.node.startsWith("24.")) Object.assign(hooks, REPLACEMENTS);
  try {
    return process.getBuiltinModule("node:test");
  } finally {
    Object.assign(hooks, { AsyncResource, createHook, executionAsyncId });
  }
}
