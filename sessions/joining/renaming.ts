/** Renaming before the start: the node registers again with its new name, and its old admission stands until then. */
import type { Admission, Rejection } from "../../protocol/model/index.ts";
import { notify } from "../effects.ts";
import type { Machine } from "../state.ts";

/**
 * Whether a rename is still pending. Only a name that the owner chose counts, or a generated one would undo an earlier
 * choice.
 */
export function wantsOtherName({ admission, config, joining, live }: Machine): boolean {
  if (config.isNameChosen !== true || joining.isNameRefused === true) return false;
  return (
    live === null && admission !== null && admission.team === undefined && admission.displayName !== config.displayName
  );
}

/** The sage answered with the existing admission, so it no longer signs new ones. */
export function onOldAdmission(m: Machine, { displayName }: Admission): void {
  if (wantsOtherName(m) && displayName !== m.config.displayName) refuse(m, "the registration is closed");
}

/** @returns whether only the new name was rejected. */
export function onNameRejected(m: Machine, code: Rejection, reason: string): boolean {
  if (!wantsOtherName(m) || code === "banned") return false;
  refuse(m, reason);
  return true;
}

function refuse(m: Machine, reason: string): void {
  m.joining.isNameRefused = true;
  notify(m, { type: "name-refused", name: m.config.displayName, stays: m.admission?.displayName ?? "", reason });
}
