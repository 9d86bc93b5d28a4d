/** Contests as DNS-SD records, without a socket: what a sage answers, and what a first page believes of strangers. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { decode, encode, type Packet } from "dns-packet";
import { fc } from "../../../support/properties.ts";
import { type ContestId, hashOf, nobleSigner } from "../../../../protocol/model/index.ts";
import { formatInvite, parseInvite } from "../../../../src/node/config/index.ts";
import { listeningPlaces } from "../../../../src/node/nearby/endpoints.ts";
import { answerTo, contestsIn, questionFor, type AdvertisedContest } from "../../../../src/node/nearby/records.ts";
import { secretKeyFor } from "../../../support/keys.ts";

const SAGE = nobleSigner(secretKeyFor("sage")).id;
const CONTEST = hashOf(Buffer.from("spring")) as unknown as ContestId;
const TOLD: AdvertisedContest = {
  contest: CONTEST,
  name: "Spring Contest",
  sage: SAGE,
  address: "10.1.2.3",
  port: 9000,
  isOpen: true,
};
const SERVICE = "_dikast._tcp.local";

function answered(told: AdvertisedContest): Uint8Array {
  const reply = answerTo(questionFor(7), 40_000, told);
  assert.ok(reply !== undefined);
  assert.equal(reply.toAll, false);
  return reply.message;
}

const nameOf = (name: string): string | undefined => contestsIn(answered({ ...TOLD, name }), 7)[0]?.name;

const ask = (packet: Packet): ReturnType<typeof answerTo> => answerTo(encode({ type: "query", ...packet }), 5353, TOLD);

const found = (answers: Packet["answers"], id = 7): number =>
  contestsIn(encode({ type: "response", id, answers }), 7).length;

const others = (count: number) =>
  Array.from({ length: count }, () => ({ type: "A", name: "x", data: "10.0.0.1" }) as const);

const own = (address: string, internal = false) =>
  ({ address, internal, family: "IPv4", cidr: `${address}/24`, netmask: "", mac: "" }) as const;

test("nearby: an open contest: found with its name and an invite that leads to its sage", () => {
  const [found, ...more] = contestsIn(answered(TOLD), 7);
  assert.deepEqual(more, []);
  assert.deepEqual([found?.contest, found?.name], [CONTEST, "Spring Contest"]);
  assert.deepEqual(parseInvite(found?.invite ?? ""), {
    contest: CONTEST,
    sages: [{ id: SAGE, addresses: ["/ip4/10.1.2.3/tcp/9000"] }],
    token: null,
  });
});

test("nearby: a contest with a token: found without an invite, which is nowhere in the message", () => {
  const message = answered({ ...TOLD, isOpen: false });
  assert.deepEqual(contestsIn(message, 7), [{ contest: CONTEST, name: "Spring Contest", invite: null }]);
  assert.equal(Buffer.from(message).includes("dikast://"), false);
});

test("nearby: names are one line of text, and as long as a record holds", () => {
  assert.equal(nameOf(" <b>Été</b>\n\u202egnirpS\u0007 "), "<b>Été</b> gnirpS");
  assert.equal(nameOf("競".repeat(200)), "競".repeat(80));
});

test("nearby: service browsers get a multicast answer with the connection details, without records that they know", () => {
  const reply = ask({ questions: [{ type: "PTR", name: SERVICE }] });
  assert.equal(reply?.toAll, true);
  const { id, questions, answers = [], additionals = [] } = decode(Buffer.from(reply.message));
  assert.deepEqual([id, questions], [0, []]);
  assert.deepEqual(
    [answers, additionals].map((records) => records.map(({ type }) => type)),
    [["PTR"], ["SRV", "TXT", "A"]],
  );
  assert.partialDeepStrictEqual(additionals[2], { type: "A", data: "10.1.2.3" });
  assert.equal(ask({ questions: [{ type: "PTR", name: SERVICE }], answers }), undefined);
  const ageing = answers.map((answer) => ({ ...answer, ttl: 59 }));
  assert.notEqual(ask({ questions: [{ type: "PTR", name: SERVICE }], answers: ageing }), undefined);
  const kinds = ask({ questions: [{ type: "PTR", name: "_services._dns-sd._udp.local" }] });
  assert.partialDeepStrictEqual(decode(Buffer.from(kinds?.message ?? [])).answers, [{ data: SERVICE }]);
  assert.equal(ask({ questions: [{ type: "PTR", name: "_ipp._tcp.local" }] }), undefined);
  assert.equal(ask({ questions: [{ type: "A", name: "dikast.local" }] }), undefined);
});

const other = hashOf(Buffer.from("autumn")) as unknown as ContestId;
const sages = [{ id: SAGE, addresses: ["/ip4/10.1.2.3/tcp/9000"] }];
const LIES: readonly (readonly [string, readonly string[]])[] = [
  ["no contest id", ["name=x"]],
  ["a wrong id", ["contest=<script>", "name=x"]],
  ["no name", [`contest=${CONTEST}`, "name=\u200b "]],
  ["something else than an invite", [`contest=${CONTEST}`, "name=x", "invite=https://example.org"]],
  [
    "the invite of another contest",
    [`contest=${CONTEST}`, "name=x", `invite=${formatInvite({ contest: other, sages, token: null })}`],
  ],
];
const txt = (data: readonly string[], name = `x.${SERVICE}`): Packet["answers"] => [
  { type: "TXT", name, data: [...data] },
];
for (const [what, data] of LIES) {
  test(`nearby: an answer with ${what}: ignored`, () => {
    assert.deepEqual(contestsIn(encode({ type: "response", id: 7, answers: txt(data) }), 7), []);
  });
}

test("nearby: unsolicited, excessive and oversized answers are ignored", () => {
  const good = [`contest=${CONTEST}`, "name=x"];
  assert.equal(found(txt(good)), 1);
  assert.equal(found(txt(good), 8), 0);
  assert.equal(found(txt(good, "x._ipp._tcp.local")), 0);
  assert.equal(found(Array.from({ length: 10 }, () => txt(good) ?? []).flat()), 4);
  assert.equal(found([...others(63), ...(txt(good) ?? [])]), 1);
  assert.equal(found([...others(64), ...(txt(good) ?? [])]), 0);
  assert.equal(found(txt([...good, ...Array.from({ length: 6 }, () => "x".repeat(250))])), 0);
});

test("nearby: damaged messages: never an error", () => {
  const messages = [questionFor(7), answered(TOLD)];
  const damage = fc.array(fc.tuple(fc.nat(600), fc.integer({ min: 0, max: 255 })), { maxLength: 6 });
  fc.assert(
    fc.property(fc.constantFrom(...messages), damage, fc.nat(600), (message, changes, length) => {
      const bytes = Uint8Array.from(message);
      for (const [at, value] of changes) if (at < bytes.length) bytes[at] = value;
      for (const each of [bytes, bytes.subarray(0, length)]) {
        answerTo(each, 5353, TOLD);
        answerTo(each, 40_000, TOLD);
        contestsIn(each, 7);
      }
    }),
    { numRuns: 3_000 },
  );
});

test("nearby: the sage is announced at a reachable address, never on loopback", () => {
  const interfaces = { lo: [own("127.0.0.1", true)], eth0: [own("10.1.2.3")], wlan0: [own("192.168.1.5")] };
  const at = (...listen: readonly string[]): readonly string[] =>
    listeningPlaces(listen, interfaces).map(({ address, port }) => `${address}:${port}`);
  assert.deepEqual(at("/ip4/127.0.0.1/tcp/9000"), []);
  assert.deepEqual(at("/ip4/0.0.0.0/tcp/0", "/dns4/example.org/tcp/1"), []);
  assert.deepEqual(at("/ip4/0.0.0.0/tcp/9000"), ["10.1.2.3:9000", "192.168.1.5:9000"]);
  assert.deepEqual(at("/ip4/127.0.0.1/tcp/1", "/ip4/192.168.1.5/tcp/2"), ["192.168.1.5:2"]);
  const [place] = listeningPlaces(["/ip4/0.0.0.0/tcp/9000"], interfaces);
  assert.deepEqual(
    ["10.1.2.200", "10.1.3.1", "127.0.0.1"].map((each) => place?.isNear(each)),
    [true, false, false],
  );
});
