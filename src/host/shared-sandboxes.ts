/** Lets the contests of a process share their compilers. */
import type { Sandbox } from "../../sandbox/index.ts";

interface Shared {
  readonly sandbox: Promise<Sandbox>;
  users: number;
  /** The number of workers that each user has asked for. The sandbox has the largest. */
  readonly sizes: Map<symbol, number>;
  /** The users that expect work. One is enough to keep the compilers loaded. */
  readonly expecting: Set<symbol>;
}

export class SharedSandboxes {
  readonly #open = new Map<string, Shared>();

  /** Callers with the same key get the same sandbox, which closes when the last of them has closed it. */
  readonly share = async (key: string, create: () => Promise<Sandbox>): Promise<Sandbox> => {
    const shared = this.#open.get(key) ?? { sandbox: create(), users: 0, sizes: new Map(), expecting: new Set() };
    this.#open.set(key, shared);
    shared.users += 1;
    const sandbox = await shared.sandbox.catch((error: unknown) => {
      this.#open.delete(key);
      throw error;
    });
    let isClosed = false;
    const user = Symbol(key);
    const applySizes = (): void => {
      if (shared.sizes.size > 0) sandbox.resize?.(Math.max(...shared.sizes.values()));
    };
    const resize = (workers: number): void => {
      shared.sizes.set(user, workers);
      applySizes();
    };
    const expectWork = (isExpected: boolean): void => {
      if (isExpected && !isClosed) shared.expecting.add(user);
      else shared.expecting.delete(user);
      sandbox.expectWork?.(shared.expecting.size > 0);
    };
    const close = async (): Promise<void> => {
      if (isClosed) return;
      isClosed = true;
      shared.users -= 1;
      shared.sizes.delete(user);
      if (shared.expecting.has(user)) expectWork(false);
      if (shared.users > 0) return applySizes();
      this.#open.delete(key);
      await sandbox.close();
    };
    return new Proxy(sandbox, {
      get: (target, name): unknown => {
        if (name === "resize") return resize;
        if (name === "expectWork") return expectWork;
        const value: unknown = name === "close" ? close : Reflect.get(target, name);
        return typeof value === "function" ? value.bind(target) : value;
      },
    });
  };
}
