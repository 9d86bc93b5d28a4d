/** Brings the lobby's facts into the log. */
import { openQuestion } from "../../protocol/ledger/administration/questions.ts";
import { requestIdOf, STORED } from "../../protocol/model/index.ts";
import { notify, randomWait, setTimer, store } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { deliverFacts } from "../unlogged/delivery.ts";
import { keepFact } from "../unlogged/set.ts";
import { confirm, repeatLobby } from "./exchange.ts";
import { isOrganizer } from "./facts.ts";
import { LOBBY_TIMER } from "./state.ts";

/** Other nodes wait up to twice this long after the start, so that thousands do not send the leader the same facts. */
const WAIT_MS = 10_000;

/** Called when the member list is known. */
export function beginCarrying(m: Machine, live: Live): void {
  if (m.lobby.facts.size === 0) return;
  if (isOrganizer(m)) carryLobby(m, live);
  setTimer(m, LOBBY_TIMER, Math.max(0, live.basis.startsAt - m.now) + WAIT_MS + randomWait(m, WAIT_MS));
}

/** A leader calls this as it opens its term, so that no task is assigned with tests that were already replaced. */
export function carryLobby(m: Machine, { ledger }: Live): void {
  const { facts, unconfirmed } = m.lobby;
  if (facts.size === 0) return;
  for (const [id, { message }] of [...facts].sort(([, a], [, b]) => a.at - b.at)) {
    // The log asks for its own copy for a new sage, once it has the original question.
    if (ledger.administration.requests.has(id) || openQuestion(message)?.again != null) confirm(m, id);
    else keepFact(m, message, { waitingCommands: unconfirmed.get(id) ?? [], isAutomatic: true });
  }
  unconfirmed.clear();
  deliverFacts(m);
}

export function onLobbyTimer(m: Machine): void {
  const { live, lobby } = m;
  if (live === null) return repeatLobby(m);
  const hasBegun = live.chain.committed.head.index >= 0;
  if (hasBegun && !lobby.isCarried) {
    lobby.isCarried = true;
    carryLobby(m, live);
  }
  if (!hasBegun || [...lobby.facts.keys()].some((id) => m.requests.has(id))) return setTimer(m, LOBBY_TIMER, WAIT_MS);
  const ids = [...lobby.facts.keys(), ...Array.from(lobby.admissions.values(), requestIdOf)];
  store(m, ...ids.map((id) => ({ key: STORED.lobby + id, value: undefined })));
  lobby.facts.clear();
  lobby.admissions.clear();
  lobby.folded = null;
  notify(m, { type: "lobby-changed" });
}
