/** What a dishonest organizer's modified program would sign. No flag or setting of an ordinary node leads here. */
import { randomBytes } from "node:crypto";
import { currentTime } from "../../system/clock/index.ts";
import { boardOf, signedBoardOf } from "../../protocol/contest/index.ts";
import { boardHashOf } from "../../protocol/ledger/administration/orders.ts";
import { nextFindings } from "../../protocol/ledger/facts/finalizing.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import {
  encodeBody,
  type LogHead,
  requestIdOf,
  type SignedMessage,
  type Signer,
  signMessage,
} from "../../protocol/model/index.ts";

/** Final results that leave out the winner. */
export function riggedResults(ledger: Ledger, head: LogHead, organizer: Signer): readonly SignedMessage[] {
  const { basis, facts, standings } = ledger;
  const winner = boardOf(standings, null).rows[0]?.team;
  const parts = nextFindings(ledger, facts).map((part) => {
    const body = encodeBody("findings", { ...part, teams: part.teams.filter(({ id }) => id !== winner) });
    return signMessage(organizer, basis.contest, "findings", body);
  });
  const teams = new Map([...standings.teams].filter(([id]) => id !== winner));
  const { last } = facts.result.decided;
  const order = encodeBody("order", {
    nonce: new Uint8Array(randomBytes(16)),
    at: currentTime(),
    action: {
      type: "finalize",
      board: boardHashOf(signedBoardOf({ ...standings, teams })),
      parts: parts.map(requestIdOf),
    },
    head,
    decision: { counter: (last?.counter ?? 0) + 1, previous: last?.id ?? null, replaces: [] },
  });
  return [...parts, signMessage(organizer, basis.contest, "order", order)];
}
