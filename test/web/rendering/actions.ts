/** What the organizer and a guest do in the tests of windows. */
import { publicYaml } from "../../support/public-settings.ts";
import { writeTree } from "../../support/trees.ts";

export async function enter(page, name) {
  await page.fill("Your name", name);
  await page.press("Join");
  await page.click("Continue to the contest");
}

/** Submits a Python program to the first problem. */
export async function submit(page, source) {
  (await page.find('a[href$="/problems"]')).click();
  (await page.find('.problem-list a[href*="/problems/"]')).click();
  await page.find(".editor-pane .cm-content");
  if (page.document.querySelector('select[aria-label="Language"]') !== null) await page.choose("Language", "python3");
  await page.write(source);
  await page.press("Submit");
  (await page.find("[role=tab]", "Submissions")).click();
}

/** Presses a button, and then the one of the same name in its dialog. */
export async function confirm(page, name, within) {
  await page.press(name, within);
  await page.press(name, "dialog");
}

const PROBLEM = {
  "sum/problem.yaml": "name: Two Numbers\nlimits:\n  time_limit: 1\n",
  "sum/problem_statement/problem.en.md": "Add both numbers.\n",
  "sum/data/sample/1.in": "17 25\n",
  "sum/data/sample/1.ans": "42\n",
  "sum/data/secret/1.in": "1 2\n",
  "sum/data/secret/1.ans": "3\n",
};

/** Hosts "Two Numbers" on the world's machine `sage`. `yaml` is the text of contest.yaml. */
export async function host(world, yaml, files = {}) {
  const folder = await writeTree(world.at("contest"), { "contest.yaml": publicYaml(yaml), ...PROBLEM, ...files });
  const sage = world.machine("sage");
  return Object.assign(sage, await sage.start(["sage", folder, "--guests", "127.0.0.1:8080", "--lead", "1"]));
}
