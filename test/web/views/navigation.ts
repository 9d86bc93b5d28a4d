import { settled } from "../../support/settled.ts";

/** Switches the view as a link does, which costs a fraction of loading the page. */
export async function moveTo(page, place) {
  await page.evaluate(`history.pushState(null, "", "/${place}"); dispatchEvent(new Event("popstate"))`);
  await settled(page);
}
