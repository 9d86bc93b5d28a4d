/** What a host does about open items without being asked: it starts final tests, tests drafts and tells the forum. */
import { delay } from "../../system/clock/index.ts";
import { logFailure } from "../../system/errors/index.ts";
import { openItemsAt, scoreDrafts } from "../api/classes/index.ts";
import type { RunningNode } from "../node/runtime/index.ts";
import { superviseFinalTests } from "./final-tests.ts";

const DRAFTS_MS = 1_000;
const FORUM_MS = 5_000;

/** Returns a function that stops it. */
export function superviseOpenItems(node: RunningNode): () => Promise<void> {
  const stopping = new AbortController();
  const { signal } = stopping;
  const repeat = async (everyMs: number, work: () => Promise<void>): Promise<void> => {
    // What fails, for instance on a full disk, stays in the list and is tried again.
    while (!signal.aborted)
      await delay(everyMs, undefined, { signal, ref: false }).then(work).catch(logFailure("update the open decisions"));
  };
  const stopFinalTests = superviseFinalTests(node);
  void repeat(DRAFTS_MS, async () => await scoreDrafts(node, signal));
  const tellForum = async (): Promise<void> => {
    if (node.forum.status().url !== "" && node.status().final)
      node.forum.noteOpenItems((await openItemsAt(node, { joinsOutages: true })).length);
  };
  void repeat(FORUM_MS, tellForum);
  return async () => {
    stopFinalTests();
    stopping.abort();
    // A script stops the sage right after finalizing, and the last post must still say what is open.
    await tellForum();
  };
}
