/** Asks a node, or its state machine, to issue an admin command. Nodes of every release expect it in this field. */
export function orderOf<const Command>(command: Command): { readonly type: "order"; readonly wish: Command } {
  return { type: "order", wish: command };
}
