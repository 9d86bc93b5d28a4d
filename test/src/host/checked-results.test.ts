/** What the console, the screen, a guest's page and a website say about the jury's decisions. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { stripVTControlCharacters } from "node:util";
import { Screen } from "../../../bin/tui/screen.ts";
import { differenceText } from "../../../protocol/contest/differences.ts";
import { publishArchive } from "../../../src/site/index.ts";
import { Round } from "../../bin/tui/round.ts";
import { run } from "../../support/command.ts";
import { savedPath } from "../../web/browser.ts";
import { enter, newPage, submit } from "../../web/guests/actions.ts";
import { checkView } from "../../web/pictures.ts";
import { openWorldWithPages } from "../../web/rendering/browser.ts";
import { written } from "../site/published.ts";
import { programOf, SOURCES, until } from "./machine.ts";

/** Opens the full-screen view of a node, on a terminal that the test plays. */
async function openScreen(round, who, directory) {
  const api = await round.apiOf(who);
  const [info, { status }] = [await api.call("node", {}), await api.call("status", {})];
  const target = { directory, dataDir: round.rootOf(who), contest: info.contest };
  const [opened, closed] = [Promise.withResolvers(), Promise.withResolvers()];
  const running = new Screen({ connect: async () => api, first: { info, status }, target }).run(async (client) => {
    opened.resolve(client);
    return { draw() {}, close: closed.resolve, closed: closed.promise };
  });
  const { frame, onKey } = await opened.promise;
  const text = () =>
    stripVTControlCharacters(
      Object.values(frame({ columns: 120, rows: 24 }))
        .flat()
        .join("\n"),
    );
  return {
    press: onKey,
    sees: async (pattern) => await until(`the screen shows ${pattern}`, async () => pattern.test(text())),
    async close() {
      closed.resolve();
      await running;
    },
  };
}

test("final results: every view says what was checked", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const [round, guests] = [new Round(world.directory), "127.0.0.1:8080"];
  await round.host("duration: 2h\nlanguages: [python3]\n", "--guests", guests);
  const node = await round.join("Ada");
  const prints = async (pattern) => await until(`the node prints ${pattern}`, async () => pattern.test(node.stdout()));
  const page = await newPage(browser);
  await page.goto(`http://${guests}`);
  await enter(page, "Gus");
  await page.getByRole("link", { name: "Scoreboard" }).first().waitFor();
  await round.begin("Ada");
  const [sage, ada] = [await round.apiOf("sage"), await round.apiOf("Ada")];
  t.after(() => [sage, ada].map((api) => api.close()));
  const order = async (wish) => await until(wish.type, async () => await sage.call("order", { wish }));

  const { submission } = await ada.call("submit", programOf("WA"));
  await prints(/\(dikast submissions/);
  await order({ type: "override", submission, verdict: "AC", reason: "a valid answer" });
  await prints(/the jury changed submission \w{8} to AC: a valid answer/);
  await page.goto(page.url().replace(/\/(problems.*)?$/, "/problems/A"));
  await submit(page, `# @FAKE@ abstain\n${SOURCES.AC}`);
  const unjudged = await until("the guest has a receipt", async () =>
    (await sage.call("jury-submissions", {})).submissions.find(({ displayName }) => displayName === "Gus"),
  );
  await order({ type: "end" });
  await order({ type: "dismiss", submission: unjudged.submission, reason: "It crashes the judge." });
  await page.getByRole("link", { name: /The jury dismissed this submission/ }).click();
  await page.locator("main").getByText("It crashes the judge.").waitFor();
  await checkView(page, "dismissed");
  await order({ type: "finalize" });

  await prints(/Your machine checked the final results, and your submission counts\./);
  assert.match(await round.run("Ada", "board", "--differences"), /Ada, A, \w{8}: has another verdict \(WA → AC\)/);
  const screen = await openScreen(round, "Ada", world.at("own"));
  await screen.sees(/Results: Your machine checked the final results/);
  screen.press("5");
  await screen.sees(/Gus, A, \w{8}: dismissed/);
  await screen.close();

  await page.getByRole("link", { name: "Scoreboard" }).first().click();
  await page
    .locator(".result-check")
    .getByText(/^Your submission does not count\. A was dismissed by the jury\..* The host checked/)
    .waitFor();
  await checkView(page, "checked-results");
  await page.getByRole("button", { name: "See the list" }).click();
  assert.match(await page.locator(".differences").innerText(), /Ada, A, \w{8}: has another verdict/);
  await checkView(page, "checked-list");
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save my receipts" }).click();
  const archive = world.at("cup.dikast-archive");
  await round.run("sage", "export", "--archive", archive);
  const audited = await run("audit", archive, "--against", await savedPath(await download));
  assert.match(audited.stdout, /agrees with .* \(1 receipt\).*the archive is valid/s);

  const choices = { isAnonymous: true, sources: "all", now: Date.now() };
  const { site } = await written(await publishArchive(archive, world.at("work"), choices), world.at("site"));
  const list = site.record.check.differences.map(differenceText).join("\n");
  assert.match(list, /Contestant \d, A, \w{8}: has another verdict/);
  assert.doesNotMatch(JSON.stringify(site.record.check), /"(?:Ada|Gus)"|valid answer/);
});
