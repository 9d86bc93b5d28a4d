/** Guests (protocol.md §2) submit through their hosts, and are never drawn, elected or counted in a vote. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { boardOf, clarificationsFor, seenBy, standingsView, submissionOf } from "../../sessions/index.ts";
import {
  encodeBody,
  type Hash,
  type NodeId,
  PROTOCOL,
  type SignedMessage,
  type Signer,
  signMessage,
  submissionIdOf,
} from "../../protocol/model/index.ts";
import { AdministeredContest } from "./administration/network.ts";
import { signSubmission } from "../../protocol/model/submission-header.ts";

const PAGE = "http://192.168.1.7:8080";

function submissionBy(network: AdministeredContest, guest: Signer, text: string): SignedMessage {
  const source = new TextEncoder().encode(text);
  const program = { problem: "hello", language: "cpp", filename: "a.cpp", source, companions: [] } as const;
  const body = { ...program, companions: [], nonce: new Uint8Array(16), at: network.now };
  return signSubmission({ signer: guest, contest: network.contest, manifest: { protocol: PROTOCOL } }, body).message;
}

/** Nodes 0 and 1 serve guests. */
function contestWithGuests(): { readonly network: AdministeredContest; readonly guest: Signer } {
  const network = new AdministeredContest(5, { sessionMs: 60_000, clusterSize: 5 }, 0, 2);
  for (const host of [0, 1]) network.ask(host, { type: "serve-guests", pages: [PAGE] });
  return { network, guest: network.guests[0] as Signer };
}

function present(network: AdministeredContest, host: number, message: SignedMessage): unknown {
  return network.ask(host, { type: "present", message }, 0)[0];
}

function isEverywhere(
  network: AdministeredContest,
  holds: (state: (typeof network.machines)[number]["state"]) => boolean,
) {
  return network.machines.every(({ state }) => holds(state));
}

test("a guest's submission: kept, judged, on every board; tests and progress reach every host", () => {
  const { network, guest } = contestWithGuests();
  const message = submissionBy(network, guest, "first");
  const id = submissionIdOf(message);
  assert.deepEqual(present(network, 0, message), { type: "submitted", submission: id });
  assert.ok(
    [...(network.machines[0]?.store.keys() ?? [])].some((key) => key.endsWith(id)),
    "on disk before it is called kept",
  );
  network.wait(3000);
  assert.ok(isEverywhere(network, (state) => submissionOf(state, id)?.verdict === "AC"));
  assert.equal(new Set(network.machines.map(({ state }) => JSON.stringify(boardOf(state)))).size, 1);
  assert.deepEqual(network.board().rows.map(({ displayName, solved }) => [displayName, solved])[0], ["guest 0", 1]);
  for (const host of [0, 1])
    assert.equal(network.submission(host, id).tests?.length, 1, `host ${host} can tell the tests`);
  assert.equal(network.submission(2, id).tests, null, "no other node hears of them");
});

test("a judge that has missed a host's announcement sends the test results after the next one", () => {
  const { network, guest } = contestWithGuests();
  for (const { state } of network.machines) {
    state.guests.hosts.delete(network.machines[0].signer.id);
    state.guests.hosts.delete(network.machines[1].signer.id);
  }
  const message = submissionBy(network, guest, "first");
  present(network, 0, message);
  const tests = () => [0, 1].map((host) => network.submission(host, submissionIdOf(message)).tests?.length);
  network.wait(3000);
  assert.ok(tests().includes(undefined));
  network.wait(15_000);
  assert.deepEqual(tests(), [1, 1]);
});

test("the same message at two hosts is one submission; a host that was killed resumes it", () => {
  const { network, guest } = contestWithGuests();
  const message = submissionBy(network, guest, "twice");
  const id = submissionIdOf(message);
  present(network, 0, message);
  present(network, 1, message);
  network.wait(3000);
  const receipts = [...(network.machines[2]?.state.live?.ledger.submissions.keys() ?? [])];
  assert.deepEqual(receipts, [id]);

  const lost = submissionBy(network, guest, "before the crash");
  present(network, 0, lost);
  network.world.crash(0);
  network.wait(100);
  network.world.start(0);
  network.wait(20_000);
  assert.equal(network.submission(2, submissionIdOf(lost)).verdict, "AC");
});

test("questions and disputes of guests are logged once; nothing else of theirs is taken", () => {
  const { network, guest } = contestWithGuests();
  const question = { nonce: new Uint8Array(16), at: network.now, problem: null, again: null };
  const body = encodeBody("question", { ...question, content: { type: "open", text: "why?" } });
  const message = signMessage(guest, network.contest, "question", body);
  const replies = network.ask(0, { type: "present", message }, 1000);
  assert.deepEqual(
    replies.map(({ type }) => type),
    ["sent", "asked"],
  );
  assert.deepEqual(
    network.ask(1, { type: "present", message }).map(({ type }) => type),
    ["asked"],
    "known already",
  );

  const forged = { ...submissionBy(network, guest, "x"), signer: network.guests[1]?.id as NodeId };
  assert.equal((present(network, 0, forged) as { readonly code?: string }).code, "not-a-guest");
  const vote = { cluster: 0, session: 0, round: 9, candidate: guest.id, head: null };
  const foreign = signMessage(guest, network.contest, "vote", encodeBody("vote", vote));
  assert.equal((present(network, 0, foreign) as { readonly code?: string }).code, "not-a-guest");
});

test("an open question is sealed again for a sage's successor", () => {
  const { network, guest } = contestWithGuests();
  const question = { at: network.now, problem: null, content: { type: "open", text: "why?" } } as const;
  const ask = (again: Hash | null): void => {
    const body = encodeBody("question", { ...question, again, nonce: new Uint8Array(16).fill(again === null ? 1 : 2) });
    const message = signMessage(guest, network.contest, "question", body);
    network.ask(0, { type: "present", message }, 1000);
  };
  const unread = (): readonly Hash[] => {
    const state = network.machines[0]?.state;
    return state === undefined ? [] : clarificationsFor(state, guest.id).unread;
  };
  ask(null);
  assert.deepEqual(unread(), []);
  network.passSeat(1, network.sage, 2, [0, 1, 2, 3, 4, network.sage]);
  network.wait(3000);
  const [id] = unread();
  assert.ok(id);
  ask(id);
  assert.deepEqual(unread(), []);
});

test("the freeze: a guest of an organizer's node sees its own verdicts, and no one else's", () => {
  const { network, guest } = contestWithGuests();
  network.ask(network.sage, { type: "serve-guests", pages: [PAGE] });
  assert.equal(network.order({ type: "freeze" })?.type, "ordered");
  const message = submissionBy(network, guest, "in the freeze");
  present(network, network.sage, message);
  network.wait(3000);
  const state = network.machines[network.sage]?.state ?? assert.fail();
  const seen = (by: Signer | undefined): unknown => {
    const view = seenBy(state, by?.id as NodeId);
    const [standing] = standingsView(view)?.submissions ?? [];
    return [submissionOf(view, submissionIdOf(message))?.verdict, standing?.verdict];
  };
  assert.deepEqual(seen(guest), ["AC", "AC"]);
  assert.deepEqual(seen(network.guests[1]), [null, undefined]);
  assert.equal(boardOf(seenBy(state, network.guests[1]?.id as NodeId), true)?.rows[0]?.solved, 0);
});

test("guests are in no cluster and no council, whatever the lot", () => {
  const { network } = contestWithGuests();
  const guests = new Set<string>(network.guests.map(({ id }) => id));
  network.wait(130_000);
  for (const { state } of network.machines) {
    const drawn = state.live?.sessions.flatMap(({ drawn: { map } }) => map.clusters.flat()) ?? [];
    const councils = state.live?.chain.committed.councils.flat() ?? [];
    assert.ok(drawn.length > 0 && councils.length > 0);
    assert.deepEqual(
      [...drawn, ...councils].filter((id) => guests.has(id)),
      [],
    );
  }
});

test("hosts hear of each other; one that stops is forgotten", () => {
  const { network } = contestWithGuests();
  const known = (host: number): readonly Hash[] =>
    [...(network.machines[host]?.state.guests.hosts.keys() ?? [])] as never;
  assert.deepEqual(known(0), [network.machines[1]?.signer.id]);
  assert.deepEqual(known(1), [network.machines[0]?.signer.id]);
  network.ask(0, { type: "serve-guests", pages: [] });
  assert.deepEqual(known(1), []);
});

test("a full host: it refuses a new submission without verifying it, and still confirms one that it holds", () => {
  const { network, guest } = contestWithGuests();
  const held = submissionBy(network, guest, "first");
  present(network, 0, held);
  network.machines[0].state.outbox.bytes += 2 ** 30;
  const unsigned = { ...submissionBy(network, guest, "second"), signature: held.signature };
  assert.equal(present(network, 0, unsigned).code, "host-busy");
  assert.equal(present(network, 0, held).type, "submitted");
});

test("a guest's tests and compiler output: no rival at the host sees them, nor its owner during a freeze", () => {
  const { network, guest } = contestWithGuests();
  const readers = (message) => {
    present(network, 0, message);
    network.wait(3000);
    const { state } = network.machines[0];
    return [seenBy(state, guest.id), seenBy(state, network.guests[1].id), state].map((viewer) => {
      const { tests, compileLog } = submissionOf(viewer, submissionIdOf(message));
      return tests !== null || compileLog !== null;
    });
  };
  assert.deepEqual(readers(submissionBy(network, guest, "before")), [true, false, true]);
  network.order({ type: "freeze" });
  assert.deepEqual(readers(submissionBy(network, guest, "frozen")), [true, false, false]);
});
