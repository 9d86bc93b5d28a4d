/** Chromium keeps a page from a public address from asking the local network, so only its user can switch hosts. */
import { test } from "node:test";
import { until } from "../../src/host/machine.ts";
import { NO_BROWSER, startFullBrowser } from "../browser.ts";
import { enter, newPage } from "./actions.ts";
import { Room } from "./room.ts";

test("a page from a public address continues at a host in the room", { skip: NO_BROWSER }, async (t) => {
  const room = await Room.open();
  t.after(async () => await room.close());
  const [cloud, local] = [await room.serveGuests("p1"), await room.serveGuests("sage")];
  const spaces = `127.0.0.1:${new URL(cloud).port}=public,127.0.0.1:${new URL(local).port}=local`;
  const browser = await startFullBrowser(`--ip-address-space-overrides=${spaces}`);
  t.after(async () => await browser.close());
  const page = await newPage(browser);
  await page.goto(cloud);
  await enter(page, "Ada");
  await page.getByRole("button", { name: "Signed in as Ada" }).waitFor();
  await until("the page knows the other host", async () =>
    (await page.evaluate("JSON.stringify(localStorage)")).includes(local),
  );
  await room.kill("p1");
  await page.getByRole("button", { name: /^Continue at/ }).click();
  await page.waitForURL((url) => url.href.startsWith(local));
  await page.getByRole("button", { name: "Signed in as Ada" }).waitFor();
});
