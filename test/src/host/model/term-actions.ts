/**
 * What a teacher and pupils do in a term. All pupils share two browsers. `when` says to which pairs of a contest and a
 * person an action applies, and `run` does it to the real system and to the model.
 */
import assert from "node:assert/strict";
import { deliverAll, GuestMemory, signOut } from "../../../../src/guest-client/index.ts";
import { contestFolder, guestAt, newStorage, programOf, until } from "../machine.ts";
import { CLASSES, enrol, gradeOf, NAMES, PROGRAMS } from "./term-model.ts";

const SETTINGS = "hide_scoreboard: true\npoints_per_test: true\nevaluators: organizers\n";
const SECOND_TEST = { "sum/data/secret/2.in": "1 1\n", "sum/data/secret/2.ans": "2\n" };
const DRAFT = "draft";

export const oneOf = (items, pick) => items[pick % items.length];

/** The person signs in without signing the last one out, and finds their own work and no one else's. */
export async function sitDown({ world, contest, person, computer }) {
  const guest = await guestAt(`http://${world.guests}`, contest.id, computer);
  await until("the login works", async () => await guest.signIn(person.username, person.password));
  const work = contest.work.get(person);
  assert.equal(guest.id, (work.team ??= guest.id), "a person keeps their place in a contest");
  const { submissions } = await guest.call("submissions", { of: null });
  assert.deepEqual(
    new Set(submissions.map(({ submission }) => submission)),
    new Set(work.submissions.map(({ id }) => id)),
  );
  const drafts = guest.drafts();
  const others = drafts.merge(await guest.fetchDrafts()).flatMap((change) => change.others);
  assert.equal(drafts.read(DRAFT), work.drafts.at(-1) ?? null);
  for (const text of work.drafts.splice(0, work.drafts.length - 1)) assert.ok(others.includes(text), "both are kept");
  assert.ok(await guest.sendDrafts(drafts));
  return { guest, drafts, work };
}

async function submit({ contest, pick }, { guest, work }) {
  const { points, source } = oneOf(PROGRAMS, pick);
  const { submission: id } = await guest.call("submit", { ...programOf("AC"), source: btoa(source) });
  work.submissions.push({ id, points, isLate: contest.isOver });
}

function type({ world }, { drafts, work }) {
  work.drafts = [world.place("text")];
  drafts.write(DRAFT, work.drafts[0]);
}

async function decide(step, decision) {
  const { world, contest, person } = step;
  const { guest, work } = await sitDown(step);
  await world.teacher.ask(contest.id, "mark", { team: work.team, problem: "sum", decision });
  work.decision = decision;
  const { points, isExcused } = (await guest.grades())[contest.id];
  assert.equal(isExcused ? "excused" : points, gradeOf(contest, person), "the pupil's home page agrees");
}

async function assertLockedOut({ world, term, person }, password) {
  for (const { id } of term.contests.filter(({ work }) => work.has(person))) {
    const guest = await guestAt(`http://${world.guests}`, id, newStorage());
    await assert.rejects(guest.signIn(person.username, password), { code: "DIKAST_WRONG_LOGIN" });
  }
}

export async function addPerson(term, { teacher }, name, className) {
  const { person } = await teacher.ask(null, "add-person", { class: className, name });
  term.people.push({ ...person, class: className });
  enrol(term);
}

export async function holdContest(term, world, className) {
  const [{ teacher }, name] = [world, `Week ${term.contests.length + 1}`];
  const folder = await contestFolder(world.place("contest"), name, `${SETTINGS}class: ${className}\n`, SECOND_TEST);
  await teacher.ask(null, "make", { folder });
  await teacher.ask(null, "open-registration", { port: 0, announce: "", isNew: true });
  const { contest: id } = (await teacher.ask(null, "contests")).earlier.find((each) => each.name === name);
  await teacher.ask(id, "open-contest", { inMs: 0 });
  await until("it runs", async () => (await teacher.call(id, "status")).status.phase === "running");
  term.contests.push({ id, name, class: className, isOver: false, deduction: null, work: new Map() });
  enrol(term);
}

const submitNow = async (step) => await submit(step, await sitDown(step));
const workOf = ({ contest, person }) => contest.work.get(person);
const hasLateWork = (step) => workOf(step).submissions.some(({ isLate }) => isLate);

export const TERM_ACTIONS = {
  "hold a contest": { run: async ({ term, world, person }) => await holdContest(term, world, person.class) },
  "add a namesake": {
    run: async ({ term, world, person, pick }) => await addPerson(term, world, person.name, oneOf(CLASSES, pick)),
  },
  rename: {
    run: async ({ world, person, pick }) => {
      person.name = oneOf(
        NAMES.filter((name) => name !== person.name),
        pick,
      );
      await world.teacher.ask(null, "edit-person", { person: person.id, name: person.name });
    },
  },
  move: {
    times: 2,
    run: async ({ term, world, person }) => {
      const to = CLASSES.find((each) => each !== person.class);
      await world.teacher.ask(null, "move-person", { person: person.id, from: person.class, to });
      person.class = to;
      enrol(term);
    },
  },
  reset: {
    run: async (step) => {
      const { world, person } = step;
      const [old, { password }] = [await sitDown(step), person];
      person.password = (await world.teacher.ask(null, "reset-person", { person: person.id })).person.password;
      await assertLockedOut(step, password);
      old.drafts.write("planted", "by someone with the old password");
      await deliverAll(`http://${world.guests}`, new GuestMemory(step.computer));
      assert.equal((await sitDown({ ...step, computer: newStorage() })).drafts.read("planted"), null);
    },
  },
  submit: { times: 6, when: ({ contest }) => !contest.isOver, run: submitNow },
  "submit late": { times: 3, when: ({ contest }) => contest.isOver, run: submitNow },
  "write a draft": {
    times: 3,
    run: async (step) => {
      const seat = await sitDown(step);
      type(step, seat);
      await seat.guest.sendDrafts(seat.drafts);
    },
  },
  "write a draft at two computers": {
    run: async (step) => {
      const seats = [];
      for (const computer of Object.values(step.world.browsers)) seats.push(await sitDown({ ...step, computer }));
      const texts = seats.map(() => step.world.place("text"));
      for (const [index, { guest, drafts }] of seats.entries()) {
        drafts.write(DRAFT, texts[index], Date.now() + index);
        await guest.sendDrafts(drafts);
      }
      workOf(step).drafts = texts;
    },
  },
  "work and sign out while the host is off": {
    run: async (step) => {
      const [{ term, world }, seat, memory] = [step, await sitDown(step), new GuestMemory(step.computer)];
      await world.teacher.kill();
      type(step, seat);
      await submit(step, seat);
      signOut(memory);
      await world.startTeacher();
      for (const { id } of term.contests) await until("it is back", async () => await world.teacher.ask(id, "life"));
      await until("all is delivered", async () => !(await deliverAll(`http://${world.guests}`, memory)));
    },
  },
  "end a contest": {
    when: ({ contest }) => !contest.isOver,
    run: async ({ world, contest }) => {
      await world.teacher.end(contest.id);
      contest.isOver = true;
    },
  },
  mark: { times: 2, run: async (step) => await decide(step, { type: "mark", points: step.pick % 101 }) },
  excuse: { run: async (step) => await decide(step, { type: "excused" }) },
  "take a decision back": {
    when: (step) => workOf(step).decision !== null,
    run: async (step) => await decide(step, null),
  },
  "count one person's late work": {
    when: hasLateWork,
    run: async (step) => await decide(step, { type: "late", deduction: oneOf([0, 30], step.pick) }),
  },
  "count all late work": {
    when: hasLateWork,
    run: async ({ world, contest, pick }) => {
      contest.deduction = oneOf([0, 20, 60], pick);
      await world.teacher.ask(contest.id, "late-work", { deduction: contest.deduction });
    },
  },
  "erase someone, and rejudge the others": {
    when: (step) => {
      const onTime = [...step.contest.work.values()].filter((work) => work.submissions.some(({ isLate }) => !isLate));
      return onTime.length > 1 && onTime.includes(workOf(step));
    },
    run: async (step) => {
      const { term, contest, person } = step;
      const ask = async (...asked) => await step.world.teacher.ask(contest.id, ...asked);
      await step.world.teacher.ask(null, "erase-person", { person: person.id });
      await assertLockedOut(step, person.password);
      for (const { id } of workOf(step).submissions)
        await assert.rejects(ask("source", { submission: id }), { code: "DIKAST_NO_SOURCE" });
      term.people = term.people.filter((each) => each !== person);
      for (const { work } of term.contests) work.delete(person);
      await ask("rejudge-and-apply", { problem: "sum" });
      await until("it is applied", async () => (await ask("rejudgings")).rejudgings[0].status === "applied");
    },
  },
};
