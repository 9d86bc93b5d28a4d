/** What the page says about a submission must be true. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually } from "../../support/eventually.ts";
import { NO_BROWSER } from "../browser.ts";
import { fakeContest, hashOf } from "../contest.ts";
import { contest, openProblem, PROBLEM, submissionView } from "./problem-stage.ts";

const options = { skip: NO_BROWSER };

test(
  "page: without a leader, a submission is listed at once with its reason; repeats ask first",
  options,
  async (t) => {
    const submissions: object[] = [];
    const { page, count } = await openProblem(t, {
      submissions: () => ({ type: "submissions", submissions }),
      submit: () => {
        submissions.push(submissionView(submissions.length + 1, { waits: "the relay is gone" }));
        return { type: "submitted", submission: hashOf(submissions.length) };
      },
    });
    const submit = page.getByRole("button", { name: "Submit", exact: true });
    await page.locator(".cm-content").pressSequentially("x");
    await submit.dblclick();
    await page.locator(".mine").getByText("Not delivered yet").waitFor();
    const delay = page.locator(".mine .delay");
    assert.match(
      await delay.innerText(),
      /^Your submission is safe[^.]*\. It counts from when it arrives[^.]*\.\s+\w+ details$/,
    );
    await delay.getByText("Technical details").click();
    await delay.getByText("the relay is gone").waitFor();
    assert.equal(count("submit"), 1);

    await page.reload();
    await submit.click();
    await page.getByRole("dialog").getByText("You already submitted exactly this code").waitFor();
    await page.getByRole("button", { name: "Cancel" }).click();
    assert.equal(count("submit"), 1);
    await submit.click();
    await page.getByRole("button", { name: "Submit anyway" }).click();
    await page.getByRole("tab", { name: "Submissions (2)" }).waitFor();

    await page.locator(".cm-content").pressSequentially("x");
    await submit.click();
    await page.getByRole("tab", { name: "Submissions (3)" }).waitFor();
  },
);

test("page: a request is dropped while the event stream stays up: it is repeated", options, async (t) => {
  const judged = { phase: "settled", verdict: "WA", compileLog: "", tests: [], sentAt: 0 };
  const { page, count } = await openProblem(t, {
    submit: { type: "submitted", submission: hashOf(2) },
    submissions: { type: "submissions", submissions: [submissionView(1, judged)] },
    source: { type: "source", files: [] },
  });
  const dropOnce = async (name: string) =>
    await page.route(`**/node/${name}`, async (route) => await route.abort("connectionreset"), { times: 1 });
  await t.test("a submission", async () => {
    await dropOnce("submit");
    await page.locator(".cm-content").pressSequentially("x");
    await page.getByRole("button", { name: "Submit", exact: true }).click();
    await eventually("the node has the submission", () => count("submit") === 1, 30_000);
  });
  await t.test("a view's data", async () => {
    await dropOnce("disputes");
    await page.getByRole("tab", { name: "Submissions (1)" }).click();
    await page.locator(".mine > li > a").getByText("Wrong answer").click();
    await eventually("the node is asked", () => count("disputes") === 1, 30_000);
  });
});

test("page: a file in a forbidden language is refused, and the error does not follow the user", options, async (t) => {
  const { page } = await openProblem(t);
  await page.getByRole("button", { name: "Add files" }).click();
  await page
    .getByLabel("Choose files…")
    .setInputFiles({ name: "Main.java", mimeType: "text/plain", buffer: Buffer.from("class Main {}") });
  await page.locator(".toast").getByText("Main.java was not opened: Java is not allowed").waitFor();
  assert.doesNotMatch(await page.locator(".cm-content").innerText(), /class Main/);
  await page.getByRole("link", { name: "Submissions" }).click();
  await page.locator(".toast").waitFor({ state: "detached", timeout: 5_000 });
});

const testsOf = (...verdicts: readonly string[]) =>
  verdicts.map((verdict, index) => ({ id: `secret/${index}`, verdict, cost: 1, memoryBytes: 1 }));

test("page: a verdict names the failing test, and a practice submission says so", options, async (t) => {
  const judged = { phase: "settled", verdict: "WA", compileLog: "", tests: testsOf("AC", "WA"), practice: true };
  const { page } = await openProblem(t, {
    submissions: { type: "submissions", submissions: [submissionView(1, judged)] },
  });
  await page.getByRole("tab", { name: "Submissions (1)" }).click();
  await page.locator(".mine").getByText("Practice").waitFor();
  await page.locator(".mine > li > a").getByText("Wrong answer on test 2").click();
  await page.getByText("This is a practice submission").waitFor();
  assert.doesNotMatch(await page.locator("main").innerText(), /1 of 2/);
});

for (const isPossible of [true, false])
  test(`page: Dispute is ${isPossible ? "offered if a" : "hidden if no"} panel can be drawn`, options, async (t) => {
    const judged = { phase: "settled", verdict: "WA", compileLog: "", tests: [] };
    const disputes: object[] = [];
    const { page } = await openProblem(t, {
      submissions: { type: "submissions", submissions: [submissionView(1, judged)] },
      disputable: { type: "disputable", isPossible },
      disputes: () => ({ type: "disputes", disputes, left: 3 }),
      dispute: (request: object) => disputes.push({ ...request, state: "upheld" }) && { type: "done" },
    });
    await page.getByRole("tab", { name: "Submissions (1)" }).click();
    const answers = ["disputable", "disputes"].map((name) => page.waitForResponse(new RegExp(`/${name}\\b`)));
    await page.locator(".mine > li > a").getByText("Wrong answer").click();
    for (const answer of answers) await (await answer).finished();
    await page.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))");
    assert.equal(await page.getByRole("button", { name: "Dispute" }).count(), isPossible ? 1 : 0);
    if (!isPossible) return;
    await page.getByRole("button", { name: "Dispute" }).click();
    await page.getByLabel("Reason").fill("It works on my machine.");
    await page.getByRole("button", { name: "Send dispute" }).click();
    await page.getByText("Disputed: verdict confirmed").waitFor();
    assert.deepEqual(disputes, [{ submission: hashOf(1), reason: "It works on my machine.", state: "upheld" }]);
  });

test("page: a problem shows its time factors and file names, and the list its balloon", options, async (t) => {
  const [listed] = (contest.answers["problems"] as { problems: object[] }).problems;
  const problem = { ...PROBLEM, timeFactors: { python3: 3, java: 2 }, fileIo: { input: "in.txt", output: "out.txt" } };
  const { page } = await openProblem(t, {
    problems: { type: "problems", problems: [{ ...listed, balloon: "gold" }] },
    "problem-page": { type: "problem-page", page: problem },
  });
  const limits = await page.locator(".limits").innerText();
  assert.match(limits, /1\ss \(Python: 3\ss\).*Input:\s+in\.txt\s+Output:\s+out\.txt/s);
  await page.goBack();
  const colour = await page
    .getByTitle("Balloon colour")
    .evaluate("getComputedStyle(document.querySelector('.problem-balloon')).backgroundColor");
  assert.equal(colour, "rgb(255, 215, 0)");
});

test("page: an accepted run with 42.5 of 100 points is a partial solution everywhere", options, async (t) => {
  const points = [{ id: "problem-a", pointsMicros: 100_000_000, fullScoreMicros: 200_000_000 }];
  const { page, stage } = await openProblem(t, {
    node: { ...(contest.answers["node"] as object), points },
    submissions: { type: "submissions", submissions: [submissionView(1)] },
  });
  await page.getByRole("tab", { name: "Submissions (1)" }).click();
  for (const fields of [{}, { phase: "settled", verdict: "AC", scoreMicros: 85_000_000 }])
    stage.emit({ type: "submission", submission: submissionView(1, fields) as never });
  for (const place of [".mine", ".toast"])
    await page.locator(place).getByText("Partially correct · 42.5/100").waitFor();
  await page.locator(".letters .letter.partial").waitFor();
  assert.doesNotMatch(await page.locator("body").innerText(), /Accepted/);
});

test("page: a run without samples is not called accepted", options, async (t) => {
  const { page } = await openProblem(t, { try: { type: "tried", verdict: "AC", compileLog: "", runs: [] } });
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await page.getByText("Your code compiled but was not run").waitFor();
  assert.equal(await page.locator(".run-panel .tone-good").count(), 0);
});

test("page: the freeze banner names the real time, and solved and penalty are columns", options, async (t) => {
  const { board, standings, life, status } = fakeContest({
    teams: 3,
    problems: 1,
    isFrozen: true,
    minutesOver: 270,
  }).answers;
  const { page } = await openProblem(t, { board, standings, life, status });
  await page.getByRole("link", { name: "Scoreboard" }).click();
  await page.getByText("The scoreboard was frozen at 4:00:00.").waitFor();
  for (const name of ["Solved", "Penalty"]) await page.getByRole("columnheader", { name, exact: true }).waitFor();
  assert.equal(await page.locator(".board-rows .board-row").first().getByRole("cell").count(), 5);
});

test("page: on Android, where the Notification constructor throws, the page keeps working", options, async (t) => {
  const { page, stage } = await openProblem(t);
  await page.addInitScript(`
    globalThis.Notification = class { static permission = "granted"; constructor() { throw new TypeError("Illegal constructor"); } };
    document.hasFocus = () => false;`);
  const errors: Error[] = [];
  page.on("pageerror", (error) => errors.push(error));
  await page.reload();
  await page.locator(".cm-content").waitFor();
  // The editor can appear before the reloaded page has its own event stream, and it misses the events until then.
  await eventually(
    "the page shows the last announcement",
    async () => {
      if (await page.locator(".toast").getByText("Announcement: Number 7").first().isVisible()) return true;
      for (let number = 1; number <= 7; number += 1) {
        const notice = { type: "notice-posted", id: hashOf(number), problem: null, text: `**Number** ${number}` };
        stage.emit({ type: "notice", at: Date.now(), notice: notice as never });
      }
      return false;
    },
    60_000,
  );
  assert.deepEqual(errors, []);
});

test("page: a second tab gets events while the first one is suspended", options, async (t) => {
  const { page, stage } = await openProblem(t);
  const second = await page.context().newPage();
  await second.goto(page.url());
  await second.locator(".cm-content").waitFor();
  // A phone suspends a background tab without closing it. The debugger does the same here.
  const client = await page.context().newCDPSession(page);
  await client.send("Debugger.enable");
  const paused = new Promise((resolve) => client.once("Debugger.paused", resolve));
  await client.send("Debugger.pause");
  await paused;
  await eventually(
    "the second tab hears a submission",
    async () => {
      stage.emit({ type: "submission", submission: submissionView(1) as never });
      return await second.getByRole("tab", { name: "Submissions (1)" }).isVisible();
    },
    60_000,
  );
  await client.send("Debugger.resume");
});
