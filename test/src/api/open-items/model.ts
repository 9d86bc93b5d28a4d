/**
 * Draws failures around an exam's end, and then the teacher's answers in any order. The model knows only what the
 * pupils did, when it arrived, and what the teacher answered.
 */
import assert from "node:assert/strict";
import { endOf, ownTimeline } from "../../../../protocol/contest/index.ts";
import { toBase64 } from "../../../../protocol/model/base64.ts";
import { encodeMessage } from "../../../../protocol/model/index.ts";
import { gradesAt } from "../../../../src/api/classes/index.ts";
import { importWork } from "../../../../src/api/handlers/delivery.ts";
import { ownGrade, pointsIn, resultsAt } from "../../../../src/api/handlers/grades.ts";
import { gradeBookOf, gradeSheet } from "../../../../src/classroom/rules/grades/index.ts";
import { dice } from "../../../support/dice.ts";
import { openExam, STRICT_EXAM } from "./exam.ts";
import { pupilsAt } from "../../../../src/api/handlers/pupils.ts";

/** A proxy passes the page's small reports but no submission, or holds both and replays the old reports later. */
const FAILURES = ["host", "network", "all-networks", "tab", "proxy", "stale-proxy", "leaves", "lid"];

/** Returns the answers that were given, such as "accept drafts". */
export async function checkExam(t, seed) {
  const { below, pick, shuffled } = dice(seed);
  const absent = below(2);
  const exam = await openExam(t, {
    seed,
    ...STRICT_EXAM,
    pupils: 3 + absent,
    absent,
    ...(below(2) === 0 && { finalTests: true, feedback: "samples" }),
  });
  const [{ s }, pupils] = [exam, exam.pupils.slice(0, 3)];
  const model = new Model(exam, pupils);
  const failures = shuffled(FAILURES)
    .slice(0, 1 + below(3))
    .map((type) => {
      const from = -30 + below(28);
      const isForGood = type === "leaves" || (type !== "host" && below(2) === 0);
      const whom = type === "all-networks" ? pupils : [pick(pupils)];
      return { type, from, until: isForGood ? Number.POSITIVE_INFINITY : from + 12 + below(30), whom };
    });
  const plans = pupils.flatMap((pupil) =>
    [-35 + below(30), -20 + below(16), 8 + below(30)]
      .filter(() => below(3) > 0)
      .map((second) => ({ pupil, second, verdict: pick(["AC", "CE"]) })),
  );
  for (const pupil of pupils) if (below(3) === 0) await model.draft(pupil, pick([0, 0.25, 0.5]));

  for (let second = 20 - s.end(); second < 45; second += 1) {
    for (const { type, from, until, whom } of failures) {
      if (second === from) await model.fail(type, whom);
      if (second === until) await model.recover(type, whom);
    }
    for (const { pupil, verdict } of plans.filter((plan) => plan.second === second)) model.submit(pupil, verdict);
    await model.pass(1);
  }

  const answers = [];
  for (let round = 0, emptyLists = 0; emptyLists < 3; round += 1) {
    const items = await exam.list();
    assert.ok(round < 150, `the list never empties: ${JSON.stringify(items)}`);
    await model.checkStates(items);
    if (items.length === 0) {
      await model.checkGrades();
      emptyLists += 1;
    }
    const open = items.filter(({ isWaiting, kind }) => !isWaiting || kind === "unheard");
    const event = below(10);
    if (event === 0 || items.length === 0) await model.bringBack(pick(pupils), below(2) === 0);
    else if (event === 1) model.submit(pick(pupils), pick(["AC", "CE"]));
    else if (event === 2 && !items.some(({ kind }) => kind === "running")) await model.restart();
    else if (open.length > 0) {
      const item = pick(open);
      const answer = item.accept === undefined || item.kind === "unheard" ? "decline" : pick(["accept", "decline"]);
      await model.answer(below(2) === 0 ? [item] : open.filter(({ kind }) => kind === item.kind), answer);
      answers.push(`${answer} ${item.kind}`);
    }
    await model.pass(open.length > 0 ? 3 : 8);
  }
  return answers;
}

class Model {
  /** Each has a `state`: unsent, counts or declined, or else the kind of item that must offer it. */
  works = [];
  answered = new Set();
  givenUp = new Set();
  /** Those whose lid is closed, and whose page could report before that with nothing left to deliver. */
  asleep = new Set();
  /** The teacher's answer to each absence. */
  absences = new Map();
  outage = { from: 0, until: 0 };

  constructor(exam, present) {
    this.exam = exam;
    this.endsAt = endOf(exam.s.ledger().administration.timeline);
    this.periods = [[0, this.endsAt]];
    this.faults = new Map(present.map((pupil) => [pupil, new Map()]));
  }

  isOpen(at) {
    return this.periods.some(([from, until]) => from <= at && at < until);
  }

  /** The model's clock is not exact, so no one acts in the seconds around an end. */
  isNearEnd() {
    return this.periods.some(([, until]) => Math.abs(this.exam.now() - until) < 3000);
  }

  async draft(pupil, points) {
    await this.exam.collectDraft(pupil, points);
    this.works.push({ pupil, points, state: "drafts" });
  }

  submit(pupil, verdict) {
    const faults = this.faults.get(pupil);
    if (faults.has("tab") || faults.has("leaves") || faults.has("lid") || this.isNearEnd()) return;
    const id = pupil.sign(verdict);
    this.works.push({ pupil, id, points: verdict === "AC" ? 1 : 0, at: this.exam.now(), state: "unsent" });
  }

  async fail(type, whom) {
    const { exam } = this;
    if (type === "host") {
      this.outage.from = exam.now();
      return exam.s.world.crash(0);
    }
    for (const pupil of whom) {
      const isHeard = (type === "leaves" || type === "lid") && exam.isUp() && this.faults.get(pupil).size === 0;
      if (isHeard) await pupil.report({ isLeaving: true, heardAt: 0 });
      if (isHeard && type === "lid" && pupil.outbox.length === 0) this.asleep.add(pupil.id);
      this.faults.get(pupil).set(type, exam.now());
    }
  }

  async recover(type, whom) {
    if (type !== "host") return whom.forEach((pupil) => this.faults.get(pupil).delete(type));
    this.outage.until = this.exam.now();
    await this.exam.restart();
  }

  async restart() {
    if (this.exam.now() < this.periods.at(-1)[1] + 10_000) return;
    this.exam.s.world.crash(0);
    await this.exam.restart();
    this.exam.wait(15);
  }

  arrive(pupil) {
    for (const work of this.works.filter((each) => each.pupil === pupil && each.state === "unsent")) {
      if (this.isOpen(this.exam.now())) work.state = "counts";
      else work.state = this.isOpen(work.at) ? "claimed-times" : "late-work";
    }
  }

  async pass(seconds) {
    const { exam } = this;
    for (let passed = 0; passed < seconds; passed += 1) {
      for (const [pupil, faults] of exam.isUp() ? this.faults : []) {
        if (!faults.has("lid")) this.asleep.delete(pupil.id);
        if (faults.size === 0 && !this.isNearEnd()) {
          this.arrive(pupil);
          pupil.deliver();
        }
        if (faults.size === Number(faults.has("proxy"))) await pupil.report();
        else if (faults.size === 1 && faults.has("stale-proxy"))
          await { ...pupil, outbox: [] }.report({ heardAt: faults.get("stale-proxy") });
      }
      exam.wait(1);
    }
  }

  async bringBack(pupil, withFile) {
    const { node, signal } = this.exam;
    if (this.isNearEnd()) return;
    this.faults.get(pupil).clear();
    if (!withFile || pupil.outbox.length === 0) return;
    this.faults.get(pupil).set("tab", 0);
    this.arrive(pupil);
    const submissions = pupil.outbox.splice(0).map((message) => toBase64(encodeMessage(message)));
    const file = { type: "dikast-work", contest: node.contest, device: "laptop", submissions, drafts: [] };
    assert.deepEqual((await importWork({ node }, JSON.stringify(file), signal)).refusals, []);
    const unheard = (await this.exam.list()).find(({ kind }) => kind === "unheard");
    assert.ok(unheard?.teams.includes(pupil.id) !== true, "an import clears the pupil's entry");
  }

  async points() {
    const grades = await gradesAt(this.exam.node);
    const own = this.exam.pupils.map(({ id }) => [id, pointsIn(grades, id)]);
    return new Map(own.map(([id, { points, isPending }]) => [id, isPending ? null : points]));
  }

  async answer(items, answer) {
    const { exam } = this;
    const [{ kind }] = items;
    const expected = await this.points();
    const isJudging = (await exam.kinds()).some((each) => each === "unjudged" || each === "final-tests-running");
    const { changes, needsJudging } = await exam.answer(items, answer);
    for (const { team, before, after } of changes) {
      assert.equal(before.points, expected.get(team));
      expected.set(team, after.points);
    }
    // Verdicts that come in during the answer change points too.
    const actual = await this.points();
    for (const [team, points] of isJudging && needsJudging ? [] : expected)
      if (points !== null || !isJudging) assert.equal(actual.get(team), points, `the preview of ${answer} ${kind}`);
    for (const { id } of items) {
      // A pupil can be cut off again at the end of the time that was given back.
      const key = kind === "unheard" ? `${id}/${this.periods.length}` : id;
      assert.ok(!this.answered.has(key), `an answered item came back: ${kind}`);
      this.answered.add(key);
    }

    const teams = new Set(items.flatMap((item) => item.teams));
    if (kind === "absent") for (const team of teams) this.absences.set(team, answer);
    if (kind === "unheard") for (const team of teams) this.givenUp.add(team);
    for (const work of this.works.filter(({ pupil, state }) => teams.has(pupil.id) && state === kind))
      work.state = answer === "accept" ? "counts" : "declined";
    if (kind === "lost-time" && answer === "accept") this.giveTimeBack();
  }

  giveTimeBack() {
    const { exam, outage } = this;
    const endsAt = endOf(ownTimeline(exam.s.ledger().administration.timeline, exam.pupils[0].id));
    const lostMs = Math.min(outage.until, this.endsAt) - outage.from;
    // A host notes only every few seconds that it is running, so an outage seems to begin a little early.
    const surplusMs = endsAt - exam.now() - lostMs;
    assert.ok(-2000 < surplusMs && surplusMs < 7000, `${surplusMs} ms more than was lost`);
    this.periods.push([exam.now(), endsAt]);
    for (const work of this.works.filter(({ state }) => state === "claimed-times")) {
      const isAtEdge = outage.from - 12_000 < work.at && work.at < outage.from;
      const isInside = outage.from <= work.at && work.at <= outage.until;
      if (isInside || (isAtEdge && !exam.s.ledger().submissions.get(work.id).practice)) work.state = "counts";
    }
  }

  /** The class grid, the list and the grades agree with each other, and with what the pupils did. */
  async checkStates(items) {
    const { node, pupils } = this.exam;
    const states = new Map(pupilsAt(node).map(({ team, state }) => [team, state]));
    const grades = await gradesAt(node);
    for (const pupil of pupils) {
      const state = states.get(pupil.id);
      const { outage, isAbsent = false } = grades.teams.find(({ team }) => team === pupil.id);
      const isListed = items.some(({ kind, teams }) => kind === "unheard" && teams.includes(pupil.id));
      assert.deepEqual([isListed, outage === "missing-work"], [state === "unheard", state === "unheard"]);
      assert.deepEqual([state === "absent", isAbsent], [!this.faults.has(pupil), !this.faults.has(pupil)]);
      assert.ok(!isListed || !this.asleep.has(pupil.id), "a closed lid is taken for lost work");
      const { points, isPending } = pointsIn(grades, pupil.id);
      const isTested = !isPending && !items.some(({ kind }) => kind === "running" || kind.startsWith("final-tests"));
      assert.ok(!isListed || !isTested || points < 1, "a pupil with full marks is awaited");
    }
  }

  async checkGrades() {
    const { node, pupils } = this.exam;
    const grades = await gradesAt(node);
    const [headings, ...sheet] = gradeSheet(await resultsAt(node));
    const people = pupils.map(({ id, name }) => ({ id, name, status: "member" }));
    const book = gradeBookOf(people, [grades], { best: null, personOf: ({ team }) => team, now: this.exam.now() });
    assert.deepEqual(grades.warnings, []);
    for (const { id, name } of pupils.filter((pupil) => !this.faults.has(pupil))) {
      assert.ok(this.absences.has(id), "the teacher was not asked about an absence");
      const row = sheet.find(([first]) => first === name);
      const { flags } = book.rows.find((each) => each.id === id).cells[0];
      const expected = this.absences.get(id) === "accept" ? ["", ["excused"]] : [0, ["missing", "absent"]];
      assert.deepEqual([row[headings.indexOf("Total")], flags], expected);
      assert.match(row.at(-1), /^Absent/);
    }
    for (const pupil of this.faults.keys()) {
      const works = this.works.filter((work) => work.pupil === pupil);
      const story = JSON.stringify(works.map(({ points, at, state }) => [points, at - this.endsAt, state]));
      const expected = Math.max(0, ...works.filter(({ state }) => state === "counts").map(({ points }) => points));
      for (const { state, at } of works.filter(({ points }) => points > expected)) {
        const isSettled = state === "unsent" ? !this.isOpen(at) || this.givenUp.has(pupil.id) : state === "declined";
        assert.ok(isSettled, `the teacher was not asked about better work: ${story}`);
      }
      const own = await ownGrade(node, pupil.id);
      const views = {
        page: pointsIn(grades, pupil.id).points,
        sheet: sheet.find(([name]) => name === pupil.name)[headings.indexOf("Total")],
        book: book.rows.find(({ name }) => name === pupil.name).total,
        pupil: own.points,
        rows: own.rows.reduce((sum, { points }) => sum + points, 0),
      };
      for (const [view, points] of Object.entries(views)) assert.equal(points, expected, `${view}: ${story}`);
    }
  }
}
