/** Answers that leave no trace in the log or the marks are kept on the organizers' desk, which standbys share. */
import type { ServiceNode } from "../node-info.ts";

/** The contest's time of the answer, if there is one. A subject is the id of an item, a submission or a team. */
export function closedAt({ organizing: { desk } }: ServiceNode, subject: string): number | undefined {
  return desk.section("closed").get(subject);
}

export function isClosed(node: ServiceNode, subject: string): boolean {
  return closedAt(node, subject) !== undefined;
}

export async function close(node: ServiceNode, subjects: readonly string[]): Promise<void> {
  const { now } = node.stateNow();
  const { desk } = node.organizing;
  await desk.commit(subjects.map((each) => desk.section("closed").change(each, now)));
}
