/** Caches statements by problem. */
import { resource, type Resource } from "../resource.ts";
import type { ReplyOf } from "../node.ts";
import { onEvent } from "../events.ts";

const pages = new Map<string, Resource<ReplyOf<"problem-page">>>();

export function pageOf(problem: string): Resource<ReplyOf<"problem-page">> {
  let page = pages.get(problem);
  if (page === undefined) pages.set(problem, (page = resource("problem-page", { problem })));
  return page;
}

// A statement changes when its problem is unlocked or replaced.
onEvent((event) => {
  if (event.type !== "changed" || !event.what.includes("problems")) return;
  for (const page of pages.values()) if (page.isKnown || page.fault !== null) void page.reload();
});
