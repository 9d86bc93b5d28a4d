/** With a Spanish browser: an answer on either of the organizer's machines holds on both. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openGuest } from "../../../src/guest-client/index.ts";
import { checkView } from "../../web/pictures.ts";
import { command, contestFolder, newStorage, until, WAIT_MS } from "./machine.ts";
import { openWorldWithPages } from "../../web/rendering/browser.ts";

test("open items: answers are shared with a standby, and outlast the laptop", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const [laptop, spare] = [world.machine("laptop"), world.machine("spare")];
  const rules = "languages: [python3]\nlate_registration: true\nevaluators: organizers\n";
  const folder = await contestFolder(world.at("c"), "Final", rules);
  const guests = "127.0.0.1:8080";
  const { contest } = await laptop.start([
    "sage",
    "--guests",
    guests,
    "--contest",
    folder,
    "--lead",
    "0",
    "--name",
    "Laptop",
  ]);
  const [{ invite }] = await command(laptop, "standby", "invite");
  await spare.start(["join", invite]);
  await until("the standby is ready", async () =>
    (await laptop.call(contest, "standbys")).machines.some(
      ({ name, state }) => name === "standby" && state === "ready",
    ),
  );
  const pupils = new Map();
  for (const name of ["Ada", "Ben", "Cyd"]) {
    const guest = await openGuest({ address: `http://${guests}`, contest, storage: newStorage() });
    await guest.register(name, null);
    pupils.set(name, guest);
  }
  await laptop.open(contest);
  for (const [name, guest] of pupils) {
    await until("the problem is read", async () => await guest.ask("problem-page", { problem: "A" }, () => {}));
    if (name === "Ada") await guest.ask("ask", { problem: null, text: "Is there cake?" }, () => {});
  }
  await command(laptop, "contest", "end");
  const untilOpen = async (machine, expected) =>
    await until(`this is open: ${expected}`, async () => {
      const { items } = await machine.call(contest, "open-items", {});
      assert.match(items.map(({ text }) => text).join("; "), expected);
      return true;
    });
  await untilOpen(spare, /^work may .*: Ada, Ben, Cyd; a question of Ada is not answered$/);

  const page = await (await browser.newContext({ locale: "es" })).newPage();
  page.setDefaultTimeout(WAIT_MS);
  await page.goto(spare.pageOf(contest));
  await page.getByRole("link", { name: "Resultados", exact: true }).click();
  await page.getByText("Una pregunta de Ada no tiene respuesta.").waitFor();
  await checkView(page, "open-spanish");
  const dialog = page.getByRole("dialog");
  for (const [name, fill] of [
    ["Escribir una respuesta", () => dialog.getByRole("textbox").fill("Sí")],
    ["Dejar de esperar", () => dialog.getByRole("combobox").selectOption("Ben")],
  ]) {
    await page.getByRole("button", { name }).click();
    await fill();
    await checkView(page, name);
    await dialog.getByRole("button", { name }).click();
    await dialog.waitFor({ state: "detached" });
  }
  await page.close();
  await untilOpen(laptop, /: Ada, Cyd$/);
  assert.match((await laptop.ok("clarify", "list")).stdout, /Sí/);
  assert.match(
    (await laptop.ok("decide", "--decline", "unheard", "--team", "cyd")).stdout,
    /Only for Cyd[^]*end: Ada\./,
  );
  await untilOpen(spare, /: Ada$/);

  await Promise.all([laptop.kill(), spare.kill()]);
  await spare.start(["sage"]);
  await untilOpen(spare, /"Laptop" does not answer; .*: Ada$/);
  await spare.ok("decide", "--accept", "unheard", "machines");
  assert.match((await spare.ok("decide")).stdout, /Nothing is open/);
});
