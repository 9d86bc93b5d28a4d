/** Buffers early notices, because a sage may answer before the page and API are up and the command has subscribed. */
import { AsyncLocalStorage } from "node:async_hooks";
import type { NodeNotice, RunningNode } from "../node/runtime/index.ts";

/** Subscribes to a node's notices, beginning with those that were emitted while it started. */
export type Follow = (listener: (notice: NodeNotice) => void) => void;

/** Notices about joining come first. Those from catching up on a long log can be dropped. */
const MISSED_MAX = 10_000;

/** Keeps notices until `forget` is called. */
export function keepNotices(node: RunningNode): { readonly follow: Follow; readonly forget: () => void } {
  const missed: NodeNotice[] = [];
  const unsubscribe = node.subscribe((notice) => {
    if (missed.length < MISSED_MAX) missed.push(notice);
  });
  return {
    follow(given) {
      // A listener prints to the terminal of the command that started the contest, whatever caused the notice.
      const listener = AsyncLocalStorage.bind((notice: NodeNotice) => given(node.named(notice)));
      for (const notice of missed) listener(notice);
      node.subscribe(listener);
    },
    forget() {
      unsubscribe();
      missed.length = 0;
    },
  };
}
