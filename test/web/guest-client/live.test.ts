/** Runs the guests' client library against nodes in a world over HTTP. */
import assert from "node:assert/strict";
import { createReadStream } from "node:fs";
import path from "node:path";
import { after, before, describe, test } from "node:test";
import { FakeSandbox } from "../../../sandbox/index.ts";
import { GuestService } from "../../../src/api/service/index.ts";
import { NodeService } from "../../../src/api/service/index.ts";
import { auditArchive, exportArchive } from "../../../src/archive/index.ts";
import type { PageEvent } from "../../../src/api/operations/index.ts";
import { fastVerifier } from "../../../src/node/identity/index.ts";
import { type GuestServer, serveGuests } from "../../../src/servers/guests/index.ts";
import { type Guest, openGuest } from "../../../src/guest-client/index.ts";
import type { Name, ReplyOf, RequestOf } from "../../../web/transport.ts";
import { type TemporaryFolder, writeFolder } from "../../support/folders.ts";
import { eventually } from "../../support/eventually.ts";
import { LiveNetwork } from "../../support/live-network.ts";
import { openWorld } from "../../support/world/index.ts";

const RIGHT = "# @FAKE@ sum\n";
const FILES = {
  "contest/contest.yaml": "name: Guests\nproblems: [sum]\nlate_registration: true\n",
  "contest/sum/problem.yaml": "name: Sum\nlimits:\n  time_limit: 1\n",
  "contest/sum/problem_statement/problem.en.tex": "\\problemname{Sum}\nAdd $a$ and $b$.\n",
  "contest/sum/data/sample/1.in": "1 2\n",
  "contest/sum/data/sample/1.ans": "3\n",
  "contest/sum/data/secret/1.in": "20 22\n",
  "contest/sum/data/secret/1.ans": "42\n",
};

interface Host {
  readonly server: GuestServer;
  readonly desk: GuestService;
  readonly address: string;
}

/** A browser's storage. */
function storage(): Pick<Storage, "getItem" | "setItem" | "removeItem"> & { readonly kept: Map<string, string> } {
  const kept = new Map<string, string>();
  return {
    kept,
    getItem: (name) => kept.get(name) ?? null,
    setItem: (name, text) => void kept.set(name, text),
    removeItem: (name) => void kept.delete(name),
  };
}

async function ask<N extends Name>(guest: Guest, name: N, request: RequestOf<N>): Promise<ReplyOf<N>> {
  return await guest.ask(name, request, () => {});
}

/** Reconnects after every disconnection, as the page does. */
function follow(guest: Guest): { readonly events: PageEvent[]; readonly leave: () => void } {
  const events: PageEvent[] = [];
  let isLeft = false;
  let leave: (() => void) | undefined;
  const listen = (): void => {
    leave = guest.listen(
      (event) => events.push(event),
      () => void setTimeout(() => isLeft || listen(), 50),
    );
  };
  listen();
  return {
    events,
    leave: () => {
      isLeft = true;
      leave?.();
    },
  };
}

describe("guests of nodes in a world", () => {
  let network: LiveNetwork;
  let folder: TemporaryFolder;
  const hosts = new Map<string, Host>();
  const left: (() => void)[] = [];

  const serve = async (name: string): Promise<Host> => {
    const dataDirectory = path.join(folder.directory, name);
    const desk = new GuestService({ node: network.node(name), dataDirectory, version: "1" });
    const client = {
      files: async () => ({ directory: dataDirectory, script: "", imports: [], styles: [], files: [] }),
    };
    const server = await serveGuests({ address: "127.0.0.1", port: 0, client, desk });
    const address = `http://127.0.0.1:${server.port}`;
    desk.open([address]);
    const host = { server, desk, address };
    hosts.set(name, host);
    return host;
  };
  let world;

  before(async () => {
    world = await openWorld();
    folder = await writeFolder(FILES);
    const { directory } = folder;
    const contest = path.join(directory, "contest");
    const sandbox = new FakeSandbox();
    network = await LiveNetwork.start({
      directory,
      contest,
      participants: 3,
      clusterSize: 3,
      sandbox,
      isOpenedByHand: true,
    });
    const isKnown = (): boolean => network.names.every((name) => network.node(name).status().phase === "waiting");
    await eventually("everybody is registered", isKnown);
    for (const name of ["sage", "p1", "p2"]) await serve(name);
  });

  after(async () => {
    for (const leave of left) leave();
    for (const { server } of hosts.values()) await server.close();
    await network?.stopAll();
    await folder?.[Symbol.asyncDispose]();
    await world?.close();
  });

  const guestAt = async (name: string, kept = storage()): Promise<Guest> =>
    await openGuest({ address: hosts.get(name)?.address ?? "", storage: kept });

  test("from the name to the verdict, which the browser checks; the host dies, and nothing is lost", async () => {
    const ada = await guestAt("p1");
    await ada.register("Ada", null);
    assert.equal(ada.name.value, "Ada");
    const bea = await guestAt("sage");
    await assert.rejects(bea.register("ada", null), { code: "DIKAST_REJECTED_NAME_TAKEN" });
    await bea.register("Bea", null);

    await eventually("hosts know each other", () => hosts.get("p1")?.desk.others().length === 2);
    const sage = new NodeService({ node: network.node("sage"), dataDirectory: folder.directory, version: "1" });
    network.node("sage").command({ type: "open-contest", inMs: 200 } as { readonly type: string }, () => {});
    await network.elected();
    const heard = follow(ada);
    left.push(heard.leave);
    await eventually("the problem is open to guests", async () => {
      const { problems } = await ask(ada, "problems", {});
      return problems[0]?.state === "open";
    });
    assert.equal((await ask(ada, "problem-page", { problem: "A" })).page.id, "sum");

    const program = { problem: "A", language: "python3", filename: "a.py", source: btoa(RIGHT) } as const;
    const { submission } = await ask(ada, "submit", program);
    await eventually("the verdict is told", () =>
      heard.events.some((event) => event.type === "submission" && event.submission.verdict !== null),
    );
    const source = await ask(ada, "source", { submission });
    assert.equal(source.files[0]?.text, RIGHT);
    await eventually("the browser has checked it", () => ada.checked.value.has(submission));
    assert.deepEqual(ada.checked.value.get(submission), { signed: 2, of: 3, fault: null });

    const { board } = await ask(bea, "board", {});
    assert.ok(board?.rows.some(({ displayName }) => displayName === "Ada"));
    const asked = await ask(ada, "ask", { problem: null, text: "why?" });
    const { questions } = await ask(ada, "clarifications", {});
    assert.deepEqual(
      questions.map(({ id, text }) => [id, text]),
      [[asked.id, "why?"]],
    );
    await world.until(
      "the organizers read it",
      async () => (await sage.ask("clarifications", {})).questions[0]?.text === "why?",
    );

    await hosts.get("p1")?.server.close();
    hosts.get("p1")?.desk.close();
    const second = await ask(ada, "submit", program);
    assert.notEqual(second.submission, submission);
    assert.equal(ada.status.value.hasSwitchedHost, true);
    await eventually("the other host tells the verdict", async () => {
      const { submissions } = await ask(ada, "submissions", { of: null, countMax: 10 });
      return submissions.length === 2 && submissions.every(({ verdict }) => verdict !== null);
    });
  });

  test("a late joiner from a browser; a copied key is the same guest", async () => {
    const kept = storage();
    const cyd = await guestAt("p2", kept);
    await cyd.register("Cyd", null);
    const phone = await guestAt("sage");
    await phone.importKey(cyd.exportKey());
    assert.equal(phone.id, cyd.id);
    assert.equal(phone.name.value, "Cyd");
    const again = await guestAt("p2", kept);
    await eventually("a reloaded page is the same guest", () => again.name.value === "Cyd");
  });

  test("the archive of a contest with guests is audited like any other, with their sources", async () => {
    const sage = network.node("sage");
    const file = path.join(folder.directory, "class.archive");
    const missing: string[] = [];
    const source = { ...sage.archived, onMissing: (id: string) => void missing.push(id) };
    await eventually("the sage has gathered the sources", () => (sage.state.live?.uncollected.size ?? 1) === 0);
    await exportArchive(source, file, { sources: true, bundles: false });
    const directory = path.join(folder.directory, "audit");
    const result = await auditArchive(createReadStream(file), { verifier: fastVerifier, directory });
    assert.ok(result.ok, JSON.stringify(result));
    const { names, submissions } = result.audited.log;
    assert.deepEqual(new Set(submissions.map(({ submitter }) => names.get(submitter))), new Set(["Ada"]));
    assert.deepEqual(missing, []);
  });
});
