/** In the page: an import's questions and its undo, and the generations of the automatic backup. */
import assert from "node:assert/strict";
import { mkdir, writeFile } from "node:fs/promises";
import { test } from "node:test";
import { backupKeyOf } from "../../../src/host/backup/secrets.ts";
import { backupAt } from "../../../src/host/backup/read.ts";
import { contestsIn } from "../../../src/node/config/index.ts";
import { command, contestFolder, until } from "../../src/host/machine.ts";
import { repeats } from "../../support/forms.ts";
import { inspect, openLaptop } from "./setup/laptop.ts";
import { User } from "./user.ts";
import { openWorldWithPages } from "../rendering/browser.ts";

test("mistakes are caught or taken back in the page", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const [machine, spare] = [world.machine("data"), world.machine("spare")];
  const { at, newPage } = await openLaptop(t, browser);
  await machine.start(["web"], "page");
  const page = await newPage(machine.pageOf(null));
  page.on("dialog", (dialog) => void dialog.accept());
  const teacher = new User(page);
  const logins = async () =>
    (await machine.ask(null, "class-people", { class: "9A" })).people.map(
      ({ name, username }) => `${name} ${username}`,
    );
  await machine.ask(null, "create-class", { name: "9A", kind: "class" });
  await machine.ask(null, "add-person", { class: "9A", name: "Bo Ray", username: "pc1" });
  await machine.ask(null, "add-person", { class: "9A", name: "Cy Fox", username: "pc2" });

  await t.test("shifted usernames need answers, and the import can be undone", async () => {
    await writeFile(at("list.csv"), "Name,Username\nAl Lee,pc1\nBo Ray,pc2\nCy Fox,pc3");
    await page.reload();
    await page.getByRole("link", { name: "People", exact: true }).first().click();
    await teacher.pick(page.getByRole("button", { name: "Import a list" }), at("list.csv"));
    await page
      .getByRole("group", { name: /^Bo Ray/ })
      .getByRole("radio", { name: /Bo Ray/ })
      .check();
    const update = page.getByRole("button", { name: "Update the class" });
    await inspect(page, "questions");
    assert.ok(await update.isDisabled());
    await teacher.press("Accept the suggestions");
    await update.click();
    await page.getByRole("dialog").waitFor({ state: "detached" });
    assert.deepEqual(await logins(), ["Al Lee pc1", "Bo Ray pc2", "Cy Fox pc3"]);
    await teacher.press("Undo the import into 9A");
    await until("it is undone", async () => String(await logins()) === "Bo Ray pc1,Cy Fox pc2");
  });

  const restoring = repeats("test/src/host/backup/operations.test.ts");
  await t.test("a deleted contest comes back, here and on a new machine", restoring, async () => {
    await machine.ask(null, "make", { folder: await contestFolder(at("week"), "Week", "class: 9A\n") });
    await machine.ask(null, "open-registration", { port: 0, announce: "", isNew: true });
    const [{ contest }] = contestsIn(machine.root);
    await mkdir(at("stick"));
    await machine.ask(null, "keep-backup", { folder: at("stick"), passphrase: null });
    await machine.ask(null, "delete-contest", { contest });
    await machine.ask(null, "refresh-backup", {});
    const [{ generations }] = await command(machine, "restore", "--list");
    const last = String(generations.findLast(({ lastCopyOf }) => lastCopyOf.includes("Week")).number);

    const other = await newPage((await spare.start(["web"], "page")).address);
    await other.getByText("Backup and recovery").click();
    await other.getByLabel("Backup file").setInputFiles(await backupAt(at("stick")));
    await other.getByLabel("Backup key or passphrase").fill(await backupKeyOf(machine.root));
    await other.getByRole("button", { name: "Restore a backup" }).click();
    await other.getByLabel("Generation").selectOption(last);
    await other.getByRole("button", { name: "Restore a backup" }).click();
    await until("the new machine has it", async () => contestsIn(spare.root).length === 1);

    await page.goto(machine.pageOf(null));
    await page.getByText("Backup and recovery").click();
    await teacher.press("Show earlier generations");
    await page.getByLabel("Generation").selectOption(last);
    await teacher.press("Restore into a new folder");
    await page.getByText("Your present data is unchanged").waitFor();
    await inspect(page, "generations");
    await teacher.press("Bring back “Week”");
    await page.getByRole("button", { name: "Continue here" }).click();
    await until("it runs again", async () => await machine.call(contest, "open-contest", { inMs: 0 }));
  });
});
