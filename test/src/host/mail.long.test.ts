/** Real processes, Chromium and a real mail server. The full form also kills the laptop in the middle of a mailing. */
import assert from "node:assert/strict";
import { appendFile, readFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { UNSHARED_MAX } from "../../../src/node/mail/duty.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { sized } from "../../support/forms.ts";
import { mailServer, NEEDS_MAILPIT, SMTP_PASSWORD } from "../../support/mail-server.ts";
import { NO_BROWSER, startBrowser } from "../../web/browser.ts";
import { checkView } from "../../web/pictures.ts";
import { command, contestFolder, freePort, Machine, until, WAIT_MS } from "./machine.ts";

async function openContest(t, roster, optionsFor = () => []) {
  const machines = [];
  t.after(async () => await Promise.all(machines.map(async (machine) => await machine.kill())));
  const [directory, server] = [await temporaryDirectory(t), await mailServer(t)];
  machines.push(...["laptop", "spare"].map((name) => new Machine(path.join(directory, name))));
  const [laptop, spare] = machines;

  const rules = "languages: [python3]\nevaluators: organizers\n";
  const folder = await contestFolder(path.join(directory, "cup"), "Winter Cup", rules, { "roster.csv": roster });
  const guests = `127.0.0.1:${await freePort()}`;
  const { contest } = await laptop.start(["sage", "--guests", guests, "--contest", folder, ...optionsFor(server)]);
  const count = async () => (await server.api("messages?limit=1")).total;
  return { server, laptop, spare, contest, count, folder };
}

test("mail: from the page and the terminal to links that work", { skip: NO_BROWSER || NEEDS_MAILPIT }, async (t) => {
  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const { server, laptop, contest, count } = await openContest(t, "Name,Email\nAnn <b>,ann@example.org\nBo,\n");
  const newPage = async (address) => {
    const page = await (await browser.newContext()).newPage();
    page.setDefaultTimeout(WAIT_MS);
    await page.goto(address);
    return page;
  };
  const lastLink = async (number) => {
    await until(`message ${number} arrives`, async () => (await count()) === number);
    return (await server.messages()).at(-1).text.trim().split("\n").at(-1);
  };

  const page = await newPage(laptop.pageOf(contest));
  await page.getByRole("link", { name: "People", exact: true }).click();
  await page.getByRole("link", { name: "Mail", exact: true }).click();
  await page.getByLabel("Server and port").fill(server.settings.server);
  await page.getByLabel("Sender's address").fill("cup@example.org");
  await page.getByLabel("Username").fill("organizer");
  for (const [password, outcome] of [
    ["wrong", /refused the login/],
    [SMTP_PASSWORD, /^Mail is on/],
  ]) {
    await page.getByLabel("Password").fill(password);
    await page.getByRole("button", { name: "Send a test message and save" }).click();
    await page.getByText(outcome).waitFor();
  }

  await server.refuse(100, 550);
  await page.getByRole("button", { name: "Preview" }).click();
  await page.getByRole("dialog").getByText("Hello Ann <b>,").waitFor();
  await checkView(page, "mail-preview");
  await page.getByRole("button", { name: "Send 1 message" }).click();
  await page.getByText(/refused the message to Ann <b>: 550/).waitFor();
  await checkView(page, "mail");
  await server.refuse(0);
  await page.getByRole("button", { name: "Send again" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Send again" }).click();
  await (await newPage(await lastLink(2))).getByText("Ann <b>").first().waitFor();

  const announce = ["mail", "send", "announcement", "--subject", "News", "We start at ten."];
  const unconfirmed = await laptop.command(announce);
  assert.match(unconfirmed.stdout, /> We start at ten\.[^]*1 recipient;/);
  assert.deepEqual([unconfirmed.code, (await command(laptop, "mail"))[0].mailings.length], [2, 1]);
  await command(laptop, ...announce, "--team", "Ann <b>", "--yes");
  const declining = await newPage(await lastLink(3));
  await declining.getByRole("button", { name: "Unsubscribe" }).click();
  await declining.getByText("You will get no more announcements.").waitFor();
  await assert.rejects(command(laptop, ...announce, "--yes"), /has declined/);

  const setup = ["mail", "setup", server.settings.server, "--from", "cup@example.org", "--username", "organizer"];
  assert.match((await laptop.command(setup, `${SMTP_PASSWORD}\n`)).stdout, /^mail is on/);
  const log = await readFile(path.join(laptop.known(contest).directory, "log", "dikast.log"), "utf8");
  assert.deepEqual([log.includes(SMTP_PASSWORD), log.includes("ann@")], [false, false]);
});

test("mail: the laptop is killed during a mailing: its standby sends the rest", {
  skip: NEEDS_MAILPIT || sized("only the full form repeats duty.test.ts with processes", false),
}, async (t) => {
  const rows = Array.from({ length: 200 }, (_, index) => `Pupil ${index},p${index}@example.org\n`);
  const cup = await openContest(t, `Name,Email\n${rows.join("")}`, ({ file }) => ["--smtp-file", file]);
  const { server, laptop, spare, contest, count } = cup;
  const [{ invite }] = await command(laptop, "standby", "invite");
  await spare.start(["join", invite]);
  await until("the standby has the server", async () => (await spare.call(contest, "mail")).server);

  await command(laptop, "mail", "send", "logins", "--yes");
  await until("some are sent", async () => (await count()) >= 40);
  await laptop.kill();
  assert.ok((await count()) < rows.length);
  const isDone = async () => (await spare.call(contest, "mail")).mailings[0].state === "done";
  await until("the standby is done", isDone, 3 * WAIT_MS);

  const recipients = (await server.api("messages?limit=1000")).messages
    .map(({ To }) => To[0].Address)
    .filter((address) => address !== server.settings.from);
  t.diagnostic(`${recipients.length - rows.length} were repeated`);
  assert.equal(new Set(recipients).size, rows.length);
  assert.ok(recipients.length <= rows.length + UNSHARED_MAX);
});

test("mail: the contest is replaced during a mailing: the rest is sent", {
  skip: NEEDS_MAILPIT || sized("only the full form repeats mail.test.ts with processes", false),
}, async (t) => {
  const roster = "Name,Email\nAnn,ann@example.org\nBo,bo@example.org\nCy,cy@example.org\n";
  const { server, laptop, contest, count, folder } = await openContest(t, roster);
  await laptop.call(contest, "mail-setup", { ...server.settings, perMinute: 1 });
  await command(laptop, "mail", "send", "logins", "--yes");
  await until("the test message and one login are sent", async () => (await count()) === 2);
  await laptop.kill("SIGTERM");

  await appendFile(path.join(folder, "contest.yaml"), "penalty_time: 10\n");
  await laptop.start(["sage", "--contest", folder, "--replace", "--guests", `127.0.0.1:${await freePort()}`]);
  await command(laptop, "mail", "rate", "6000");
  await until("it is done", async () => (await command(laptop, "mail"))[0].mailings[0].state === "done");
  const recipients = (await server.messages()).map(({ to }) => to.split("@")[0]);
  assert.deepEqual(
    recipients.toSorted((a, b) => a.localeCompare(b)),
    ["ann", "bo", "cup", "cy"],
  );
});
