/** The three ways to outlive a laptop, with the page alone. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { backupKeyOf } from "../../../src/host/backup/secrets.ts";
import { contestPath } from "../../../protocol/model/contest-path.ts";
import { isWindow } from "../../web/accessibility.ts";
import { newPage } from "../../web/guests/actions.ts";
import { inspect } from "../../web/organizer/setup/laptop.ts";
import { command, contestFolder, until } from "./machine.ts";
import { openWorldWithPages } from "../../web/rendering/browser.ts";

const GUESTS = { DIKAST_GUESTS: "127.0.0.1:0" };

test("page: a standby joins, the key recovers the contest, and a backup continues", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const { directory } = world;
  const [laptop, spare, empty, restored] = ["laptop", "spare", "empty", "restored"].map((name) => world.machine(name));
  const folder = await contestFolder(path.join(directory, "c"), "Final", "evaluators: organizers\n");
  const { contest } = await laptop.start(["sage", "--contest", folder], "ready", GUESTS);
  await command(laptop, "team", "add", "Ann");
  const backup = path.join(directory, "b.dikast-backup");
  const [page, other] = [await newPage(browser), await newPage(browser)];
  const openHome = async (machine) => await other.goto((await machine.start(["web"], "page", GUESTS)).address);
  const isMain = async (machine) => (await machine.call(contest, "standbys")).machines[0].role === "main";

  await page.goto(laptop.pageOf(contest));
  await page.getByRole("link", { name: "Dashboard" }).click();
  await page.getByText("To be safe, add a standby").waitFor();
  await inspect(page, "standbys-alone");
  const password = async () => (await laptop.call(contest, "roster")).teams[0].password;
  const stolen = await password();
  const openKeyPage = async () => {
    await page.locator(".dashboard-more > summary").click();
    await page.getByRole("link", { name: "Recovery key" }).click();
  };
  await openKeyPage();
  await page.getByRole("button", { name: "Replace the recovery key" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Replace the recovery key" }).click();
  await page.getByRole("button", { name: "Reset all logins" }).click();
  await page.getByText("All logins are reset").waitFor();
  assert.notEqual(await password(), stolen);
  await page.keyboard.press("Escape");
  await page.goBack();
  await command(laptop, "backup", backup);
  await page.getByText("Your backup can continue the contest").waitFor();
  await page.getByRole("button", { name: "Add a standby" }).click();
  const invite = await page.getByRole("textbox", { name: "Standby invite" }).inputValue();
  await page.keyboard.press("Escape");
  await openHome(spare);
  await other.locator(".join textarea").fill(invite);
  await other.locator(".join [type=submit]").click();
  await page.getByText("If this machine stopped now, Standby would take over").waitFor();
  await page.locator(".standbys").getByText("Standby", { exact: true }).waitFor();
  await page.locator('a[href$="/make"]').first().click();
  await page.getByRole("button", { name: "Show full screen" }).click();
  await page.getByText(/If that address stops working, open http:/).waitFor();
  await page.goto(laptop.pageOf(contest));
  await page.getByRole("link", { name: "Dashboard" }).click();
  await openKeyPage();
  await page.getByRole("button", { name: "Show the recovery key" }).click();
  const key = await page.locator(".recovery-key").innerText();
  await inspect(page, "standbys-key");
  if (!isWindow(page)) {
    await page.emulateMedia({ media: "print" });
    await page.locator("main h1").waitFor({ state: "hidden" });
    await page.locator(".recovery-key").waitFor();
  }
  await laptop.kill();

  await other.goto(new URL(`${contestPath(contest)}/network`, other.url()).href);
  const from = (await other.getByText("This machine's address").innerText()).split(": ")[1];
  await openHome(empty);
  await other.getByText("Backup and recovery").click();
  await other.getByText("Recover a contest").click();
  await other.getByLabel("Recovery key").fill(key.toLowerCase());
  await other.getByLabel("Address of a machine").fill(from);
  await inspect(other, "standbys-recover");
  await other.getByRole("button", { name: "Take over" }).click();
  await other.getByRole("link", { name: "Dashboard" }).waitFor();
  assert.ok(await isMain(empty));
  await empty.kill();

  await openHome(restored);
  await other.getByText("Backup and recovery").click();
  await other.locator(".backup [type=file]").setInputFiles(backup);
  await other.getByLabel("Backup key or passphrase").fill(await backupKeyOf(laptop.root));
  await other.getByRole("button", { name: "Restore a backup" }).click();
  other.once("dialog", (dialog) => void dialog.accept());
  await other.getByRole("button", { name: "Continue here" }).click();
  await until("the backup continues", async () => await isMain(restored));
});
