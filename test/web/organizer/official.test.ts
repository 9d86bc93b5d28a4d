/** Follows docs/guides/official-contests.md and the jury's links. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { lineOf, start } from "../../support/command.ts";
import { eventually } from "../../support/eventually.ts";
import { writeFolder } from "../../support/folders.ts";
import { violations } from "../accessibility.ts";
import { write } from "../guests/actions.ts";
import { go } from "./tabs.ts";
import { User } from "./user.ts";
import { publicYaml } from "../../support/public-settings.ts";
import { openWorldWithPages } from "../rendering/browser.ts";

const YAML =
  "name: Exam\nevaluators: organizers\nfeedback: verdict\none_device: true\nlogin_addresses: [127.0.0.0/8]\n";
const SOURCE = "# @FAKE@ print 3\n# a private idea\n";
const HIDDEN_ANSWER = "918273646";

const click = async (page, role, name) => await page.getByRole(role, { name }).first().click();
const isTied = async (page) => await page.getByText("tied to another device").waitFor();
const works = async (page) => await page.getByRole("button", { name: "Submit", exact: true }).waitFor();

/** Set `PICTURES=DIR` to keep screenshots. */
async function look(page, name) {
  if (process.env.PICTURES) await page.screenshot({ path: `${process.env.PICTURES}/${name}.png` });
  assert.deepEqual(await violations(page), [], name);
}

test("an official contest: one device, allowed addresses, the verdict alone and a jury link", async (t) => {
  const { browser } = await openWorldWithPages(t);
  const folder = await writeFolder({
    "exam/contest.yaml": publicYaml(YAML),
    "exam/roster.csv": "Name,Username,Password\nTeam 1,team1,pear-lamp-7\n",
    "exam/sum/problem.yaml": "name: Sum\nlimits:\n  time_limit: 1\n",
    "exam/sum/problem_statement/problem.en.tex": "\\problemname{Sum}\nAdd $a$ and $b$.\n",
    "exam/sum/data/sample/1.in": "1 2\n",
    "exam/sum/data/sample/1.ans": "3\n",
    "exam/sum/data/secret/1.in": `${HIDDEN_ANSWER} 0\n`,
    "exam/sum/data/secret/1.ans": `${HIDDEN_ANSWER}\n`,
  });
  const own = ["--data-dir", path.join(folder.directory, "organizer")];
  const flags = [
    "--json",
    "--sandbox",
    "fake",
    "--listen",
    "/ip4/127.0.0.1/tcp/0",
    "--web",
    "0",
    "--guests",
    "127.0.0.1:0",
  ];
  const host = () =>
    start(
      ["sage", "--contest", path.join(folder.directory, "exam"), ...own, ...flags],
      { DIKAST_NEARBY: "off" },
      400_000,
    );
  let node = host();
  const stop = async () => node.process.kill("SIGINT") && (await node.ended);
  t.after(async () => {
    await browser.close();
    await stop();
    await folder[Symbol.asyncDispose]();
  });
  const dikast = async (...args) => {
    const { stdout, stderr } = await start([...args, ...own]).ended;
    return stdout + stderr;
  };
  const faults = [];
  const open = async (address, prepare = () => {}) => {
    const context = await browser.newContext({ viewport: { width: 1280, height: 800 }, reducedMotion: "reduce" });
    context.setDefaultTimeout(Number(process.env.WAIT_MS ?? 60_000));
    context.on("weberror", (error) => faults.push(String(error.error())));
    const page = await context.newPage();
    prepare(page);
    await page.goto(address);
    return page;
  };
  const ready = await lineOf(node, "ready");
  const organizer = await open(ready.page);
  const signedIn = async () => {
    const page = await open(ready.guests[0]);
    await page.getByLabel("Username").fill("team1");
    await page.getByLabel("Password").fill("pear-lamp-7");
    await click(page, "button", "Sign in");
    return page;
  };
  let first, second;

  await t.test("a login tried before the start ties nothing, and the verdict names no test", async () => {
    const early = await signedIn();
    await early.getByText("Team 1").first().waitFor();
    await early.close();
    await dikast("contest", "start");
    first = await signedIn();
    await click(first, "link", "Sum");
    await first.getByLabel("Language", { exact: true }).selectOption("python3");
    await write(first, SOURCE);
    await first.getByRole("button", { name: "Submit", exact: true }).click();
    await first.getByText("Wrong answer").first().waitFor();
    assert.doesNotMatch(await first.locator("body").innerText(), /on test/);
    await click(first, "link", "Clarifications");
    await first.getByRole("textbox").fill("Can a be negative?");
    await click(first, "button", /^(Ask|Send)/);
    await click(first, "link", "Problems");
    await click(first, "link", "Rules");
    await first.getByText("not which hidden test failed").waitFor();
    await look(first, "rules");
  });

  await t.test("a second device is refused until the organizer moves the team", async () => {
    second = await signedIn();
    await isTied(second);
    await second.getByRole("button", { name: "Team 1" }).waitFor();
    await look(second, "refused");
    const code = await second.locator("main strong").innerText();
    await go(new User(organizer), "Devices");
    const row = organizer.getByRole("row", { name: code });
    await row.waitFor();
    await look(organizer, "devices");
    await click(row, "button", "Move here");
    await click(organizer.getByRole("dialog"), "button", "Move here");
    await click(second, "link", "Sum");
    await works(second);
    await isTied(first);
  });

  await t.test("a jury link reads, answers and comments under its name, and nothing readable travels", async () => {
    await go(new User(organizer), "Helpers");
    await organizer.getByLabel("Helper's name").fill("Assistant 1");
    await organizer.getByLabel("read submissions").check();
    await organizer.getByLabel("Link works").selectOption("machine");
    await click(organizer, "button", "Create link");
    const url = await organizer.locator(".helper-link code").innerText();
    await look(organizer, "helpers");
    const traffic = [];
    const record = (page) =>
      page.on("requestfinished", (request) => {
        if (request.method() !== "POST") return;
        const reply = request.response().then(async (response) => await response.text());
        traffic.push(
          request.postData(),
          JSON.stringify(request.headers()),
          reply.catch(() => ""),
        );
      });
    const jury = await open(url, record);
    await click(jury, "link", "Wrong answer");
    await jury.reload();
    for (const text of [HIDDEN_ANSWER, "a private idea"]) await jury.getByText(text).first().waitFor();
    assert.equal(await jury.getByRole("button", { name: /Override|Rejudge|Mark/ }).count(), 0);
    await look(jury, "jury-submission");
    await click(jury, "button", "Comment");
    await jury.getByRole("dialog").getByRole("textbox").fill("Read the input.");
    await click(jury, "button", "Send comment");
    await click(jury, "link", "Clarifications");
    await jury.getByText("Can a be negative?").waitFor();
    await look(jury, "jury-questions");
    await click(jury, "button", /^Yes/);
    await go(new User(organizer), "Audit log");
    await eventually(
      "both are logged",
      async () => (await organizer.getByRole("row", { name: "Assistant 1" }).count()) === 2,
    );
    await look(organizer, "audit-log");
    const sent = (await Promise.all(traffic)).join();
    assert.match(sent, /"type":"sealed"/);
    for (const secret of [HIDDEN_ANSWER, "private idea", "Read the input", "Team 1", url.slice(-64)])
      assert.ok(!sent.includes(secret), secret);
    assert.match(await dikast("helpers", "add", "Printer", "--for", "printing"), /http:\/\/127\.0\.0\.1:.*#key=/);
    // Like a machine without power, a stopped process leaves its connections open.
    const silent = jury.getByText("The organizer's machine is not responding.");
    node.process.kill("SIGSTOP");
    await silent.waitFor().finally(() => node.process.kill("SIGCONT"));
    await silent.waitFor({ state: "hidden" });
    await dikast("helpers", "revoke", "assistant 1");
    await jury.getByText("no longer valid").waitFor();
  });

  await t.test("an address outside the ranges is refused, unless the team is moved there", async () => {
    assert.match(await dikast("team", "devices", "--addresses", "10.0.0.0/33"), /"10.0.0.0\/33" is invalid/);
    await dikast("team", "devices", "--addresses", "10.0.0.0/8");
    await first.getByText("from this network").waitFor();
    await dikast("team", "move", "team1", "--to", await first.locator("main strong").innerText());
    await first.getByText("not which hidden test failed").waitFor();
    await second.getByText("from this network").waitFor();
  });

  await t.test("a restart keeps the devices, the ranges and the names", async () => {
    await stop();
    node = host();
    await lineOf(node, "ready");
    assert.match(await dikast("team", "devices"), /from 10\.0\.0\.0\/8[^]*Team 1.*in use[^]*refused/);
    assert.match(await dikast("helpers", "log"), /Assistant 1 +comment on \w+ +Team 1 +Read the input\./);
  });
  assert.deepEqual(faults, []);
});
