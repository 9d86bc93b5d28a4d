/** Which machines may pass guests' requests on. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { Partners } from "../../../src/api/service/partners.ts";

test("partners: only the organizer's machines may open a pipe, and only to one that was given an address", () => {
  const organizing = { isOrganizer: true, organizers: () => ["sage", "standby"] };
  let takerFor;
  const partners = new Partners({ id: "sage", organizing, guestPipes: { serve: (taker) => (takerFor = taker) } });
  partners.serve(() => {});
  const admitted = () => ["standby", "contestant"].filter((peer) => takerFor(peer) !== undefined);
  assert.deepEqual(admitted(), []);

  partners.setAddress("https://contest.example.org");
  assert.deepEqual(admitted(), ["standby"]);
  organizing.isOrganizer = false;
  assert.deepEqual(admitted(), []);
});
