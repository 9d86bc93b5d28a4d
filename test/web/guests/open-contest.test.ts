/** An open contest with a mail server and two of the organizer's machines. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { test } from "node:test";
import { askAboutAccount } from "../../../src/guest-client/mailed-links.ts";
import { MailServer } from "../../campaign/mail-server.ts";
import { command, contestFolder, guestAt, newStorage, until } from "../../src/host/machine.ts";
import { eventually } from "../../support/eventually.ts";
import { repeats } from "../../support/forms.ts";
import { openWorld } from "../../support/world/index.ts";
import { openWorldWithPages } from "../rendering/browser.ts";
import { enter, newPage, submit } from "./actions.ts";
import { RIGHT, Room } from "./room.ts";

const DIVISIONS = "evaluators: organizers\ndivision_choices: [Europe, Latin America]\n";

async function open(t, options) {
  const { browser } = await openWorldWithPages(t);
  const room = await Room.open({ machines: 0, ...options });
  t.after(async () => await room.close());
  const visit = async (url) => {
    const page = await newPage(browser);
    page.setDefaultTimeout(30_000);
    await page.goto(url);
    return page;
  };
  return { room, visit };
}

async function mailServer() {
  const server = new MailServer();
  return Object.assign(server, {
    settings: { server: await server.listen(), from: "cup@example.org", perMinute: 60_000 },
  });
}

/** A message's only part, which may be in quoted-printable. */
function textOf({ data }) {
  const body = data.slice(data.indexOf("") + 1).join("\n");
  if (!data.includes("Content-Transfer-Encoding: quoted-printable")) return body;
  return decodeURIComponent(body.replaceAll("=\n", "").replaceAll("%", "%25").replaceAll("=", "%"));
}

/** Returns the first link in the address's next message. */
async function linkAfter(server, address, cause) {
  const inbox = () => server.messages.filter(({ to }) => to === address);
  const { length } = inbox();
  await cause();
  await eventually(`${address} has a message`, () => inbox().length > length, 30_000);
  const text = textOf(inbox().at(-1));
  return { text, link: /http:\S+/.exec(text)[0] };
}

async function askForLink(server, page, address) {
  const { link } = await linkAfter(server, address, async () => {
    await page.getByLabel("Your email address").fill(address);
    await page.getByRole("button", { name: "Send me a link" }).click();
    await page.getByText(`Look for a message at ${address}`).waitFor();
  });
  return link;
}

/** Returns the password that the page showed. */
async function proceed(page) {
  const password = await page.locator(".new-login code").nth(1).textContent();
  const visited = [];
  page.on("framenavigated", (frame) => visited.push(frame.url()));
  await page.getByLabel("Keep me signed in").waitFor();
  await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Continue to the contest" }).click()]);
  await page.getByRole("link", { name: "Scoreboard" }).waitFor();
  assert.ok(!visited.join().includes("#"), "the browser's history must not have the password");
  return password;
}

async function register(page, name, division) {
  await page.getByLabel("Your name on the scoreboard").fill(name);
  await page.getByLabel("Your division").selectOption(division);
  await page.getByRole("button", { name: "Register" }).click();
  return await proceed(page);
}

async function solve(page) {
  await page.getByRole("link", { name: /Sum/ }).first().click();
  await submit(page, RIGHT);
  await page.locator(".mine").getByText("Accepted").first().waitFor();
}

test("an open contest: a stranger registers, confirms, chooses a region, forgets her password, and gets her result", async (t) => {
  const refusals = [];
  const onNotice = (_node, { type, reason }) => type === "registration-rejected" && refusals.push(reason);
  const { room, visit } = await open(t, { yaml: `${DIVISIONS}registration: email\n`, hasSecondSage: true, onNotice });
  const { network } = room;
  const server = await mailServer();
  const addresses = { sage: await room.serveGuests("sage"), sage2: await room.serveGuests("sage2") };
  const [home] = network
    .node("sage")
    .organizing.organizers()
    .map((id) => (id === network.node("sage").id ? "sage" : "sage2"));
  const other = home === "sage" ? "sage2" : "sage";

  // She comes under another name for the host, which must not get into her link.
  const laptop = await visit(addresses[other].replace(/\/\/[^:]+/, "//127.0.0.1"));
  await laptop.getByText("the organizers have not set up mail yet").waitFor();
  await network.node("sage").organizing.mail.configure(server.settings);
  await eventually("both machines have the server", () => network.node("sage2").organizing.mail.isOn, 30_000);
  await laptop.reload();
  const link = await askForLink(server, laptop, "zoe@example.org");
  assert.ok(link.startsWith(`${addresses[home]}/c/`), link);

  const scanner = await visit(link);
  await scanner.getByText("finish registering zoe@example.org").waitFor();
  await laptop.goto(link.replace(addresses[home], addresses[other]));
  const forgotten = await register(laptop, "Zoë <b>", "Latin America");
  await scanner.getByLabel("Your name on the scoreboard").fill("Twin");
  await scanner.getByLabel("Your division").selectOption("Europe");
  await scanner.getByRole("button", { name: "Register" }).click();
  await scanner.getByText("this address already has an account").waitFor();

  await network.startParticipant("node");
  await eventually("the node is refused", () => /confirmed email address/.test(refusals.join()));
  await network.stop("node");

  await room.service("sage").ask("open-contest", { inMs: 0 });
  await solve(laptop);
  await scanner.goto(addresses[home]);
  await scanner.goto(await askForLink(server, scanner, "ben@example.org"));
  await register(scanner, "Ben", "Europe");
  await solve(scanner);

  const phone = await visit(addresses[other]);
  await phone.getByRole("link", { name: "Forgot your password?" }).click();
  await phone.getByText("a link for a new password").waitFor();
  const resetLink = await askForLink(server, phone, "zoe@example.org");
  // Ben's browser stands for a second scanner.
  await scanner.goto(resetLink);
  await scanner.getByText("A new password for Zoë <b>").waitFor();
  await phone.goto(resetLink);
  await phone.getByRole("button", { name: "Reset my password" }).click();
  assert.notEqual(await proceed(phone), forgotten);
  await laptop.getByText("reset your login").waitFor();
  await scanner.reload();
  await scanner.getByText("this link was already used").waitFor();

  await scanner.getByRole("link", { name: "Scoreboard" }).click();
  const ranks = scanner.locator(".board-rows .rank");
  await eventually("both rows have ranks", async () => (await ranks.locator(".overall").count()) === 2);
  await scanner.getByLabel("Division").selectOption("Latin America");
  await scanner.locator("[aria-rowcount='3']").waitFor();
  assert.equal(await ranks.textContent(), "1Overall rank (1)");

  const organizer = room.service(home);
  await organizer.ask("order", { wish: { type: "end" }, force: true });
  await organizer.ask("order", { wish: { type: "finalize" }, force: true });
  const { id, recipients } = await organizer.ask("mail-preview", { kind: "results" });
  assert.equal(recipients, 2);
  const result = await linkAfter(
    server,
    "zoe@example.org",
    async () => await organizer.ask("mail-send", { kind: "results", id }),
  );
  assert.match(result.text, /Rank in Latin America: 1/);
  await phone.goto(result.link);
  await phone.locator(".board-row.own").getByText("Zoë <b>").waitFor();
});

test("an open contest: without mail, a guest chooses her division at a contestant's node", async (t) => {
  const { room, visit } = await open(t, { yaml: DIVISIONS, machines: 1 });
  const page = await visit(await room.serveGuests("p1"));
  await page.getByLabel("Your division").selectOption("Europe");
  await enter(page, "Ada");
  await page.getByText("The problems will appear here when the contest starts.").waitFor();
  const { teams } = await room.service("sage").ask("roster", {});
  assert.equal(teams.find(({ name }) => name === "Ada").division, "Europe");
});

const FULL_ONLY = repeats("test/sage/divisions.test.ts", "test/src/node/accounts/router.test.ts").skip;

async function hostCup(world, rules, ...options) {
  const [laptop, spare, own] = ["laptop", "spare", "own"].map((name) => world.machine(name));
  const folder = await contestFolder(world.at("cup"), "Cup", `languages: [python3]\n${DIVISIONS}${rules}`);
  const place = "127.0.0.1:8080";
  const { contest, invite } = await laptop.start(["sage", "--guests", place, "--contest", folder, ...options]);
  return { laptop, spare, own, contest, invite, address: `http://${place}` };
}

test("an open contest: a node chooses its division", { skip: FULL_ONLY }, async (t) => {
  const { laptop, own, contest, invite } = await hostCup(await openWorld(t), "");
  const refused = await own.command(["join", invite, "--no-open", "--name", "Ada", "--division", "Mars"]);
  assert.match(refused.stderr, /no division Mars; choose one of Europe, Latin America/);
  await own.start(["join", invite, "--name", "Ada", "--division", "latin america"]);
  await until("she is registered", async () => (await laptop.call(contest, "roster")).teams.length === 1);
  await laptop.open(contest);
  await until(
    "her row has it",
    async () => (await own.call(contest, "board")).board.rows[0].division === "Latin America",
  );
});

test("an open contest: the laptop's link works on its standby, and the login on her own node", {
  skip: FULL_ONLY,
}, async (t) => {
  const world = await openWorld(t);
  const server = await mailServer();
  await writeFile(world.at("smtp.txt"), `server: ${server.settings.server}\nfrom: ${server.settings.from}\n`);
  const { laptop, spare, own, contest, invite, address } = await hostCup(
    world,
    "registration: email\n",
    "--smtp-file",
    world.at("smtp.txt"),
  );
  const place = "127.0.0.1:8081";
  await spare.start(["join", (await command(laptop, "standby", "invite"))[0].invite, "--guests", place]);
  await until("the standby has the server", async () => (await spare.call(contest, "mail")).server);
  await own.start(["join", invite, "--role", "observer"]);
  const askAt = async (at, action) =>
    await askAboutAccount(await (await guestAt(at, contest, newStorage())).host(), action);
  const request = { type: "send-link", address: "ada@example.org", language: "en" };
  const { link } = await linkAfter(server, request.address, async () => await askAt(address, request));

  await laptop.kill();
  const action = { type: "register", link: link.split("#link=")[1], name: "Ada L", division: "Europe" };
  const { username, password } = await until("the standby decides", async () => await askAt(`http://${place}`, action));
  await laptop.start(["sage"]);
  await until("the laptop has her", async () => (await laptop.call(contest, "roster")).teams[0].division === "Europe");
  await assert.rejects(askAt(address, action), /already has an account/);
  assert.match((await own.command(["login", username], `${password}\n`)).stdout, /Ada L/);
});
