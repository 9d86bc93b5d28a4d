/** The one signature of a submission. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeBody, PROTOCOL } from "../../../protocol/model/index.ts";
import { signSubmission, verifySubmission } from "../../../protocol/model/submission-header.ts";
import { contest, forged, sign, signerNamed, verifier } from "../../support/signers.ts";

const [ANN, BOB] = ["Ann", "Bob"].map(signerNamed);
const PROGRAM = {
  problem: "sum",
  language: "cpp",
  filename: "a.cpp",
  source: Uint8Array.of(1),
  companions: [],
  nonce: new Uint8Array(16),
  at: 5,
};
const signedByAnn = (login) =>
  signSubmission({ signer: ANN, login, contest, manifest: { protocol: PROTOCOL } }, PROGRAM);
const holds = (message) => verifySubmission(verifier, contest, message);

test("a submission has its header's signature, which covers nothing else", () => {
  const { message, body } = signedByAnn();
  assert.deepEqual(message.signature, body.header.signature);
  assert.ok(holds(message));
  const changed = (fields) => ({ ...message, body: encodeBody("submission", { ...body, ...fields }) });
  const changes = { source: Uint8Array.of(2), filename: "b.cpp", problem: "max", language: "c", at: 4 };
  for (const [field, value] of Object.entries(changes)) assert.ok(!holds(changed({ [field]: value })), field);
  assert.ok(!holds({ ...message, signer: BOB.id }));
  assert.ok(!holds(forged(message)));
  assert.ok(!holds(forged(changed({ header: forged(body.header) }))));
});

test("a submission has a signature of its own, as before protocol 8: it holds", () => {
  assert.ok(holds(sign(ANN, "submission", signedByAnn().body)));
});

test("a submission is countersigned: its header's signature is not enough, because it does not cover that", () => {
  const { message, body } = signedByAnn(BOB);
  assert.ok(holds(message));
  const spoiled = encodeBody("submission", { ...body, login: forged(body.login) });
  assert.ok(!holds({ ...message, body: spoiled, signature: body.header.signature }));
});
