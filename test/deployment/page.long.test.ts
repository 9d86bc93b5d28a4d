/** What the page offers around the downloads: guests can install from their host, and its owner can quit. */
import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { lineOf, run, start } from "../support/command.ts";
import { temporaryDirectory } from "../support/directories.ts";
import { NO_BROWSER, startBrowser } from "../web/browser.ts";
import { inspect } from "../web/organizer/setup/laptop.ts";

test("a host offers its downloads to guests, and quits from its page", { skip: NO_BROWSER }, async (t) => {
  const directory = await temporaryDirectory(t);
  const [contest, data] = [path.join(directory, "contest"), path.join(directory, "data")];
  await run("contest", "new", contest);
  const local = ["--listen", "/ip4/127.0.0.1/tcp/0", "--guests", "127.0.0.1:0", "--sandbox", "fake", "--no-open"];
  const sage = start(["sage", "--contest", contest, "--data-dir", data, ...local, "--json"], {}, 600_000);
  t.after(() => sage.process.kill());
  const { page: ownAddress, guests } = await lineOf(sage, "ready", 300_000);
  const browser = await startBrowser();
  t.after(() => browser.close());
  const open = async (address) => {
    const page = await (await browser.newContext({ reducedMotion: "reduce" })).newPage();
    page.setDefaultTimeout(120_000);
    await page.goto(address);
    return page;
  };
  mkdirSync(path.join(data, "downloads"));
  for (const name of [
    "SHA256SUMS",
    "dikast-1.0.0-macos-arm64.tar.gz",
    "dikast-1.0.0-windows-x64-setup.exe",
    "install.sh",
  ])
    writeFileSync(path.join(data, "downloads", name), name);

  await t.test("a guest downloads the installer, and cannot quit", async () => {
    const guest = await open(guests[0]);
    await guest.getByText("Install dikast on this computer").click();
    assert.match(
      await guest.locator(".install code").textContent(),
      /^curl -fsSL (http:\S+\/install)\/install\.sh \| sh -s \1$/,
    );
    await inspect(guest, "install");
    const [download] = await Promise.all([
      guest.waitForEvent("download"),
      guest.getByRole("link", { name: "Windows" }).click(),
    ]);
    assert.equal((await Array.fromAsync(await download.createReadStream())).join(""), download.suggestedFilename());
    assert.equal(await guest.getByRole("button", { name: "Quit" }).count(), 0);
  });

  await t.test("the owner confirms, and the process ends cleanly", async () => {
    const owner = await open(ownAddress);
    await owner.getByRole("link", { name: "Dashboard" }).waitFor();
    await owner.getByRole("button", { name: "Quit" }).click();
    await owner.getByRole("button", { name: "Keep running" }).waitFor();
    await inspect(owner, "quit");
    await owner.getByRole("dialog").getByRole("button", { name: "Quit" }).click();
    await owner.getByText("You can close this tab").waitFor();
    assert.equal((await sage.ended).code, 0);
  });
});
