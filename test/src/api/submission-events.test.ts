/** What a guest's event stream says about her own submission. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

const ANN = guestNamed("ann");

async function submitAt(t, listen) {
  const laptop = await memoryNode(t, "name: Quiz\nevaluators: organizers\n");
  await laptop.start({ Ann: ANN });
  const browser = await laptop.browserOf(ANN);
  const events = [];
  t.after(listen(laptop.guests, browser.session, (event) => event.type === "submission" && events.push(event)));
  const id = await browser.submit("first");
  await laptop.until("its detail is announced", () => events.at(-1)?.submission.compileLog != null, 25);
  return { browser, events, id };
}

test("submission events: the voucher comes with the receipt, so the browser has nothing left to ask for", async (t) => {
  const { browser, events, id } = await submitAt(t, (guests, ...rest) => guests.listenWithPatches(...rest));
  const { voucher } = events.find(({ submission }) => submission.receivedAt !== null);
  assert.equal(voucher.submission, id);
  assert.equal(events.filter((event) => event.voucher !== undefined).length, 1);

  const { missing, receipts } = await browser.call("compare-copies", { copies: [{ submission: id, at: voucher.at }] });
  assert.deepEqual([missing, receipts], [[], []]);

  const { sealedDetail } = (await browser.call("submission", { submission: id })).submission;
  const last = events.at(-1).submission;
  assert.deepEqual([last.detailId, last.sealedDetail], [sealedDetail.slice(0, 16), undefined]);
});

test("submission events: a page that takes no patches gets the whole detail, and no voucher", async (t) => {
  const { events } = await submitAt(t, (guests, ...rest) => guests.listen(...rest));
  assert.ok(events.at(-1).submission.sealedDetail.length > 40_000);
  assert.ok(events.every(({ voucher }) => voucher === undefined));
});
