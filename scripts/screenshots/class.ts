/** Holds a short lesson in an empty data directory, for the pictures of a teacher's pages. */
import type { Browser, Page } from "playwright-core";

export const CLASS_VIEWS = ["lesson", "marking", "class"] as const;

const LIST = { name: "9B.csv", mimeType: "text/csv", buffer: Buffer.from("Name\nAda\nBen\nMei\nTom\n") };
/** It forgets the centuries. */
const PROGRAM = 'year = int(input())\nif year % 4 == 0:\n    print("yes")\nelse:\n    print("no")\n';

export async function holdLesson(
  browser: Browser,
  page: Page,
  save: (view: (typeof CLASS_VIEWS)[number]) => Promise<void>,
): Promise<void> {
  const press = async (name: string): Promise<void> =>
    await page.getByRole("button", { name, exact: true }).last().click();
  const confirm = async (name: string): Promise<void> =>
    await page.getByRole("dialog").getByRole("button", { name, exact: true }).click();
  const follow = async (name: string): Promise<void> => await page.getByRole("link", { name, exact: true }).click();
  const begin = async (preset: string, name: string, problems: readonly string[]): Promise<void> => {
    await press(preset);
    await page.getByRole("textbox", { name: "Name" }).fill(name);
    for (const problem of problems) {
      await press(`Add ${problem}`);
      await page.getByRole("heading", { name: problem }).waitFor();
    }
  };

  await begin("New lesson", "Conditions", ["Ticket Price", "Leap Year"]);
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), press("Import a list")]);
  await chooser.setFiles(LIST);
  await confirm("Add 4 people");
  await page.getByText("4 pupils").waitFor();
  await page.locator(".toast-text, .spinner").first().waitFor({ state: "detached" });
  await save("lesson");
  await press("Invite the class");
  await page.locator(".guests-address").waitFor();
  await page.evaluate("void (window.print = () => {})");
  await press("Print login cards");
  const card = page.locator(".login-cards article").nth(1);
  await card.waitFor({ state: "attached" });
  const [address, username, password] = await card.locator("dd").allTextContents();
  await press("Start");
  await confirm("Start");
  await submitAs(browser, `${address}#login=${username}:${password}`);

  await follow("Grades");
  await press("End now");
  await confirm("End now");
  await press("60");
  await page.locator(".source .cm-line").first().waitFor();
  await page.getByRole("dialog").getByLabel("Points").fill("70");
  await page.getByRole("dialog").getByLabel("Comment").fill("Clearly written. Was 1900 a leap year?");
  await page.locator(".toast-text").first().waitFor({ state: "detached" });
  await save("marking");
  await confirm("Save");

  await follow("All contests");
  await begin("New homework", "Loops", ["Countdown"]);
  await press("Invite the class");
  await press("Start");
  await confirm("Start");
  await follow("All contests");
  await page.getByRole("region", { name: "Running" }).waitFor();
  await save("class");
}

async function submitAs(browser: Browser, link: string): Promise<void> {
  const page = await browser.newPage();
  await page.goto(link);
  await page.getByRole("link", { name: "Leap Year" }).click();
  await page.locator(".cm-content").click();
  await page.keyboard.insertText(PROGRAM);
  await page.getByRole("button", { name: "Submit", exact: true }).click();
  await page.locator(".mine").getByText("60/100").waitFor();
  await page.close();
}
