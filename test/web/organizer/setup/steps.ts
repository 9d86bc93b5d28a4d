/** An organizer's actions from the first page to the start of the contest. */
import type { Page } from "playwright-core";
import type { User } from "../user.ts";

const JUDGED_MS = 300_000;

export async function beginContest(user: User, name: string): Promise<void> {
  await user.press("Create a contest");
  await user.write(user.page.locator(".draft-fields").getByRole("textbox", { name: "Name" }), name);
  await user.page.keyboard.press("Enter");
  await user.page.getByRole("heading", { name, level: 1 }).waitFor();
}

/** `zips` are paths of packages. */
export async function addPackages(user: User, zips: readonly string[]): Promise<void> {
  await user.pick(user.page.getByRole("button", { name: "Choose ZIP files" }), zips);
  await user.page.getByText(/^Added: /).waitFor();
}

/** Opens the first problem's preview and waits until its samples are visible. */
export async function previewExamples(page: Page): Promise<void> {
  await page.getByRole("button", { name: /^Preview: A\./ }).click();
  await page.getByRole("dialog").getByRole("heading", { name: "Samples" }).waitFor();
}

export async function allJudged(user: User, problems: number): Promise<void> {
  const good = user.page.getByText("All solutions get the expected verdict");
  await good.nth(problems - 1).waitFor({ timeout: JUDGED_MS });
}

/** Applies all automatic fixes, including those of style. */
export async function fixAll(user: User): Promise<void> {
  await user.click(user.page.getByLabel(/^Show suggestions/));
  const button = user.page.getByRole("button", { name: /^Fix automatically/ });
  await user.click(button);
  await button.waitFor({ state: "detached" });
}

/** Returns true if every verdict was as expected. */
export async function rehearse(user: User): Promise<boolean> {
  await user.press("Try it out");
  await user.press("Rehearse");
  const end = user.page.getByText(/^\s*Rehearsal (passed|failed)\.$/);
  await end.waitFor({ timeout: JUDGED_MS });
  const hasPassed = (await end.innerText()).includes("passed");
  await user.page.keyboard.press("Escape");
  return hasPassed;
}

/** Opens registration for the local network, and returns the link. */
export async function openRegistration(user: User): Promise<string> {
  await user.press("Invite participants");
  return await user.page.getByLabel("Link", { exact: true }).inputValue({ timeout: JUDGED_MS });
}

/** Opens the invitation's further options, and returns the `dikast://` invite. */
export async function showInvite(user: User): Promise<string> {
  await user.press("More options");
  return await user.page.getByRole("textbox", { name: "Invite" }).inputValue();
}
