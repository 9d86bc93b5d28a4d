/** Encrypts and reads the reasons for extra time, a restarted window and a disqualification. */
import { readerOfTeam, readersOf } from "../../protocol/ledger/administration/authority.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import { type Action, hashOfText, type NodeId, toHex } from "../../protocol/model/index.ts";
import { reasonIn, SALT_BYTES, saltedReason } from "../../protocol/model/private-reason.ts";
import { actionInForce } from "../../protocol/result/decisions.ts";
import type { Machine } from "../state.ts";
import { letterFor, openLetter } from "./requests.ts";

/** Other reasons stay public, because they justify a changed score or verdict to an auditor. */
export function withPrivateReason(m: Machine, ledger: Ledger, action: Action): Action {
  if (action.type !== "extra-time" && action.type !== "restart-window" && action.type !== "disqualify") return action;
  if (action.reason === "") return action;
  const salted = saltedReason(toHex(m.config.secretBytes(SALT_BYTES)), action.reason);
  const content = letterFor(m, [readerOfTeam(ledger, action.node), ...readersOf(ledger)], salted);
  return { ...action, reason: "", privateReason: { hash: hashOfText(salted), content } };
}

/** Empty if the command has none, or this node cannot decrypt it. */
export function reasonOf(m: Machine, action: Action): string {
  if (!("privateReason" in action) || action.privateReason === undefined)
    return "reason" in action ? action.reason : "";
  return reasonIn(openLetter(m, action.privateReason.content), action.privateReason.hash);
}

/** Why the team is disqualified, as far as this node can read that. Null if it is not. */
export function disqualificationOf(m: Machine, { administration, facts }: Ledger, team: NodeId): string | null {
  const logged = administration.disqualified.get(team);
  const action = logged === "" ? actionInForce(facts.result.decided, "disqualify", team) : undefined;
  return action === undefined ? (logged ?? null) : reasonOf(m, action);
}
