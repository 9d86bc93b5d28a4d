/** An organizer's actions on the dashboard. Each one navigates there with the mouse first. */
import type { Locator, Page } from "playwright-core";
import { go } from "../tabs.ts";
import type { User } from "../user.ts";

/** Clicks a button and confirms its dialog. */
async function confirmed(user: User, name: string): Promise<void> {
  await user.press(name);
  await user.press(name, user.page.getByRole("dialog"));
  await user.page.getByRole("dialog").waitFor({ state: "detached" });
}

async function goToDashboard(user: User): Promise<void> {
  if (!(await user.page.locator(".dashboard-more").isVisible())) await go(user, "Dashboard");
}

/** The row or card that says `text`. */
function entry(page: Page, text: string): Locator {
  return page.getByRole("main").getByRole("listitem").filter({ hasText: text });
}

export async function openContest(user: User): Promise<void> {
  await confirmed(user, /^Start(?: the contest)?$/);
  await user.page.getByRole("button", { name: "Pause" }).waitFor();
}

/** Waits until the answer form has disappeared. */
async function isAnswered(card: Locator): Promise<void> {
  await card.getByLabel("Write an answer").waitFor({ state: "detached" });
}

export async function answerQuickly(user: User, question: string, answer: string): Promise<void> {
  await goToDashboard(user);
  const card = entry(user.page, question);
  await user.press(answer, card);
  await isAnswered(card);
}

export async function postNotice(user: User, text: string): Promise<void> {
  await go(user, "Clarifications");
  await user.write(user.page.getByLabel("Text"), text);
  await user.press("Post");
  await user.press("Post", user.page.getByRole("dialog"));
  await entry(user.page, text).waitFor();
}

export async function bringBalloon(user: User, team: string, problem: string): Promise<void> {
  await go(user, "Balloons");
  await user.click(user.page.getByLabel(`${team}: balloon ${problem} delivered`));
}

/** Returns the printed text. */
export async function printFor(user: User, team: string): Promise<string> {
  await go(user, "Printing");
  const row = entry(user.page, team);
  // Without a dialog, printing would end before the paper could be read.
  await user.page.evaluate("void (window.print = () => {})");
  await user.press("Print", row);
  const paper = user.page.locator(".paper");
  await paper.waitFor({ state: "attached" });
  const text = (await paper.textContent()) ?? "";
  await user.page.evaluate("dispatchEvent(new Event('afterprint'))");
  await user.press("Mark as printed", row);
  await user.page.getByText("No print requests.").waitFor();
  return text;
}

export async function replaceTests(user: User, problem: string): Promise<void> {
  await go(user, "Problems");
  await user.click(user.page.getByText("Replace the whole package"));
  await user.choose(user.page.getByRole("combobox", { name: "Problem" }), problem);
  await confirmed(user, "Replace");
}

export async function pause(user: User, reason: string): Promise<void> {
  await goToDashboard(user);
  await user.press("Pause");
  const dialog = user.page.getByRole("dialog");
  await user.write(dialog.getByLabel("Reason"), reason);
  await user.press("Pause", dialog);
  await user.page.getByRole("banner").getByText(reason).waitFor();
}

export async function resume(user: User): Promise<void> {
  await user.press("Resume");
  await user.page.getByRole("button", { name: "Pause" }).waitFor();
}

export async function extend(user: User, by: string): Promise<void> {
  await user.press("Change end time");
  await user.press(by);
  await user.page.getByRole("dialog").waitFor({ state: "detached" });
}

export async function freeze(user: User): Promise<void> {
  await goToDashboard(user);
  await user.press("Freeze scoreboard");
  await user.page.getByRole("banner").getByText("Frozen").waitFor();
}

export async function disqualify(user: User, team: string, reason: string): Promise<void> {
  await go(user, "People");
  const row = user.page.getByRole("row").filter({ hasText: team });
  await user.press("Disqualify", row);
  const dialog = user.page.getByRole("dialog");
  await user.write(dialog.getByLabel("Reason"), reason);
  await user.press("Disqualify", dialog);
  await row.getByText(reason).waitFor();
}

export async function takeBack(user: User, team: string): Promise<void> {
  await go(user, "People");
  const row = user.page.getByRole("row").filter({ hasText: team });
  await user.press("Reinstate", row);
  await row.getByText("Ready").waitFor();
}

/** Creates a helper link for this machine and returns it. */
export async function inviteHelper(user: User, name: string): Promise<string> {
  await go(user, "Helpers");
  await user.choose(user.page.getByLabel("Link works"), "on this machine only");
  await user.write(user.page.getByLabel("Helper's name"), name);
  await user.press("Create link");
  return await entry(user.page, name).locator("code").innerText();
}

export async function handOver(user: User, to: string): Promise<void> {
  await go(user, "Machines");
  await user.click(user.page.getByRole("group").getByText("Hand over").first());
  await user.choose(user.page.getByLabel("Choose a machine"), to);
  await confirmed(user, "Hand over");
  await user.page.getByRole("banner").getByText("This machine has handed over the contest.").waitFor();
}
