/**
 * The tests of one submission, which several processes or several turns work on. Every process walks the test groups
 * in the usual order, and takes from here what has already run. If the test that it needs is running elsewhere, it runs
 * a later one meanwhile. So whichever finishes first has the result that one process would have found alone.
 */
import type { JudgingPause, JudgingTurn } from "../../../protocol/model/judging-turn.ts";
import type { Verdict } from "../../../protocol/model/verdict.ts";
import type { FinishedTest, TestReply, TestRequest } from "./messages.ts";

/** A process that works on the tests. */
export interface Member {
  /** A helper leaves when it has nothing to do. The job's own process waits instead. */
  readonly isHelper: boolean;
  /** Whether other work needs a helper's core. */
  readonly mustLeave: () => boolean;
  readonly reply: (reply: TestReply) => void;
}

interface Place {
  /** How many of the finished tests it has been sent. */
  sent: number;
  running?: number | undefined;
  unanswered?: TestRequest | undefined;
}

export class SharedTests {
  /** The number of tests that earlier turns have finished. */
  readonly resumedAt: number;
  readonly #count: number;
  readonly #helpersMax: number;
  readonly #turn: JudgingTurn | undefined;
  readonly #finished: FinishedTest[] = [];
  readonly #verdicts = new Map<number, Verdict>();
  readonly #members = new Map<Member, Place>();
  /** The furthest test that the rules have reached. Undefined until the job has turned out to be long. */
  #needed: number | undefined;
  #hasLostTest = false;
  #status: "running" | "paused" | "ended" = "running";

  constructor(count: number, turn: JudgingTurn | undefined, membersMax: number = Number.POSITIVE_INFINITY) {
    this.#helpersMax = membersMax - 1;
    this.#count = count;
    this.#turn = turn;
    this.#add((turn?.checkpoint as readonly FinishedTest[] | undefined) ?? []);
    this.resumedAt = this.#finished.length;
  }

  get isQuick(): boolean {
    return this.#turn?.quickTestMs !== undefined;
  }

  get hasEnded(): boolean {
    return this.#status === "ended";
  }

  /** A process also counts the tests of earlier turns, and may continue for a moment after the end. */
  isNewProgress(done: number): boolean {
    return done > this.resumedAt && !this.hasEnded;
  }

  /** How many tests further processes could start now, up to the number of helpers that the job may have. */
  get spareCount(): number {
    if (this.#status !== "running" || this.isQuick) return 0;
    return Math.min(this.#helpersMax, [...this.#spareTests()].length);
  }

  /** What a judge error of the job's own process stands for. A real one in the quick lane happens again in a slot. */
  pause(): JudgingPause | undefined {
    if (this.#status !== "paused" && !this.isQuick) return undefined;
    return { type: "paused", checkpoint: this.#finished, isInterrupted: this.#status !== "paused" };
  }

  ask(member: Member, request: TestRequest): void {
    const place = this.#members.get(member) ?? { sent: 0 };
    this.#members.set(member, place);
    this.#add(request.finished);
    this.#release(place);
    this.#needed = Math.max(this.#needed ?? 0, request.needed);
    place.unanswered = request;
    this.#answerAll();
  }

  leave(member: Member): void {
    const place = this.#members.get(member);
    if (place !== undefined) this.#release(place);
    this.#members.delete(member);
    this.#answerAll();
  }

  /** The result is known, or no longer wanted. */
  end(): void {
    this.#status = "ended";
    this.#answerAll();
  }

  #add(finished: readonly FinishedTest[]): void {
    for (const [test, outcome] of finished) {
      if (!this.#verdicts.has(test)) this.#finished.push([test, outcome]);
      this.#verdicts.set(test, outcome.verdict);
    }
  }

  #release(place: Place): void {
    // It would probably fail again, so from now on tests run only when the rules need them.
    if (place.running !== undefined && !this.#verdicts.has(place.running)) this.#hasLostTest = true;
    place.running = undefined;
  }

  #answerAll(): void {
    for (const [member, place] of this.#members) {
      const reply = place.unanswered && this.#answer(member, place, place.unanswered);
      if (reply === undefined) continue;
      place.unanswered = undefined;
      member.reply(reply);
    }
  }

  /** Undefined if the process has to wait for another one. */
  #answer(member: Member, place: Place, { needed, ranMs }: TestRequest): TestReply | undefined {
    if (this.#status !== "running" || (member.isHelper && member.mustLeave())) return { type: "stop" };
    if (this.#verdicts.has(needed)) {
      const finished = this.#finished.slice(place.sent);
      place.sent = this.#finished.length;
      return { type: "known", finished };
    }
    if (!member.isHelper && this.#isTurnOver(ranMs)) {
      this.#status = "paused";
      return { type: "stop" };
    }
    const [test] = this.#isRunning(needed) ? this.#spareTests() : [needed];
    place.running = test;
    if (test !== undefined) return { type: "run", test };
    return member.isHelper ? { type: "stop" } : undefined;
  }

  #isTurnOver(ranMs: number): boolean {
    // While there are cores for helpers, no one is waiting.
    if (this.#turn === undefined || this.#members.size > 1) return false;
    return ranMs >= this.#turn.ms && this.#finished.length > this.resumedAt;
  }

  #isRunning(test: number): boolean {
    return [...this.#members.values()].some(({ running }) => running === test);
  }

  *#spareTests(): Generator<number> {
    if (this.#needed === undefined || this.#hasLostTest) return;
    for (let test = this.#needed; test < this.#count; test++) {
      const verdict = this.#verdicts.get(test);
      // The rules may skip what follows a failure.
      if (verdict !== undefined && verdict !== "AC") return;
      if (verdict === undefined && !this.#isRunning(test)) yield test;
    }
  }
}
