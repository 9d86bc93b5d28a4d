/**
 * Another name before the start: a registered node whose owner gives it one registers once more; its old admission
 * holds until then.
 */
import type { Admission, Rejection } from "../../src/model/index.ts";
import { notify } from "../effects.ts";
import type { Machine } from "../state.ts";

/**
 * Whether a sage is still to be asked. Only a name that its owner chose counts: the one that a node makes up would undo
 * an earlier choice.
 */
export function wantsOtherName({ admission, config, joining, live }: Machine): boolean {
  if (config.isNameChosen !== true || joining.isNameRefused === true) return false;
  return live === null && admission !== null && admission.displayName !== config.displayName;
}

/** A sage answered with the admission that this node has: it signs no new one any more. */
export function onOldAdmission(m: Machine, { displayName }: Admission): void {
  if (wantsOtherName(m) && displayName !== m.config.displayName) refuse(m, "the registration is closed");
}

/** @returns whether the rejection is about the new name, and no more than that. */
export function onNameRejected(m: Machine, code: Rejection, reason: string): boolean {
  if (!wantsOtherName(m) || code === "banned") return false;
  refuse(m, reason);
  return true;
}

function refuse(m: Machine, reason: string): void {
  m.joining.isNameRefused = true;
  notify(m, { type: "name-refused", name: m.config.displayName, stays: m.admission?.displayName ?? "", reason });
}
