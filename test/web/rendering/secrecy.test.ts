/** A contest with secrets and final tests in the pages of its organizer and of a guest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openWorld } from "../../support/world/index.ts";
import { Room } from "../guests/room.ts";
import { openWindow } from "./window.ts";
import { settled } from "../../support/settled.ts";
import { confirm, enter, submit } from "./actions.ts";

test("page: trusted judges, pretests and withheld keys", async (t) => {
  const world = await openWorld(t);
  const room = await Room.open({
    yaml: "evaluators: organizers\nfinal_tests: final\n",
    files: { "contest/sum/data/secret/final/1.in": "5 5\n", "contest/sum/data/secret/final/1.ans": "10\n" },
    machines: 1,
    sessionMs: 8000,
  });
  t.after(async () => await room.close());
  const { network } = room;
  await network.startOther("lab", "juror");
  await using laura = await openWindow(await room.organizersPage());
  await using ada = await openWindow(`http://127.0.0.1:${new URL(await room.serveGuests("p1")).port}`);
  await enter(ada, "Ada");
  await ada.click("Rules");
  await ada.find("main", "Only the organizers' machines judge.");
  await ada.find("main", "final tests decide after the end: A.");
  await ada.click("Problems");

  await laura.click("Dashboard");
  await confirm(laura, "Start the contest");
  await laura.find("button", "Pause");
  laura.go("/people/machines");
  const lab = await laura.find(".dashboard-people li", "lab");
  await confirm(laura, "Trust", lab);
  await world.until("it judges", () => lab.textContent.includes("judges 1 at a time"));
  await world.until("the judge has the keys", () => network.node("lab").state.secrets.keys.size === 2);
  await confirm(laura, "Remove", lab);
  await world.until("it is removed", () => lab.textContent.includes("removed"));
  await settled(network);

  await submit(ada, "# @FAKE@ print 3\n");
  await ada.find(".mine > li > a", "Wrong answer on test 2");
  await submit(ada, "# @FAKE@ when 1 2: print 3\n# @FAKE@ when 20 22: print 42\n");
  (await ada.find(".mine a", "Pretests passed")).click();
  const sent = await network.records("p1");
  assert.ok(
    sent.some(({ value }) => Buffer.from(value).includes("sealed.1")),
    "the browser uses the new source key",
  );
  await ada.click("Verdict proof");
  await ada.find("main", "A trusted judge signed the result");
  await ada.find(".picture", "Trusted judges");
  await ada.click("Scoreboard");
  await ada.find("main", "These results are provisional.");

  const byMs = Date.now() + 2500 - network.node("sage").status().endsAt;
  await room.service("sage").ask("order", { wish: { type: "extend", byMs } });
  await world.until("the final tests have run", () => network.node("p1").status().secrecy.pretests.length === 0);
  await ada.gone("main", "These results are provisional.");
  (await ada.find("header nav a", "Submissions")).click();
  (await ada.find("main tr", "Wrong answer on test 3")).querySelector(".row-link").click();
  await ada.find("main", "verified in this browser");

  (await laura.find("header nav a", "Results")).click();
  (await laura.field("Keep tests and solutions secret after the contest.")).click();
  await confirm(laura, "Finalize results");
  await laura.find("main", "The results are final.");
  await world.until("the keys are withheld", () => network.node("p1").status().secrecy.keys === "withheld");
});
