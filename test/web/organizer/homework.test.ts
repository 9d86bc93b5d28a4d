/**
 * One teacher, one laptop and two classes. Class 9b gets homework over HTTPS, as classroom.md says, and works on it
 * while 9c has its lesson, with a second host. The names of the controls come from the guides.
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { run } from "../../support/in-process.ts";
import { writeTree } from "../../support/trees.ts";
import { repeats } from "../../support/forms.ts";
import { openWorldWithPages } from "../rendering/browser.ts";
import { write } from "../guests/actions.ts";
import { readGuide } from "./guide.ts";
import { downloadedRows, inspect, openLaptop, submit } from "./setup/laptop.ts";
import { User } from "./user.ts";

const skip = !existsSync("/usr/bin/openssl") && "there is no openssl to make a certificate";
const RIGHT = "# @FAKE@ when 1: print 2\n# @FAKE@ when 7: print 14\n# @FAKE@ when -4: print -8\n";
const HALF = RIGHT.replace("-8", "8");
const PROBLEM = {
  "statement.md": "# Doubling\n\nRead $n$, and print $2n$.\n",
  ...Object.fromEntries(
    Object.entries({ sample: 1, 1: 7, 2: -4 }).flatMap(([name, n]) => [
      [`${name}.in`, `${n}\n`],
      [`${name}.out`, `${2 * n}\n`],
    ]),
  ),
};

/** The steps of classroom.md, in one contest's tab. */
async function lessonIn(page: Page) {
  const { next, names } = await readGuide("A lesson");
  const teacher = new User(page);
  const button = (name = next()) => page.getByRole("button", { name, exact: true });
  const confirm = async (name = next()) => {
    await teacher.press(name, page.getByRole("dialog"));
    await page.getByRole("dialog").waitFor({ state: "detached" });
  };
  const tab = (name = next()) => page.getByRole("navigation", { name: "Contest" }).getByRole("link", { name });
  const create = async (name: string, problem: string, preset = next()) => {
    await button(preset).click();
    await page.getByRole("textbox", { name: "Name" }).fill(name);
    await teacher.pick(button(), problem);
    await confirm();
  };
  const importList = async (list: string) => {
    await teacher.pick(button(), list);
    await confirm(next().replace("25", "3"));
  };
  /** Returns the address, username and password on each pupil's card. */
  const printCards = async (...pupils: readonly string[]) => {
    await page.evaluate(() => void (window.print = () => {}));
    await button().click();
    await page.locator(".login-cards article").first().waitFor({ state: "attached" });
    const card = (name: string) => page.locator(".login-cards article").filter({ hasText: name }).locator("dd");
    return await Promise.all(pupils.map(async (name) => await card(name).allTextContents()));
  };
  /** Drops the steps that classroom.test.ts takes, up to the named one. */
  const skipTo = (name: string) => void names.splice(0, names.indexOf(name));
  return { page, next, names, button, confirm, tab, create, importList, printCards, skipTo };
}

async function signIn(page: Page, [, username, password]: readonly string[], labels: readonly string[]): Promise<Page> {
  await page.getByLabel(labels[0], { exact: true }).fill(username);
  await page.getByLabel(labels[1], { exact: true }).fill(password);
  await page.getByRole("button", { name: labels[2], exact: true }).click();
  await page.getByRole("timer").waitFor();
  return page;
}

test("homework for one class runs during the lesson of another, and each gets its own grades", { skip }, async (t) => {
  const { browser } = await openWorldWithPages(t);
  const { at, command, commandOn, stop, newPage } = await openLaptop(t, browser);
  await writeTree(at("doubling"), PROBLEM);
  await writeFile(at("9b.csv"), "Last name;First name\nAlpha;Zoë\nBeta;Mei\nGamma;Ada\n");
  await writeFile(at("9c.csv"), "Name\nTom\nIda\nBen\n");
  const kind = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=home".split(" ");
  const files = ["-addext", "subjectAltName=DNS:localhost", "-keyout", at("key.pem"), "-out", at("cert.pem")];
  execFileSync("openssl", [...kind, ...files], { stdio: "ignore" });
  const guide = await readGuide("Homework");
  const data = ["--data-dir", at("data")];

  // The homework of 9b.
  const work = await lessonIn(await command("web"));
  const home = work.page.url();
  work.skipTo("Choose a folder");
  await work.create("Homework 9b", at("doubling"), guide.next());
  await work.importList(at("9b.csv"));
  const setDuration = async (label: string, parts: Record<string, string>) => {
    for (const [unit, value] of Object.entries(parts)) await work.page.getByLabel(`${label}: ${unit}`).fill(value);
    await Promise.all([work.page.waitForResponse(/\/node\//), work.page.keyboard.press("Enter")]);
  };
  const due = `${new Date(Date.now() + 5 * 86_400_000).toISOString().slice(0, 10)}T08:00`;
  await work.page.getByRole("group", { name: guide.next() }).locator("input").fill(due);
  await work.button(guide.next()).click();
  await setDuration(guide.next(), { minutes: "90" });
  await work.button().click();
  await work.page.getByText("and not from home").waitFor();
  await work.button(guide.next()).click();
  await work.page.getByLabel(guide.next()).fill("localhost");
  await work.page.getByLabel(guide.next()).setInputFiles(at("cert.pem"));
  const [key, save] = [work.page.getByLabel(guide.next()), guide.next()];
  await key.setInputFiles(at("9b.csv"));
  await work.button(save).click();
  await work.page.getByRole("alert").getByText("this is not a certificate with a matching key").waitFor();
  await inspect(work.page, "https");
  await key.setInputFiles(at("key.pem"));
  await work.confirm(save);
  await work.page.locator(".guests-address", { hasText: "https://localhost:" }).waitFor();
  const cards9b = await work.printCards("Zoë", "Mei");
  assert.match(cards9b[0][0], /^https:\/\/localhost:\d+/);
  await inspect(work.page, "far-invite");
  const atHome = async (locale: string) => await newPage(cards9b[0][0], { locale, ignoreHTTPSErrors: true });
  const zoe = await signIn(await atHome("en-GB"), cards9b[0], [work.next(), work.next(), work.next()]);
  await work.button().click();
  await work.confirm();

  await t.test("a pupil starts her own window", async () => {
    await zoe.getByText("1:30:00").waitFor();
    await inspect(zoe, "start");
    await zoe.getByRole("button", { name: guide.next(), exact: true }).click();
    await zoe
      .getByRole("timer")
      .getByText(/^1:(29|30):/)
      .waitFor();
    await submit(zoe, HALF);
    await zoe.locator(".mine").getByText("50/100").waitFor();
  });

  await t.test("extra time lengthens a window, and a restart gives a new one", async () => {
    await work.tab(guide.next()).click();
    await work.page.locator(".class-grid").getByRole("link", { name: "50 1 attempt" }).waitFor();
    await inspect(work.page, "homework-class");
    await work.page.getByRole("link", { name: "Zoë Alpha" }).click();
    await work.page.getByRole("heading", { name: "Zoë Alpha" }).waitFor();
    await work.button(guide.next()).click();
    await work.page.getByLabel(guide.next()).fill("30");
    await work.confirm(guide.next());
    await zoe
      .getByRole("timer")
      .getByText(/^1:5\d:/)
      .waitFor();
    await work.button(guide.next()).click();
    await inspect(work.page, "restart");
    await work.confirm(guide.next());
    await zoe.getByText("1:30:00").waitFor();
    await zoe.getByRole("button", { name: guide.next(), exact: true }).click();
    await zoe
      .getByRole("timer")
      .getByText(/^1:(29:[3-5]|30:)/)
      .waitFor();
    await zoe.getByText("Total: 50/100 points").waitFor();
    await submit(zoe, RIGHT);
    await zoe.locator(".mine").getByText("100/100").waitFor();
    assert.deepEqual(guide.names, [], "the test has done every step of the homework");
  });

  const inChinese = repeats("test/web/views.long.test.ts");
  await t.test("the checker's explanation and a refusal have their parameters in Chinese", inChinese, async () => {
    const mei = await signIn(await atHome("zh-CN"), cards9b[1], ["用户名", "密码", "登录"]);
    await mei.getByRole("button", { name: "开始", exact: true }).waitFor();
    await inspect(mei, "start-zh");
    await mei.getByRole("button", { name: "开始", exact: true }).click();
    await mei.getByRole("link", { name: "Doubling" }).click();
    await mei.getByLabel("语言", { exact: true }).selectOption("python3");
    await write(mei, "# @FAKE@ print 3\n");
    await mei.getByRole("button", { name: "运行", exact: true }).click();
    await mei.getByText('第 1 行：期望 "2"，实际为 "3"。').waitFor();
    await write(mei, `#${"x".repeat(140_000)}`);
    await mei.getByRole("button", { name: "提交", exact: true }).click();
    await mei.locator(".toasts").getByText("程序超过了长度限制。上限为 128 KiB。").waitFor();
  });

  const asLesson = repeats(
    "test/web/organizer/setup/classroom.test.ts",
    "test/web/organizer/exam.test.ts",
    "test/web/guests/guests.test.ts",
  );
  await t.test("the lesson of 9c runs in a second tab", asLesson, async (lessonTest) => {
    const lesson = await lessonIn(await work.page.context().newPage());
    await lesson.page.goto(home);
    await lesson.button("New class or club").click();
    await lesson.page.getByRole("dialog").getByRole("textbox").fill("9c");
    await lesson.confirm("Save");
    await lesson.page.getByRole("navigation", { name: "9c" }).getByRole("link", { name: "Assignments" }).click();
    await lesson.create("Lesson 9c", at("doubling"));
    await lesson.importList(at("9c.csv"));
    await lesson.button().click();
    await lesson.page.locator(".guests-address", { hasText: "http://127.0.0.1:" }).waitFor();
    assert.equal(await lesson.page.getByText("The address has changed").count(), 0);
    const [card] = await lesson.printCards("Ida");
    const ida = await signIn(await newPage(card[0]), card, [lesson.next(), lesson.next(), lesson.next()]);

    await lesson.page.getByRole("button", { name: "Add a second computer" }).click();
    const invite = await lesson.page.getByRole("textbox", { name: "Standby invite" }).inputValue();
    await lesson.page.keyboard.press("Escape");
    const spare = await commandOn("spare", "web");
    await spare.getByRole("textbox", { name: /invite/i }).fill(invite);
    await spare.locator(".join [type=submit]").click();
    await lesson.page.getByText("If this machine stopped now, Standby would take over").waitFor();
    await lesson.button().click();
    await lesson.confirm();

    await lessonTest.test("both classes work at the same time", async () => {
      await submit(zoe, `${RIGHT}# again\n`);
      await submit(ida, RIGHT, lesson.next());
      await zoe.locator(".mine").getByText("100/100").nth(1).waitFor();
      await ida.locator(".mine").getByText("100/100").waitFor();
      await lesson.tab().click();
      await lesson.page.locator(".class-grid").getByRole("link", { name: "100 1 attempt" }).waitFor();
      assert.deepEqual(await lesson.page.locator(".class-grid tbody th a").allInnerTexts(), ["Tom", "Ida", "Ben"]);
    });

    await lessonTest.test("when the laptop fails, the lesson's pupils switch to the second host", async () => {
      await stop("data", "SIGKILL");
      await ida.waitForURL(({ origin }) => !card[0].startsWith(origin));
      await ida.getByText("print -8").first().waitFor();
    });

    await lessonTest.test("after a restart, each class has its own grades in the order of its list", async () => {
      const page = await command("web");
      const grades = async (name: string) => {
        await page.locator(".contests li", { hasText: name }).getByRole("button").last().click();
        const { tab, button, confirm, skipTo, names } = await lessonIn(page);
        skipTo("Grades");
        await tab().click();
        await button().click();
        await confirm();
        const rows = await downloadedRows(page, async () => await button().click());
        assert.deepEqual(names, []);
        await page.locator(".to-home").click();
        return rows.map((row) => row.slice(0, 3));
      };
      await page.getByRole("link", { name: "9c", exact: true }).click();
      assert.deepEqual((await grades("Lesson 9c")).slice(1), [
        ["Tom", 0, 0],
        ["Ida", 100, 100],
        ["Ben", 0, 0],
      ]);
      const expected = [
        ["Last name", "First name", "A. Doubling"],
        ["Alpha", "Zoë", 100],
        ["Beta", "Mei", 0],
        ["Gamma", "Ada", 0],
      ];
      await page.getByRole("link", { name: "9b", exact: true }).click();
      assert.deepEqual(await grades("Homework 9b"), expected);
    });

    await lessonTest.test("grades from an archive have the class list on this machine", async () => {
      const exported = await run("export", "--archive", at("9b.dikast-archive"), "--contest", "Homework 9b", ...data);
      assert.equal(exported.code, 0, exported.stderr);
      const { stdout } = await run("grades", at("9b.dikast-archive"), ...data);
      assert.match(stdout, /Last name.*\n.*Alpha.*Zoë.*100.*\n.*Beta.*\n.*Gamma/);
    });
  });
});
