/** What the page says about a submission must be true. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { eventually } from "../../support/eventually.ts";
import { settled } from "../../support/settled.ts";
import { fakeContest, hashOf } from "../contest.ts";
import { contest, submissionView } from "./problem-stage.ts";
import { openProblem } from "./windows.ts";

test("page: without a leader, a submission is listed at once with its reason; repeats ask first", async (t) => {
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
});

test("page: a request is dropped while the event stream stays up: it is repeated", async (t) => {
  const judged = { phase: "settled", verdict: "WA", compileLog: "", tests: [], sentAt: 0 };
  const { page, count } = await openProblem(t, {
    submit: { type: "submitted", submission: hashOf(2) },
    submissions: { type: "submissions", submissions: [submissionView(1, judged)] },
    source: { type: "source", files: [] },
  });
  const dropOnce = async (name: string) =>
    await page.route(new RegExp(`/node/${name}$`), async (route) => await route.abort("connectionreset"), { times: 1 });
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

test("page: a file in a forbidden language is refused, and the error does not follow the user", async (t) => {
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

test("page: a verdict names the failing test, and a practice submission says so", async (t) => {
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
  test(`page: Dispute is ${isPossible ? "offered if a" : "hidden if no"} panel can be drawn`, async (t) => {
    const judged = { phase: "settled", verdict: "WA", compileLog: "", tests: [] };
    const disputes: object[] = [];
    const { page, count } = await openProblem(t, {
      submissions: { type: "submissions", submissions: [submissionView(1, judged)] },
      disputable: { type: "disputable", isPossible },
      disputes: () => ({ type: "disputes", disputes, left: 3 }),
      dispute: (request: object) => disputes.push({ ...request, state: "upheld" }) && { type: "done" },
    });
    await page.getByRole("tab", { name: "Submissions (1)" }).click();
    await page.locator(".mine > li > a").getByText("Wrong answer").click();
    await eventually("the page asks", () => count("disputable") > 0 && count("disputes") > 0);
    await settled(page);
    assert.equal(await page.getByRole("button", { name: "Dispute" }).count(), isPossible ? 1 : 0);
    if (!isPossible) return;
    await page.getByRole("button", { name: "Dispute" }).click();
    await page.getByLabel("Reason").fill("It works on my machine.");
    await page.getByRole("button", { name: "Send dispute" }).click();
    await page.getByText("Disputed: verdict confirmed").waitFor();
    assert.deepEqual(disputes, [{ submission: hashOf(1), reason: "It works on my machine.", state: "upheld" }]);
  });

test("page: an accepted run with 42.5 of 100 points is a partial solution everywhere", async (t) => {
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

test("page: a run without samples is not called accepted", async (t) => {
  const { page } = await openProblem(t, { try: { type: "tried", verdict: "AC", compileLog: "", runs: [] } });
  await page.getByRole("button", { name: "Run", exact: true }).click();
  await page.getByText("Your code compiled but was not run").waitFor();
  assert.equal(await page.locator(".run-panel .tone-good").count(), 0);
});

test("page: the freeze banner names the real time, and solved and penalty are columns", async (t) => {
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

test("page: on Android, where the Notification constructor throws, the page keeps working", async (t) => {
  const { page, stage } = await openProblem(t);
  await page.addInitScript(`
    globalThis.Notification = class { static permission = "granted"; constructor() { throw new TypeError("Illegal constructor"); } };
    document.hasFocus = () => false;`);
  const errors: Error[] = [];
  page.on("pageerror", (error) => errors.push(error));
  await page.reload();
  await page.locator(".cm-content").waitFor();
  await settled(page);
  for (let number = 1; number <= 7; number += 1) {
    const notice = { type: "notice-posted", id: hashOf(number), problem: null, text: `**Number** ${number}` };
    stage.emit({ type: "notice", at: Date.now(), notice: notice as never });
  }
  await page.locator(".toast").getByText("Announcement: Number 7").first().waitFor();
  assert.deepEqual(errors, []);
});

test("page: a hanging node: the submission has a row at once, and a banner follows", async (t) => {
  const { promise, resolve } = Promise.withResolvers();
  const { page, count } = await openProblem(t, { submit: async () => await promise });
  await page.locator(".cm-content").pressSequentially("x");
  await page.getByRole("button", { name: "Submit", exact: true }).click();
  await page.locator(".mine li").waitFor();
  await page.getByText("dikast is not responding on this machine.").waitFor();
  await page.locator(".mine").getByText("Your submission exists only in this browser.").waitFor();
  resolve({ type: "submitted", submission: hashOf(7) });
  await page.locator(".banner").waitFor({ state: "detached" });
  assert.equal(count("submit"), 1);
});
