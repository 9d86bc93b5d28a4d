/** Real processes: what the console, the screen, a guest's page and a website say about the jury's decisions. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { Round } from "../../bin/tui/round.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { run } from "../../support/in-process.ts";
import { MAIN } from "../../support/main.ts";
import { Tmux, WITHOUT_TMUX } from "../../support/tmux.ts";
import { NO_BROWSER, savedPath, startBrowser } from "../../web/browser.ts";
import { enter, newPage, submit } from "../../web/guests/actions.ts";
import { checkView } from "../../web/pictures.ts";
import { serveFolder } from "../site/static-server.ts";
import { freePort, programOf, SOURCES, until } from "./machine.ts";

test("final results: every view says what was checked", { skip: NO_BROWSER || WITHOUT_TMUX }, async (t) => {
  const closers = [];
  t.after(async () => {
    for (const close of closers.toReversed()) await close();
  });
  const work = await temporaryDirectory(t);
  const [round, browser, tmux] = [
    new Round(work, MAIN),
    await startBrowser(),
    await Tmux.open(work, { NO_COLOR: "1" }),
  ];
  closers.push(
    () => round.stop(),
    () => browser.close(),
    () => tmux.close(),
  );
  const guests = `127.0.0.1:${await freePort()}`;
  await round.host("duration: 2h\nlanguages: [python3]\n", "--sandbox", "fake", "--guests", guests);
  const node = await round.join("Ada", ["--sandbox", "fake"]);
  const prints = async (pattern) => await until(`the node prints ${pattern}`, async () => pattern.test(node.stdout()));
  const page = await newPage(browser);
  await page.goto(`http://${guests}`);
  await enter(page, "Gus");
  await page.getByRole("link", { name: "Scoreboard" }).first().waitFor();
  await round.begin("Ada");
  const [sage, ada] = [await round.apiOf("sage"), await round.apiOf("Ada")];
  closers.push(() => [sage, ada].map((api) => api.close()));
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
  await tmux.enter(round.tuiCommand("Ada"));
  await tmux.sees(/Results: Your machine checked the final results/);
  await tmux.press("5");
  t.diagnostic(await tmux.sees(/Gus, A, \w{8}: dismissed/));

  await page.getByRole("link", { name: "Scoreboard" }).first().click();
  await page
    .locator(".result-check")
    .getByText(/^Your submission does not count\. A was dismissed by the jury\..* The host checked/)
    .waitFor();
  await checkView(page, "checked-results");
  await page.getByRole("button", { name: "See the list" }).click();
  await checkView(page, "checked-list");
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save my receipts" }).click();
  const [archive, site] = ["cup.dikast-archive", "site"].map((name) => path.join(work, name));
  await round.run("sage", "export", "--archive", archive);
  const audited = await run("audit", archive, "--against", await savedPath(await download));
  assert.match(audited.stdout, /agrees with .* \(1 receipt\).*the archive is valid/s);

  await round.run("sage", "site", archive, "--anonymous", "--yes", "--out", site);
  const server = await serveFolder(site);
  closers.push(() => server.stop());
  await page.goto(`${server.url()}spring-cup/?/board`);
  await page.getByRole("button", { name: "See the list" }).click();
  const list = await page.locator(".differences").innerText();
  assert.match(list, /Contestant \d, A, \w{8}: has another verdict/);
  assert.doesNotMatch(list, /Ada|Gus|valid answer/);
  await checkView(page, "site-list");
});
