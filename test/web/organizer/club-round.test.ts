/** A club's round, with the changes that its organizer makes. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { cp, writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { contestLink, contestPath } from "../../../protocol/model/contest-path.ts";
import { entryCodeOf } from "../../../protocol/model/entry-code.ts";
import { contestsIn } from "../../../src/node/config/index.ts";
import { tunnelTo } from "../../internet/tunnel.ts";
import { command, contestFolder, until, WAIT_MS } from "../../src/host/machine.ts";
import { submit } from "./setup/laptop.ts";
import { publicYaml } from "../../support/public-settings.ts";
import { openWorldWithPages } from "../rendering/browser.ts";

const press = async (within, name) => await within.getByRole("button", { name, exact: true }).first().click();

test("a club round: a forgotten problem, a wrong test, and the published programs", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const { directory } = world;
  const host = world.machine("host");
  const rules = "registration: token\nevaluators: organizers\nscoreboard_freeze_duration: 0:00:00\n";
  const folder = await contestFolder(path.join(directory, "cup"), "Cup", rules, { "sum/data/secret/1.ans": "43\n" });
  const port = "127.0.0.1:8080";
  const { contest: first, guests } = await host.start(["sage", folder, "--guests", port, "--lead", "1"]);
  const link = contestLink(`http://${port}`, first, guests[0].split("#token=")[1]);
  const faults = [];
  const open = async (address, width = 1100) => {
    const context = await browser.newContext({ viewport: { width, height: 740 }, reducedMotion: "reduce" });
    context.setDefaultTimeout(WAIT_MS);
    context.on("weberror", (error) => faults.push(String(error.error())));
    const opened = await context.newPage();
    await opened.goto(address);
    return opened;
  };
  const join = async (guest, name) => {
    await guest.getByLabel("Your name").fill(name);
    await press(guest, "Join");
    await press(guest, "Continue to the contest");
    await guest.locator(".problem-list").waitFor();
  };
  const [page, ada] = [await open(host.pageOf(first)), await open(link)];
  const visit = async (contest, view) => await page.goto(new URL(contestPath(contest) + view, host.page).href);
  await join(ada, "Team Early");

  await visit(first, "/problems");
  await page.getByRole("button", { name: /^Preview: A/ }).click();
  await page.getByRole("dialog").getByText(/^Add /).waitFor();
  await page.keyboard.press("Escape");
  await cp(path.join(folder, "sum"), path.join(folder, "more"), { recursive: true });
  await writeFile(
    path.join(folder, "contest.yaml"),
    publicYaml(`name: Spring Cup\nproblems: [sum, more]\nduration: 5h\n${rules}`),
  );
  await press(page, "Change the problems");
  await press(page.getByRole("dialog"), "Change the problems");
  await page.getByText("Nothing changes until you apply it").waitFor();
  await press(page, "Apply the changes");
  await ada.locator(".problem-list tbody tr").nth(1).waitFor();
  await ada.getByRole("button", { name: /Signed in as Team Early/ }).waitFor();
  await page.waitForURL(/\/c\/\w+\/make/);

  const [{ contest }] = contestsIn(host.root);
  await host.open(contest);
  await submit(ada, "# @FAKE@ sum\n# the winning trick\n");
  await visit(contest, "/submissions");
  await page.getByRole("link", { name: "Wrong answer" }).first().click();
  await page.getByRole("heading", { name: "Test 2 (secret/1)" }).waitFor();
  await press(page, "Replace tests: A. Sum");
  const answer = { name: "1.ans", mimeType: "text/plain", buffer: Buffer.from("42\n") };
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), press(page, "Choose files")]);
  await chooser.setFiles(answer);
  await press(page.getByRole("dialog"), "Replace tests");
  await page.getByText("1 of 1 verdicts changed.").waitFor();
  await press(page, "Apply");
  await press(page.getByRole("dialog"), "Apply");
  await ada.getByRole("link", { name: /^Clarifications/ }).click();
  for (const text of ["The tests were corrected.", "All submissions to this problem were rejudged."])
    await ada.locator("main").getByText(text).waitFor();

  await host.end(contest);
  await until("it is final", async () => await command(host, "contest", "finalize", "--force"));
  await ada.getByRole("link", { name: "Scoreboard" }).first().click();
  await ada.locator("main").getByText("An announced correction changed your solved problems from 0 to 1.").waitFor();
  const friend = await open(link, 375);
  await friend.getByText("read the problems and practise").waitFor();
  await join(friend, "Friend");
  await friend.getByRole("link", { name: "Scoreboard" }).first().click();
  await friend.getByRole("button", { name: "A: Source" }).waitFor();
  await friend.getByRole("button", { name: "A: Source" }).click();
  await friend.getByRole("dialog").getByText("the winning trick").waitFor();
  assert.deepEqual(faults, []);
});

test("a tunnel: its bare address opens a contest only with a code or a login", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const { directory } = world;
  const [host, port] = [world.machine("host"), 8080];
  const tunnel = tunnelTo({ port });
  await once(tunnel.listen(0, "127.0.0.1"), "listening");
  t.after(() => tunnel.close().closeAllConnections());
  const address = `http://127.0.0.1:${tunnel.address().port}`;
  const sage = async (name, rules, files) => {
    const folder = await contestFolder(path.join(directory, name), name, `registration: token\n${rules}`, files);
    return await host.start(["sage", folder, "--guests", `127.0.0.1:${port}`]);
  };
  const page = await browser.newPage();
  page.setDefaultTimeout(WAIT_MS);

  const [, token] = (await sage("Club", "")).guests[0].split("#token=");
  const { stdout } = await host.command(["invite", "--guests-url", address]);
  assert.match(stdout, /^On the internet, only people with its link, entry code or a login can read[^]*Send everyone/);
  const roster = { "roster.csv": "Name,Username,Password\nAda,ada,pear-lamp-7\n" };
  const round = await sage("Round", "", roster);
  const lesson = await sage("Lesson", "exam: true\n", roster);
  assert.deepEqual([round.guests[0].startsWith(address), lesson.guests[0].startsWith(address)], [true, false]);

  await page.goto(address);
  await page.getByLabel("Entry code").fill("BBBB-BBBB");
  await press(page, "Join");
  await page.getByText("The entry code is wrong.").waitFor();
  assert.doesNotMatch(await page.content(), /Club|Round|Lesson/);
  await page.getByLabel("Entry code").fill(entryCodeOf(token));
  await press(page, "Join");
  await page.getByLabel("Your name").fill("Bob");
  await press(page, "Join");
  await press(page, "Continue to the contest");
  await page.getByRole("button", { name: /Signed in as Bob/ }).waitFor();

  const phone = await browser.newPage();
  phone.setDefaultTimeout(WAIT_MS);
  await phone.goto(`${address}/#token=${token}`);
  await phone.getByRole("heading", { name: "Club" }).waitFor();
  await phone.goto(`${address}/#login=ada:pear-lamp-7`);
  await phone.getByRole("button", { name: /Signed in as Ada/ }).waitFor();
  assert.ok(phone.url().includes(contestPath(round.contest)));
});
