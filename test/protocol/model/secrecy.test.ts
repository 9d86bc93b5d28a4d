import assert from "node:assert/strict";
import { test } from "node:test";
import { nobleSigner, toHex } from "../../../protocol/model/index.ts";
import { blurStatement, isConcealed, openFinding, sealStatement } from "../../../protocol/model/sealed-verdict.ts";
import * as secrecy from "../../../protocol/model/secrecy.ts";
import { fastSharedPoint } from "../../../src/node/identity/index.ts";
import { secretKeyFor } from "../../support/keys.ts";

const [root, ada, grace, key, otherKey] = ["root", "ada", "grace", "key", "other key"].map((name) =>
  secretKeyFor(name),
);
const [hash, otherHash] = ["11".repeat(32), "22".repeat(32)];
const bytesOf = (text) => new TextEncoder().encode(text);
const nonce = new Uint8Array(16);
const program = {
  filename: "main.py",
  source: bytesOf("print(3)"),
  companions: [{ filename: "a.py", source: bytesOf("x") }],
};

/** Every copy of `box` with one bit changed. */
const damaged = (box) => Array.from(box, (byte, index) => box.with(index, byte ^ 1));
const opened = (plain, bytesMax) =>
  secrecy.openProgram(key, { ...secrecy.sealProgram(key, nonce, plain), nonce }, bytesMax);

function judgesChannel(submitter, { contest = hash, problem = "a", index = 0 } = {}) {
  const { id } = nobleSigner(submitter);
  const shared = secrecy.sharedSecret(secrecy.sourceKeyOf(root, index), id, fastSharedPoint);
  return secrecy.channelKeyOf(shared, contest, problem, id);
}

test("secrecy: every key of a problem differs from the others", () => {
  const keys = [
    root,
    secrecy.statementKeyOf(root, { rootKeyHash: hash }),
    ...[hash, otherHash].map((content) => secrecy.testsKeyOf(root, content)),
    ...[0, 1, 7].map((index) => secrecy.sourceKeyOf(root, index)),
  ];
  assert.equal(new Set(keys.map((each) => toHex(each))).size, keys.length);
  assert.deepEqual(secrecy.statementKeyOf(root, {}), root, "a problem without secrets has one key");
});

test("secrecy: a source opens for its problem's judges, and as no other submission", () => {
  const named = secrecy.sourceKeysOf(secrecy.namedSourceKeys(root));
  for (const index of [0, 7]) {
    const channel = secrecy.channelKeyOf(secrecy.sharedSecret(ada, named[index].id), hash, "a", nobleSigner(ada).id);
    const sealed = { ...secrecy.sealProgram(channel, nonce, program, index), nonce };
    assert.equal(secrecy.keyIndexOf(sealed), index);
    assert.doesNotMatch(Buffer.from(sealed.source).toString("latin1"), /print|main\.py/);
    assert.deepEqual(secrecy.openProgram(judgesChannel(ada, { index }), sealed, 100), program);
    for (const wrong of [
      judgesChannel(grace, { index }),
      judgesChannel(ada, { index, problem: "b" }),
      judgesChannel(ada, { index, contest: otherHash }),
      judgesChannel(ada, { index: 1 }),
    ])
      assert.equal(secrecy.openProgram(wrong, sealed, 100), undefined);
    assert.equal(secrecy.openProgram(channel, { ...sealed, nonce: nonce.with(0, 1) }, 100), undefined);
    for (const source of damaged(sealed.source))
      assert.equal(secrecy.openProgram(channel, { source, nonce }, 100), undefined);
  }
  for (const filename of ["main.py", "sealed.0", "sealed.01", "sealed.8"])
    assert.equal(secrecy.keyIndexOf({ filename }), undefined);
});

test("secrecy: encryption does not get a source past the size limit or the rule of distinct names", () => {
  assert.deepEqual([opened(program, 9), opened(program, 8)], [program, undefined]);
  assert.equal(opened({ ...program, filename: "a.py" }, 9), undefined);
});

test("secrecy: deterministic encryption repeats for equal texts only, and detects any change", () => {
  const box = secrecy.encryptDeterministic(key, bytesOf("accepted"));
  assert.deepEqual(secrecy.encryptDeterministic(key, bytesOf("accepted")), box);
  const other = secrecy.encryptDeterministic(key, bytesOf("accepteD"));
  assert.notDeepEqual(other.subarray(16, 23), box.subarray(16, 23), "the key stream is not reused");
  assert.deepEqual(secrecy.decryptDeterministic(key, box), bytesOf("accepted"));
  assert.equal(secrecy.decryptDeterministic(otherKey, box), undefined);
  for (const wrong of [...damaged(box), box.subarray(0, 15)])
    assert.equal(secrecy.decryptDeterministic(key, wrong), undefined);
});

const statement = {
  submission: hash,
  verdict: "WA",
  scoreMicros: 42_500_000,
  groupScoresMicros: [0, 1_000_000_000_000],
  costMax: 1234,
  memoryBytesMax: 5001,
  testsDone: 7,
  digest: otherHash,
  witness: otherHash,
};

test("secrecy: frozen verdicts all look alike, and open with their key only", () => {
  const accepted = { ...statement, verdict: "AC", groupScoresMicros: [], costMax: 0, testsDone: 99_999 };
  const [one, other] = [statement, accepted].map((each) => sealStatement(each, key, "ioi"));
  assert.deepEqual({ ...one, sealed: one.sealed.length }, { ...other, sealed: other.sealed.length });
  assert.deepEqual([isConcealed(one), isConcealed(statement)], [true, false]);
  assert.deepEqual({ ...statement, ...openFinding(other.sealed, key) }, accepted);
  assert.deepEqual({ ...accepted, ...openFinding(one.sealed, key) }, statement);
  assert.equal(openFinding(one.sealed, otherKey), undefined);
  assert.equal(openFinding(secrecy.encryptDeterministic(key, new Uint8Array(30).fill(255)), key), undefined);
});

test("secrecy: cost and memory are rounded up to tenths of the limits, and digests are keyed", () => {
  const limits = { cost: 10_000, memoryBytes: 10_000 };
  const blurred = blurStatement(statement, key, limits);
  assert.deepEqual([blurred.costMax, blurred.memoryBytesMax], [2000, 6000]);
  assert.deepEqual(blurStatement({ ...statement, costMax: 2000, memoryBytesMax: 5999 }, key, limits), blurred);
  assert.equal(blurStatement(statement, key, undefined).costMax, 0);
  const digests = [statement, blurred, blurStatement(statement, otherKey, limits)].map(({ digest }) => digest);
  assert.equal(new Set(digests).size, 3);
  assert.notEqual(blurred.witness, statement.witness);
});

test("secrecy: a guest's details have one length, whether or not the program compiled", () => {
  const details = ["", "error: ".repeat(500)].map((compileLog) => ({
    submission: hash,
    attempt: 1,
    tests: [],
    compileLog,
  }));
  const sealed = details.map((each) => secrecy.sealDetail(secrecy.reportKeyOf(key, each.submission), each));
  assert.deepEqual([sealed[1].compileLog, sealed[1].sealed.length], ["", sealed[0].sealed.length]);
  assert.deepEqual(
    sealed.map((each) => secrecy.openDetail(key, hash, each.sealed)),
    details,
  );
  assert.equal(secrecy.openDetail(key, otherHash, sealed[0].sealed), undefined);
});
