/** Lets a club's member practise in a round that she was not in (`src/classroom/store/member-access.ts`). */
import { guestNameOf } from "../../../sessions/index.ts";
import {
  codec,
  fromHex,
  type Hash,
  type SignedMessage,
  signMessage,
  SUBMISSION_KIND,
} from "../../../protocol/model/index.ts";
import { verifySubmission } from "../../../protocol/model/submission-header.ts";
import { register as registration } from "../../../protocol/model/messages/registration.ts";
import { saveEdit } from "../../classroom/store/index.ts";
import { fastSigner } from "../../node/identity/index.ts";
import { ApiError } from "../client/errors.ts";
import { register } from "./guests.ts";
import { askMachine } from "./machine.ts";
import type { ServiceNode } from "./node-info.ts";

const NO_CAPABILITIES = { languages: [], judgeProfile: "0".repeat(64) as Hash, slots: 0 };

/**
 * Adds the message's signer to the log if she is a visitor, and this is her first submission. Reading leaves no trace
 * there. Before the results are final she would get a row on the scoreboard, and in a class a grade. @throws ApiError
 */
export async function admitVisitor(node: ServiceNode, message: SignedMessage, signal: AbortSignal): Promise<void> {
  const { access, classLink } = node.organizing;
  const id = message.signer;
  const visitor = guestNameOf(node.state, id) === undefined ? access.visitorOf(id) : undefined;
  if (visitor === undefined || !verifySubmission(node.state.config.verifier, node.contest, message)) return;
  if (classLink.club === undefined || message.kind !== SUBMISSION_KIND)
    throw new ApiError("DIKAST_NOT_A_GUEST", "you were not in this contest, so you can only read it");
  if (node.state.live?.ledger.administration.finalized == null)
    throw new ApiError("DIKAST_NOT_A_GUEST", "you were not in this round, so you can submit only once it is final");

  // This comes first, so that erasing her finds her programs even after a crash.
  await saveEdit(classLink.root, (registry) => registry.teams.set(id, visitor.person.id));
  const displayName = visitor.person.name;
  await askMachine({ node, signal }, { type: "enroll", teams: [{ id, displayName }] });
  const body = codec.encode(registration, {
    at: node.stateNow().now,
    displayName,
    role: "guest",
    capabilities: NO_CAPABILITIES,
    region: "",
    addresses: [],
    token: null,
  });
  await register(node, signMessage(fastSigner(fromHex(visitor.key)), node.contest, "register", body), signal);
}
