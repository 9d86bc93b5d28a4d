/** Damages a stopped data directory, and starts it again. */
import assert from "node:assert/strict";
import {
  cpSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { settingsOf } from "../../../bin/support/options.ts";
import { readRegistry, saveEdit } from "../../../src/classroom/store/index.ts";
import { endLinks } from "../../../src/host/backup/ended-links.ts";
import { ContestRun } from "../../../src/host/contest-run.ts";
import { storedPlan } from "../../../src/host/reading.ts";
import { SharedSandboxes } from "../../../src/host/shared-sandboxes.ts";
import { nextInteger, randomFrom } from "../../../protocol/model/index.ts";
import { NO_BROWSER } from "../../web/browser.ts";
import { newPage } from "../../web/guests/actions.ts";
import { repeats, sized } from "../../support/forms.ts";
import { openWorldWithBrowser } from "../../support/world/browser.ts";
import { openWorld } from "../../support/world/index.ts";
import { command, contestFolder, programOf, until } from "./machine.ts";

const SEED = BigInt(process.env["SEED"] ?? 1);
const PLACES = sized(15, 200);
const QUIET = ["--web", "off", "--nearby", "off", "--keep-awake", "off"];

function filesIn(folder) {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return entries.map((entry) => path.relative(folder, path.join(entry.parentPath, entry.name))).sort();
}

const bundlesAt = ({ root }) => globSync("bundles/*.bundle", { cwd: root }).length;

function flipBit(file, at = statSync(file).size >> 1, bit = 0) {
  const bytes = readFileSync(file);
  writeFileSync(file, bytes.with(at, bytes[at] ^ (1 << bit)));
}

/** Starts the sage in this process, and returns its warnings and, unless it says that data is missing, its results. */
async function startOnce(machine, contest) {
  const warnings = [];
  const settings = await settingsOf({
    dataDir: machine.root,
    web: "off",
    nearby: "off",
    keepAwake: "off",
    sandbox: "fake",
  });
  const plan = await storedPlan(machine.known(contest), settings, false);
  const shared = {
    root: machine.root,
    sandboxes: new SharedSandboxes(),
    showPage: async () => null,
    isOfCommand: () => true,
  };
  const run = new ContestRun({ ...plan, onDamage: (text) => warnings.push(text) }, shared);
  try {
    await run.ready;
    const { node } = run;
    if (node.damage.view()?.isRepairing) return { warnings };
    const tests = [];
    for (const { problem } of node.library.status()) {
      const { directory } = await node.library.use(problem, AbortSignal.timeout(30_000));
      for (const name of filesIn(directory).filter((each) => !/checksum$|known-hashes/.test(each)))
        tests.push([name, readFileSync(path.join(directory, name), "utf8")]);
    }
    const { board } = await machine.call(contest, "board", { full: true });
    const sources = await node.archived.store.read({ from: "session/body/", to: "session/body/~" });
    const desk = await run.store.read({ from: "desk/", to: "desk/~" });
    const { problemKeys, secret } = node.organized;
    const logins = await node.organizing.roster.file();
    await until(
      "the roster's copy is current",
      async () => readFileSync(path.join(machine.root, "roster.csv"), "utf8") === logins,
    );
    const drafts = await machine.call(contest, "page-storage");
    return { warnings, results: { id: node.id, board, tests, sources, desk, problemKeys, secret, logins, drafts } };
  } finally {
    run.end("tested");
    await run.ended;
  }
}

test("damage: a sage that has judged twelve submissions", async (t) => {
  const { world, browser } = NO_BROWSER ? { world: await openWorld(t) } : await openWorldWithBrowser(t);
  const at = (...names) => world.at(...names);
  const [sage, ada] = [world.machine("sage"), world.machine("ada")];
  await contestFolder(at("contest"), "Round", "evaluators: organizers\nregistration: open\n", {
    "roster.csv": "Name\nBob\nCleo\n",
  });
  const { contest, invite } = await sage.start(["sage", "--contest", at("contest"), "--lead", "1", ...QUIET]);
  await ada.start(["join", invite, "--name", "Ada", ...QUIET]);
  const status = async (machine = sage) => (await machine.call(contest, "status")).status;
  const damage = async () => (await sage.call(contest, "node")).damage;
  const judge = async (verdict, salt) => {
    const { submission } = await until(
      "it is taken",
      async () => await ada.call(contest, "submit", programOf(verdict, salt)),
    );
    await until(
      "it is judged",
      async () => (await ada.call(contest, "submission", { submission })).submission.verdict === verdict,
    );
  };
  await until("Ada is registered", async () => (await status(ada)).phase === "waiting");
  await sage.open(contest);
  for (let count = 0; count < 6; count += 1) await judge("WA", count);
  // A restart moves the first half from LevelDB's log into a table.
  await sage.kill("SIGTERM");
  // These cases are about what the local backup cannot repair, such as the last minute before a crash.
  const dropLocalBackup = () => rmSync(path.join(sage.root, "local-backup"), { recursive: true });
  dropLocalBackup();
  cpSync(sage.root, at("old"), { recursive: true });
  await sage.start(["sage", ...QUIET]);
  for (let count = 6; count < 12; count += 1) await judge(count === 11 ? "AC" : "WA", count);
  await sage.call(contest, "store-for-page", { key: "dikast/theme", text: '"dark"', at: 1 });
  // A contestant's node is in no hurry to fetch the bundles that it only stores.
  await until("Ada has every bundle", async () => bundlesAt(ada) === bundlesAt(sage));
  await world.settled();
  await Promise.all([sage.kill("SIGTERM"), ada.kill("SIGTERM")]);
  dropLocalBackup();
  for (const machine of [sage, ada]) {
    // Otherwise each start would first make sure that its copy is not an old one.
    rmSync(path.join(machine.root, "store", "ORIGIN"));
    cpSync(machine.root, `${machine.root}.intact`, { recursive: true });
  }
  await command(sage, "backup", at("saved.dikast-backup"));
  const reset = async (from = at("sage.intact")) => {
    await Promise.all([sage.kill(), ada.kill()]);
    for (const machine of [sage, ada]) {
      rmSync(machine.root, { recursive: true });
      cpSync(machine === sage ? from : at("ada.intact"), machine.root, { recursive: true });
    }
  };
  const found = (pattern) => globSync(pattern, { cwd: sage.root }).map((name) => at("sage", name));
  const cutLog = () => found("store/*.log").forEach((file) => truncateSync(file, statSync(file).size >> 1));
  const intact = await startOnce(sage, contest);
  assert.deepEqual([intact.warnings, intact.results.sources.length], [[], 12]);

  await t.test(`${PLACES} places with seed ${SEED}: the same results, or the damage is named and kept`, async () => {
    const random = randomFrom(SEED);
    const files = filesIn(at("sage.intact")).filter((name) => statSync(at("sage.intact", name)).size > 0);
    const withRecords = files.filter((name) => /^store.*(\.log|\.ldb|MANIFEST-\d+)$/.test(name));
    const counts = { harmless: 0, repaired: 0, missing: 0 };
    for (let place = 0; place < PLACES; place += 1) {
      await reset();
      const choices = place % 3 === 0 ? withRecords : files;
      const name = choices[nextInteger(random, choices.length)];
      const file = at("sage", name);
      const [kind, offset] = [
        ["bit", "bit", "cut", "delete"][nextInteger(random, 4)],
        nextInteger(random, statSync(file).size),
      ];
      if (kind === "bit") flipBit(file, offset, nextInteger(random, 8));
      else if (kind === "cut") truncateSync(file, offset);
      else rmSync(file);
      const damaged = kind === "delete" ? undefined : readFileSync(file);
      const { warnings, results } = await startOnce(sage, contest);
      const what = `place ${place}: ${kind} at ${offset} of ${name}: ${warnings.join("\n")}`;
      const isSame = isDeepStrictEqual(results, intact.results);
      counts[isSame ? (warnings.length === 0 ? "harmless" : "repaired") : "missing"] += 1;
      const admitsLoss = warnings.some(
        (text) => text.includes(path.basename(name)) && !text.includes("nothing is lost"),
      );
      if (!admitsLoss || (kind === "bit" && !name.endsWith(".bundle"))) assert.deepEqual(results, intact.results, what);
      // Unpacked tests are a cache, and another copy of them could leak a secret.
      if (warnings.length > 0 && damaged !== undefined && !name.startsWith("problems"))
        assert.deepEqual(
          found(`damaged/**/${path.basename(name)}`).map((kept) => readFileSync(kept)),
          [damaged],
          what,
        );
    }
    t.diagnostic(JSON.stringify(counts));
    assert.ok(Object.values(counts).every((count) => count > PLACES / 40));
  });

  await t.test(
    "a lost tail and bad bundles: it says so everywhere, and repairs itself when a peer returns",
    async () => {
      await reset();
      cutLog();
      for (const file of found("bundles/*.bundle")) flipBit(file);
      const api = "127.0.0.1:8080";
      await sage.start(["sage", "--api", api, ...QUIET]);
      assert.match((await sage.ok("status")).stdout, /has lost its end[^]*has only \d+ of the \d+ blocks/);
      assert.match(await (await fetch(`http://${api}/health`)).text(), /stored data is damaged/);
      await assert.rejects(sage.call(contest, "grades"), { code: "DIKAST_DAMAGED" });
      await assert.rejects(sage.call(contest, "order", { wish: { type: "pause", reason: "" } }), /lost data/);
      await ada.start(["join", ...QUIET]);
      await until("it is repaired", async () => !(await damage()).isRepairing);
      await judge("AC", "later");
      assert.deepEqual([(await status()).judged, (await status(ada)).forks], [13, undefined]);
      // Ada's node keeps its own sources, and the sage asks for them a moment after it has the log again.
      await until("the sources are back", async () => !(await damage()).findings.join().includes("source code"));
      await command(sage, "export", "--archive", at("repaired.dikast-archive"));
      await sage.kill("SIGTERM");
      assert.equal((await startOnce(sage, contest)).results.sources.length, 13);
      assert.doesNotMatch((await sage.ok("repair", "--from", at("saved.dikast-backup"))).stdout, /source code/);
    },
  );

  await t.test("the store, the bundles and the problems' keys are lost: a backup brings them back", async () => {
    await reset();
    for (const file of [...found("store/*.{log,ldb}"), ...found("bundles/*.bundle")]) rmSync(file);
    for (const file of found("contest.json*")) flipBit(file);
    assert.match((await sage.command(["sage", ...QUIET])).stderr, /contest\.json is damaged.*dikast repair --from/);
    await sage.ok("repair", "--from", at("saved.dikast-backup"));
    assert.deepEqual((await startOnce(sage, contest)).results, intact.results);
  });

  await t.test("a start ends the links and applies the erasures that a restore has left pending", async () => {
    await reset();
    await endLinks(sage.root);
    await saveEdit(sage.root, ({ erasing }) => erasing.add(contest));
    await startOnce(sage, contest);
    assert.deepEqual([found("helpers.json.ended"), readRegistry(sage.root).erasing.size], [[], 0]);
  });

  await t.test("a backup folder repairs a lost tail, lost bundles and an old copy without being asked", async () => {
    await reset();
    mkdirSync(at("stick"));
    await command(sage, "backup", "--keep", at("stick"));
    const setting = readFileSync(at("sage", "backup-folder.json"));
    cutLog();
    for (const file of found("bundles/*.bundle")) rmSync(file);
    assert.deepEqual((await startOnce(sage, contest)).results, intact.results);
    await reset(at("old"));
    writeFileSync(at("sage", "backup-folder.json"), setting);
    assert.deepEqual((await startOnce(sage, contest)).results.board, intact.results.board);
  });

  await t.test("no one has the lost tail: the organizer accepts that, and the contest continues", async () => {
    await reset();
    cutLog();
    assert.equal((await sage.command(["repair"])).code, 1);
    await sage.start(["sage", ...QUIET]);
    await until("it gives advice", async () => (await damage()).advice);
    await command(sage, "repair", "--accept-loss");
    await sage.call(contest, "order", { wish: { type: "extend", byMs: 60_000 } });
    assert.equal(await damage(), undefined);
    await command(sage, "export", "--archive", at("accepted.dikast-archive"));
  });

  await t.test("the page names the loss, and has a button to accept it", { skip: NO_BROWSER }, async () => {
    await reset();
    cutLog();
    await sage.start(["sage", "--nearby", "off"]);
    const page = await newPage(browser);
    await page.goto(sage.pageOf(contest));
    const banner = page.locator(".banner", { hasText: "has lost its end" });
    const name = "Continue without the missing data";
    await banner.getByRole("button", { name }).click();
    await page.getByRole("dialog").getByRole("button", { name }).click();
    await banner.waitFor({ state: "detached" });
    assert.equal((await status()).repair, undefined);
    await page.close();
  });

  await t.test(
    "an old copy is started without a word: it catches up instead of forking the log",
    repeats("test/sim/lost-data.test.ts", "test/src/host/damage/store.test.ts"),
    async () => {
      await reset(at("old"));
      await ada.start(["join", ...QUIET]);
      await sage.start(["sage", ...QUIET]);
      await judge("AC", "later");
      assert.deepEqual([(await status()).judged, (await status(ada)).forks], [13, undefined]);
    },
  );
});
