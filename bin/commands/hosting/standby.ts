/** Joining with a standby's invite makes this machine a sage. */
import { standbyProofIn } from "../../../protocol/model/recovery-key.ts";
import { parseInvite, type Settings } from "../../../src/node/config/index.ts";

/** Returns the contest once it is set up, or undefined if the text is no such invite. */
export async function joinAsStandby(text: unknown, settings: Settings): Promise<string | undefined> {
  const invite = typeof text === "string" ? parseInvite(text) : undefined;
  const proof = typeof invite === "object" ? standbyProofIn(invite.token) : undefined;
  if (typeof invite !== "object" || proof === undefined) return undefined;
  const { becomeStandby } = await import("../../../src/host/takeover/from-escrow.ts");
  await becomeStandby(invite, proof, settings);
  return invite.contest;
}
