/** Puts the desk's conflicts into words, whichever section they are in. */
import { type NodeId, parseNodeId } from "../../../../protocol/model/index.ts";
import type { EditConflict, Step } from "../../views/open/index.ts";
import { nameOf } from "../jury.ts";
import type { ServiceNode } from "../node-info.ts";

export function editConflictsAt(node: ServiceNode): readonly EditConflict[] {
  const labelOf = (part: string): string =>
    isNodeId(part) ? nameOf(node, part) : (node.manifest()?.problems.find(({ id }) => id === part)?.label ?? part);
  // Two marks are an item of the kind `marks`, which previews both grades.
  const sections = node.organizing.desk.sections().filter(({ name }) => name !== "mark");
  return sections.flatMap(({ name, section, secretFields = [], affectsGrades }) =>
    section.conflicts().map(({ id, field, kept, others }): EditConflict => {
      const parts = id.split("/");
      const ownName = section.versioned(id)?.value.name;
      return {
        place: { section: name, id, field },
        what: (field ?? name).replace(/-|(?=[A-Z])/g, " ").toLowerCase(),
        whose: typeof ownName === "string" ? ownName : parts.map(labelOf).join(", "),
        team: parts.find(isNodeId),
        values: [textOf(kept), textOf(others[0])],
        isSecret: field !== null && secretFields.includes(field),
        affectsGrades,
      };
    }),
  );
}

export async function settleEdit(node: ServiceNode, step: Extract<Step, { type: "settle-edit" }>): Promise<void> {
  const declared = node.organizing.desk.sections().find(({ name }) => name === step.section);
  await declared?.section.settle(step, step.choice);
}

function isNodeId(text: string): text is NodeId {
  return parseNodeId(text) !== undefined;
}

function textOf(value: unknown): string {
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (typeof value === "object" && value !== null) return Object.values(value).map(textOf).filter(Boolean).join(", ");
  return typeof value === "string" || typeof value === "number" ? String(value) : "";
}
