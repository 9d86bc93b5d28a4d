/** Judging errors on the dashboard. Every cluster must time out first, so the timeouts are short. */
import { test } from "node:test";
import { openWorld } from "../../support/world/index.ts";
import { Room, UNJUDGED } from "../guests/room.ts";
import { springCup } from "../organizer/spring-cup.ts";
import { openWindow } from "./window.ts";

const REASON = "the fake was told to";

test("judge errors: they are shown with their reason, retried and dismissed", async (t) => {
  const world = await openWorld(t);
  const hall = await Room.open({
    ...springCup(4),
    hasSecondSage: false,
    timing: { assignmentMs: 6000, evaluationSilentMs: 2000 },
  });
  t.after(async () => await hall.close());
  const sage = hall.service("sage");
  await sage.ask("open-contest", { inMs: null });
  await hall.network.elected();
  await using page = await openWindow(await hall.page("sage"));
  const hasFailed = async () => (await sage.ask("life", {})).life.deadLetters.length > 0;
  await hall.network.submit("p2", "lamps", "python3", UNJUDGED);
  await world.until("every attempt has failed", hasFailed);
  await page.find("main", "of p2 to problem C could not be judged");

  (await page.find("header nav a", "Submissions")).click();
  await page.press("Retry", await page.find("main li", REASON));
  await page.gone("main li", REASON);
  await world.until("it has failed again", hasFailed);
  await page.press("Dismiss", await page.find("main li", REASON));
  await page.press("Dismiss", "dialog");
  await page.gone("h2", "Judging errors");
});
