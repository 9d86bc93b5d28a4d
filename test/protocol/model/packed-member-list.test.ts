/** The member list as bytes (protocol.md §2). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { base58 } from "@scure/base";
import { encodePlain } from "../../../protocol/model/cbor.ts";
import { decodeBy, readPlain } from "../../../protocol/model/cbor-reading.ts";
import { nodeIdBytes, nodeIdText } from "../../../protocol/model/node-id-text.ts";
import {
  decodeMemberList,
  encodeMemberList,
  hashOf,
  heardMarks,
  markOf,
  nodeIdOfPublicKey,
  parseNodeId,
  PROTOCOL,
  publicKeyOf,
  MEMBER_LIST_BYTES_MAX,
  MEMBERS_MAX,
  type MemberList,
  type ListedMember,
  MemberListSpace,
} from "../../../protocol/model/index.ts";
import { fc } from "../../support/properties.ts";

const PROFILE = hashOf(new Uint8Array([1]));

/** Any 33 bytes that look like a key. The point is not checked until it signs. */
function keyOf(number: number): Uint8Array {
  const key = new Uint8Array(33);
  let state = number + 1;
  for (let at = 1; at < 33; at += 1) {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    key[at] = state >>> 24;
  }
  key[0] = 2 + (number & 1);
  return key;
}

function memberListOf(count: number, nameOf: (index: number) => string): MemberList {
  const members = Array.from(
    { length: count },
    (_, index): ListedMember => ({
      id: nodeIdOfPublicKey(keyOf(index)),
      displayName: nameOf(index),
      role: index % 7 === 0 ? "juror" : "participant",
      capabilities: {
        languages: index % 3 === 0 ? ["cpp"] : ["cpp", "python3"],
        judgeProfile: PROFILE,
        slots: index % 4,
      },
      region: index % 2 === 0 ? "" : "de",
    }),
  ).sort((a, b) => (a.id < b.id ? -1 : 1));
  const absent = members.filter((_, index) => index % 5 === 1).map(({ id }) => id);
  return { epoch: 0, startsAt: 1_800_000_000_000, members, absent, reveals: [] };
}

test("node ids: written and read as base58 has it", () => {
  fc.assert(
    fc.property(fc.uint8Array({ minLength: 33, maxLength: 33 }), (key) => {
      const bytes = Uint8Array.of(0, 0x25, 8, 2, 0x12, 0x21, ...key);
      const text = base58.encode(bytes);
      assert.equal(nodeIdText(bytes), text);
      assert.deepEqual(nodeIdBytes(text), bytes);
    }),
  );
});

test("node ids: any text: read only if it is the base58 of as many bytes", () => {
  const character = fc.constantFrom(...Array.from("123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz0Ol√"));
  fc.assert(
    fc.property(fc.array(character, { minLength: 52, maxLength: 53 }), fc.boolean(), (characters, isLikely) => {
      const text = (isLikely ? ["1", "6", ...characters.slice(2)] : characters).join("");
      let expected: Uint8Array | undefined;
      try {
        expected = base58.decode(text);
      } catch {
        expected = undefined;
      }
      const isOfLength = text.length === 53 && expected?.length === 39 && expected[0] === 0 && expected[1] !== 0;
      assert.deepEqual(nodeIdBytes(text), isOfLength ? expected : undefined);
    }),
  );
});

test("member list: packed and plain: read as it was written", () => {
  for (const count of [0, 1, 9, 300]) {
    const value = memberListOf(count, (index) => `Größe ${index}`);
    for (const protocol of [undefined, PROTOCOL]) {
      assert.deepEqual(decodeMemberList(encodeMemberList(value, protocol)), value);
    }
  }
  const guests = [{ id: nodeIdOfPublicKey(keyOf(5000)), displayName: "guest" }];
  const value = { ...memberListOf(3, String), guests };
  assert.deepEqual(decodeMemberList(encodeMemberList(value, PROTOCOL)), value);
});

test("member list: packed and cut short, or with another kind of member than it names: refused", () => {
  const encoded = encodeMemberList(memberListOf(9, String), PROTOCOL);
  assert.equal(decodeMemberList(encoded.subarray(0, encoded.length - 1)), undefined);
  const key = publicKeyOf(memberListOf(9, String).members[0]?.id as ListedMember["id"]);
  const at = encoded.findIndex((_, index) => key.every((byte, offset) => encoded[index + offset] === byte));
  const wrong = encoded.slice();
  wrong[at] = 9;
  assert.equal(decodeMemberList(wrong), undefined);
});

test("member list: members keep their teams, and a team that is not among the guests is dropped", () => {
  const guests = [5000, 5001].map((number) => ({ id: nodeIdOfPublicKey(keyOf(number)), displayName: "team" }));
  const plain = { ...memberListOf(3, String), guests };
  const withTeams = (...teams) => ({
    ...plain,
    members: plain.members.map((member, index) => (teams[index] ? { ...member, team: teams[index].id } : member)),
  });
  const value = withTeams(guests[1], undefined, guests[0]);
  assert.deepEqual(decodeMemberList(encodeMemberList(value, PROTOCOL)), value);
  assert.deepEqual(encodeMemberList(withTeams(plain.members[1]), PROTOCOL), encodeMemberList(plain, PROTOCOL));
});

test("member list: packed columns that do not agree: refused", () => {
  const guests = [{ id: nodeIdOfPublicKey(keyOf(5000)), displayName: "team" }];
  const fields = decodeBy(readPlain, encodeMemberList({ ...memberListOf(2, String), guests }, PROTOCOL));
  const read = (change) => decodeMemberList(encodePlain({ ...fields, ...change }));
  assert.equal(read({ teamOf: [0, 1] }).members[1].team, guests[0].id);
  for (const change of [
    { keys: fields.keys.subarray(33) },
    { kindOf: new Uint8Array(6) },
    { absent: new Uint8Array(2) },
    { kindOf: Uint8Array.of(0, 0, 0, 2) },
    { kindOf: Uint8Array.of(1, 0, 0, 0) },
    { teamOf: [0, 2] },
  ])
    assert.equal(read(change), undefined, Object.keys(change)[0]);
});

test("member list: more than 256 kinds of member: each keeps its own", () => {
  const plain = memberListOf(300, String);
  const value = { ...plain, members: plain.members.map((member, index) => ({ ...member, region: `r${index}` })) };
  assert.deepEqual(decodeMemberList(encodeMemberList(value, PROTOCOL)), value);
});

test("member list: 100,000 members with ordinary names: it fits one message", () => {
  const value = memberListOf(MEMBERS_MAX, (index) => `Participant ${index}`);
  const encoded = encodeMemberList(value, PROTOCOL);
  assert.ok(encoded.length < MEMBER_LIST_BYTES_MAX, `${encoded.length} bytes`);
  const read = decodeMemberList(encoded);
  assert.equal(read?.members.length, MEMBERS_MAX);
  assert.deepEqual(read.members.at(-1), value.members.at(-1));
  assert.ok(parseNodeId(read.members[7]?.id ?? "") !== undefined);
});

test("member list: names as long as they may be: a sage is full before the member list does not fit", () => {
  const space = new MemberListSpace();
  const longest = "語".repeat(60);
  let count = 0;
  const [sample] = memberListOf(1, () => longest).members;
  assert.ok(sample !== undefined);
  for (; !space.isFull; count += 1) space.add(sample);
  assert.ok(count < MEMBERS_MAX);
  assert.ok(
    encodeMemberList(
      memberListOf(count, () => longest),
      PROTOCOL,
    ).length < MEMBER_LIST_BYTES_MAX,
  );
});

test("member list: the marks of nodes that were seen distinguish them", () => {
  const ids = memberListOf(50, String).members.map(({ id }) => id);
  const heard = heardMarks.decode(heardMarks.encode(ids.slice(0, 20)));
  assert.deepEqual(
    ids.filter((id) => heard.has(markOf(id))),
    ids.slice(0, 20),
  );
});
