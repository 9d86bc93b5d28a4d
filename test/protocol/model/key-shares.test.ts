/** The real curve and field behind grants and shares, which the simulator replaces or uses with few keys. */
import assert from "node:assert/strict";
import { checkPrimeSync } from "node:crypto";
import { test } from "node:test";
import { channelByGrant, channelBySourceKey, oneTimeSecretOf, sealSource } from "../../../protocol/model/grants.ts";
import { nodeIdOfPublicKey } from "../../../protocol/model/index.ts";
import { keyFromShares, shareOf } from "../../../protocol/model/key-shares.ts";
import { keyAgreement, openProgram, publicIdOf } from "../../../protocol/model/secrecy.ts";
import { secretKeyFor } from "../../support/keys.ts";

const filled = (byte) => new Uint8Array(32).fill(byte);

test("shares: any two give the key, also the smallest and the largest, and one does not", () => {
  assert.ok(checkPrimeSync(2n ** 256n + 297n));
  for (const key of [filled(0), filled(255), secretKeyFor("tests")]) {
    const shares = ["ann", "bob", "cat"].map((holder) => [holder, shareOf(key, holder)]);
    for (const left of shares) assert.deepEqual(keyFromShares(shares.filter((share) => share !== left)), key);
    assert.notDeepEqual(keyFromShares(shares.slice(2)), key);
  }
});

test("grants: only the named key's secret is accepted, and it opens what the source key opens", () => {
  const [own, sourceKey, channel] = ["ann", "source", "channel"].map(secretKeyFor);
  const [curve, id] = [keyAgreement(own), publicIdOf(sourceKey)];
  const owner = { contest: "contest", problem: "a", submitter: publicIdOf(own) };
  const plain = { filename: "a.cpp", source: Uint8Array.of(1), companions: [], nonce: new Uint8Array(16) };
  const body = { ...plain, ...sealSource(curve, owner, channel, { id, index: 0 }, plain) };
  const granted = channelByGrant(curve, owner, oneTimeSecretOf(channel, plain.nonce), id, body);
  assert.deepEqual(granted, channelBySourceKey(curve.of, owner, sourceKey, body));
  assert.equal(openProgram(granted, body, 100).filename, "a.cpp");
  for (const wrong of [own, filled(0), filled(255)])
    assert.equal(channelByGrant(curve, owner, wrong, id, body), undefined);
  const offCurve = nodeIdOfPublicKey(Uint8Array.of(2, ...filled(255)));
  assert.equal(channelBySourceKey(curve.of, owner, sourceKey, { oneTimeKey: offCurve }), undefined);
});
