/** "Why is my solution wrong?" in Chromium, on a real network. SCREENSHOTS names a folder for pictures of the views. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { NO_BROWSER, startBrowser } from "../browser.ts";
import { Hall, RIGHT, WRONG } from "./dashboard/hall.ts";

test("jury: from the dashboard to a failed test's difference: two clicks", { skip: NO_BROWSER }, async (t) => {
  const hall = await Hall.open(3);
  t.after(async () => await hall.close());
  const browser = await startBrowser();
  t.after(async () => await browser.close());
  await hall.service("sage").ask("open-contest", { inMs: 0 });
  await hall.network.elected();
  const submit = async (name: string, source: string) =>
    await hall.network.verdict(name, await hall.network.submit(name, "sum", "python3", source));
  await submit("p1", WRONG);
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  const errors: string[] = [];
  page.on("pageerror", ({ message }) => errors.push(message));
  const shoot = async (name: string) =>
    process.env["SCREENSHOTS"] && (await page.screenshot({ path: `${process.env["SCREENSHOTS"]}/${name}.png` }));
  await page.goto(await hall.page("sage"));
  await page.getByRole("navigation").getByRole("link", { name: "Submissions", exact: true }).click();
  await submit("p2", RIGHT);
  await page.getByRole("link", { name: "p2" }).waitFor();
  await shoot("list");
  await page.getByRole("link", { name: "p1" }).click();
  assert.match(await page.locator(".difference").innerText(), /7[^]*42/);
  await shoot("details");
  await page.setViewportSize({ width: 390, height: 800 });
  await page.emulateMedia({ colorScheme: "dark" });
  await shoot("details-narrow");
  await page.getByRole("link", { name: "All submissions" }).click();
  await page.getByLabel("Verdict").selectOption("WA");
  await page.getByRole("link", { name: "p2" }).waitFor({ state: "detached" });
  await shoot("list-narrow");
  await page.getByRole("link", { name: "p1" }).click();
  await page.getByRole("button", { name: "Rejudge" }).click();
  await page.getByText("One submission").waitFor();
  assert.deepEqual(errors, []);
});
