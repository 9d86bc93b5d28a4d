/** Follows docs/guides/people.md: from a dropped class list to a reset login. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { lineOf, start } from "../../support/command.ts";
import { packageFiles } from "../../support/folders.ts";
import { zipOf } from "../../support/zips.ts";
import { isWindow, violations } from "../accessibility.ts";
import { codeIn, PHONE, write } from "../guests/actions.ts";
import { openContest } from "./dashboard/steps.ts";
import * as steps from "./setup/steps.ts";
import { go } from "./tabs.ts";
import { User } from "./user.ts";
import { openWorldWithPages } from "../rendering/browser.ts";

const CLASS_LIST = Buffer.from(
  "Klassenliste 2027\r\n\r\nName;Vorname;Klasse;Geburtstag\r\nMüller;Zoë;9b;1.2.2012\r\nLovelace;Ada;9a;10.12.2011\r\n<b>Bold;=1+1;9b;3.3.2012\r\n",
  "latin1",
);
const DOMJUDGE = {
  "teams.tsv": "File_Version\t2\n1\t1001\t3\tBit Flippers\tNorthfield University\tNU\tUSA\tINST-1\n",
  "accounts.tsv": "accounts\t1\nteam\tBit Flippers\tteam001\tpear-lamp-7\n",
};

async function signIn(page, username, password) {
  await page.getByLabel("Username").fill(username);
  await page.getByLabel("Password").fill(password);
  await page.getByRole("button", { name: "Sign in" }).click();
}

async function solve(page) {
  await page.getByRole("link", { name: "sum" }).click();
  await page.getByLabel("Language", { exact: true }).selectOption("python3");
  await write(page, "# @FAKE@ print 1\n");
  await page.getByRole("button", { name: "Submit", exact: true }).click();
  await page.getByText("Accepted").first().waitFor({ state: "attached" });
}

test("rosters: import, print, sign in, edit, filter and reset", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const { directory } = world;
  const files = packageFiles("name: sum\n", {
    "data/sample/1.in": "1\n",
    "data/sample/1.ans": "1\n",
    "submissions/accepted/a.py": "# @FAKE@ print 1\n",
  });
  const zip = zipOf(Object.entries(files).map(([name, content]) => ({ name, content })));
  for (const [name, content] of Object.entries({ "sum.zip": zip, "9b.csv": CLASS_LIST, ...DOMJUDGE }))
    await writeFile(path.join(directory, name), content);
  const flags = ["--json", "--no-open", "--sandbox", "fake", "--listen", "/ip4/127.0.0.1/tcp/0"];
  const node = start(
    ["web", "--data-dir", path.join(directory, "organizer"), ...flags],
    { DIKAST_NEARBY: "off", DIKAST_GUESTS: "127.0.0.1:0" },
    400_000,
  );
  const faults = [];
  const open = async (address, options = PHONE) => {
    const context = await browser.newContext({ ...options, reducedMotion: "reduce" });
    context.setDefaultTimeout(40_000);
    context.on("weberror", (error) => faults.push(String(error.error())));
    await context.addInitScript("window.print = () => {}");
    const opened = await context.newPage();
    await opened.goto(address);
    return opened;
  };
  const page = await open((await lineOf(node, "page")).address, { viewport: { width: 1280, height: 800 } });
  const teacher = new User(page);
  const dialog = page.getByRole("dialog").last();

  // A list among the problems goes to the class list.
  await steps.beginContest(teacher, "Class 9b");
  await teacher.pick(
    page.getByRole("button", { name: "Choose ZIP files" }),
    ["sum.zip", "9b.csv"].map((name) => path.join(directory, name)),
  );
  await dialog.getByText(/is not UTF-8, and could say ".*" in windows-1252/).waitFor();
  await dialog.getByLabel("Encoding").selectOption("windows-1252");
  await dialog.getByRole("cell", { name: "zoe.muller" }).waitFor();
  assert.equal(await dialog.getByLabel("Name", { exact: true }).inputValue(), "last-name");
  assert.deepEqual(await violations(page), []);
  await teacher.press("Add 3 teams", dialog);
  await page.getByText("3 teams will get logins.").waitFor();
  await steps.allJudged(teacher, 1);
  await steps.openRegistration(teacher);

  await go(teacher, "People");
  await teacher.pick(
    page.getByRole("button", { name: "Import a list" }),
    Object.keys(DOMJUDGE).map((name) => path.join(directory, name)),
  );
  await teacher.press("Add 1 team", dialog);
  await teacher.press("Edit 3");
  await teacher.write(dialog.getByLabel("Category"), "Guests");
  await teacher.click(dialog.getByLabel(/^Unofficial/));
  await teacher.press("Save", dialog);
  await page.getByRole("row", { name: /Bit Flippers Unofficial team001 Guests/ }).waitFor();
  assert.deepEqual(await violations(page), []);

  await teacher.press("Print login cards");
  const card = page.locator(".login-cards > article", { hasText: "Zoë Müller" });
  const link = codeIn(await card.locator("path").getAttribute("d"));
  const [address, username, password] = await card.locator("dd").allTextContents();
  assert.equal(
    await page
      .locator(".login-cards h2")
      .allTextContents()
      .then((names) => names.includes("=1+1 <b>Bold")),
    true,
  );
  if (!isWindow(page)) {
    await page.emulateMedia({ media: "print" });
    assert.deepEqual([await card.isVisible(), await page.locator(".roster").isVisible()], [true, false]);
    await page.emulateMedia({ media: "screen" });
  }

  const phone = await open(link);
  await phone.getByText("The problems will appear here when the contest starts.").waitFor();
  assert.doesNotMatch(phone.url(), /login=/);
  const guests = await open(address);
  await signIn(guests, "team001", "wrong");
  await guests.getByText("The username or the password is wrong.").waitFor();
  assert.deepEqual(await violations(guests), []);
  await signIn(guests, "team001", "pear-lamp-7");

  await go(teacher, "Dashboard");
  await openContest(teacher);
  await solve(guests);
  await solve(phone);

  await go(teacher, "People");
  await teacher.press("Edit Zoë Müller");
  await teacher.write(dialog.getByLabel("Name", { exact: true }), "\u0410da Lovelace");
  await teacher.press("Save", dialog);
  await dialog.getByText("looks too much like Ada Lovelace").waitFor();
  await teacher.write(dialog.getByLabel("Name", { exact: true }), "Zoë M.");
  await teacher.write(dialog.getByLabel("Organization"), "Northfield School");
  await teacher.press("Reset login", dialog);
  await teacher.press("Reset login", page.getByRole("dialog", { name: /^Reset login/ }));
  await phone.getByText("The organizers have reset your login.").waitFor();
  const newPassword = await page.locator(".roster-login code", { hasNotText: password }).innerText();
  await teacher.press("Save", dialog);
  await signIn(phone, username, newPassword);
  await phone.getByRole("button", { name: "Signed in as Zoë M." }).waitFor();

  await phone.goto(`${address}/board`);
  await phone.getByRole("row", { name: /^1 Zoë M\. ?Northfield School · 9b/ }).waitFor();
  await phone.getByRole("row", { name: /^– Bit Flippers ?Unofficial/ }).waitFor();
  await phone.getByLabel("Category").selectOption("9a");
  await phone.getByRole("row", { name: /Zoë/ }).waitFor({ state: "detached" });
  assert.deepEqual(await phone.locator(".team-name").allTextContents(), ["Ada Lovelace9a"]);
  assert.deepEqual(faults, []);
});
