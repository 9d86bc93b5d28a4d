import assert from "node:assert/strict";
import { test } from "node:test";
import { codec } from "../../../protocol/model/index.ts";
import { nonceOf } from "../../../protocol/model/messages/contest-request.ts";
import { contestRequest } from "../../../protocol/model/messages/registration.ts";
import { holdBackSage } from "../../../sessions/core/repairing-sage.ts";

test("a sage that has lost its data does not take a request for the keys as a sign that there is no member list", () => {
  const manifest = { signature: new Uint8Array(64) };
  const sage = { config: { manifest }, admitted: new Set(["ann"]) };
  for (const hasMemberList of [true, false]) {
    const repair = { isStartAwaited: false };
    const nonce = nonceOf({ manifest, authorities: [], hasMemberList }, new Uint8Array(16));
    const message = { kind: "contest-request", body: codec.encode(contestRequest, { nonce }) };
    holdBackSage({ repair }, sage, { type: "message-received", via: "direct", from: "ann", message });
    assert.equal(repair.isStartAwaited, !hasMemberList);
  }
});
