/**
 * Nodes of different releases share one contest, so a limit, a code or a key derivation is part of the protocol. If a
 * test here fails, check that older nodes can live with the change. `UPDATE_GOLDEN=1` then rewrites the list of limits.
 */
import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import {
  codec,
  decodeBody,
  encodeBody,
  hashOf,
  hashOfText,
  MESSAGES,
  priorityOf,
  requestIdOf,
  toHex,
} from "../../../protocol/model/index.ts";
import { languageProfileHash, profileHash } from "../../../protocol/model/judge-profile.ts";
import { vaultKeysOf } from "../../../protocol/model/login.ts";
import { verdictLeaf } from "../../../protocol/model/messages/checkpoint.ts";
import { countersign } from "../../../protocol/model/messages/countersignature.ts";
import { commitmentOf, submissionIdOf } from "../../../protocol/model/messages/evaluation.ts";
import { start } from "../../../protocol/model/messages/jury.ts";
import { proveTeamNode } from "../../../protocol/model/messages/mandates.ts";
import { formatRecoveryKey, recoveryKeyFor } from "../../../protocol/model/recovery-key.ts";
import { sealCall } from "../../../protocol/model/sealed-call.ts";
import { sealRuling } from "../../../protocol/model/sealed-ruling.ts";
import { keyedDigest, resultKeyOf, sealStatement } from "../../../protocol/model/sealed-verdict.ts";
import {
  channelKeyOf,
  judgeProofOf,
  judgeTokenOf,
  revisedKeyOf,
  reportKeyOf,
  sealDetail,
  sealProgram,
  sourceKeyOf,
  statementKeyOf,
  testsKeyOf,
} from "../../../protocol/model/secrecy.ts";
import { signingDigest } from "../../../protocol/model/signing.ts";

const NODE = "16Uiu2HAkygzitbHhrbk655tGAwJFW74hCQjj1gipdXfki6UF3tFt";
const HASH = hashOfText("hash");
const KEY = new Uint8Array(32).fill(7);
const FOLDER = new URL("../../../protocol/model/messages/", import.meta.url);

/** Undefined for a function or an ordinary shape. */
function textOf(value) {
  if (Array.isArray(value)) return typeof value[0] === "string" ? value.join(" ") : undefined;
  if (value instanceof RegExp || typeof value === "number" || typeof value === "string") return String(value);
  return value.types?.join(" ");
}

test("wire format: the limits, codes and priorities are those that other nodes expect (golden)", async () => {
  const lines = [];
  for (const name of readdirSync(FOLDER).toSorted((a, b) => (a < b ? -1 : 1))) {
    for (const [key, value] of Object.entries(await import(new URL(name, FOLDER).href)))
      if (textOf(value) !== undefined) lines.push(`${name} ${key}: ${textOf(value)}`);
  }
  for (const [kind, { bytesMax }] of Object.entries(MESSAGES))
    lines.push(`${kind}: ${priorityOf(kind)}, at most ${bytesMax} bytes`);
  const file = new URL("golden/limits.txt", import.meta.url);
  if (process.env["UPDATE_GOLDEN"] === "1") writeFileSync(file, `${lines.join("\n")}\n`);
  assert.deepEqual(lines, readFileSync(file, "utf8").trimEnd().split(/\r?\n/));
  assert.equal(priorityOf("constructor"), "normal");
});

test("wire format: the table says who sends each message, to whom and why", () => {
  for (const [kind, { sender, receiver, meaning }] of Object.entries(MESSAGES))
    assert.ok(sender !== "" && receiver !== "" && meaning !== "", kind);
});

const head = { index: -1, term: 0, hash: HASH };
const task = { submission: HASH, attempt: 1, session: 0, cluster: 0 };
const person = {
  at: 0,
  displayName: "Ada",
  capabilities: { languages: [], judgeProfile: HASH, slots: 0 },
  region: "",
  unofficial: true,
};
const order = (action) => ["order", { nonce: KEY.slice(16), at: 0, action }];
const team = { id: NODE, revision: 1, displayName: "Owls" };
const report = { askedAt: 0, head, followsSince: null };

test("wire format: every flag, and the lowest value of every signed number, can be sent and read", () => {
  for (const [kind, body] of [
    ["absence", { term: 0, index: -1, nodes: [NODE] }],
    ["presence", { since: -1 }],
    ["departure", { index: -1 }],
    ["vote", { cluster: null, session: 0, round: 0, candidate: NODE, head, dropped: true }],
    ["recovery-vote", { attempt: 1, base: head, council: [NODE], overrules: true, byMembers: true }],
    ["abstention", { ...task, reason: "", busy: true }],
    ["shortage", { submission: HASH, there: 0, needed: 1, trusted: true }],
    [
      "judge-status",
      { slots: 1, languages: [], locked: [], tasks: [{ submission: HASH, attempt: 1, long: true }], confirming: true },
    ],
    ["register", { ...person, role: "juror", addresses: [], token: null }],
    ["admission", { ...person, role: "guest", node: NODE }],
    ...["nothing", "submissions", "commands"].map((unlogged) => ["sync-report", { ...report, unlogged }]),
    order({
      type: "teams",
      teams: [{ ...team, country: "SWE", unofficial: true, hidden: true, enrolled: true, erased: true }],
    }),
    order({ type: "extend", byMs: -366 * 24 * 3_600_000 }),
    order({ type: "adjust", node: NODE, pointsMicros: -1e12, penaltyMinutes: -1e6, reason: " x " }),
    order({ type: "correct-clock", machine: NODE, from: 0, until: 0, byMs: -253_402_300_799_000, reason: "" }),
  ])
    assert.deepEqual(structuredClone(decodeBody(kind, encodeBody(kind, body).slice())), body, kind);
});

test("wire format: a text that must say something, and a country's code, are checked", () => {
  const ruling = { type: "open", verdict: null, pointsMicros: null, reason: " " };
  for (const [kind, body] of [
    order({ type: "notice", problem: null, text: " \n" }),
    order({ type: "override", submission: HASH, ruling }),
    order({ type: "adjust", node: NODE, pointsMicros: 0, penaltyMinutes: 0, reason: " " }),
    ...["SE", "swe", "1SWE", "SWE1"].map((country) => order({ type: "teams", teams: [{ ...team, country }] })),
  ])
    assert.throws(() => encodeBody(kind, body), TypeError, JSON.stringify(body.action));
  const nested = codec.lazy(() => codec.list(nested, 2));
  assert.deepEqual(
    [nested.accepts([[], [[]]]), nested.accepts([1]), codec.encode(nested, [[]])],
    [true, false, Uint8Array.of(0x81, 0x80)],
  );
});

const statement = {
  ...task,
  verdict: "AC",
  scoreMicros: 2 ** 33,
  groupScoresMicros: [2 ** 33 - 1, 1],
  costMax: 3,
  memoryBytesMax: 4,
  testsDone: 5,
  digest: HASH,
  witness: null,
};
const message = { kind: "submission", signer: NODE, body: KEY, signature: KEY };
const profile = {
  languages: ["cpp"],
  costPerVirtualMs: 2,
  parts: { meter: "1", clang: "2", python: "3", javascript: "4", typescript: "5" },
};
const callKeys = { secret: toHex(KEY), epoch: "01", nonce: "02" };
/** Its signature is the digest itself. */
const signer = { id: NODE, sign: (digest) => digest };

const DERIVED = {
  "statement key": () => statementKeyOf(KEY, { rootKeyHash: HASH }),
  "revised statement key": () => revisedKeyOf({ windowMs: 1 }, KEY, KEY),
  "tests key": () => testsKeyOf(KEY, HASH),
  "first source key": () => sourceKeyOf(KEY),
  "spare source key": () => sourceKeyOf(KEY, 1),
  "channel key": () => channelKeyOf(KEY, HASH, "a", NODE),
  "result key": () => resultKeyOf(KEY, HASH),
  "judges' token": () => judgeTokenOf(KEY),
  "judge's proof": () => judgeProofOf("token", NODE),
  "keyed digest": () => keyedDigest(KEY, HASH, HASH),
  "encrypted source": () => sealProgram(KEY, KEY, { filename: "a.cpp", source: KEY, companions: [] }).source,
  "encrypted details": () =>
    sealDetail(reportKeyOf(KEY, HASH), { submission: HASH, attempt: 1, tests: [], compileLog: "log" }).sealed,
  "encrypted verdict": () => sealStatement(statement, KEY, "icpc", true).sealed,
  "encrypted points": () => sealStatement(statement, KEY, "ioi").sealed,
  "encrypted values": () => sealStatement({ ...statement, testValues: [null, 0, 9] }, KEY, "ioi", true).sealed,
  "encrypted ruling": () => sealRuling({ type: "open", verdict: "AC", pointsMicros: null, reason: "x" }, KEY),
  "encrypted call": () => sealCall(callKeys, "request", "{}"),
  "recovery key": () => formatRecoveryKey(KEY.slice(16)),
  "recovery signing key": () => recoveryKeyFor(KEY, "sign"),
  "vault locator": () =>
    vaultKeysOf(HASH, " Ada ", "password", (password, salt) => new TextEncoder().encode(password + salt)).locator,
  "manifest's digest": () => signingDigest("manifest", undefined, KEY),
  "long body's digest": () => signingDigest("block", HASH, new Uint8Array(2 ** 17)),
  countersignature: () => countersign(signer, HASH, start, { at: 1 }).login.signature,
  "team's proof": () => proveTeamNode(HASH, NODE, signer).signature,
  "request id": () => requestIdOf(message),
  "submission id": () => submissionIdOf(message),
  commitment: () => commitmentOf(message),
  "verdict's leaf": () => verdictLeaf(statement, [NODE], 3),
  "frozen verdict's leaf": () => verdictLeaf({ ...statement, sealed: KEY }, [NODE], 3),
  "sandbox profiles": () => ["wasm", "docker", "fake"].map((sandbox) => profileHash({ ...profile, sandbox })).join(),
  "language profiles": () =>
    ["c", "cpp", "python3", "javascript", "typescript", "go"]
      .map((language) => languageProfileHash({ ...profile, sandbox: "wasm" }, language, { a: "6" }))
      .join(),
};

test("wire format: keys, ids and ciphertexts are those that release 0.6.0 derived", () => {
  const digests = Object.entries(DERIVED).map(([name, derive]) => {
    const value = derive();
    return [name, (typeof value === "string" ? hashOfText(value) : hashOf(value)).slice(0, 12)];
  });
  assert.deepEqual(Object.fromEntries(digests), {
    "statement key": "2b00433f1c71",
    "revised statement key": "74eef22c12a7",
    "tests key": "d6bf30b691be",
    "first source key": "6dcc2c4c7093",
    "spare source key": "48f3dfe3a086",
    "channel key": "4ad4f54a161b",
    "result key": "631eec5a911f",
    "judges' token": "a24865a87c63",
    "judge's proof": "72522eb97f15",
    "keyed digest": "566f3ea18090",
    "encrypted source": "673680f2264b",
    "encrypted details": "2fb591272d6d",
    "encrypted verdict": "b56f2fdab8b8",
    "encrypted points": "73338eccf533",
    "encrypted values": "ed3d7f19f3b4",
    "encrypted ruling": "fdf732f833f3",
    // It is never stored, and both sides come from one machine. Its cipher has changed since 0.11.0.
    "encrypted call": "ac74d418717d",
    "recovery key": "d679f6cdb917",
    "recovery signing key": "eafb18826ae6",
    "vault locator": "61b610d3b957",
    "manifest's digest": "481c4621dc64",
    "long body's digest": "d2662874dc8f",
    countersignature: "de8dbdc1a018",
    "team's proof": "d6f2fea7377b",
    "request id": "e06b0cad0fff",
    "submission id": "65dbe316b154",
    commitment: "e3395aac0f84",
    "verdict's leaf": "adef39cb24e2",
    "frozen verdict's leaf": "a69065a69421",
    "sandbox profiles": "41ac7b8769dd",
    "language profiles": "de42a7a74258",
  });
});
