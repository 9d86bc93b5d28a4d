/** What a pupil who joins a class late may read, and what erasing a pupil touches. */
import assert from "node:assert/strict";
import { stat } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { openWorld } from "../../support/world/index.ts";
import { command, contestFolder, guestAt, newStorage, programOf } from "./machine.ts";

const GUESTS = "127.0.0.1:8080";
const byText = (a, b) => a.localeCompare(b);
const PASSWORD = "plum-harbour-7";

async function signIn(contest, name) {
  const guest = await guestAt(`http://${GUESTS}`, contest, newStorage());
  await guest.signIn(name, PASSWORD + name);
  return guest;
}

/** Ada Byron, Ada King and Bo have had a lesson and an exam. Cy has joined the class afterwards. */
async function classOf(t) {
  const world = await openWorld(t);
  const laptop = world.machine("laptop");
  const add = async (name) =>
    await command(laptop, "class", "add", "9A", name, "--username", name, "--password", PASSWORD + name);
  const start = async (name, settings = "") => {
    const folder = await contestFolder(world.at(name), name, `evaluators: organizers\nclass: 9A\n${settings}`);
    const { contest } = await laptop.start(["sage", folder, "--guests", GUESTS]);
    await laptop.open(contest);
    await world.settled();
    return contest;
  };
  await command(laptop, "class", "new", "9A");
  for (const name of ["Ada Byron", "Ada King", "Bo"]) await add(name);
  const lesson = await start("Lesson", "points_per_test: true\n");
  const pupils = {};
  for (const name of ["Ada Byron", "Ada King", "Bo"]) {
    const guest = await signIn(lesson, name);
    pupils[name] = { team: guest.id, ...(await guest.call("submit", programOf("AC", name))) };
  }
  await world.settled();
  const exam = await start("Exam", "exam: true\n");
  for (const contest of [lesson, exam]) await laptop.end(contest);
  await world.pass(5_000);
  await add("Cy");
  return { world, laptop, lesson, exam, pupils, start };
}

test("class: a newcomer reads earlier lessons, but no exam, gets no grade, and reads nothing during an exam", async (t) => {
  const { laptop, lesson, exam, start } = await classOf(t);
  const cy = await signIn(lesson, "Cy");
  const read = async () => (await cy.call("problem-page", { problem: "sum" })).page.id;
  assert.equal(await read(), "sum");
  await assert.rejects(cy.call("submit", programOf("AC")), { message: /you can only read it/ });
  await assert.rejects(signIn(exam, "Cy"), { code: "DIKAST_WRONG_LOGIN" });
  await command(laptop, "contest", "finalize", "--force", "--contest", exam);
  await assert.rejects(signIn(exam, "Cy"), { code: "DIKAST_WRONG_LOGIN" });
  const [{ rows }] = await command(laptop, "gradebook", "9A");
  assert.deepEqual(rows.find(([name]) => name === "Cy").slice(1, 3), ["", ""]);

  const resit = await start("Resit", "exam: true\n");
  await assert.rejects(read(), { message: /closed while you take an exam/ });
  await laptop.end(resit);
  assert.equal(await read(), "sum");
  await command(laptop, "class", "erase", "Cy", "--yes");
  await assert.rejects(read(), { code: "DIKAST_LOGIN_RESET" });
  await assert.rejects(signIn(lesson, "Cy"), { code: "DIKAST_WRONG_LOGIN" });
});

test("class: erasing opens only the closed contests that hold the pupil, and masks her name in comments", async (t) => {
  const { world, laptop, lesson, exam, pupils } = await classOf(t);
  await signIn(lesson, "Cy");
  const texts = { "Ada Byron": "Good, Ada!", "Ada King": "Ada, ask ada byron.", Bo: "Like Byron's. Byronic." };
  for (const [name, text] of Object.entries(texts)) {
    const { team, submission } = pupils[name];
    await laptop.call(lesson, "mark-comment", { team, problem: "sum", text });
    await laptop.call(lesson, "jury-answer", { question: submission, text, toAll: false, by: "Teacher" });
  }
  await laptop.kill("SIGTERM");

  const savedAt = async () => {
    const files = [lesson, exam].map((contest) => path.join(laptop.known(contest).directory, "grades.json"));
    return await Promise.all(files.map(async (file) => (await stat(file, { bigint: true })).mtimeNs));
  };
  const before = await savedAt();
  await command(laptop, "class", "erase", "Cy", "--yes");
  assert.deepEqual(await savedAt(), before);
  await command(laptop, "class", "erase", "Ada Byron", "--yes");
  assert.notDeepEqual(await savedAt(), before);

  await laptop.start(["web"], "page");
  await world.pass(5_000);
  const others = ["Ada, ask […].", "Like […]'s. Byronic."];
  assert.deepEqual(Object.values((await laptop.call(lesson, "mark-comments")).comments).sort(byText), others);
  const { questions } = await laptop.call(lesson, "clarifications");
  assert.deepEqual(
    questions.map(({ answers }) => answers[0].text),
    ["Good, […]!", ...others],
  );
  assert.doesNotMatch(JSON.stringify(await laptop.call(lesson, "orders")), /Byron\b|Good, Ada/i);
});
