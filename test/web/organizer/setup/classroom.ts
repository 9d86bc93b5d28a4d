/**
 * Follows the numbered sections of classroom.md. The command and the name of every control come from the guide,
 * where they are in bold, so the test fails when the guide and the page disagree.
 */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { writeTree } from "../../../support/trees.ts";
import { codeIn } from "../../guests/actions.ts";
import { readGuide } from "../guide.ts";
import { User } from "../user.ts";
import { downloadedRows, inspect, openLaptop, submit } from "./laptop.ts";

const CLICKS_MAX = 25;
/** Both sandboxes can run these programs. */
const RIGHT = "# @FAKE@ sum\na, b = map(int, input().split())\nprint(a + b)\n";
/** It fails one test of four. */
const NO_NEGATIVES = `a, b = map(int, input().split())
print(abs(a) + b)
${["1 1", "1 2", "-5 3", "40 2", "0 0"].map((input) => `# @FAKE@ when ${input}: ${input === "-5 3" ? "print 8" : "sum"}\n`).join("")}`;
const PUPILS = ["Zoë Müller", "Ada Lovelace", "007", ...Array.from({ length: 22 }, (_, at) => `Pupil ${at + 1}`)];
const DOT = {
  name: "dot.svg",
  mimeType: "image/svg+xml",
  buffer: Buffer.from(
    '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="40"><circle cx="20" cy="20" r="9"/></svg>',
  ),
};
const FOLDER = {
  "statement.md": "# A plus B\n\nRead two integers $a$ and $b$, and print their sum.\n",
  "solution.py": RIGHT,
  ...Object.fromEntries(
    Object.entries({ sample: [1, 1], 1: [1, 2], 2: [-5, 3], 3: [40, 2], 4: [0, 0] }).flatMap(([name, [a, b]]) => [
      [`${name}.in`, `${a} ${b}\r\n`],
      [`${name}.out`, `${a + b}\r\n`],
    ]),
  ),
};

/** Without the `browser` of a world, the laptop and the browser are real. */
export async function followClassroomGuide(t, browser) {
  const { commands, names, next } = await readGuide("A lesson");
  const { at, command, newPage } = await openLaptop(t, browser);
  await writeTree(at("aplusb"), FOLDER);
  await writeFile(at("9b.csv"), `\uFEFFName;Class\r\n${PUPILS.map((name) => `${name};9b\r\n`).join("")}`);

  assert.equal(commands.length, 1, "there is no command after the first");
  const page = await command(...commands[0].replace(/^dikast /, "").split(" "));
  const teacher = new User(page);
  const button = () => page.getByRole("button", { name: next(), exact: true });
  const confirm = async () => {
    await teacher.press(next(), page.getByRole("dialog"));
    await page.getByRole("dialog").waitFor({ state: "detached" });
  };

  await teacher.click(button());
  await teacher.pick(button(), at("aplusb"));
  await confirm();
  await teacher.pick(button(), at("9b.csv"));
  await confirm();
  await page.getByText("9b · 25 pupils").waitFor();
  await page.locator(".setup-problem .spinner").waitFor({ state: "detached" });
  assert.equal(await page.locator(".setup-findings").count(), 0, "nothing is in the teacher's way");
  await inspect(page, "draft");
  await teacher.click(button());
  await page.locator(".guests-address").waitFor();

  // Printing would close the cards at once in a browser without a window.
  await page.evaluate(() => void (window.print = () => {}));
  await teacher.click(button());
  // Another pupil's random password may contain "ada".
  const card = (name: string) =>
    page.locator(".login-cards article").filter({ has: page.locator("h2", { hasText: name }) });
  await card("Zoë").waitFor({ state: "attached" });
  const [address, username, password] = await card("Zoë").locator("dd").allTextContents();
  const zoe = await newPage(address);
  await zoe.getByLabel(next(), { exact: true }).fill(username);
  await zoe.getByLabel(next(), { exact: true }).fill(password);
  await zoe.getByRole("button", { name: next(), exact: true }).click();
  const ada = await newPage(codeIn(await card("Ada").locator("path").last().getAttribute("d")));
  for (const pupil of [zoe, ada]) await pupil.getByText("The problems will appear here").waitFor();
  await ada.locator(".account").getByText("Ada Lovelace").waitFor({ state: "attached" });
  await page.getByText("2 of 25 online").waitFor();
  await inspect(page, "invite");

  await teacher.click(button());
  await page.getByRole("dialog").getByText("Registration stays open").waitFor();
  await inspect(page, "start");
  await confirm();
  const submitButton = next();
  await submit(ada, RIGHT, submitButton);
  await submit(zoe, NO_NEGATIVES, submitButton);
  await ada.locator(".mine").getByText("100/100").waitFor();
  await zoe.locator(".mine").getByText("75/100").waitFor();
  await zoe.getByRole("link", { name: "Scoreboard" }).click();
  await zoe.getByText("The scoreboard is hidden").waitFor();
  await inspect(zoe, "hidden-scoreboard");

  assert.equal(await zoe.getByText("Frozen").count(), 0);
  await zoe.getByRole("link", { name: "Problems" }).click();
  await zoe.getByText("Total: 75/100 points").waitFor();
  await inspect(zoe, "own-points");

  const tabs = page.getByRole("navigation", { name: "Contest" }).getByRole("link");
  const tab = () => tabs.filter({ hasText: next() });
  await teacher.click(tab());
  await page.getByRole("heading", { name: "2 of 25 online" }).waitFor();
  assert.ok((await tabs.count()) <= 7);
  const row = (name: string) => page.locator(".class-grid tbody tr").filter({ hasText: name });
  await row("007").getByText("not signed in").waitFor();
  await row("Ada")
    .getByRole("link", { name: "100 1 attempt" })
    .waitFor()
    .catch(async () => assert.fail(`Ada's points are missing:\n${await page.locator("body").innerText()}`));
  await inspect(page, "class");
  await teacher.click(row("Zoë").getByRole("link", { name: "75 1 attempt" }));
  await page.getByText("-5 3", { exact: true }).waitFor();
  await teacher.click(button());
  await page.getByRole("dialog").getByRole("textbox").fill("What about negative numbers?");
  await Promise.all([confirm(), zoe.locator(".toasts").getByText("Comment for you").waitFor()]);
  await inspect(page, "pupils-program");
  await page.goBack();
  await page.getByLabel(next()).selectOption({ label: next() });
  await zoe.getByRole("link", { name: /^Clarifications/ }).click();
  await zoe.getByRole("link", { name: "Open the submission" }).click();
  await zoe.getByText("What about negative numbers?").waitFor();
  await zoe.getByText("-5 3", { exact: true }).waitFor();
  await zoe.getByText('Line 1: expected "-2", got "8".').waitFor();
  await zoe.getByText(/^≤ \d/).first().waitFor();
  await inspect(zoe, "failed-test");
  await ada.getByRole("link", { name: "Clarifications" }).click();
  await ada.getByText("No clarifications yet").waitFor();

  // The teacher decides that the sign of the first number does not matter, which only Zoë's program agrees with.
  await page.getByRole("link", { name: "Problems", exact: true }).click();
  await page.getByRole("button", { name: "Edit: A. A plus B" }).click();
  await page.getByLabel("Test 3: Answer").fill("8");
  await page.getByRole("button", { name: "Group the tests into subtasks" }).click();
  await page.getByLabel("Add an image").setInputFiles(DOT);
  await page.locator('.setup-preview img[src^="data:"]').waitFor();
  await inspect(page, "edit-running");
  for (let left = 2; left > 0; left -= 1) await page.getByRole("button", { name: "Remove the last subtask" }).click();
  await page.getByRole("button", { name: "Save the problem" }).click();
  // Only the real sandbox runs the model solution, which now fails.
  if (browser === undefined) await page.getByRole("dialog").getByRole("button", { name: "This is intended" }).click();
  await page.getByRole("button", { name: "Apply", exact: true }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Apply", exact: true }).click();
  await zoe.getByText("Accepted · 100/100").first().waitFor();
  await page.goBack();
  await page.getByRole("button", { name: "Edit: A. A plus B" }).waitFor();
  await inspect(page, "edit-problems");

  await teacher.click(tab());
  await page.getByText("The contest has not ended yet.").first().waitFor();
  await inspect(page, "grades-open");
  await teacher.click(button());
  await confirm();
  await page.getByText("Nothing is open that could change these results.").waitFor();
  const [head, ...rows] = await downloadedRows(page, async () => await teacher.click(button()));
  await inspect(page, "grades");

  assert.deepEqual(names, [], "the test has done every step of the guide");
  t.diagnostic(`${teacher.clicks} clicks`);
  assert.ok(teacher.clicks <= CLICKS_MAX, `${teacher.clicks} clicks`);
  assert.deepEqual(head, ["Name", "Class", "A. A plus B", "Total", "Percent", "Submissions", "Note"]);
  assert.equal(rows.length, PUPILS.length);
  assert.deepEqual(rows[0], ["Zoë Müller", "9b", 100, 100, 100, 1]);
  assert.deepEqual(rows[1], ["Ada Lovelace", "9b", 75, 75, 75, 1]);
  assert.deepEqual(rows[2], ["007", "9b", 0, 0, 0, 0, "Absent; No submissions"]);
}
