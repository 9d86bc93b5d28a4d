import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { Pledges } from "../../../sim/checkers/pledges.ts";
import { SignedRecord } from "../../../sim/checkers/signed-record.ts";
import { type Block, type Hash, hashOf, type Vote } from "../../../protocol/model/index.ts";

const hash = "0".repeat(64) as Hash;
const vote = (round: number, term: number, index: number) => ({ session: 0, round, head: { term, index, hash } });

describe("simulator: pledges", () => {
  it("a block acknowledged before or after a higher vote that lacks it: a contradiction", () => {
    const before = new Pledges();
    assert.equal(before.acknowledge({ term: 0, index: 5 }), false);
    assert.equal(before.seal(vote(1, 0, 4)), true);
    const after = new Pledges();
    assert.equal(after.seal(vote(1, 0, 4)), false);
    assert.equal(after.acknowledge({ term: 0, index: 5 }), true);
  });

  it("votes that hold it, older votes, cluster votes: none", () => {
    const pledges = new Pledges();
    pledges.acknowledge({ term: 2, index: 5 });
    assert.equal(pledges.seal(vote(3, 2, 5)), false);
    assert.equal(pledges.seal(vote(1, 0, 4)), false);
    assert.equal(pledges.seal({ session: 0, round: 9, head: null }), false);
  });
});

const central = (round: number, candidate: string, index = 0) =>
  ({ ...vote(round, 0, index), cluster: null, candidate }) as Vote;

describe("simulator: signed record", () => {
  it("a second candidate in one ballot: a contradiction", () => {
    const record = new SignedRecord(3);
    assert.equal(record.choose(central(1, "ann"), false), undefined);
    assert.equal(record.choose(central(1, "ann"), false), undefined);
    assert.equal(record.choose(central(2, "bob"), false), undefined);
    assert.equal(record.choose(central(1, "bob"), false), "two votes of node 3: central/0/1");
  });

  it("an acknowledgement below a promised term: a contradiction, unless the node elected itself alone", () => {
    const record = new SignedRecord(3);
    record.choose(central(1, "ann"), true);
    assert.equal(record.acknowledge({ term: 0, index: 5 }), undefined);
    record.choose(central(2, "ann"), false);
    assert.equal(record.acknowledge({ term: 0, index: 6 }), "node 3 acknowledges term 0 after promising 2");
  });

  it("a head below an acknowledged block: a contradiction, unless the vote is an old one", () => {
    const record = new SignedRecord(3);
    record.acknowledge({ term: 0, index: 5 });
    assert.equal(record.reportHead(central(0, "ann", 4)), undefined);
    assert.equal(record.reportHead(central(1, "ann", 5)), undefined);
    assert.equal(record.reportHead(central(1, "ann", 4)), "node 3 seals 0/4 after it held 0/5");
  });

  it("a second block at an index, or one that extends another log: a contradiction", () => {
    const record = new SignedRecord(3);
    const sign = (index: number, previous: Hash, byte: number) =>
      record.signBlock({ term: 0, index, previous } as Block, Uint8Array.of(byte));
    assert.equal(sign(1, hash, 1), undefined);
    assert.equal(sign(2, hashOf(Uint8Array.of(1)), 2), undefined);
    assert.equal(sign(3, hash, 3), "two logs of node 3: 0/3");
    assert.equal(sign(3, hash, 4), "two blocks of node 3: 0/3");
  });
});
