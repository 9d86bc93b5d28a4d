/** Gathers what tells the organizer that the line or the judges are falling behind. */
import type { ServiceNode } from "./node-info.ts";

const slowPagesMs = new WeakMap<ServiceNode, number>();

export function noteSlowPages(node: ServiceNode): void {
  slowPagesMs.set(node, performance.now());
}
