/** The failed solutions that 0.11.0 noted on the organizers' desk. The gate now refuses such a problem instead. */
import type { FailedSolution } from "../../views/open/index.ts";
import type { ServiceNode } from "../node-info.ts";

type Node = Pick<ServiceNode, "manifest" | "organizing">;

export function failedSolutionsAt(node: Node): readonly FailedSolution[] {
  return (node.manifest()?.problems ?? []).flatMap(({ id, label }) => {
    const text = node.organizing.desk.section("failed-solution").get(id);
    return text === undefined ? [] : [{ label, text }];
  });
}
