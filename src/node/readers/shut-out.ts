/**
 * Peers just send nothing to a node that may not read, so the node itself tells its owner why.
 *
 * Only a contest that not everyone may join shuts nodes out. `live` has the contest's log, and is null until this node
 * has one.
 */
import { claimedExpiryOf } from "../../../sage/index.ts";
import { takesPart } from "../../../protocol/ledger/clusters/history.ts";
import { needsConfirmedAddress } from "../../../protocol/model/account.ts";
import { hashOfText } from "../../../protocol/model/index.ts";
import { isJudgeToken } from "../../../protocol/model/secrecy.ts";
import type { ParticipantState } from "../../../sessions/index.ts";

const SIGN_IN = "or sign in with `dikast login`";

/**
 * Undefined if nothing is known to keep this node out. Only an observer gets a warning, because a sage answers any
 * other node's registration with the reason.
 */
export function shutOutWarning(state: ParticipantState, nowMs: number): string | undefined {
  const { manifest, config, joining, live, self } = state;
  if (manifest === null || config.role !== "observer" || isJudgeToken(config.token)) return undefined;
  const { policy, allowed, tokenHash, exam } = manifest.registration;
  // A node that was admitted, has signed in as a team, or has been a sage may always read.
  const belongs = joining.admission !== null || joining.teamProof != null || joining.seats?.wasSage(self) === true;
  if (belongs || (live !== null && takesPart(live.ledger.maps, self))) return undefined;

  if (policy === "open")
    return exam === true ? "only those who take this exam may watch it; sign in with `dikast login`" : undefined;
  if (needsConfirmedAddress(manifest.registration))
    return "only those who have registered may watch this contest; register on its page, and sign in with `dikast login`";
  if (policy === "allow-list")
    return allowed.includes(self)
      ? undefined
      : `only the machines on this contest's allow list may watch it; use one of them, ${SIGN_IN}`;
  const hasValidToken =
    config.token !== null && (hashOfText(config.token) === tokenHash || nowMs < (claimedExpiryOf(config.token) ?? 0));
  return hasValidToken
    ? undefined
    : `watching this contest needs a valid token; join with a current, full invite, ${SIGN_IN}`;
}
