/** A stolen machine knows the judges' invite, and a trusted judge's signature is enough for a verdict. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { signKeyReplacement } from "../../../sage/index.ts";
import { holdRecoverySecret, judgeTokenFor } from "../../../sessions/secrecy/approval.ts";
import { recoveryKeyOf } from "../../../sim/contest/standbys.ts";
import { isTrustedJudge } from "../../../protocol/ledger/secrecy/judges.ts";
import { validateSecrecyCommand } from "../../../protocol/ledger/secrecy/orders.ts";
import { recoveryKeyFor } from "../../../protocol/model/recovery-key.ts";
import { judgeProofOf, publicIdOf } from "../../../protocol/model/secrecy.ts";
import { ROOMS } from "./rooms.ts";
import { begin } from "./script.ts";

test("lock-out: the recovery key is replaced: its judges lose their trust, and only a new invite works", () => {
  const s = begin(ROOMS);
  const isApprovedWith = (token) => {
    const request = s.sign(1, "judge-request", { name: "standby", proof: judgeProofOf(token, s.id(1)) });
    s.world.hosts[0].receive(s.id(1), "direct", request);
    s.until(s.world.now / 1e6 + 2);
    return isTrustedJudge(s.ledger(), s.id(1));
  };
  const stolen = judgeTokenFor(s.state(1));
  s.until(40);
  isApprovedWith(stolen);
  assert.equal(s.ledger().secrecy.judges.get(s.id(1)).trusted, true);
  const secret = new Uint8Array(16).fill(7);
  const { contest, keys, scenario } = s.contest;
  const { now, live, joining } = s.state();
  const [key, seat, { head }] = [recoveryKeyOf(scenario, keys.signer), s.id(0), live.chain.committed];
  const replacement = signKeyReplacement(
    { key, contest, seats: joining.seats, seat, to: seat, addresses: [], now, head },
    publicIdOf(recoveryKeyFor(secret, "sign")),
  );
  s.world.hosts[0].receive(seat, "direct", s.sign(0, "authorities", { messages: [replacement] }));
  s.until(80);
  assert.equal(isTrustedJudge(s.ledger(), s.id(1)), false);
  assert.equal(isApprovedWith(stolen), false);
  assert.equal(s.ledger().secrecy.sourceKeys.get("p0"), 1, "its key does not open later sources");
  const outdated = { type: "judge", node: s.id(1), trusted: true, name: "standby", invite: 0 };
  assert.equal(validateSecrecyCommand(s.ledger(), outdated, now, null), "unknown-judge");

  holdRecoverySecret(s.state(), new Uint8Array(16));
  assert.equal(judgeTokenFor(s.state()), undefined, "a former key gives no invite");
  holdRecoverySecret(s.state(), secret);
  assert.deepEqual([isApprovedWith(stolen), isApprovedWith(judgeTokenFor(s.state()))], [false, true]);
});

for (const [remover, approver] of [
  [0, 1],
  [1, 0],
]) {
  test(`judges: sage ${remover} removes one while the other is cut off and accepts its invite: it stays removed`, () => {
    const s = begin({ ...ROOMS, durationMs: 600_000 });
    const node = s.contest.keys.signer(50).id;
    s.cutUntil(90, [1, 3]);
    s.until(80);
    s.order({ type: "judge", node, trusted: false, name: "judge" }, remover);
    const request = { name: "judge", proof: judgeProofOf(judgeTokenFor(s.state()), node) };
    s.world.hosts[approver].receive(node, "direct", s.sign(50, "judge-request", request));
    s.until(85);
    assert.equal(isTrustedJudge(s.ledger(approver), node), true);
    s.until(130);
    s.assertRepaired();
    assert.equal(isTrustedJudge(s.ledger(), node), false);
  });
}
