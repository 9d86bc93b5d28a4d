/** At a secret level, an auditor reads sources and tests only with the problem's key. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOf } from "../../../protocol/model/index.ts";
import { resultKeyOf } from "../../../protocol/model/sealed-verdict.ts";
import {
  channelKeyOf,
  namedSourceKeys,
  publicIdOf,
  sealProgram,
  sharedSecret,
  testsKeyOf,
} from "../../../protocol/model/secrecy.ts";
import { plainProblem } from "../../../sim/contest/plain-manifest.ts";
import { ContestSecrets } from "../../../src/archive/secrets.ts";
import { ContestLogBuilder } from "../../support/contest-maker.ts";
import { secretKeyFor } from "../../support/keys.ts";

const [ROOT, OTHER_ROOT, ADA] = ["root", "other root", "ada"].map(secretKeyFor);
const ENTRY = plainProblem("sum", { rootKeyHash: hashOf(ROOT), ...namedSourceKeys(ROOT) });
const PROGRAM = { filename: "a.py", source: new TextEncoder().encode("print(3)"), companions: [] };
const TESTS = { content: hashOf(Uint8Array.of(1)), keyHash: hashOf(Uint8Array.of(2)) };

function newLedger() {
  const manifest = { problems: [ENTRY, plainProblem("open")] };
  return new ContestLogBuilder({ participants: 5, submissions: 0, perBlock: 1, manifest }).audit.ledger;
}

function sealedFor({ basis }, keyIndex) {
  const { id } = [ENTRY.sourceKey, ...ENTRY.spareSourceKeys][keyIndex];
  const channel = channelKeyOf(sharedSecret(ADA, id), basis.contest, "sum", publicIdOf(ADA));
  const nonce = new Uint8Array(16);
  return { problem: "sum", nonce, ...sealProgram(channel, nonce, PROGRAM, keyIndex) };
}

test("archive secrets: a given or a published key opens the sources, also those for a spare key, and the tests", () => {
  const ledger = newLedger();
  const given = new ContestSecrets(ledger, new Map([["sum", ROOT]]));
  ledger.secrecy.rootKeys.set("sum", ROOT);
  for (const secrets of [given, new ContestSecrets(ledger)]) {
    for (const keyIndex of [0, 1])
      assert.deepEqual(secrets.open(publicIdOf(ADA), sealedFor(ledger, keyIndex)), PROGRAM);
    assert.deepEqual([secrets.testsKey("sum", TESTS), secrets.wrongKeys], [testsKeyOf(ROOT, TESTS.content), []]);
  }
});

test("archive secrets: another contest's key is named, and opens only what is not secret", () => {
  const ledger = newLedger();
  const secrets = new ContestSecrets(ledger, new Map([["sum", OTHER_ROOT]]));
  assert.deepEqual(secrets.wrongKeys, ["sum"]);
  assert.deepEqual(
    [secrets.open(publicIdOf(ADA), sealedFor(ledger, 0)), secrets.testsKey("sum", TESTS)],
    [undefined, undefined],
  );
  assert.equal(secrets.open(publicIdOf(ADA), { problem: "open", ...PROGRAM }).source, PROGRAM.source);
  ledger.secrecy.publicKeys.set(TESTS.keyHash, Uint8Array.of(2));
  assert.deepEqual(secrets.testsKey("sum", TESTS), Uint8Array.of(2));
});

test("archive secrets: a frozen verdict gets the key of its own submission, if its problem's key is known", () => {
  const ledger = newLedger();
  const [known, open] = ["sum", "open"].map((problem) => ({
    problem,
    submitter: publicIdOf(ADA),
    keyIndex: 1,
    verdict: null,
  }));
  ledger.submissions.set("known", known).set("open", open);
  for (const id of ["known", "open", "lost"]) ledger.secrecy.sealed.add(id);
  new ContestSecrets(
    ledger,
    new Map([
      ["sum", ROOT],
      ["open", ROOT],
    ]),
  ).openFrozenVerdicts();
  const shared = sharedSecret(ADA, ENTRY.spareSourceKeys[0].id);
  const key = resultKeyOf(channelKeyOf(shared, ledger.basis.contest, "sum", publicIdOf(ADA)), "known");
  assert.deepEqual([known.resultKey, [...ledger.secrecy.sealed]], [key, ["open", "lost"]]);
});
