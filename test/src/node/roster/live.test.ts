/** A roster in a world at a secret level: import, logins at any host, resets, and the audit afterwards. */
import assert from "node:assert/strict";
import { createReadStream } from "node:fs";
import { mkdir, readFile } from "node:fs/promises";
import path from "node:path";
import { after, before, describe, test } from "node:test";
import { FakeSandbox } from "../../../../sandbox/index.ts";
import { GuestService, NodeService } from "../../../../src/api/service/index.ts";
import { auditArchive, exportArchive } from "../../../../src/archive/index.ts";
import { fastVerifier } from "../../../../src/node/identity/index.ts";
import { keepInitialRoster } from "../../../../src/node/roster/index.ts";
import { serveGuests } from "../../../../src/servers/guests/index.ts";
import { openGuest } from "../../../../src/guest-client/index.ts";
import { eventually } from "../../../support/eventually.ts";
import { writeFolder } from "../../../support/folders.ts";
import { LiveNetwork } from "../../../support/live-network.ts";
import { settled } from "../../../support/settled.ts";
import { openWorld } from "../../../support/world/index.ts";

const RIGHT = "# @FAKE@ sum\n";
const FILES = {
  "contest/contest.yaml": [
    "name: Class 9b\nproblems: [sum]\nevaluators: organizers\nlate_registration: false",
    'organizations: [{id: lab, name: The Lab, country: DEU, teams: ["p*"]}]\n',
  ].join("\n"),
  "contest/roster.csv": "Name,Username,Password,Class\nZoë Müller,zmueller,pear-lamp-7,9b\nAda,,,9b\nAbsent,,,9a\n",
  "contest/sum/problem.yaml": "name: Sum\nlimits:\n  time_limit: 1\n",
  "contest/sum/problem_statement/problem.en.tex": "\\problemname{Sum}\nAdd $a$ and $b$.\n",
  "contest/sum/data/sample/1.in": "1 2\n",
  "contest/sum/data/sample/1.ans": "3\n",
  "contest/sum/data/secret/1.in": "20 22\n",
  "contest/sum/data/secret/1.ans": "42\n",
};

const ask = async (guest, name, request = {}) => await guest.ask(name, request, () => {});
const upload = (text) => ({ files: [{ name: "list.csv", bytes: Buffer.from(text).toString("base64") }] });

async function solve(guest) {
  const { submission } = await ask(guest, "submit", {
    problem: "A",
    language: "python3",
    filename: "a.py",
    source: btoa(RIGHT),
  });
  await eventually(
    "the verdict",
    async () => (await ask(guest, "submission", { submission })).submission.verdict === "AC",
  );
  return submission;
}

describe("rosters in a world", () => {
  let network;
  let folder;
  const hosts = new Map();
  const optionsOf = (name) => ({
    node: network.node(name),
    dataDirectory: path.join(folder.directory, name),
    version: "1",
  });
  const organizer = async (name, request = {}, at = "sage") => await new NodeService(optionsOf(at)).call(name, request);
  const team = async (name) => (await organizer("roster")).teams.find((each) => each.name === name);

  async function browserAt(host) {
    const kept = new Map();
    const storage = {
      getItem: (key) => kept.get(key) ?? null,
      setItem: (key, text) => kept.set(key, text),
      removeItem: (key) => kept.delete(key),
    };
    return await openGuest({ address: `http://127.0.0.1:${hosts.get(host).port}`, storage });
  }

  async function signIn(host, { username, password }) {
    const guest = await browserAt(host);
    await guest.signIn(username, password);
    return guest;
  }
  let world;

  before(async () => {
    world = await openWorld();
    folder = await writeFolder(FILES);
    const { directory } = folder;
    const contest = path.join(directory, "contest");
    await mkdir(path.join(directory, "sage"));
    await keepInitialRoster(contest, path.join(directory, "sage"));
    const sandbox = new FakeSandbox();
    network = await LiveNetwork.start({
      directory,
      contest,
      participants: 3,
      clusterSize: 3,
      sandbox,
      isOpenedByHand: true,
      hasSecondSage: true,
    });
    await eventually("all are registered", () =>
      network.names.every((name) => network.node(name).status().phase === "waiting"),
    );
    for (const name of ["p1", "p2"]) {
      const desk = new GuestService(optionsOf(name));
      const client = { files: async () => ({ directory, script: "", imports: [], styles: [], files: [] }) };
      hosts.set(name, await serveGuests({ address: "127.0.0.1", port: 0, client, desk }));
      desk.open([`http://127.0.0.1:${hosts.get(name).port}`]);
    }
    // As an open dashboard does, so that the second sage follows quickly.
    network.node("sage2").organizing.watch();
    await settled(network);
  });

  after(async () => {
    for (const server of hosts.values()) await server.close();
    await network?.stopAll();
    await folder?.[Symbol.asyncDispose]();
    await world?.close();
  });

  test("before the start: logins work at a contestant's node, and a reset locks the old device out", async () => {
    const zoe = await signIn("p1", { username: " ZMueller", password: "pear-lamp-7" });
    assert.deepEqual([zoe.name.value, zoe.hasLogins.value], ["Zoë Müller", true]);
    await assert.rejects(signIn("p1", { username: "zmueller", password: "Pear-lamp-7" }), {
      code: "DIKAST_WRONG_LOGIN",
    });
    await assert.rejects((await browserAt("p1")).register("\u0410da", null), /looks too much like Ada/);
    await assert.rejects(organizer("roster", {}, "p1"), { code: "DIKAST_NOT_AN_ORGANIZER" });

    const old = await team("Ada");
    const device = await signIn("p2", old);
    const { team: reset } = await organizer("roster-reset", { team: old.id });
    await settled(network);
    await assert.rejects(signIn("p2", old), { code: "DIKAST_WRONG_LOGIN" });
    await assert.rejects(device.register("Ada", null), { code: "DIKAST_REJECTED_BANNED" });
    assert.equal((await organizer("machines")).machines.filter(({ displayName }) => displayName === "Ada").length, 1);
    const typed = reset.password.toUpperCase().replaceAll("-", " ");
    assert.equal((await signIn("p2", { ...reset, password: typed })).name.value, "Ada");
  });

  test("editing: the same list changes nothing, and names stay distinct", async () => {
    const first = await organizer("roster");
    const { added, updated } = await organizer("import-roster", upload((await organizer("roster-file")).text));
    assert.deepEqual([added, updated, (await organizer("roster")).teams], [0, 3, first.teams]);
    const { id } = await team("Absent");
    await assert.rejects(organizer("roster-edit", { teams: [id], name: "\u0410da" }), /looks too much like Ada/);
    await assert.rejects(organizer("roster-edit", { teams: [id], username: "ZMUELLER" }), {
      code: "DIKAST_NAME_TAKEN",
    });
    assert.match((await organizer("import-roster", upload("Name\n\u0410da\n"))).notes.join(), /looks like Ada/);
    assert.equal((await team("\u0410da")).lookAlike, "Ada");
    await organizer("roster-remove", { team: (await team("\u0410da")).id });
    assert.match(await readFile(path.join(folder.directory, "sage", "roster.csv"), "utf8"), /zmueller,pbkdf2:/);
  });

  test("during the contest: several devices, a late team, a rename, and a reset that keeps the submissions", async () => {
    await organizer("open-contest", { inMs: 200 });
    await network.elected();
    const login = { ...(await team("Zoë Müller")), password: "pear-lamp-7" };
    const [phone, laptop] = [await signIn("p1", login), await signIn("p2", login)];
    await eventually("the problem is open", async () => (await ask(phone, "problems")).problems[0]?.state === "open");
    const first = await solve(phone);
    await eventually(
      "the other device has it",
      async () => (await ask(laptop, "submissions", { of: laptop.id })).submissions.length === 1,
    );

    const events = [];
    const leave = laptop.listen(
      (event) => events.push(event),
      () => {},
    );
    await eventually("the device listens", () => events.length > 0);
    const { team: reset } = await organizer("roster-reset", { team: login.id });
    assert.equal(reset.id, login.id);
    await eventually("the old device is told", () => laptop.isReset.value && phone.id === login.id);
    leave();
    await eventually(
      "the old device is refused",
      async () =>
        await ask(phone, "status").then(
          () => false,
          ({ code }) => code === "DIKAST_LOGIN_RESET",
        ),
    );
    await assert.rejects(solve(phone), { code: "DIKAST_LOGIN_RESET" });
    const tablet = await signIn("p1", reset);
    assert.equal((await ask(tablet, "source", { submission: first })).files[0].text, RIGHT);
    await solve(tablet);
    await ask(tablet, "ask", { text: "Is this still me?" });

    const { team: late } = await organizer("roster-add", { name: "Teacher", unofficial: true, password: "chosen" });
    await organizer("roster-edit", { teams: [login.id], name: "Zoë M.", members: ["Zoë Müller"] });
    await settled(network);
    await solve(await signIn("p2", { ...late, password: "chosen" }));
    await assert.rejects(organizer("roster-remove", { team: late.id }), /disqualify/);
    await settled(network);
    assert.deepEqual(
      (await network.board("p3")).rows
        .slice(0, 5)
        .map((row) => [row.rank, row.displayName, row.category, row.organization])
        .sort(),
      [
        [0, "Teacher", undefined, undefined],
        [1, "Zoë M.", "9b", undefined],
        [2, "Absent", "9a", undefined],
        [2, "Ada", "9b", undefined],
        [2, "p1", undefined, "The Lab"],
      ],
    );
  });

  test("guesses: a chosen password locks after five, and no rival can lock out a generated one", async () => {
    const { team: strong } = await organizer("roster-add", { name: "Strong" });
    await settled(network);
    const guest = await browserAt("p1");
    const codeOf = async (username, password) =>
      await guest.signIn(username, password).then(
        () => "ok",
        ({ code }) => code,
      );
    for (const username of ["teacher", "strong"])
      for (let guess = 0; guess < 5; guess += 1)
        assert.equal(await codeOf(username, `guess ${guess}`), "DIKAST_WRONG_LOGIN");
    assert.equal(await codeOf("teacher", "chosen"), "DIKAST_LOGIN_LOCKED");
    assert.equal(await codeOf("strong", "guess"), "DIKAST_LOGIN_LOCKED");
    assert.equal(await codeOf("strong", strong.password), "ok");
  });

  test("a contestant's node stores no username, no password, and nothing that a chosen password opens", async () => {
    const stored = Buffer.concat((await network.records("p1")).map(({ value }) => value));
    const { teams } = await organizer("roster");
    for (const secret of ["zmueller", "pear-lamp-7", ...teams.flatMap(({ password }) => password ?? [])])
      assert.equal(stored.includes(secret), false, secret);
    const logged = network.node("p1").state.live.ledger.administration.teams;
    assert.equal(logged.get((await team("Teacher")).id).vault, undefined);
  });

  test("the archive passes the audit, with the current names and categories", async () => {
    const file = path.join(folder.directory, "contest.dikast-archive");
    const sage = network.node("sage");
    await eventually("the sage has all sources", () => sage.state.live.uncollected.size === 0);
    await exportArchive(sage.archived, file, { sources: true, bundles: false });
    const report = await auditArchive(createReadStream(file), {
      verifier: fastVerifier,
      directory: path.join(folder.directory, "audit"),
    });
    assert.ok(report.ok, JSON.stringify(report));
    const row = report.audited.log.board.rows.find(({ displayName }) => displayName === "Zoë M.");
    assert.deepEqual([row.category, row.members, row.solved], ["9b", ["Zoë Müller"], 1]);
  });

  test("without any organizer, a generated password still signs in", async () => {
    const [ada, teacher] = [await team("Ada"), await team("Teacher")];
    await Promise.all([network.stop("sage"), network.stop("sage2")]);
    assert.equal((await signIn("p2", ada)).name.value, "Ada");
    await assert.rejects(signIn("p2", { ...teacher, password: "chosen" }), { code: "DIKAST_NO_SAGE" });
  });
});
