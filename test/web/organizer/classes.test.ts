/** A teacher's term in the page: logins that last, late work and marks, and a grade book that follows the pupils. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { test } from "node:test";
import { contestsIn } from "../../../src/node/config/index.ts";
import { command, contestFolder, guestAt, newStorage, programOf, until } from "../../src/host/machine.ts";
import { downloadedRows, inspect, openLaptop } from "./setup/laptop.ts";
import { User } from "./user.ts";
import { openWorldWithPages } from "../rendering/browser.ts";

const HEADINGS = "Last name,First name,Class,Student ID\n";
const FIRST = ["Birchmore,Tomas,9A,S1002", "Elmsworth,Sam,9A,S1005", "Elmsworth,Sam,9A,S1007"];
const SECOND = ["Birchmore,Thomas,9A,S1002", FIRST[2], FIRST[1], "Hazelcroft,Nadia,9A,S1006"];
const SETTINGS = "hide_scoreboard: true\npoints_per_test: true\nevaluators: organizers\n";

test("classes in the page", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const machine = world.machine("data");
  const { at, newPage } = await openLaptop(t, browser);
  const address = "127.0.0.1:8080";
  await machine.start(["web", "--guests", address], "page");
  const page = await newPage(machine.pageOf(null));
  const teacher = new User(page);
  const dialog = page.getByRole("dialog");
  const confirm = async (name) => {
    await teacher.press(name, dialog);
    await dialog.waitFor({ state: "detached" });
  };
  const visit = async (contest, path = "") => await page.goto(machine.pageOf(contest).replace(/\?.*/, path));
  const follow = async (name) => await page.getByRole("link", { name, exact: true }).first().click();
  const row = (text) => page.locator(".class-grid tbody tr").filter({ hasText: text });
  const pickList = async (name, rows) => {
    await visit(null, "make");
    await writeFile(at("list.csv"), HEADINGS + rows.join("\n"));
    await teacher.pick(page.getByRole("button", { name }), at("list.csv"));
  };
  const begin = async (name) => {
    await machine.ask(null, "open-registration", { port: 0, announce: "", isNew: true });
    const { contest } = contestsIn(machine.root).find((each) => each.name === name);
    await machine.ask(contest, "open-contest", { inMs: 0 });
    await until("it runs", async () => (await machine.call(contest, "status")).status.phase === "running");
    return contest;
  };
  const solve = async (contest, { username, password }, salt = "") => {
    const guest = await guestAt(`http://${address}`, contest, newStorage());
    await (password === undefined ? guest.register(username, null) : guest.signIn(username, password));
    const { submission } = await guest.call("submit", programOf("AC", salt));
    const isJudged = (each) => each.submission === submission && each.verdict === "AC";
    await until("it is judged", async () => (await guest.call("submissions", { of: null })).submissions.some(isJudged));
  };
  const override = async (points) => {
    await teacher.press("Override");
    await dialog.getByRole("spinbutton").fill(points);
    await dialog.getByLabel("Reason").fill("Marked by hand");
    await confirm("Override");
  };

  await machine.ask(null, "make", { folder: await contestFolder(at("homework"), "Homework", SETTINGS) });
  await pickList("Import a list", FIRST);
  await confirm("Add 3 people");
  const homework = await begin("Homework");
  const [tom, sam, otherSam] = (await machine.ask(null, "class-people", { class: "9A" })).people;
  await solve(homework, tom);
  await assert.rejects(command(machine, "mark", "Sam Elmsworth", "--excuse"), /matches 2 contestants/);
  let lesson;

  await t.test("a new list keeps the cards, and a reset reaches the running homework", async () => {
    await machine.ask(null, "copy-contest", { folder: at("homework"), name: "Lesson", keepsProblems: true });
    await pickList("Replace the list", SECOND);
    await dialog.getByText("Was called Tomas Birchmore").waitFor();
    await inspect(page, "differences");
    await confirm("Update the class");
    await teacher.press("Change the rules");
    await page.getByText("4 people will take part").waitFor();
    await inspect(page, "draft");
    lesson = await begin("Lesson");
    await solve(lesson, tom);

    await visit(null);
    await page.locator(".class-view .contests li").nth(1).waitFor();
    await inspect(page, "home");
    await follow("People");
    await teacher.press("Reset login: Thomas Birchmore");
    await teacher.press("Reset login", dialog);
    const password = await dialog.locator("code").nth(1).innerText();
    await confirm("Close");
    await inspect(page, "people");
    const pupil = await newPage(`http://${address}/c/${homework.slice(0, 12)}/`);
    for (const [typed, answer] of [
      [tom.password, /password is wrong/],
      [password, "Thomas Birchmore"],
    ]) {
      await pupil.getByLabel("Username", { exact: true }).fill(tom.username);
      await pupil.getByLabel("Password", { exact: true }).fill(typed);
      await pupil.getByRole("button", { name: "Sign in", exact: true }).click();
      await pupil.getByText(answer).first().waitFor();
    }
    await pupil.close();
  });

  await t.test("the due date moves on a calendar", async () => {
    await visit(lesson);
    await follow("Class");
    await teacher.press("Change end time");
    const due = `${new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10)}T18:00`;
    await dialog.locator("[type=datetime-local]").fill(due);
    await inspect(page, "due-date");
    await confirm("Set");
    assert.equal((await machine.call(lesson, "life")).life.endsAt, new Date(due).getTime());
  });

  await t.test("the teacher's points count: for late work, and below an earlier solution", async () => {
    for (const salt of ["first", "copied"]) await solve(homework, otherSam, salt);
    await machine.end(homework);
    // These pupils have no page that could report after the end.
    await machine.ok("decide", "--decline", "unheard", "--contest", homework);
    await visit(homework);
    await follow("Class");
    await solve(homework, sam);
    await follow("late, not counted: 100");
    await override("80");
    await follow("Class");
    await follow("100 2 attempts");
    await override("0");
    await follow("Class");
    await page.getByText("your mark: 0").waitFor();
    await inspect(page, "class");
    await follow("Grades");
    await teacher.press("0", row("Nadia"));
    await inspect(page, "mark");
    await dialog.getByLabel("Excuse").check();
    await confirm("Save");
    await row("Nadia").getByText("excused").waitFor();
    await row("Student ID S1005").getByText("80%").waitFor();
    await inspect(page, "marks");
    const rows = await downloadedRows(page, async () => await teacher.press("Download grades"));
    assert.deepEqual(
      rows.slice(2, 4).map((cells) => cells.slice(3).join()),
      ["S1007,0,0,0,2,Marked by the teacher: A", "S1005,80,80,80,1,Late: A; Marked by the teacher: A"],
    );
  });

  await t.test("the grade book keeps namesakes apart, and a renamed pupil together", async () => {
    await solve(lesson, sam);
    await solve(lesson, { username: "Nadi" });
    await follow("All results of 9A");
    await row("not on the list").waitFor();
    await inspect(page, "book");
    await teacher.press("Merge");
    await dialog.getByRole("combobox").selectOption({ label: "Nadia Hazelcroft (nadia.hazelcroft)" });
    await confirm("Merge");
    const rows = await downloadedRows(page, async () => await teacher.press("Download as a spreadsheet"));
    assert.deepEqual(
      rows.map((cells) => cells.join()),
      [
        "Last name,First name,Class,Student ID,Homework,Lesson,Total,Possible,Percent,Note",
        "Birchmore,Thomas,9A,S1002,100,100,200,200,100",
        "Elmsworth,Sam,9A,S1007,0,0,100,0,Not due yet: Lesson",
        "Elmsworth,Sam,9A,S1005,80,100,180,200,90,Late: Homework",
        "Hazelcroft,Nadia,9A,S1006,Excused,100,100,100,100",
      ],
    );
    await page.getByLabel("Contests that count").selectOption("1");
    await row("S1005").getByText("100%").waitFor();
  });

  await t.test("erasing says what stays, and someone who is added has the list's columns", async () => {
    await follow("People");
    await teacher.press("Erase: Nadia Hazelcroft");
    await dialog.getByText("The signed log of Lesson keeps the name").waitFor();
    await inspect(page, "erase");
    await dialog.getByRole("checkbox").check();
    await confirm("Erase");
    await teacher.press("Add a person");
    await dialog.getByLabel("Name", { exact: true }).fill("Lucas Gorsefield");
    await dialog.getByLabel("Student ID").fill("S2003");
    await teacher.press("Save", dialog);
    await dialog.getByText("lucas.gorsefield").waitFor();
    const { rows } = await machine.ask(lesson, "grades");
    assert.deepEqual(
      rows.slice(4).map((cells) => cells.slice(0, 4).join()),
      ["Gorsefield,Lucas,9A,S2003"],
    );
  });

  await t.test("a contest with its own list is grouped after a preview", async () => {
    const files = { "roster.csv": `${HEADINGS}Firthby,Priya,9B,S2002\nElmsworth,Sam,9B,S2001` };
    await machine.ask(null, "make", { folder: await contestFolder(at("earlier"), "Earlier", SETTINGS, files) });
    await begin("Earlier");
    await visit(null);
    await teacher.press("Group 1 earlier contest…");
    await dialog.getByText("2 people · 1 contest: Earlier").waitFor();
    await inspect(page, "group");
    await confirm("Group them");
    await follow("9B");
    await page.getByRole("navigation", { name: "9B" }).getByRole("link", { name: "Grade book" }).click();
    await teacher.press("Earlier");
    await page.getByRole("link", { name: "All results of 9B" }).waitFor();
  });
});
