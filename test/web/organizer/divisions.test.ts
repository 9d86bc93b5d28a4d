import assert from "node:assert/strict";
import { test } from "node:test";
import { checkView } from "../pictures.ts";
import { Room } from "../guests/room.ts";
import { springCup } from "./spring-cup.ts";
import { openWorldWithPages } from "../rendering/browser.ts";

test("divisions: the scoreboard and the ceremony put each under its heading", async (t) => {
  const { browser } = await openWorldWithPages(t);
  const hall = await Room.open({ ...springCup(1), hasSecondSage: false });
  t.after(async () => await hall.close());
  const sage = hall.service("sage");
  for (const [name, division] of Object.entries({ Ada: "Advanced", Bob: "Beginners", Cy: "Advanced" }))
    await sage.ask("roster-add", { name, division });
  await sage.ask("open-contest", { inMs: null });
  const page = await browser.newPage();
  page.setDefaultTimeout(90_000);
  await page.goto(await hall.page("sage"));
  const assertOrder = async (selector, name) => {
    await page.locator(selector).nth(6).waitFor();
    await checkView(page, name);
    // Each row's style has its line, and the order in the document is another one.
    const lines = await page
      .locator(selector)
      .evaluateAll((all) => all.map((each) => [Number(/\d+/.exec(each.getAttribute("style"))), each.textContent]));
    assert.equal(new Set(lines.map(([top]) => top)).size, 7);
    const words = lines.sort(([a], [b]) => a - b).map(([, text]) => /No|p1|Advanced|Ada|Cy|Beginners|Bob/.exec(text));
    assert.match(words.join(" "), /^No p1 Advanced (Ada Cy|Cy Ada) Beginners Bob$/);
  };
  await page.getByRole("link", { name: "Scoreboard" }).first().click();
  await assertOrder(".board-rows > *", "board-divisions");
  await sage.ask("order", { wish: { type: "end" } });
  await page.goto(new URL("/ceremony", page.url()).href);
  await page.getByRole("button", { name: "Start", exact: true }).click();
  await assertOrder(".ceremony-rows > *", "ceremony-divisions");
});
