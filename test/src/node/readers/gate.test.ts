/** What a node shows of its own pass, and to whom. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { codec, encodeBody, hashOfText, Seats, signMessage } from "../../../../protocol/model/index.ts";
import { plainManifest } from "../../../../sim/contest/plain-manifest.ts";
import { fastVerifier } from "../../../../src/node/identity/index.ts";
import { sendRequest, serveRequests } from "../../../../src/node/network/requests.ts";
import { ReaderGate } from "../../../../src/node/readers/index.ts";
import { EMPTY_PASS, passShape, proveToken } from "../../../../src/node/readers/pass.ts";
import { eventually } from "../../../support/eventually.ts";
import { connectionTo, hostWith } from "../../../support/memory-streams.ts";
import { signerNamed } from "../../../support/signers.ts";

const [SAGE, SELF] = ["sage", "self"].map(signerNamed);
const CONTEST = hashOfText("contest");
const TOKEN = "0123456789abcdef01234567";
const NAME = "Ada Marker";

function memberMachine() {
  const plain = plainManifest(SAGE.id);
  const manifest = { ...plain, registration: { ...plain.registration, policy: "token", tokenHash: hashOfText(TOKEN) } };
  const capabilities = { languages: [], judgeProfile: CONTEST, slots: 0 };
  const body = { node: SELF.id, at: 1, displayName: NAME, role: "participant", capabilities, region: "" };
  const admission = signMessage(SAGE, CONTEST, "admission", encodeBody("admission", body));
  const joining = { seats: new Seats(manifest), admission };
  const config = { sages: [], verifier: fastVerifier, token: TOKEN };
  const participant = { self: SELF.id, contest: CONTEST, manifest, live: null, config, joining, requests: new Map() };
  return { participant, manifest: () => manifest, seats: () => joining.seats, hasAdmitted: () => false };
}

/** Connects the named peer to a member. `shown` collects the bytes of each pass that the peer gets. */
async function meet(name) {
  const shown = [];
  let receive;
  const protocol = { name: "pass", request: passShape, requestBytesMax: 8192, timeoutMs: 1000 };
  await serveRequests({ handle: async (_name, handler) => void (receive = handler) }, protocol, (pass) => {
    shown.push(Buffer.from(codec.encode(passShape, pass)));
    return codec.encode(codec.boolean, true);
  });
  const connection = connectionTo(name, async (stream) => await receive(stream, connectionTo("self")));
  const handlers = new Map();
  const handle = async (protocolName, handler) => void handlers.set(protocolName, handler);
  const host = Object.assign(new EventTarget(), hostWith([connection]), { handle });
  const gate = new ReaderGate(host, memberMachine(), () => undefined);
  await gate.serve();
  host.dispatchEvent(new CustomEvent("connection:open", { detail: connection }));
  await eventually("the pass arrives", () => shown.length > 0);
  const toMember = connectionTo("self", async (stream) => await handlers.get("/dikast/pass/1")(stream, connection));
  const show = async (pass) =>
    await sendRequest((...args) => toMember.newStream(...args), protocol, pass, { shape: codec.boolean, bytesMax: 8 });
  return { gate, shown, show };
}

test("gate: a stranger who connects to a member does not learn its name", async () => {
  const { shown } = await meet("stranger");
  assert.equal(shown.filter((bytes) => bytes.includes(NAME)).length, 0);
});

test("gate: a sage gets the admission at once", async () => {
  const { shown } = await meet("sage");
  assert.ok(shown[0].includes(NAME));
});

test("gate: another node gets the admission once it has proved the token", async () => {
  const { shown, show } = await meet("observer");
  await show({ ...EMPTY_PASS, token: proveToken(TOKEN, signerNamed("observer").id) });
  await eventually("the admission follows", () => shown.at(-1).includes(NAME));
  assert.equal(shown.length, 2);
});

test("gate: a peer counts as a reader only once it has proved the token", async () => {
  const { gate, show } = await meet("observer");
  const { id } = signerNamed("observer");
  const answers = () => [gate.mayRead(id), gate.checkReader(id), gate.mayReceive(id, { kind: "roster" })];
  await show({ ...EMPTY_PASS, token: proveToken("another token", id) });
  assert.deepEqual(answers(), [false, false, false]);
  await show({ ...EMPTY_PASS, token: proveToken(TOKEN, id) });
  assert.deepEqual(answers(), [true, true, true]);
});
