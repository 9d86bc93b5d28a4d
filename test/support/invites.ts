import assert from "node:assert/strict";
import { formatInvite, type Invite, parseInvite } from "../../src/node/config/index.ts";

/** Recomputes the checksum, so that the checks after it are exercised. */
export function changedInvite(text: string, change: Partial<Invite>): string {
  const invite = parseInvite(text);
  assert.ok(typeof invite !== "string", text);
  return formatInvite({ ...invite, ...change });
}
