/** Answers that leave no trace in the log or the marks are kept on the organizers' desk, which standbys share. */
import type { ServiceNode } from "../node-info.ts";

export const CLOSED_PREFIX = "closed/";

/** The contest's time of the answer, if there is one. A subject is the id of an item, a submission or a team. */
export function closedAt({ organizing: { desk } }: ServiceNode, subject: string): number | undefined {
  const entry = desk.get(CLOSED_PREFIX + subject);
  return entry && Number(entry.value);
}

export function isClosed(node: ServiceNode, subject: string): boolean {
  return closedAt(node, subject) !== undefined;
}

export async function close(node: ServiceNode, subjects: readonly string[]): Promise<void> {
  const { now } = node.stateNow();
  await node.organizing.desk.writeAll(new Map(subjects.map((each) => [CLOSED_PREFIX + each, String(now)])), "");
}
