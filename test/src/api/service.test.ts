/** The page's operations and events in a world, including what the freeze must hide. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { after, before, describe, test } from "node:test";
import { FakeSandbox } from "../../../sandbox/index.ts";
import { NodeService } from "../../../src/api/service/index.ts";
import type { ProgressOf, PageEvent, Standings } from "../../../src/api/operations/index.ts";
import { boardOf, newStandings, record, unpacked } from "../../../protocol/contest/index.ts";
import type { Hash } from "../../../protocol/model/index.ts";
import { eventually } from "../../support/eventually.ts";
import { type TemporaryFolder, writeFolder } from "../../support/folders.ts";
import { LiveNetwork } from "../../support/live-network.ts";
import { withChangedCertificates } from "../../support/tampering.ts";
import { openWorld } from "../../support/world/index.ts";

const RIGHT = "# @FAKE@ sum\n";
const WRONG = "# @FAKE@ print 4\n";

const FILES: Readonly<Record<string, string>> = {
  "contest/sum/problem.yaml": "name: Sum\nlimits:\n  time_limit: 1\n",
  "contest/sum/problem_statement/problem.en.tex": "\\problemname{Sum}\nAdd $a$ and $b$.\n",
  "contest/sum/data/sample/1.in": "1 2\n",
  "contest/sum/data/sample/1.ans": "3\n",
  "contest/sum/data/secret/1.in": "20 22\n",
  "contest/sum/data/secret/1.ans": "42\n",
};

/** One page: every event that it has received. */
class Page {
  readonly service: NodeService;
  readonly events: PageEvent[] = [];
  readonly #leave: () => void;

  constructor(network: LiveNetwork, name: string, dataDirectory = "") {
    this.service = new NodeService({ node: network.node(name), dataDirectory, version: "1" });
    this.#leave = this.service.listen((event) => this.events.push(event));
  }

  async submit(source: string): Promise<Hash> {
    const request = { problem: "A", language: "python3", filename: "a.py", source: base64(source) } as const;
    return (await this.service.ask("submit", request)).submission;
  }

  /** As the page keeps them: read once, then changed by events. */
  async standings(): Promise<Standings> {
    const { packed } = await this.service.ask("standings", { packed: true });
    assert.ok(packed != null);
    return { ...packed, submissions: unpacked(packed) };
  }

  verdictOf(id: Hash): string | null {
    const told = this.events.findLast((event) => event.type === "submission" && event.submission.submission === id);
    return told?.type === "submission" ? told.submission.verdict : null;
  }

  close(): void {
    this.#leave();
  }
}

function base64(text: string): string {
  return Buffer.from(text).toString("base64");
}

describe("service", () => {
  let network: LiveNetwork;
  let ann: Page;
  let bob: Page;
  let folder: TemporaryFolder;
  let world;

  before(async () => {
    world = await openWorld();
    folder = await writeFolder(FILES);
    const { directory } = folder;
    const contest = path.join(directory, "contest");
    const options = { directory, contest, participants: 3, clusterSize: 3, sandbox: new FakeSandbox() };
    network = await LiveNetwork.start(options);
    ann = new Page(network, "p1");
    bob = new Page(network, "p2");
    await eventually("the problem is open", () =>
      network
        .node("p1")
        .problems()
        .every(({ state }) => state === "open"),
    );
  });

  after(async () => {
    ann?.close();
    bob?.close();
    await network?.stopAll();
    await folder?.[Symbol.asyncDispose]();
    await world?.close();
  });

  test("a submission: its submitter gets every step, and other pages get only the standings", async () => {
    const id = await ann.submit(RIGHT);
    await eventually("the verdict is told", () => ann.verdictOf(id) === "AC");
    await eventually("its details are told", () =>
      ann.events.some(
        (event) => event.type === "submission" && event.submission.submission === id && event.submission.tests !== null,
      ),
    );
    await eventually("the standings are told", () =>
      bob.events.some((event) => event.type === "standings" && event.submissions.some((each) => each.verdict === "AC")),
    );
    assert.ok(bob.events.every((event) => event.type !== "submission"));
  });

  test("standings: the same board as the node's, folded from the first reading and the changes", async () => {
    const { rules, teams, submissions, hiddenFrom } = await bob.standings();
    const fold = newStandings(rules, teams);
    for (const each of submissions) record(fold, each);
    const from = bob.events.length;
    const id = await bob.submit(WRONG);
    const isTold = (event: PageEvent): boolean =>
      event.type === "standings" && event.submissions.some((each) => each.id === id && each.verdict === "WA");
    await eventually("its verdict is told", () => bob.events.some(isTold));
    for (const event of bob.events.slice(from))
      if (event.type === "standings") for (const each of event.submissions) record(fold, each);
    const { board } = await bob.service.ask("board", {});
    assert.deepEqual(JSON.parse(JSON.stringify(boardOf(fold, hiddenFrom))), JSON.parse(JSON.stringify(board)));
    const { board: top } = await bob.service.ask("board", { top: 1 });
    assert.deepEqual(top, { ...board, rows: board?.rows.slice(0, 1) });
    await assert.rejects(bob.service.ask("board", { top: -1 }), { code: "DIKAST_API_MALFORMED" });
  });

  test("source and proof: own files, valid signatures, who assigned and who signed", async () => {
    const id = await ann.submit(RIGHT);
    const own = await ann.service.ask("source", { submission: id });
    assert.deepEqual(own.files, [{ filename: "a.py", text: RIGHT, bytes: RIGHT.length }]);
    await eventually("judged", () => ann.verdictOf(id) === "AC");
    await eventually("the other node has the verdict, too", async () => {
      const reply = await bob.service.ask("proof", { submission: id }).catch(() => undefined);
      return reply?.proof.certificate != null;
    });
    assert.deepEqual((await ann.service.ask("source", { submission: id })).files, own.files);
    await assert.rejects(bob.service.ask("source", { submission: id }), { code: "DIKAST_NOT_YOURS" });
    const { proof } = await bob.service.ask("proof", { submission: id });
    const { certificate, attempts, receipt } = proof;
    assert.deepEqual(
      [certificate?.checked, certificate?.fault, certificate?.quorum, certificate?.clusterSize],
      [true, null, 2, 3],
    );
    assert.deepEqual(certificate?.signers, proof.submission.voters);
    assert.ok((receipt?.block ?? -1) >= 0 && (certificate?.block ?? 0) > (receipt?.block ?? 0));
    assert.deepEqual(
      attempts.map(({ attempt, leader, members }) => [attempt, leader, members.length]),
      [[1, network.node("p2").status().central?.leader, 3]],
    );
  });

  test("organizers: others' sources, what could be judged again, and files to download", async () => {
    const id = await bob.submit(WRONG);
    await eventually("judged", () => bob.verdictOf(id) === "WA");
    const { directory } = folder;
    const sage = new Page(network, "sage", directory);
    await eventually("the sage has its source", async () => {
      const reply = await sage.service.ask("source", { submission: id }).catch(() => undefined);
      return reply?.files[0]?.text === WRONG;
    });
    const { groups } = await sage.service.ask("rejudgeable", {});
    const { submissions } = await sage.standings();
    for (const { problem, language, verdict, submissions: count } of groups) {
      assert.deepEqual([problem, language], ["sum", "python3"]);
      assert.equal(count, submissions.filter((each) => each.verdict === verdict).length);
    }
    assert.deepEqual(new Set(groups.map(({ verdict }) => verdict)), new Set(["AC", "WA"]));
    await assert.rejects(ann.service.ask("rejudgeable", {}), { code: "DIKAST_NOT_AN_ORGANIZER" });
    const [csv, again] = await Promise.all([
      sage.service.ask("download", { what: "csv" }),
      sage.service.ask("download", { what: "csv" }),
    ]);
    assert.deepEqual(csv, again);
    const written = readFileSync((await sage.service.download(csv.file)) ?? "", "utf8");
    assert.match(written, /^\uFEFFrank,team,id,solved/);
    const archive = await sage.service.ask("download", { what: "archive" });
    assert.deepEqual([archive.missing, archive.bytes > 1000], [[], true]);
    assert.equal(await sage.service.download("../contest.json"), undefined);
    await assert.rejects(sage.service.ask("download", { what: "all" as never }), { code: "DIKAST_API_MALFORMED" });
    sage.close();
  });

  test("a proof whose stored block was changed: it is reported as unverified", async () => {
    const id = await ann.submit(RIGHT);
    await eventually("judged", () => ann.verdictOf(id) === "AC");
    const node = network.node("p1");
    const { store } = node.archived;
    const damaged = {
      ...store,
      read: async (range: Parameters<typeof store.read>[0]) =>
        (await store.read(range)).map(({ key, value }) => ({ key, value: withoutSignatures(value) })),
    };
    const lying = new Proxy(node, {
      get: (target, name) =>
        name === "archived" ? { ...target.archived, store: damaged } : bound(target, Reflect.get(target, name, target)),
    });
    const service = new NodeService({ node: lying, dataDirectory: "", version: "1" });
    const { proof } = await service.ask("proof", { submission: id });
    assert.equal(proof.certificate?.checked, false);
    assert.deepEqual(new Set(proof.attempts.map(({ leader }) => leader)), new Set([null]));
  });

  test("try: samples with output and the right answer, custom input, a program that does not compile", async () => {
    const news: ProgressOf<"try">[] = [];
    const files = [{ filename: "a.py", source: base64(WRONG) }];
    const request = { problem: "A", language: "python3", files, input: null } as const;
    const tried = await ann.service.ask("try", request, { onProgress: (each) => news.push(each) });
    assert.equal(tried.verdict, "WA");
    assert.deepEqual(
      tried.runs.map(({ sample, verdict, output, expected }) => [sample, verdict, output, expected]),
      [["1", "WA", "4\n", "3\n"]],
    );
    assert.deepEqual(
      news.map(({ type }) => type),
      ["try-progress", "try-progress", "try-run", "try-progress"],
    );
    const adding = { ...request, files: [{ filename: "a.py", source: base64(RIGHT) }], input: "5 6\n" };
    const own = await ann.service.ask("try", adding);
    assert.deepEqual([own.verdict, own.runs[0]?.sample, own.runs[0]?.output], ["AC", null, "11\n"]);
    const rejected = await ann.service.ask("try", {
      ...request,
      files: [{ filename: "a.py", source: base64("# @FAKE@ reject") }],
    });
    assert.deepEqual([rejected.verdict, rejected.runs.length, rejected.compileLog], ["CE", 0, "fake: rejected"]);
    const before = (await ann.service.ask("submissions", { of: network.node("p1").id, countMax: 100 })).submissions;
    assert.ok(before.every(({ submission }) => submission !== undefined) && before.length === 3);
  });

  test("problem page: a statement in HTML, samples, limits, languages", async () => {
    const { page } = await ann.service.ask("problem-page", { problem: "A" });
    assert.deepEqual([page.label, page.limits.timeMs, page.samples.length], ["A", 1000, 1]);
    assert.ok(page.statements[0]?.format === "html" && page.statements[0].html.includes("<math"));
    assert.ok(page.languages.includes("python3"));
    await assert.rejects(ann.service.ask("problem-page", { problem: "Z" }), { code: "DIKAST_UNKNOWN_PROBLEM" });
  });

  test("during the freeze: others' verdicts are hidden, and they appear afterwards", async () => {
    await order("freeze");
    await eventually("frozen", () => bob.events.some((event) => event.type === "status" && event.status.frozen));
    const from = bob.events.length;
    const id = await ann.submit(WRONG);
    await eventually("its submitter knows", () => ann.verdictOf(id) === "WA");
    await eventually("the other node knows, too", () => network.node("p2").status().pending === 0);
    const readable = [
      await bob.service.ask("standings", {}),
      await bob.service.ask("submission", { submission: id }),
      await bob.service.ask("submissions", { of: null, countMax: 100 }),
      await bob.service.ask("proof", { submission: id }),
      ...bob.events.slice(from),
    ];
    const told = readable.flatMap((each) => aboutIn(each, id));
    assert.ok(told.length > 3, "the submission itself is no secret");
    for (const each of told)
      assert.ok(!/"WA"|"digest":"|"voters":\["/.test(JSON.stringify(each)), JSON.stringify(each));
    assert.equal((await bob.service.ask("proof", { submission: id })).proof.certificate, null);
    await order("unfreeze");
    await eventually("told to read again", () =>
      bob.events.slice(from).some((event) => event.type === "changed" && event.what.includes("standings")),
    );
    const { submissions } = await bob.standings();
    assert.equal(submissions.find((each) => each.id === id)?.verdict, "WA");
  });

  async function order(type: "freeze" | "unfreeze"): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<unknown>();
    network.node("sage").command({ type: "order", wish: { type } } as { readonly type: string }, (reply, final) => {
      if (final) resolve((reply as { readonly type: string }).type);
    });
    assert.equal(await promise, "ordered");
  }
});

/** Every object that names the submission, however deep. */
function aboutIn(value: unknown, id: Hash): readonly object[] {
  if (typeof value !== "object" || value === null) return [];
  const inside = Object.values(value).flatMap((each) => aboutIn(each, id));
  return Object.values(value).includes(id) ? [value, ...inside] : inside;
}

function bound(target: object, value: unknown): unknown {
  return typeof value === "function" ? (value as (...given: unknown[]) => unknown).bind(target) : value;
}

const spoil = (signed) => ({ ...signed, signature: signed.signature.with(8, signed.signature[8] ^ 1) });

/** Flips a bit of each signature: the shape stays, nothing holds. */
function withoutSignatures(value: Uint8Array): Uint8Array {
  return withChangedCertificates(
    value,
    (certificate) => ({ ...certificate, votes: certificate.votes.map(spoil) }),
    spoil,
  );
}
