import assert from "node:assert/strict";
import { formatInvite, type Invite, parseInvite } from "../../src/node/config/index.ts";

/** With a checksum that fits, so that more than the checksum is tried. */
export function changedInvite(text: string, change: Partial<Invite>): string {
  const invite = parseInvite(text);
  assert.ok(typeof invite !== "string", text);
  return formatInvite({ ...invite, ...change });
}
