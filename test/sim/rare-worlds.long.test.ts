/** Worlds that campaigns draw less than once in a thousand seeds. A change to the generator needs new seeds here. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { campaignScenario, runScenario } from "../../sim/index.ts";

for (const [seed, what] of [
  [8210222, "in a rush, a quick verdict does not hold up the attested time"],
  [8210359, "a leader that restarts with its clock ahead dates no block by it"],
  [8211775, "a window that opened in an unheard pause lasts until the contest ends"],
  [8211810, "a submission that waits for a check of the clock is its submitter's"],
  [8320127, "a submitter is not told of an attested time that is later than its receipt"],
  [8320484, "a node that was a member only on the losing branch can show its blocks"],
  [8321206, "a registration in the last second is logged after the end"],
  [8321829, "a team that was added while the other side finalized keeps its submission"],
  [8321884, "a member that acknowledged an uncommitted term on the losing branch serves again"],
  [8431765, "a late joiner learns the leaders of two draws of a past session"],
  [8441166, "a team that is edited before the roster is logged gets its seat"],
  [8441291, "an early end that is logged during a pause which the other side had ended is not backdated"],
  [8450364, "a merged freeze voids a readable verdict in the same block"],
  [8451860, "two sides that each started and finalized the contest end on one log"],
  [8461603, "a time that a sage attested before the prevailing start counts as that start"],
  [8470382, "nodes that a hung sage never answered find its standby"],
  [8470530, "nodes that registered with a hung sage find its standby before the start"],
  [8471338, "a merged override takes effect before a finalization in the same block"],
  [8471541, "an early end and an extension in one block begin the scheduled freeze"],
  [8480865, "an edit on the other side of a fork does not undo the reset of a login"],
  [8490615, "a standby learns of the registrations that its lost sage had not passed on"],
  [8490936, "a council member of the losing member list serves again"],
  [8501497, "a member list prevails although no sage is left on its side"],
  [8501758, "a leader that adopts a voter's blocks as a candidate gives up its own"],
  [91337120, "a freeze in the last block under a losing member list is merged"],
] as const)
  test(`rare worlds: ${what}`, () => {
    // The lots depend on the manifest, and so on the protocol under which the seed was found.
    const { failure } = runScenario(campaignScenario(seed, "basic", 5));
    assert.equal(failure, undefined);
  });
