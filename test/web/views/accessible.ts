/** No view has accessibility violations, wide or narrow, light or dark. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openDashboard } from "../../../scripts/screenshots/dashboard.ts";
import { settled } from "../../support/settled.ts";
import { NO_BROWSER } from "../browser.ts";
import { leave, newContext, openAt } from "./browser.ts";
import { hashOf, fakeContest, nodeOf } from "../contest.ts";
import { violations } from "../accessibility.ts";
import { openStage } from "../stage.ts";
import { moveTo } from "./navigation.ts";

const SCREENS = [
  { viewport: { width: 1280, height: 800 }, colorScheme: "light" },
  { viewport: { width: 390, height: 844 }, colorScheme: "dark" },
] as const;

const made = fakeContest({ teams: 24, problems: 8, isFrozen: true, minutesOver: 270 });
const at = made.rules.startsAt + 60_000;
const members = [nodeOf(1), nodeOf(2), nodeOf(3)];
const submission = {
  submission: hashOf(1),
  submitter: made.own,
  problem: "problem-a",
  language: "cpp",
  verdict: "AC",
  receivedAt: at,
  practice: false,
};
const proof = {
  submission,
  receipt: { block: 4, at },
  attempts: [{ attempt: 1, cluster: 1, session: 1, jury: false, leader: nodeOf(0), at, members }],
  certificate: {
    digest: hashOf(2),
    signers: members.slice(1),
    quorum: 2,
    clusterSize: 3,
    block: 5,
    checked: true,
    fault: null,
  },
};
const notice = { id: hashOf(3), at, by: nodeOf(9), problem: null, text: "Welcome!" };
const question = {
  id: hashOf(4),
  asker: made.own,
  displayName: "x",
  at,
  problem: "problem-a",
  text: "Why?",
  answers: [],
};

/** A path, and a selector that matches once the view has rendered. */
const VIEWS: readonly (readonly [place: string, drawn: string])[] = [
  ["board", ".board-rows .board-row"],
  ["network", ".picture svg"],
  [`network/${hashOf(1)}`, ".picture svg"],
  ["questions", ".entry"],
];

test("page: accessible: the contest's views", { skip: NO_BROWSER }, async () => {
  const stage = await openStage(
    {
      ...made.answers,
      submissions: { type: "submissions", submissions: [submission] },
      clarifications: { type: "clarifications", notices: [notice], questions: [question] },
      proof: { type: "proof", proof },
    },
    made.hello,
  );
  try {
    const page = await (await newContext()).newPage();
    await openAt(page, stage, "questions");
    await page.waitForSelector(".entry");
    for (const screen of SCREENS) {
      await page.setViewportSize(screen.viewport);
      await page.emulateMedia({ colorScheme: screen.colorScheme });
      for (const [place, drawn] of VIEWS) {
        await moveTo(page, place);
        await page.waitForSelector(drawn);
        assert.deepEqual(await violations(page), [], `${place}, ${screen.colorScheme}`);
      }
    }
  } finally {
    await leave(stage);
  }
});

test("page: accessible: the first page", { skip: NO_BROWSER }, async () => {
  const earlier = [{ contest: hashOf(3), name: "Autumn", displayName: "Ada", lastUsedAt: Date.now() }];
  const stage = await openStage(
    { contests: { type: "contests", looks: true, earlier, nearby: [] } },
    { type: "hello", state: "first-page", node: null, version: "0.1.0", at: Date.now() },
  );
  try {
    const page = await (await newContext()).newPage();
    await page.goto(stage.address);
    await page.getByText("Autumn").waitFor();
    for (const screen of SCREENS) {
      await page.setViewportSize(screen.viewport);
      await page.emulateMedia({ colorScheme: screen.colorScheme });
      await settled(page);
      assert.deepEqual(await violations(page), [], screen.colorScheme);
    }
  } finally {
    await leave(stage);
  }
});

test("page: accessible: a dialog has the keyboard at once, and gives it back", { skip: NO_BROWSER }, async () => {
  const stage = await openStage(made.answers, made.hello);
  try {
    const page = await (await newContext()).newPage();
    await page.goto(stage.address);
    const [opener, dialog] = [page.getByRole("button", { name: "Settings" }), page.locator("dialog")];
    await opener.waitFor();
    await page.evaluate(`
      window.isModalOnArrival = [];
      new MutationObserver((changes) => {
        for (const node of changes.flatMap(({ addedNodes }) => [...addedNodes]))
          if (node instanceof HTMLDialogElement) isModalOnArrival.push(node.matches(":modal"));
      }).observe(document.body, { childList: true, subtree: true });
    `);
    // The first control of a dialog is its button to close it.
    for (const key of ["Escape", "Enter"]) {
      await opener.press("Enter");
      await dialog.waitFor({ state: "attached" });
      assert.equal(await page.evaluate("isModalOnArrival.pop()"), true);
      await page.keyboard.press(key);
      await dialog.waitFor({ state: "detached" });
      assert.ok(await opener.evaluate((button) => button === document.activeElement), key);
    }
    // A browser reports a closing late, and that must not close the next dialog.
    await opener.press("Enter");
    await dialog.evaluate(
      async (first, button) => {
        const reported = new Promise((resolve) => first.addEventListener("close", resolve));
        first.querySelector("button").click();
        // The page renders in a microtask.
        await Promise.resolve();
        button.click();
        await reported;
      },
      await opener.elementHandle(),
    );
    assert.equal(await dialog.count(), 1);
  } finally {
    await leave(stage);
  }
});

test("page: accessible: nested dialogs that close together give the keyboard back", { skip: NO_BROWSER }, async () => {
  const stage = await openDashboard({ life: { type: "life", life: null }, "roster-remove": { type: "done" } });
  try {
    const page = await (await newContext()).newPage();
    await openAt(page, stage, "dashboard/roster");
    const opener = page.getByRole("button", { name: /^Edit / }).first();
    await opener.press("Enter");
    await page.locator("dialog").getByRole("button", { name: "Remove" }).press("Enter");
    await page.locator("dialog dialog .primary").press("Enter");
    await page.locator("dialog").first().waitFor({ state: "detached" });
    assert.ok(await opener.evaluate((button) => button === document.activeElement));
  } finally {
    await leave(stage);
  }
});
