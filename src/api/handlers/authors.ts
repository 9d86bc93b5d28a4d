/**
 * Who gave an answer through a jury link. The log has only the signature of the machine, and contestants can read it,
 * so the person's name is kept on the organizers' desk.
 */
import { handledElsewhere } from "../../../system/errors/index.ts";
import { type AdminCommand, type AdminCommandView, ordersOf } from "../../../sessions/index.ts";
import type { Hash } from "../../../protocol/model/index.ts";
import { orderOf } from "../../../protocol/model/order-request.ts";
import { askMachine, type MachineReply, type Sent } from "./machine.ts";
import { masked } from "./masks.ts";
import type { ServiceNode } from "./node-info.ts";

export type AuditEntry = AdminCommandView & { readonly author?: string };

/** It takes no signal, so that closing the page cannot leave a command without its author. @throws ApiError */
export async function orderAs(
  node: ServiceNode,
  author: string,
  command: AdminCommand,
  onSent: (sent: Sent) => void,
): Promise<MachineReply<"ordered">> {
  let noting: Promise<void> | undefined;
  const note = async (id: Hash): Promise<void> =>
    await (noting ??= node.organizing.desk.section("author").set(id, author, author));
  // Without a leader the command waits, perhaps beyond a restart. A failure to store the name is reported below.
  const emit = (sent: Sent): void => {
    note(sent.id).catch(handledElsewhere);
    onSent(sent);
  };
  const reply = await askMachine<"ordered">({ node, emit }, orderOf(command));
  await note(reply.id);
  return reply;
}

export function auditLogOf(node: ServiceNode): readonly AuditEntry[] {
  return ordersOf(node.state).map((logged) => {
    const entry = logged.text === undefined ? logged : { ...logged, text: masked(node, logged.text) };
    const author = node.organizing.desk.section("author").get(entry.id);
    return author === undefined ? entry : { ...entry, author };
  });
}
