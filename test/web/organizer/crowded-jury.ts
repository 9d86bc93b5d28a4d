/** An organizer's real node and page, with many submissions written straight into its ledger. */
import assert from "node:assert/strict";
import { type LedgerSubmission, rescore } from "../../../protocol/ledger/submission.ts";
import { hashOfText, type Instant } from "../../../protocol/model/index.ts";
import { eventually } from "../../support/eventually.ts";
import { RIGHT, Room, WRONG } from "../guests/room.ts";
import { springCup } from "./spring-cup.ts";

/** Half of them are p1's wrong answers, and the others are p2's accepted solutions. */
export async function crowdedHall(count: number): Promise<Room> {
  const hall = await Room.open(springCup(3));
  await hall.service("sage").ask("open-contest", { inMs: 0 });
  await hall.network.elected();
  for (const [name, source] of Object.entries({ p1: WRONG, p2: RIGHT }))
    await hall.network.verdict(name, await hall.network.submit(name, "sum", "python3", source));
  const { ledger } = hall.network.node("sage").state.live ?? assert.fail("the contest has not started");
  await eventually("the sage has both verdicts", () => ledger.judged === 2);
  const real = [...ledger.submissions.values()];
  for (let index = real.length; index < count; index += 1) {
    const at = (ledger.basis.startsAt + index * 500) as Instant;
    const copy = { ...(real[index % 2] as LedgerSubmission), id: hashOfText(`${index}`), index, at };
    ledger.submissions.set(copy.id, copy);
    rescore(ledger.standings, copy);
  }
  ledger.receipts = count;
  return hall;
}
