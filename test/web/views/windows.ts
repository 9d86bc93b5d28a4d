/** Shows fake contests in a world, for the view tests that need no layout. */
import { openWorldWithPages } from "../rendering/browser.ts";
import { problemStage, showProblem } from "./problem-stage.ts";

/** `open` returns the stage. It is called once the world is there. */
export async function inWorld(t, open) {
  const { world, browser } = await openWorldWithPages(t);
  const stage = await open();
  t.after(async () => await stage.close());
  return { world, browser, stage, page: await browser.newPage() };
}

export async function openProblem(t, answers = {}) {
  const { browser, stage, page } = await inWorld(t, async () => await problemStage(answers));
  return { browser, ...(await showProblem(page, stage)) };
}
