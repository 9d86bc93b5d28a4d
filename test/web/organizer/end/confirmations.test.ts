/** What the organizer and a contestant see of confirmations, on nodes whose sage is slow. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { falsified } from "../../../../bin/demo/lies.ts";
import { FakeSandbox } from "../../../../sandbox/index.ts";
import { eventually } from "../../../support/eventually.ts";
import { repeats } from "../../../support/forms.ts";
import { enter, newPage, submit } from "../../guests/actions.ts";
import { RIGHT, Room, WRONG } from "../../guests/room.ts";
import { checkView } from "../../pictures.ts";
import { openWorldWithPages } from "../../rendering/browser.ts";

const LONG_MS = 90_000;

/** The contestants' machines accept everything, and the sage waits until it is released. */
class RiggedSandbox extends FakeSandbox {
  released = Promise.withResolvers();
  selfTests = 0;

  async judge(task, options) {
    const result = await super.judge(task, options);
    if (!task.packageDirectory.split(path.sep).includes("sage")) return falsified({ type: "judged", result }).result;
    await this.released.promise;
    return result;
  }

  async run(task, options) {
    this.selfTests += 1;
    // The first self-test finds that the sandbox is broken.
    if (this.selfTests === 1) throw new Error("out of memory");
    return await super.run(task, options);
  }
}

async function play(t, program) {
  const { browser } = await openWorldWithPages(t);
  const sandbox = new RiggedSandbox();
  const room = await Room.open({ sandbox, machines: 6 });
  t.after(async () => await room.close());
  const [ada, organizer] = [await newPage(browser), await newPage(browser)];
  for (const page of [ada, organizer]) page.setDefaultTimeout(LONG_MS);
  await ada.goto(await room.serveGuests("p1"));
  await enter(ada, "Ada");
  await ada.getByText("The problems will appear here when the contest starts.").waitFor();
  await room.service("sage").ask("open-contest", {});
  await ada.getByRole("link", { name: "Sum" }).click();
  await submit(ada, program);
  await ada.locator(".mine").getByText("Accepted").click();
  await ada.getByText("Not confirmed by the organizer's machines so far.").waitFor();

  const status = () => room.network.node("sage").status();
  await room.service("sage").ask("order", { wish: { type: "end" } });
  await organizer.goto(await room.organizersPage());
  await eventually("the contest is over", () => status().phase === "ended", LONG_MS);
  await organizer.getByRole("link", { name: "Results", exact: true }).click();
  await organizer.getByRole("progressbar", { name: "Confirmed verdicts" }).waitFor();
  const finalize = async () => {
    await organizer.getByRole("button", { name: "Finalize results" }).click();
    await organizer
      .getByRole("dialog")
      .getByRole("button", { name: /^Finalize/ })
      .click();
  };
  return { sandbox, ada, organizer, status, finalize };
}

test("results: finalizing waits for a correction, which both sides see", async (t) => {
  const { sandbox, ada, organizer, status, finalize } = await play(t, WRONG);
  await checkView(organizer, "confirming");
  await t.test("the count is read again when the view opens", async () => {
    await organizer.goBack();
    await organizer.locator(".confirmations").waitFor({ state: "detached" });
    // The next poll would hide the fault.
    await organizer.evaluate(() => void (globalThis.setInterval = () => 0));
    await Promise.all([
      organizer.waitForRequest(/node\/confirmations/),
      organizer.getByRole("link", { name: "Results", exact: true }).click(),
    ]);
  });
  // The page needs its timers back.
  await organizer.reload();
  await organizer.getByRole("progressbar", { name: "Confirmed verdicts" }).waitFor();
  await finalize();
  await organizer.getByRole("dialog").getByText("Finalizing waits for the rest").waitFor();
  assert.equal(status().final, false);
  sandbox.selfTests = 0;
  sandbox.released.resolve();
  await ada.getByText("ran this submission again and corrected the verdict").first().waitFor();
  assert.equal(sandbox.selfTests, 3, "one failed self-test, and the two runs of a passed one");
  await organizer.getByText("The results are final.").first().waitFor();
  await organizer.getByRole("link", { name: "1 verdict was corrected." }).click();
  await organizer.getByText(/The false verdict was signed by p\d, p\d/).waitFor();
  await checkView(organizer, "corrections");
});

test("results: the organizer stops waiting, and skips the confirmations", {
  skip: repeats("test/src/api/finalizing.test.ts").skip,
}, async (t) => {
  const { sandbox, organizer, finalize } = await play(t, RIGHT);
  await finalize();
  await organizer.getByRole("button", { name: "Cancel" }).click();
  await organizer.getByLabel("Finalize without the remaining confirmations").check();
  await finalize();
  await organizer.getByText("The results are final.").first().waitFor();
  await organizer.getByText("Your machines have confirmed 0 of 1 verdict.").waitFor();
  sandbox.released.resolve();
});
