/**
 * Why a registration is refused, as a stable code and a sentence for the person who tried.
 *
 * `s` is the sage's state. `s.roster` is the signed member list. The sentences for guests name no commands, because a
 * browser cannot run them.
 */
import {
  hashOf,
  lookAlikeKeys,
  MEMBERS_MAX,
  type NodeId,
  type Register,
  type Rejection,
  type Removal,
  type SignedMessage,
} from "../protocol/model/index.ts";
import { needsConfirmedAddress } from "../protocol/model/account.ts";
import { divisionFault } from "./divisions.ts";
import { expiryOf } from "./expiring-token.ts";
import { type Sage } from "./state.ts";
import { secondText } from "../protocol/model/time.ts";

/** A clock further off would make receipts and sessions meaningless. */
const CLOCK_SKEW_MS_MAX = 60_000;

export interface Refused {
  readonly code: Rejection;
  readonly reason: string;
}

export function refuse(code: Rejection, reason: string): Refused {
  return { code, reason };
}

/** Why this request to register is refused, or undefined if the node may be admitted. */
export function refusalOf(s: Sage, request: Register, node: NodeId): Refused | undefined {
  const { registration } = s.manifest;
  const removal = s.removed.get(node);
  if (removal !== undefined) return refuse("banned", removedReason(s, removal));

  const isGuest = request.role === "guest";
  const closed = closedRefusal(s, isGuest);
  if (closed !== undefined) return closed;
  const skewMs = Math.abs(request.at - s.now);
  if (skewMs > CLOCK_SKEW_MS_MAX)
    return refuse("clock", `your clock is ${Math.round(skewMs / 1000)} s off; set it and try again`);

  if (registration.policy === "token") {
    const fault = validateToken(s, request.token, registration.tokenHash);
    if (fault !== undefined) return fault;
  }
  if (needsConfirmedAddress(registration))
    return refuse("not-allowed", "this contest needs a confirmed email address; register on its page");
  if (registration.policy === "allow-list" && !registration.allowed.includes(node)) {
    return refuse("not-allowed", `this node is not on this contest's allow list; give the organizer its id: ${node}`);
  }
  // Someone who joined before the list was given stays in.
  if (!s.admitted.has(node) && s.config.isOffClassList?.(node) === true)
    return refuse("not-allowed", "this exam is only for the class list; open its page, and sign in with your login");

  const wrongDivision = divisionFault(s.divisionChoices, request);
  if (wrongDivision !== undefined) return refuse("not-allowed", wrongDivision);
  return placeRefusal(s, request.displayName, node, isGuest);
}

/** Why a guest whose address the organizer's machine has confirmed cannot be enrolled. */
export function newcomerRefusal(s: Sage, displayName: string, node: NodeId): Refused | undefined {
  return closedRefusal(s, true) ?? placeRefusal(s, displayName, node, true);
}

function closedRefusal(s: Sage, isGuest: boolean): Refused | undefined {
  const { registration } = s.manifest;
  if (registration.opensAt !== null && s.now < registration.opensAt) {
    return refuse("not-open-yet", `registration opens at ${secondText(registration.opensAt)}`);
  }

  const isPast = registration.closesAt !== null && s.now >= registration.closesAt;
  if (isPast || (s.closed && !registration.late)) {
    const since = isPast ? ` since ${secondText(registration.closesAt ?? 0)}` : "";
    return refuse(
      "closed",
      `registration is closed${since}${isGuest ? "" : "; you can still watch with --role observer"}`,
    );
  }

  // Late joiners are allowed, but only once the contest runs: the member list is being signed, or waits for its start.
  const isAboutToStart = s.closed && (s.roster === null || s.now < s.roster.startsAt);
  if (isAboutToStart)
    return refuse(
      "not-open-yet",
      isGuest
        ? "registration is closed until the contest starts; try again then"
        : "registration is closed until the contest starts; this node will then register automatically as a late joiner",
    );
  return undefined;
}

/** Refuses a name that is taken, and anyone for whom the member list has no room. */
function placeRefusal(s: Sage, displayName: string, node: NodeId, isGuest: boolean): Refused | undefined {
  const conflict = nameConflict(s, displayName, node);
  if (conflict !== undefined)
    return refuse("name-taken", `${conflict}; choose another one${isGuest ? "" : " with --name"}`);
  if (s.admitted.size >= MEMBERS_MAX || s.space.isFull) return refuse("full", "the contest is full");
  return undefined;
}

/** Says why the name is not free: another node has it, or one that looks like it. Undefined if it is free. */
export function nameConflict(s: Sage, name: string, node: NodeId): string | undefined {
  const keys = lookAlikeKeys(name);
  for (const key of keys) {
    const holder = s.names.get(key);
    if (holder === undefined || holder === node) continue;
    // The first key is that of the name itself.
    if (key === keys[0]) return `the name ${name} is taken`;
    return `the name ${name} looks too much like ${s.admitted.get(holder)?.admission.displayName}, which is taken`;
  }
  return undefined;
}

/** Accepts the contest's plain token, or an expiring one that was made from it. */
function validateToken(s: Sage, token: string | null, tokenHash: string | null): Refused | undefined {
  if (token !== null && hashOf(new TextEncoder().encode(token)) === tokenHash) return undefined;
  const untilMs = s.config.token == null ? undefined : expiryOf(s.config.token, token);
  if (untilMs === undefined)
    return refuse(
      "wrong-token",
      "the invite's token is not valid for this contest; ask the organizer for a new invite",
    );
  if (s.now < untilMs) return undefined;
  return refuse("expired", `the invite expired at ${secondText(untilMs)}; ask the organizer for a new one`);
}

/** The reason for banning the key of a login. After a reset its owner still takes part, with a new key. */
export const LOGIN_DROPPED = "the organizers have reset or removed this login";

/** A removal is signed and stored, and has no field for this, so its reason says it. The sentence must not change. */
function isDroppedLogin({ reason }: Removal): boolean {
  return reason === LOGIN_DROPPED;
}

export function removedReason(
  s: Sage,
  { removal, message }: { readonly removal: Removal; readonly message: SignedMessage },
): string {
  if (message.signer === removal.node)
    return "this node has withdrawn; to take part again, join with another data directory (--data-dir)";
  if (isDroppedLogin(removal)) return `${LOGIN_DROPPED}; ask them if you should take part`;
  const isGuest = s.admitted.get(removal.node)?.admission.role === "guest";
  const because = removal.reason === "" ? "" : `: ${removal.reason}`;
  return `${isGuest ? "you were" : "this node was"} removed from the contest${because}`;
}
