import assert from "node:assert/strict";
import { test } from "node:test";
import { FINAL_WEIGHT } from "../../../sessions/joining/own-list.ts";
import { mustGiveWay } from "../../../sessions/joining/rival-list.ts";

const byMember = (claimed, confirmed = 0) => ({ claimed, confirmed, isFromCurrentSage: false });
const bySage = (claimed) => ({ claimed, confirmed: claimed, isFromCurrentSage: true });

for (const [situation, weight, rivalHash, report, givesWay] of [
  ["nothing to lose", 0, "c", byMember(1), true],
  ["both are empty, and the rival's hash is lower", 0, "a", byMember(0), true],
  ["both are empty, and it is higher", 0, "c", byMember(0), false],
  ["one member claims more", 1, "a", byMember(9), false],
  ["a majority confirms more", 1, "c", byMember(9, 2), true],
  ["a sage reports less", 2, "a", bySage(1), false],
  ["final results against a majority", FINAL_WEIGHT, "a", byMember(FINAL_WEIGHT + 1, FINAL_WEIGHT + 1), false],
  ["final results against a sage's fuller ones", FINAL_WEIGHT, "c", bySage(FINAL_WEIGHT + 1), true],
  ["final results against a sage's running contest", FINAL_WEIGHT, "a", bySage(9), false],
] as const) {
  test(`two member lists: ${situation}: this side ${givesWay ? "gives way" : "stays"}`, () => {
    assert.equal(mustGiveWay({ weight, hash: "b" }, rivalHash, report), givesWay);
  });
}
