/** What the page of a draft says about weak tests, and about who receives which files. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { packageFiles } from "../../support/folders.ts";
import { writeTree } from "../../support/trees.ts";
import { openWorld } from "../../support/world/index.ts";
import { openWindow } from "./window.ts";

/** `sum` is a package to begin with. */
async function openDraft(t, sum) {
  const laptop = (await openWorld(t)).machine("laptop");
  await laptop.start(["web"], "page");
  await laptop.ask(null, "make", { name: "Exercises" });
  if (sum !== undefined) {
    await writeTree(`${(await laptop.ask(null, "making")).making.folder}/sum`, sum);
    await laptop.ask(null, "change-problem", { problem: "sum", change: { type: "take-in" } });
  }
  const page = await openWindow(laptop.pageOf(null));
  await page.find("main h1");
  page.go("/home/make");
  return page;
}

test("setup warns of weak tests, saves the stricter comparison, and checks addresses", async (t) => {
  await using page = await openDraft(t);
  await page.press("Write a problem");
  await page.fill("Problem name", "Banner");
  await page.fill("Statement", "Print the letters as a banner.");
  const fill = async (number, input, answer) => {
    await page.fill(`Test ${number}: Input`, input);
    await page.fill(`Test ${number}: Answer`, answer);
  };
  await fill(2, "b", "b");
  await page.find("body", "copies its input would pass every hidden test");
  await fill(2, "b", "B");
  await fill(1, "aa", " A\nAAA");
  const cases = await page.field("Upper and lower case must match");
  assert.ok(cases.checked);
  cases.click();
  await page.find("body", "only in letter case");
  await page.press("Compare letter case");
  await page.press("Compare line by line");
  await page.gone("body", "would pass");
  await page.press("Save the problem");
  await page.press("Change the rules");
  await page.fill("Allowed addresses", "10.1.*");
  const addresses = await page.field("Allowed addresses");
  for (const type of ["change", "blur", "focusout"]) addresses.dispatchEvent(new page.document.defaultView.Event(type));
  await page.find("body", 'not "10.1.*"');
  assert.equal(addresses.value, "10.1.*");
  await page.press("Edit: A. Banner");
  for (const label of ["Compare line by line", "Upper and lower case must match"])
    assert.ok((await page.field(label)).checked, label);
});

test("setup shows what contestants will receive, and follows the level", async (t) => {
  const files = packageFiles("name: Sum\nlimits: { time_limit: 1 }\n", {
    "problem_statement/problem.en.tex": "Add two numbers. % too easy\n",
    "problem_statement/solution.tex": "Use the plus sign.\n",
  });
  await using page = await openDraft(t, files);
  await page.press("Change the rules");
  (await page.field("Every machine")).click();
  (await page.find("summary", "What contestants will receive")).click();
  const listed = async (heading) => (await page.find(".setup-distribution dt", heading)).nextElementSibling.textContent;
  assert.equal(await listed("Not shown"), "data/secret/");
  assert.equal(await listed("Contestants receive"), "problem.yaml, problem_statement/problem.en.tex");
  assert.equal(await listed("Stays behind until"), "problem_statement/solution.tex");
  (await page.field("Only the organizers")).click();
  assert.equal(await listed("Only judges"), "data/secret/");
});
