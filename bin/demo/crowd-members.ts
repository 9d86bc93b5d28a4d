/** Participants that start in one process, each behind the interface of a separate process. */
import type { Child } from "./child.ts";
import type { ProcessHandle } from "./node-process.ts";

export class Crowd {
  readonly #names: readonly string[];
  readonly #start: () => Child;
  #child: Child | undefined;

  constructor(names: readonly string[], start: () => Child) {
    this.#names = names;
    this.#start = start;
  }

  /** Starts the process on first use. */
  get child(): Child {
    return (this.#child ??= this.#start());
  }

  member(name: string): ProcessHandle {
    const { child } = this;
    const index = this.#names.indexOf(name);
    return {
      get pid() {
        return child.pid;
      },
      get hasExited() {
        return child.hasExited;
      },
      exited: child.exited,
      get ready() {
        return child.ready.then(({ nodes }) => ({ node: (nodes as readonly string[])[index] }));
      },
      // The whole network stops together.
      stop: async () => await child.stop(),
      kill: () => child.kill(),
    };
  }
}
