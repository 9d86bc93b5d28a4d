import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { settled } from "../../support/settled.ts";
import { savedPath } from "../browser.ts";
import { openWorldWithPages } from "../rendering/browser.ts";
import { enter, newPage } from "./actions.ts";
import { Room } from "./room.ts";

const files = {
  "contest/sum/problem_statement/problem.en.tex": "\\problemname{Sum}\nAdd them. \\includegraphics{map.svg}\n",
  "contest/sum/problem_statement/map.svg": '<svg xmlns="http://www.w3.org/2000/svg" width="30" height="20"/>',
  "contest/sum/attachments/my hint.txt": "Use a loop.",
};

test("guests: one has waited in the lobby: the statement and its picture need no request", async (t) => {
  const { browser } = await openWorldWithPages(t);
  const room = await Room.open({ machines: 0, files, yaml: "evaluators: organizers\n" });
  t.after(async () => await room.close());
  const page = await newPage(browser);
  const asked = [];
  const showsPicture = async () => await page.locator('.prose img[src^="data:image/svg+xml"]').waitFor();
  const firstAnswer = Promise.withResolvers();
  await page.route(/\/guest\//, async (route) => await firstAnswer.promise.then(async () => await route.abort()));
  await page.goto(await room.serveGuests("sage"));
  await page.getByText("Connecting to the contest").waitFor();
  const outage = page.getByText("Cannot reach the contest.");
  assert.equal(await outage.count(), 0, "a host that has yet to answer is not lost");
  firstAnswer.resolve();
  await outage.waitFor();
  await page.unrouteAll();
  await Promise.all([page.waitForResponse(/\.pictures/), enter(page, "Ada")]);
  await settled(page);
  page.on("request", (request) => asked.push(request.url()));
  await room.service("sage").ask("open-contest", { inMs: 0 });
  await page.getByRole("link", { name: "Sum" }).click();
  await showsPicture();
  assert.deepEqual(
    asked.filter((url) => /problem-page|problem-file|\/sealed\//.test(url)),
    [],
  );
  const nextAnswer = Promise.withResolvers();
  await page.route(/\/guest\//, async (route) => await nextAnswer.promise.then(async () => await route.continue()));
  await page.reload();
  await page.getByText("Connecting to the contest").waitFor();
  assert.equal(await outage.count(), 0, "nor is it lost for a guest who returns");
  nextAnswer.resolve();
  await showsPicture();

  const [saved] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("link", { name: "my hint" }).click(),
  ]);
  assert.ok(
    asked.some((url) => url.includes("/guest/problem-file")),
    "an attachment comes in an encrypted call",
  );
  assert.deepEqual(
    [saved.suggestedFilename(), await readFile(await savedPath(saved), "utf8")],
    ["my hint.txt", "Use a loop."],
  );
});
