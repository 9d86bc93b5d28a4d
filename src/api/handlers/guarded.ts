/** Gives the guard's doubts the names that the organizers chose for their machines, which the core does not know. */
import { type ReasonToWait, refusalText } from "../../../protocol/model/doubts.ts";
import { ApiError, refused } from "../client/errors.ts";
import { nameOf } from "./machines.ts";
import type { ServiceNode } from "./node-info.ts";

export function namedDoubts(node: ServiceNode, doubts: readonly ReasonToWait[]): readonly ReasonToWait[] {
  return doubts.map((doubt) => ("node" in doubt ? { ...doubt, name: nameOf(node, doubt.node) } : doubt));
}

/** Waits for an admin command that the guard may refuse. */
export async function withMachineNames<T>(node: ServiceNode, outcome: Promise<T>): Promise<T> {
  try {
    return await outcome;
  } catch (error) {
    const { step, doubts: unnamed = [] } = (error instanceof ApiError && error.details) || {};
    if (step === undefined) throw error;
    const doubts = namedDoubts(node, unnamed);
    throw refused({ type: "failed", code: "cut-off", reason: refusalText(step, doubts), details: { step, doubts } });
  }
}
