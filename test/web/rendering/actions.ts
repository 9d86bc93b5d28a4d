/** A guest's actions in a window. */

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
export async function confirm(page, name, within = undefined) {
  await page.press(name, within);
  await page.press(name, "dialog");
}
