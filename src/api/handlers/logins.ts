/** Signs a browser in with a login of the roster (`protocol/model/login.ts`). */
import { teamsWithFirstLogin, teamsWithVault } from "../../../protocol/ledger/administration/vaults.ts";
import { needsConfirmedAddress } from "../../../protocol/model/account.ts";
import { counted, type Hash, type NodeId } from "../../../protocol/model/index.ts";
import { ApiError } from "../client/errors.ts";
import type { ServiceNode } from "./node-info.ts";

export const ERASED = "the organizers have erased this contestant";

export interface Unlocked {
  /** A vault opens with the password's key, and an organizer's reply with the request's `replyKey`. */
  readonly from: "vault" | "organizer";
  readonly box: Uint8Array;
}

export async function hasLoginsAt(node: ServiceNode): Promise<boolean> {
  const registration = node.manifest()?.registration;
  if (registration !== undefined && needsConfirmedAddress(registration)) return true;
  const ledger = node.state.live?.ledger;
  // A reset also enrolls a team that joined by name. Only the organizers' machines can always tell the two apart.
  for (const id of ledger === undefined ? [] : teamsWithFirstLogin(ledger))
    if (node.organizing.roster.recordOf(id)?.login?.isSelfMade !== true) return true;
  return await node.organizing.logins.areOffered();
}

/** The key of the team's last reset. An organizer's machine knows it before the log, which may have no leader yet. */
export function latestLoginOf({ state, organizing }: ServiceNode, team: NodeId): NodeId | undefined {
  const logged = state.live?.ledger.administration.teams.get(team);
  return organizing.logins.newerKeyOf(team, logged?.revision ?? 0) ?? logged?.login;
}

/** Whether a reset or an erasure has replaced the login with this key. The first login has no key. */
export function isReplacedLogin(node: ServiceNode, team: NodeId, key: NodeId | undefined): boolean {
  // Someone who joined with the entry code has no login that could be replaced.
  if (isErased(node, team)) return true;
  const latest = latestLoginOf(node, team);
  return latest !== undefined && latest !== key;
}

function isErased({ organizing }: ServiceNode, team: NodeId): boolean {
  return organizing.roster.recordOf(team)?.isErased === true;
}

/** Browsers and files still hold signed work, which anyone can deliver, even with a receipt. @throws ApiError */
export function assertNotErased(node: ServiceNode, team: NodeId): void {
  if (isErased(node, team)) throw new ApiError("DIKAST_NOT_A_GUEST", ERASED);
}

/** @throws ApiError */
export async function unlock(node: ServiceNode, locator: Hash | null, request: Uint8Array): Promise<Unlocked> {
  const ledger = node.state.live?.ledger;
  const owners = ledger === undefined || locator === null ? [] : teamsWithVault(ledger, locator);
  for (const team of owners)
    if (team.vault !== undefined && !(await node.organizing.logins.isOutdated(team)))
      return { from: "vault", box: team.vault.box };

  const answer = await node.organizing.logins.signIn(request);
  if (answer?.type === "accepted") return { from: "organizer", box: answer.box };
  if (answer?.type === "wrong") throw new ApiError("DIKAST_WRONG_LOGIN", "the username or the password is wrong");
  if (answer?.type === "locked")
    throw new ApiError(
      "DIKAST_LOGIN_LOCKED",
      `too many wrong passwords; try again in ${counted(answer.seconds, "second")}`,
      { details: { waitSeconds: answer.seconds } },
    );
  throw new ApiError(
    "DIKAST_NO_SAGE",
    "this login could not be checked, because the organizer's machine is not responding; check your typing and try again",
  );
}
