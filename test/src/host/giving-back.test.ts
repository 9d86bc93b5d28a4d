/** A class with one laptop and a USB stick. The laptop is lost, and the pupils' browsers return the rest. */
import assert from "node:assert/strict";
import { cp, mkdir, rename } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { GuestMemory, signOut } from "../../../src/guest-client/index.ts";
import { backupKeyOf } from "../../../src/host/backup/secrets.ts";
import { keptBackupIn } from "../../../src/node/config/index.ts";
import { start as run } from "../../support/command.ts";
import { repeats } from "../../support/forms.ts";
import { openWorld } from "../../support/world/index.ts";
import { enter, newPage, submit } from "../../web/guests/actions.ts";
import { checkView } from "../../web/pictures.ts";
import { command, contestFolder, guestAt, newStorage, programOf, SOURCES, until } from "./machine.ts";
import { restoreFrom } from "./restoring.ts";
import { openWorldWithPages } from "../../web/rendering/browser.ts";

async function homework(world, settings = "", files = {}) {
  const { directory } = world;
  const [laptop, spare] = [world.machine("laptop"), world.machine("spare")];
  const guests = "127.0.0.1:8080";
  const rules = `evaluators: organizers\nlanguages: [python3]\nlate_registration: true\n${settings}`;
  const folder = await contestFolder(path.join(directory, "homework"), "Homework", rules, files);
  const { contest } = await laptop.start(["sage", "--contest", folder, "--guests", guests, "--lead", "0"]);
  const address = `http://${guests}`;
  const pupil = async (name, storage = newStorage()) => {
    const guest = await guestAt(address, contest, storage);
    await guest.register(name, null);
    return guest;
  };
  const results = async (machine, count) =>
    await until(`${count} submissions are judged`, async () => {
      const { submissions } = await machine.call(contest, "jury-submissions");
      const rows = submissions.map(({ receivedAt, displayName, verdict, practice }) => ({
        receivedAt,
        displayName,
        verdict,
        practice,
      }));
      return (
        rows.length === count &&
        rows.every(({ verdict }) => verdict) &&
        rows.sort((a, b) => a.receivedAt - b.receivedAt)
      );
    });
  const start = async (machine) => await machine.start(["sage", "--contest", contest, "--guests", guests]);
  return { directory, laptop, spare, contest, address, pupil, results, start };
}

const roster = (name) => ({ "roster.csv": `Name,Username,Password\n${name},${name},pear-lamp-7\n` });
const receiptsIn = (text) => JSON.parse(text).filter(({ receipt }) => receipt !== undefined).length;

/** A host refuses this in its first moment, until it has the problems' keys. */
const startWindow = async (guest) => await until("her window starts", async () => await guest.call("start-window"));

async function hasReceipts(guest, storage, count) {
  await until("the browser has its receipts", async () => {
    await guest.call("submissions", { of: guest.id });
    return receiptsIn(storage.getItem("dikast/guest-copies")) === count;
  });
}

test("the stick is pulled out, the laptop is lost, and a page that stayed open returns the rest", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const { directory, laptop, spare, contest, address, pupil, results, start } = await homework(world);
  const ada = await pupil("Ada");
  await laptop.open(contest);
  const [stick, pocket] = [path.join(directory, "stick"), path.join(directory, "pocket")];
  await mkdir(stick);
  const [teacher, bea] = [await newPage(browser), await newPage(browser)];
  await teacher.goto(laptop.pageOf(null));
  await teacher.getByText("Backup and recovery").click();
  await teacher.getByLabel("Folder for the backup").fill(stick);
  await checkView(teacher, "backup-folder");
  await teacher.getByRole("button", { name: "Turn on" }).click();
  await teacher
    .getByRole("dialog")
    .getByText(await backupKeyOf(laptop.root))
    .waitFor();
  await checkView(teacher, "backup-key");
  await teacher.getByRole("button", { name: "I have printed or copied it" }).click();
  await teacher.getByText("Last saved").first().waitFor();

  await laptop.kill();
  await start(laptop);
  await ada.call("submit", programOf("AC"));
  await results(laptop, 1);
  const judgedAt = Date.now();
  await until(
    "the backup has it, also after a restart",
    async () => keptBackupIn(laptop.root).savedAt > judgedAt - 500,
  );
  await rename(stick, pocket);
  await teacher.goto(laptop.pageOf(contest));
  await teacher.getByText("The backup's folder is missing.").waitFor();
  await checkView(teacher, "backup-missing");
  assert.equal((await command(laptop, "backup", "--keep"))[0].kept.fault.type, "missing");
  assert.match((await laptop.ok("status")).stdout, /backup +not current: .* is missing/);

  await bea.goto(address);
  await enter(bea, "Bea");
  await bea.locator('.problem-list a[href*="/problems/"]').first().click();
  await submit(bea, SOURCES.WA);
  await results(laptop, 2);
  await submit(bea, SOURCES.AC);
  const before = await results(laptop, 3);
  await until(
    "the page has its receipts",
    async () => receiptsIn(await bea.evaluate('localStorage["dikast/guest-copies"]')) === 3,
  );
  await laptop.kill();

  const file = path.join(pocket, path.basename(keptBackupIn(laptop.root).folder), "latest.dikast-backup");
  await restoreFrom(laptop, spare, file, "--continue");
  await start(spare);
  assert.deepEqual(await results(spare, 3), before);
  await bea.getByRole("tab", { name: /Submissions/ }).click();
  await bea.getByRole("link", { name: /^Wrong answer/ }).waitFor();
  await submit(bea, SOURCES.CE);
  await bea.getByRole("link", { name: /^Compil/ }).waitFor();
  await checkView(bea, "given-back");

  await spare.ok("decide", "--decline", "running");
  await until("it is final", async () => await command(spare, "contest", "finalize", "--force"));
  const archive = path.join(directory, "homework.dikast");
  await spare.ok("export", "--archive", archive);
  assert.equal((await run(["audit", archive]).ended).code, 0);
});

test("an open page takes a waiting submission to a replacement at another address", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const { directory, laptop, spare, contest, address, pupil, results } = await homework(world);
  await pupil("Ada");
  await laptop.open(contest);
  const bea = await newPage(browser);
  await bea.goto(address);
  await enter(bea, "Bea");
  await bea.locator('.problem-list a[href*="/problems/"]').first().click();
  await submit(bea, SOURCES.WA);
  await results(laptop, 1);
  const file = path.join(directory, "lesson.dikast-backup");
  await command(laptop, "backup", file);
  await laptop.kill();
  await bea.getByRole("button", { name: "Enter a new address" }).waitFor();
  await submit(bea, SOURCES.AC);

  const elsewhere = "127.0.0.1:8081";
  await bea.getByRole("button", { name: "Enter a new address" }).click();
  await bea.getByLabel("The new address").fill(` ${elsewhere}/c/${contest.slice(0, 12)}/ `);
  await bea.keyboard.press("Enter");
  await bea.getByText("This contest cannot be reached at that address.").waitFor();
  await checkView(bea, "guest-new-address");
  await restoreFrom(laptop, spare, file, "--continue");
  await spare.start(["sage", "--contest", contest, "--guests", elsewhere]);
  await bea.getByRole("button", { name: "Connect", exact: true }).click();
  await bea.waitForURL(({ host }) => host === elsewhere);
  const judged = (await results(spare, 2)).map(({ displayName, verdict }) => `${displayName} ${verdict}`);
  assert.deepEqual(judged, ["Bea WA", "Bea AC"]);
});

test("a lab computer returns the work of a pupil who has signed out, and leads the next class to its own contest", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const { directory, laptop, spare, contest, address, results, start } = await homework(world, "", roster("ada"));
  await laptop.open(contest);
  const file = path.join(directory, "early.dikast-backup");
  await command(laptop, "backup", file);
  const storage = newStorage();
  const ada = await guestAt(address, contest, storage);
  await ada.signIn("ada", "pear-lamp-7");
  await ada.call("submit", programOf("AC"));
  const before = await results(laptop, 1);
  await hasReceipts(ada, storage, 2);
  const memory = new GuestMemory(storage);
  signOut(memory);
  const left = Object.fromEntries(memory.names("dikast/").map((name) => [name, memory.read(name)]));
  await laptop.kill();

  await restoreFrom(laptop, spare, file, "--continue");
  await start(spare);
  await until("it takes commands", async () => await command(spare, "notice", "We are back."));
  // The command fails if it waits more than five seconds for the new leader.
  await until("the end is set", async () => (await spare.ok("decide", "--decline", "running")) !== null);
  const lab = await newPage(browser);
  await lab.addInitScript(`if (localStorage.length === 0) Object.assign(localStorage, ${JSON.stringify(left)})`);
  await lab.goto(`${address}/c/${contest.slice(0, 12)}/`);
  assert.deepEqual(await results(spare, 1), before);

  const folder = await contestFolder(path.join(directory, "lesson"), "Lesson", "languages: [python3]\n", roster("bo"));
  const lesson = await spare.start(["sage", "--contest", folder, "--guests", new URL(address).host]);
  await lab.getByLabel("Username", { exact: true }).fill("bo");
  await lab.getByLabel("Password", { exact: true }).fill("mistyped");
  await lab.keyboard.press("Enter");
  await lab.getByRole("link", { name: "Other contests at this address" }).waitFor();
  await lab.getByLabel("Password", { exact: true }).fill("pear-lamp-7");
  await lab.getByRole("button", { name: "Sign in", exact: true }).click();
  await lab.getByRole("button", { name: "Signed in as bo" }).waitFor();
  assert.ok(lab.url().includes(lesson.contest.slice(0, 12)));
});

test("an older copy, after the end: receipts bring back a pupil, her window and her times", async (t) => {
  const { laptop, spare, contest, address, pupil, results, start } = await homework(
    await openWorld(t),
    "individual_window: 1h\nhide_scoreboard: true\n",
  );
  const [first, second] = [newStorage(), newStorage()];
  const ada = await pupil("Ada", first);
  await laptop.open(contest);
  await startWindow(ada);
  await laptop.kill();
  await cp(laptop.root, spare.root, { recursive: true, filter: (file) => !file.endsWith(".sock") });
  await start(laptop);
  const bea = await pupil("Bea", second);
  const { at: startedAt } = await startWindow(bea);
  await Promise.all(["WA", "CE", "AC"].map(async (verdict) => await bea.call("submit", programOf(verdict))));
  await results(laptop, 3);
  await ada.call("submit", programOf("AC"));
  const before = await results(laptop, 4);
  assert.deepEqual(
    before.map(({ verdict }) => verdict),
    ["WA", "CE", "AC", "AC"],
  );
  await Promise.all([hasReceipts(ada, first, 2), hasReceipts(bea, second, 4)]);
  await laptop.kill();

  // Ada's browser has a receipt that is not hers, so her submission has only the time that she claims.
  const { receipt, startedAt: other } = JSON.parse(second.getItem("dikast/guest-copies")).at(-1);
  const swapped = JSON.parse(first.getItem("dikast/guest-copies")).map((copy) => ({
    ...copy,
    receipt,
    startedAt: other,
  }));
  first.setItem("dikast/guest-copies", JSON.stringify(swapped));
  await start(spare);
  await until("it takes commands", async () => await command(spare, "notice", "We are back."));
  await spare.end(contest);
  const [, back] = await Promise.all([first, second].map(async (storage) => await guestAt(address, contest, storage)));
  const after = await results(spare, 4);
  assert.deepEqual(after.slice(0, 3), before.slice(0, 3));
  assert.equal(after[3].practice, true);
  const { life } = await spare.call(contest, "life");
  assert.deepEqual(
    life.delayed.map(({ displayName }) => displayName),
    ["Ada"],
  );
  const startOfBea = async () =>
    (await spare.call(contest, "team-times")).teams.find(({ displayName }) => displayName === "Bea").startedAt;
  await until("her start is logged too", startOfBea);
  assert.equal(await startOfBea(), startedAt);
  await until("her page knows her again", async () => back.name.value === "Bea");
});

test(
  "a backup from before the start: submissions count from the second start, in their order",
  repeats("test/sim/rules/receipts.test.ts", "test/sim/forks/standbys.test.ts"),
  async (t) => {
    const { directory, laptop, spare, contest, address, pupil, results, start } = await homework(await openWorld(t));
    await pupil("Ada");
    const file = path.join(directory, "early.dikast-backup");
    await command(laptop, "backup", file);
    await laptop.open(contest);
    const storage = newStorage();
    const bea = await pupil("Bea", storage);
    for (const verdict of ["WA", "AC"]) await bea.call("submit", programOf(verdict));
    await hasReceipts(bea, storage, 3);
    await laptop.kill();
    await restoreFrom(laptop, spare, file, "--continue");
    await start(spare);
    await guestAt(address, contest, storage);
    await until("it can be started", async () => await command(spare, "contest", "start"));
    await results(spare, 2);
    const { board } = await spare.call(contest, "board", { full: true });
    assert.partialDeepStrictEqual(board.rows[0], { displayName: "Bea", solved: 1, penaltyMinutes: 20 });
  },
);
