/** Measures the resources that grow when a node leaks. */
import { readdirSync } from "node:fs";
import { platform } from "node:process";
import v8 from "node:v8";
import vm from "node:vm";

export interface Held {
  /** Memory of JavaScript's objects that are in use, in bytes. */
  readonly heap: number;
  /** Open files and sockets, or null if the system does not report them. */
  readonly files: number | null;
  /** Listeners of all event targets, which libp2p's streams and connections are. */
  readonly listeners: number;
}

v8.setFlagsFromString("--expose-gc");
const collect = vm.runInNewContext("gc") as () => void;
const Listener = listenerClass();

export function held(): Held {
  // Objects that wait to be finalized go with the second round.
  collect();
  collect();
  const { heapUsed } = process.memoryUsage();
  return {
    heap: heapUsed,
    files: platform === "linux" ? readdirSync("/proc/self/fd").length : null,
    listeners: v8.queryObjects(Listener, { format: "count" }),
  };
}

/** Node keeps a list of its own class for each type of event: what is in such a list is a listener. */
function listenerClass(): new () => object {
  const target = new EventTarget();
  target.addEventListener("probe", () => {});
  const lists = Object.getOwnPropertySymbols(target)
    .map(
      (symbol) =>
        (target as unknown as Record<symbol, Partial<ReadonlyMap<string, { readonly next?: object }>>>)[symbol],
    )
    .find((value) => typeof value?.get === "function");
  const root = lists?.get?.("probe");
  if (root?.next === undefined) throw new Error("this Node keeps its listeners in another way");
  return root.next.constructor as new () => object;
}
