/** What the pages show after a fork and an outage. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually } from "../../../support/eventually.ts";
import { settled } from "../../../support/settled.ts";
import { checkView } from "../../pictures.ts";
import { go } from "../tabs.ts";
import { User } from "../user.ts";
import { RIGHT, Room } from "../../guests/room.ts";
import { springCup } from "../spring-cup.ts";
import { openWorldWithPages } from "../../rendering/browser.ts";

const LONG_MS = 90_000;

test("a fork updates the pages, and the organizer accepts a delayed submission", async (t) => {
  const { browser } = await openWorldWithPages(t);
  const hall = await Room.open({ ...springCup(4), hasSecondSage: false, timing: { recoveryMs: 6000 } });
  t.after(async () => await hall.close());
  const { network } = hall;
  const sage = () => hall.service("sage");
  await sage().ask("open-contest", { inMs: null });
  await network.elected();
  await network.verdict("p2", await network.submit("p2", "sum", "python3", RIGHT));
  await settled(network);

  // The teams continue without the sage, and then p1 is all alone.
  await network.stop("sage");
  const dropped = await network.verdict("p1", await network.submit("p1", "sum", "python3", RIGHT));
  for (const name of ["p2", "p3", "p4"]) await network.stop(name);
  const late = await network.submit("p1", "lamps", "python3", RIGHT);
  await network.stop("p1");

  // The sage takes over, and the contest ends on its branch.
  await network.restartSage();
  await sage().ask("order", { wish: { type: "notice", problem: null, text: "We are back." } });
  await eventually("the sage leads", () => network.node("sage").status().isCentralLeader, LONG_MS);
  const byMs = Date.now() + 3000 - network.node("sage").status().endsAt;
  await sage().ask("order", { wish: { type: "extend", byMs } });
  await eventually("the contest is over", () => network.node("sage").status().phase === "ended", LONG_MS);

  const [organizer, team] = [await browser.newPage(), await browser.newPage()];
  for (const page of [organizer, team]) page.setDefaultTimeout(LONG_MS);
  await organizer.goto(await hall.page("sage"));
  await organizer.getByRole("heading", { name: "Latest submissions" }).waitFor();

  await organizer.getByRole("link", { name: "Results", exact: true }).click();
  await organizer.getByText(/not heard since before the end: p\d, p\d, p\d, p\d/).waitFor();
  await organizer.getByRole("button", { name: "Finalize anyway" }).click();
  await organizer.getByRole("dialog").getByText("Not heard since before the end").waitFor();
  await checkView(organizer, "cut-off");
  await organizer.keyboard.press("Escape");
  await organizer.getByRole("link", { name: /^Dashboard/ }).click();

  await network.startParticipant("p1");
  const stale = new Set();
  t.after(
    hall.service("p1").listen((event) => event.type === "changed" && event.what.forEach((name) => stale.add(name))),
  );
  await team.goto(await hall.page("p1"));
  await settled(network, organizer, team);
  for (const name of ["standings", "submissions", "life", "board"]) assert.ok(stale.has(name), name);

  await team.goto(new URL(`/submissions/${late}`, team.url()).href);
  await team.getByText("no one could confirm that time").waitFor();
  // On a fast machine the sage was away for less than ten seconds, which is not recorded as an outage.
  const item = organizer.locator("li[data-kind=outage], li[data-kind=claimed-times]").first();
  await item.filter({ hasText: "p1" }).waitFor();
  await checkView(organizer, "delayed");
  const accept = { name: /^(?:Count the work from when it was sent|Accept the time)/ };
  await item.getByRole("button", accept).first().click();
  await organizer.getByRole("dialog").getByRole("button", accept).click();
  await settled(network, organizer, team);
  const { rows } = (await sage().ask("board", { full: true })).board;
  assert.equal(rows.find((row) => row.displayName === "p1").solved, 2);
  assert.equal(await team.getByText("no one could confirm that time").count(), 0);
  assert.equal((await network.verdict("p1", dropped.submission)).receivedAt, dropped.receivedAt);

  await go(new User(organizer), "Machines");
  await organizer.getByRole("columnheader", { name: "Work used" }).waitFor();
  await organizer.getByRole("row", { name: /p2.* m?s/ }).waitFor();
  await team.goto(new URL("/network", team.url()).href);
  await team.getByText("your submissions have used").waitFor();

  // On a busy machine, the sage may take over again during the restart.
  const [fork] = network.node("p1").status().forks;
  await network.stop("p1");
  await network.startParticipant("p1");
  assert.partialDeepStrictEqual(network.node("p1").status().forks, [fork], "a restart does not forget the fork");
});
