/** Two pupils at one lab computer, and one pupil at two computers, while the teacher's laptop comes and goes. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { draftsOf } from "../../../src/api/handlers/guest-drafts.ts";
import { Drafts } from "../../../src/guest-client/drafts.ts";
import { GuestMemory, knownKey } from "../../../src/guest-client/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { NO_BROWSER, startBrowser } from "../../web/browser.ts";
import { newPage, submit, write } from "../../web/guests/actions.ts";
import { inspect } from "../../web/organizer/setup/laptop.ts";
import { contestFolder, freePort, guestAt, Machine, newStorage, SOURCES, until, WAIT_MS } from "./machine.ts";

const CLASS =
  "evaluators: organizers\nlanguages: [python3]\nrules: ioi\npoints_per_test: true\nhide_scoreboard: true\n";
const FILES = {
  "sum/problem_statement/problem.en.tex": "\\problemname{Sum}\nAdd Adas two numbers.\n",
  "roster.csv": "Name,Username,Password\nAda,ada,pear-lamp-7\nBo,bo,plum-desk-3\n",
};
const [ADA, BO] = ["#login=ada:pear-lamp-7", "#login=bo:plum-desk-3"];

const editorOf = (page) => page.locator(".editor-pane .cm-content");
const signedIn = (page, name) => page.getByRole("button", { name: `Signed in as ${name}` });

test("work belongs to the login", { skip: NO_BROWSER }, async (t) => {
  const browser = await startBrowser();
  const errors = [];
  t.after(async () => await Promise.all([browser.close(), laptop.kill()]));
  const directory = await temporaryDirectory(t);
  const laptop = new Machine(path.join(directory, "data"));
  const guests = `127.0.0.1:${await freePort()}`;
  const host = async (name) => {
    const folder = await contestFolder(path.join(directory, name), name, CLASS, FILES);
    const { contest } = await laptop.start(["sage", "--contest", folder, "--guests", guests, "--lead", "0"]);
    await laptop.open(contest);
    return { contest, address: `http://${guests}/c/${contest.slice(0, 12)}` };
  };
  const homework = await host("Homework");
  const [lab, home] = [await newPage(browser), await newPage(browser)];
  for (const page of [lab, home]) {
    page.context().setDefaultTimeout(WAIT_MS);
    page.context().on("weberror", (error) => errors.push(error.error().message));
    page.context().on("dialog", (dialog) => void dialog.accept());
  }
  const ada = await guestAt(`http://${guests}`, homework.contest, newStorage());
  await ada.signIn("ada", "pear-lamp-7");
  const isAtHost = async (text) => {
    const drafts = new Drafts(new GuestMemory(newStorage()), homework.contest, knownKey(ada.exportKey()));
    const changes = drafts.merge(draftsOf(laptop.known(homework.contest).directory, ada.id));
    return changes.some(({ name, others }) => [drafts.read(name), ...others].join().includes(text));
  };
  // Each step needs the previous one, so the first failure ends the test.
  const step = async (what, work) => {
    t.diagnostic(what);
    await work().catch(async (error) => {
      for (const page of [lab, home]) t.diagnostic(`${page.url()}: ${await page.locator("body").innerText()}`);
      t.diagnostic(errors.join("\n"));
      throw error;
    });
  };
  let lesson;

  await step("Ada leaves without signing out, and Bo finds nothing of hers", async () => {
    await lab.goto(`${homework.address}/problems/A${ADA}`);
    await write(lab, "# begun at school");
    await lab.goto("about:blank");
    await until("the last keystrokes are saved", async () => await isAtHost("begun at school"));
    await lab.goto(`${homework.address}/problems/A${BO}`);
    await signedIn(lab, "Bo").waitFor();
    assert.doesNotMatch(await editorOf(lab).innerText(), /at school/);
    assert.doesNotMatch(await lab.evaluate("JSON.stringify(localStorage)"), /at school|pear-lamp|"Ada/);
    await write(lab, "# Bo's own");
  });

  await step("Ada continues at home, where a new lesson appears without a reload", async () => {
    await home.goto(`${homework.address}/problems/A${ADA}`);
    await editorOf(home).getByText("begun at school").waitFor();
    await home.getByRole("link", { name: "All contests" }).click();
    await home.getByText("Signed in as Ada").waitFor();
    await home.getByText(/^Due /).waitFor();
    lesson = await host("Lesson");
    await home.getByRole("region", { name: "Running" }).getByRole("link", { name: "Lesson" }).waitFor();
    await home.goto(`${homework.address}/problems/A`);
    await editorOf(home).waitFor();
  });

  await step("with the host off, Ada submits homework, opens a problem and signs out in the lesson's tab", async () => {
    const prefetched = lab.waitForResponse(/\/assets\/contestant-parts-/);
    await lab.goto(`${lesson.address}/${ADA}`);
    await (await prefetched).finished();
    const tab = await lab.context().newPage();
    await tab.goto(`${homework.address}/problems/A`);
    await editorOf(tab).getByText("begun at school").waitFor();
    await laptop.kill();
    await submit(tab, `${SOURCES.AC}# finished at school`);
    await tab.getByText("Not delivered yet").first().waitFor();
    await lab.locator('.problem-list a[href*="/problems/"]').first().click();
    await write(lab, "# offline");
    await signedIn(lab, "Ada").click();
    await lab.getByText("Some submissions have not been delivered yet").waitFor();
    await inspect(lab, "account");
    await lab.getByRole("button", { name: "Sign out" }).click();
    await tab.getByText("You are signed out").waitFor();
    await tab.close();
    await lab.getByText("exists only on this computer").waitFor();
    await inspect(lab, "signed-out");
    await write(home, "# continued at home");
    await home.goto("about:blank");
  });

  await step("the host returns, and gets her submission and her draft although no one is signed in", async () => {
    await laptop.start(["web"], "page");
    await lab.getByLabel("Password").waitFor();
    const judged = async () => (await laptop.call(homework.contest, "jury-submissions")).submissions;
    await until("it is judged", async () => (await judged())[0].verdict === "AC");
    assert.deepEqual(
      (await judged()).map(({ submitter }) => submitter),
      [ada.id],
    );
    await until("the draft has arrived", async () => await isAtHost("finished at school"));
    await lab.goto(`${homework.address}/problems/A${BO}`);
    await editorOf(lab).getByText("Bo's own").waitFor();
    await lab.waitForFunction(() => !Object.keys(localStorage).join().includes("unlogged"));
  });

  await step("at home Ada has both versions and her points, and signs out", async () => {
    await home.goto(`${homework.address}/problems/A`);
    await home.getByText("This program was also changed on another device").first().waitFor();
    await editorOf(home).getByText("continued at home").waitFor();
    await inspect(home, "conflict");
    assert.doesNotMatch(await home.locator("body").innerText(), /team|jury|Stress test|GiB/i);
    await home.getByRole("button", { name: "Keep this one" }).click();
    await home.getByRole("button", { name: "Earlier versions" }).click();
    await home.getByRole("dialog").getByText("finished at school").waitFor();
    await home.goto(`http://${guests}/home/`);
    await home.getByRole("listitem").filter({ hasText: "Homework" }).getByText("100/100 points").waitFor();
    await laptop.ask(homework.contest, "mark", {
      team: ada.id,
      problem: "sum",
      decision: { type: "mark", points: 80 },
    });
    await home.goto(`${homework.address}/problems`);
    await home.getByText("Total: 80/100 points").waitFor();
    await inspect(home, "pupil-marked");
    await home.goto(`http://${guests}/home/`);
    await home.getByText("80/100 points").waitFor();
    await inspect(home, "pupil-home");
    await home.getByRole("button", { name: "Sign out" }).click();
    await home.getByLabel("Password").waitFor();
    assert.doesNotMatch(await home.locator("body").innerText(), /Ada|points/);
  });

  await step("a browser that blocks site data is told so", async () => {
    await home.addInitScript(`for (const name of ["localStorage", "sessionStorage"])
      Object.defineProperty(window, name, { get() { throw new DOMException("denied", "SecurityError"); } });`);
    for (const address of [`http://${guests}/home/`, `${homework.address}/`]) {
      await home.goto(address);
      await home.getByText("This browser is blocking site data").waitFor();
    }
    await inspect(home, "blocked");
  });

  await step("the teacher's practice site has the hidden tests, and a name in the statement is listed", async () => {
    await laptop.end(homework.contest);
    await lab.goto(laptop.pageOf(homework.contest));
    await lab.getByRole("navigation").getByRole("link", { name: "Grades" }).click();
    await lab.getByText("Scoreboard, exports and finalizing").click();
    await lab.getByRole("button", { name: "Publish as a website" }).click();
    await lab.getByText("statement, 2 tests").waitFor();
    await lab.getByText("in the statement of A may be contestants' names: Adas.").waitFor();
    await inspect(lab, "practice-site");
    await lab.getByLabel("Only the problems").uncheck();
    await lab.getByText("Visitors cannot submit to A").waitFor();
  });
  assert.deepEqual(errors, []);
});
