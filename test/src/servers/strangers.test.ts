/**
 * Asks every route, operation and event stream of the guests' address, over every transport and as every kind of
 * visitor, and looks for markers in the raw replies. Each contest here is open to the internet, so that only its own
 * admission protects it. `reach.test.ts` has the contests that are not.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { contestPath, nodesPath } from "../../../protocol/model/contest-path.ts";
import { entryCodeOf } from "../../../protocol/model/entry-code.ts";
import { GUEST_EVENTS, OPERATION_ACCESS, ROUTE_ACCESS } from "../../../src/api/operations/access.ts";
import { GUEST_OPERATIONS } from "../../../src/api/operations/guests.ts";
import { OPERATIONS } from "../../../src/api/operations/table.ts";
import { newKey } from "../../../src/guest-client/key.ts";
import { registrationOf } from "../../../src/guest-client/messages.ts";
import { sized } from "../../support/forms.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";
import {
  NO_RATE_LIMITS,
  overChannel,
  overHttp,
  sessionAt,
  TUNNEL,
  unboundServer,
  WAYS,
} from "../../support/visitors.ts";

const MARKERS = {
  name: "Zoe Marker",
  school: "Marker School",
  seat: "seat-marker",
  statement: "statement-marker",
  attachment: "attachment-marker",
  announcement: "announcement-marker",
  source: "source-marker",
  password: "password-marker",
};
const FILES = {
  "sum/problem_statement/problem.en.md": `${MARKERS.statement}\n`,
  "sum/attachments/notes.txt": MARKERS.attachment,
};
const KINDS = {
  contest: "",
  lesson: "points_per_test: true\nhide_scoreboard: true\n",
  exam: "exam: true\n",
};
const DURATION_MS = 180_000;
const CONTRACTS = { ...OPERATIONS, ...GUEST_OPERATIONS };

const rows = (names, request) => Object.fromEntries(names.split(/\s+/).map((name) => [name, request]));
const reach = () => ({ isPublic: true, addresses: [TUNNEL] });

/** A request for each operation that asks for as much as it can. A new operation of guests needs a row. */
function operationRequests({ submission, team, sealed }) {
  const withoutFields = `board-filters carriers clarifications classroom disputes hosts invitation life network node
    own-drafts peers practice problems result-check result-notes rules sealed-grades season solutions-state
    status usage venue practice-list`;
  const ofSubmission = "disputable failed-test proof sealed-source submission verdict-proof";
  return {
    ...rows(withoutFields, {}),
    ...rows(ofSubmission, { submission }),
    ...rows("problem-page run-kit solutions statement", { problem: "A" }),
    ...rows("login present register sealed-try", { sealed }),
    ...rows("practice-attempts practice-page", { problem: "A" }),
    "practice-submit": { problem: "A", language: "python3", filename: "a.py", source: "" },
    account: { box: sealed },
    board: { full: true },
    solution: { problem: "A", id: submission },
    upsolved: { teams: [team?.slice(-16)] },
    "board-part": { from: 0, count: 10 },
    "ghost-board": { from: 0, count: 10 },
    "compare-copies": { copies: [{ submission, at: null }] },
    deliver: { sealed, receipt: null },
    enter: { entry: "" },
    file: { problem: "A", path: "attachments/notes.txt" },
    "give-back": { receipt: "", submission: null, start: null },
    "leave-secret": { secret: "0".repeat(64) },
    log: { from: 0 },
    "open-channel": { offer: "" },
    "pass-grants": { submission, grants: [] },
    "save-drafts": { drafts: [] },
    standings: {},
    submissions: { of: team },
    "take-secret": { ticket: "guessed", taker: "visitor" },
    "test-detail": { submission, test: 1 },
  };
}

/** The same for what the server answers itself. `folder` is the problem's, as the visitor knows it. */
function routeRequests({ contest, code = "WRONG", sealedCode, folder = "sum" }) {
  const [place, query] = [contestPath(contest), `?contest=${contest}`];
  return {
    page: [`${place}/problems/A`],
    "/assets/": [`${place}/assets/main.js`],
    "/install/": [`${place}/install/files.json`],
    "/manual/": [`${place}/manual/search.html?q=marker`],
    "service worker": ["/service-worker.js"],
    "/guest/contests": ["/guest/contests", { body: { known: [contest], code: sealedCode } }],
    "/guest/handshake": [`/guest/handshake${query}`, { body: { sealed: "" } }],
    "/guest/entry-code": [`/guest/entry-code${query}`, { body: { code } }],
    "/guest/host-card": [`/guest/host-card${query}`, { body: {} }],
    "/guest/echo": [`/guest/echo${query}`, { body: { id: "", at: 0 } }],
    "/toolchains/": [`${place}/toolchains/cpp.json`],
    "nodes' WebSocket": [nodesPath(contest), { headers: { connection: "upgrade", upgrade: "websocket" } }],
    "/guest/problem-file": [
      `/guest/problem-file${query}`,
      { body: { address: `/files/${folder}/attachments/notes.txt` } },
    ],
    "/sealed/": [`${place}/sealed/sum.text`],
    "/unsubscribe/": [`${place}/unsubscribe/guessed`],
    "/guest/events": [`/guest/events${query}&paged&patches`, { lastEvent: "status" }],
    "/guest/poll": [`/guest/poll${query}`, { body: { stream: "a", after: 0, holdMs: 0 } }],
  };
}

/** Signed messages and files travel in base64. */
function markersIn(text) {
  const decoded = (text.match(/[\w+/-]{16,}/g) ?? []).map((word) => Buffer.from(word, "base64").toString("latin1"));
  const all = [text, ...decoded].join(" ");
  return Object.keys(MARKERS).filter((kind) => all.includes(MARKERS[kind]));
}

function contextOf({ node }, signer) {
  const key = { signer, secret: signer.secret, login: signer.login, box: signer.box };
  return { key, contest: node.contest, manifest: node.manifest(), at: node.stateNow().now };
}

const enterAt = async (host, signer, send) => await sessionAt(host, contextOf(host, signer).key, send);

/** These come before a session, or are answered for all contests. */
const UNSEALED = new Set(["/guest/contests", "/guest/handshake", "/guest/host-card", "/guest/echo"]);

/** Returns the reply to every route and operation, by its name in the access table. */
async function askEverything(host, send, { signer, enteredAt = host, ...knowledge }, targets) {
  const { contest } = host.node;
  const session = await enterAt(enteredAt, signer, enteredAt === host ? send : enteredAt.send);
  const sealedCode = Buffer.from(newKey().box.seal([host.node.id], Buffer.from(knowledge.code ?? ""))).toString(
    "base64",
  );
  const sealed = host.seal(registrationOf(contextOf(host, signer), "Visitor", "a guessed token"));
  const operations = Object.entries(operationRequests({ ...targets, sealed })).map(([name, body]) => [
    name,
    [`/guest/${name}?contest=${contest}`, { body }],
  ]);
  const requests = [...Object.entries(routeRequests({ contest, sealedCode, ...knowledge })), ...operations];
  const ask = async ([name, [path, options]]) => [
    name,
    await send(path, UNSEALED.has(name) ? options : { ...options, session }),
  ];
  return new Map(await Promise.all(requests.map(ask)));
}

/** Until the test ends, the node knows only what a contestant's does: the manifest and the log. */
function asContestantsNode(t, { node: { organizing } }) {
  t.mock.getter(organizing, "isOrganizer", () => false);
  t.mock.method(organizing.roster, "recordOf", () => null);
}

const needsOf = (name) => ROUTE_ACCESS[name] ?? OPERATION_ACCESS.get(name).needs;

test("strangers: every route and operation of guests has a row in the access table, and a request here", () => {
  const isForGuests = (name) => CONTRACTS[name].allow.some((role) => role === "guest" || role === "visitor");
  const operations = Object.keys(CONTRACTS).filter(isForGuests).sort();
  assert.deepEqual([...OPERATION_ACCESS.keys()].sort(), operations);
  assert.deepEqual(Object.keys(operationRequests({})).sort(), operations);
  assert.deepEqual(Object.keys(routeRequests({ contest: "" })).sort(), Object.keys(ROUTE_ACCESS).sort());
  for (const [name, { needs, purpose }] of OPERATION_ACCESS) {
    assert.equal(needs === "address", CONTRACTS[name].allow.includes("visitor"), name);
    if (CONTRACTS[name].when === "window-open") assert.deepEqual([needs, purpose], ["membership", "work"], name);
  }
});

for (const [kind, settings] of Object.entries(KINDS))
  test(`strangers: a ${kind}: only its members read it`, async (outer) => {
    const yaml = `name: Round\nduration: 3m\nregistration: token\nevaluators: organizers\n${settings}`;
    const [host, club] = [await memoryNode(outer, yaml, FILES), await memoryNode(outer, "name: Club\n")];
    const { node, call, settle } = host;
    const { name, school: organization, seat, password } = MARKERS;
    const { team } = await call("roster-add", { name, organization, seat, username: "zoe", password });
    const member = await host.enroll("Max");
    await (await host.browserOf(member)).register("Max");
    const neighbour = guestNamed("member of the club");
    const inClub = await club.browserOf(neighbour);
    await inClub.register("Neighbour");

    const server = unboundServer(outer, { limits: NO_RATE_LIMITS });
    const link = {
      card: () => ({}),
      noteVisitor() {},
      accept: async ({ socket }) => socket.end("HTTP/1.1 200 OK\r\n\r\n"),
    };
    server.add(host.guests, node.organized.token, () => TUNNEL, link, reach);
    server.add(club.guests, null, () => TUNNEL, undefined, reach);
    const channels = unboundServer(outer, { limits: NO_RATE_LIMITS, desk: host.guests, trustedProxies: "none" });
    const transports = [
      ...Object.entries(WAYS).map(([way, seen]) => [way, overHttp(server, seen)]),
      ["a standby's channel", overChannel(channels, true)],
      ["a contestant's node", overHttp(server, WAYS.room), asContestantsNode],
      ["a contestant's channel", overChannel(channels, false), asContestantsNode],
    ];
    const outsiders = {
      "a stranger": { signer: guestNamed("stranger") },
      "a member of another contest": { signer: neighbour },
      "her session in that contest": { signer: neighbour, enteredAt: { ...club, send: overHttp(server, WAYS.room) } },
      "an invited visitor": { signer: guestNamed("invited"), code: entryCodeOf(node.organized.token) },
    };
    const targets = { team: team.id, submission: "0".repeat(64) };

    /** In the small form, the others take turns beside the stranger. Each still meets every transport and phase. */
    let turn = Object.keys(KINDS).indexOf(kind);
    function nextOutsiders() {
      const [stranger, ...others] = Object.entries(outsiders);
      turn += 1;
      return [stranger, ...sized([others[turn % others.length]], others)];
    }

    /** `readable` is what a member must find, which shows that the same requests would find a leak. */
    async function sweep(phase, readable) {
      const { page } = await (await host.browserOf(member)).call("problem-page", { problem: "A" }).catch(() => ({}));
      for (const [transport, send, prepare] of transports)
        await outer.test(`${phase}, ${String(transport)}`, async (t) => {
          prepare?.(t, host);
          for (const [who, visitor] of nextOutsiders())
            for (const [route, reply] of await settle(askEverything(host, send, visitor, targets))) {
              assert.deepEqual(markersIn(reply.text), [], `${who}: ${route}`);
              const isRefusal = /"DIKAST_(LOGIN_REFUSED|GUEST_UNKNOWN|NOT_CARRIED)"/.test(reply.text);
              if (needsOf(route) === "membership") assert.ok(isRefusal, `${who}: ${route}: ${reply.text}`);
            }

          const replies = await settle(askEverything(host, send, { signer: member, folder: page?.folder }, targets));
          const text = Array.from(replies.values(), (reply) => reply.text).join(" ");
          assert.ok(!markersIn(text).includes("password"));
          // Only the organizer's machines serve an exam.
          if (prepare !== undefined && kind === "exam") return assert.deepEqual(markersIn(text), []);
          assert.equal(replies.get("status").status, 200);
          const events = Array.from(replies.get("/guest/events").text.matchAll(/^data: (.*)$/gm), ([, line]) => line);
          assert.ok(events.length > 0 && events.every((line) => GUEST_EVENTS.has(JSON.parse(line).type)));
          if (transport !== "a contestant's channel")
            for (const marker of readable) assert.ok(markersIn(text).includes(marker), marker);
        });
    }

    await sweep("before the start", []);

    await host.start();
    targets.submission = await (await host.browserOf(member)).submit(`// @FAKE@ sum\n// ${MARKERS.source}\n`);
    await host.judged(targets.submission);
    await call("order", { wish: { type: "notice", problem: null, text: MARKERS.announcement } });
    const readable = ["name", "school", "seat", "statement", "attachment", "announcement"];
    await sweep("during it", readable);
    assert.equal(node.status().phase, "running");

    await outer.test("what is not for guests is unknown even to a member", async () => {
      const send = overHttp(server, WAYS.room);
      const session = await settle(enterAt(host, member, send));
      const others = [...Object.keys(CONTRACTS).filter((each) => !OPERATION_ACCESS.has(each)), "constructor"];
      const ask = async (each) => await send(`/guest/${each}?contest=${node.contest}`, { body: {}, session });
      for (const { text } of await settle(Promise.all(others.map(ask)))) assert.match(text, /there is no operation/);
    });

    await host.passTo(DURATION_MS + 30_000);
    await call("order", { wish: { type: "finalize" }, force: true });
    await sweep("after the final results", readable);

    if (kind === "exam") return;
    await outer.test("an invited visitor reads it as soon as she has joined", async () => {
      const invited = await host.browserOf(outsiders["an invited visitor"].signer);
      await invited.register("Invited");
      assert.deepEqual(markersIn(JSON.stringify(await invited.call("problem-page", { problem: "A" }))), ["statement"]);
    });
  });
