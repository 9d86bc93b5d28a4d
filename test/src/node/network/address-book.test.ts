/** When a node dials a peer again (protocol.md §8). */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { NodeId } from "../../../../protocol/model/index.ts";
import { AddressBook } from "../../../../src/node/network/address-book.ts";

test("a peer whose connection ended is dialled at once for a message, and after a pause for nothing or when that fails", () => {
  const book = new AddressBook("self" as NodeId);
  const id = "leader" as NodeId;
  book.remember(id, ["/ip4/127.0.0.1/tcp/4001"], 0, 0);
  book.connected(id, 0);
  book.broke(id, 10_000, 0.5);
  const peer = book.get(id);
  assert.equal(peer?.nextDialMs, 10_000);
  assert.ok((peer?.restUntilMs ?? 0) >= 10_100);
  book.failed(id, 10_001, 0.5);
  assert.ok((book.get(id)?.nextDialMs ?? 0) >= 10_100);
});

test("a peer that leaves is forgotten only if it has given no address", () => {
  const book = new AddressBook("self");
  book.remember("member", ["/ip4/127.0.0.1/tcp/4001"], 0, 0);
  book.remember("visitor", [], 0, 0);
  for (const { id } of book.all()) book.forgetVisitor(id);
  assert.deepEqual(
    book.all().map(({ id }) => id),
    ["member"],
  );
});

test("departed judges are forgotten, except the last eight, a sage and one with a public address", () => {
  const book = new AddressBook("self");
  const judges = Array.from({ length: 11 }, (_, index) => `judge ${index}`);
  book.remember("sage", ["/ip4/10.0.0.1/tcp/9000"], 0, 0, true);
  book.remember("server", ["/dns4/judge.example.org/tcp/9000"], 0, 0);
  for (const id of judges) book.remember(id, ["/ip4/10.0.0.2/tcp/9000"], 0, 0);
  assert.deepEqual(book.forgetDeparted(["sage", "server", ...judges, "unknown"]), judges.slice(0, 3));
  assert.equal(book.all().length, 10);
});
