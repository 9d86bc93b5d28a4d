/**
 * What a node prints for the team that has signed in on it. Only the team's key opens its private answers and frozen
 * verdicts, so they come from the team's client. They are compared with what was printed, so that none is missed or
 * repeated when the client changes its host.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { logFailure } from "../../../system/errors/index.ts";
import type { QuestionView, Status, SubmissionView } from "../../../sessions/index.ts";
import type { PageEvent } from "../../../src/api/operations/index.ts";
import type { Served } from "../../../src/host/contest-run.ts";
import { refusalText } from "../refusal-text.ts";
import { printable, styled } from "../output.ts";
import type { NodeNames } from "./names.ts";
import { answerLine, changeLine, deadLetterLine, queuedLine, sentLine, verdictLine } from "./people.ts";

export type TeamSource = Pick<Served, "service" | "teamLogin" | "stopped">;

/** `view` is the submission that the line is about, if any. */
type Say = (text: string, view?: SubmissionView) => void;

export class TeamConsole {
  /** With the team's own window and extra time. Undefined until a host has answered. */
  status: Status | undefined;
  readonly #source: TeamSource;
  readonly #names: NodeNames;
  readonly #say: Say;
  /** The last verdict or line about each submission, question and answer. */
  readonly #printed = new Map<string, string>();
  /** What happened before the node started or the team signed in is not printed. By the contest's clock. */
  #since = 0;
  #stop: (() => void) | undefined;

  constructor(source: TeamSource, names: NodeNames, now: () => number, say: Say) {
    [this.#source, this.#names, this.#say] = [source, names, say];
    const onEvent = AsyncLocalStorage.bind(
      (event: PageEvent) => void this.#onEvent(event).catch(logFailure("describe an event of the team")),
    );
    const follow = (): void => {
      this.#stop?.();
      this.#printed.clear();
      [this.#since, this.status] = [now(), undefined];
      this.#stop = this.isSignedIn ? source.service.listen(onEvent) : undefined;
    };
    source.teamLogin.subscribe(follow);
    source.stopped.addEventListener("abort", () => this.#stop?.());
    follow();
  }

  get isSignedIn(): boolean {
    return this.#source.teamLogin.team !== null;
  }

  /** @throws if no host answers; the next one begins with `hello` again */
  async #onEvent(event: PageEvent): Promise<void> {
    const { service, teamLogin } = this.#source;
    const team = teamLogin.team?.id;
    if (team === undefined) return;
    if (event.type === "status" && event.status.node === team) this.status = event.status;
    if (event.type === "submission" && event.submission.submitter === team) this.#onSubmission(event.submission);
    if (event.type === "ended") this.#report("ended", Infinity, styled("red", printable(event.message)));
    const isStale = (name: "submissions" | "clarifications"): boolean =>
      event.type === "hello" ? event.node === team : event.type === "changed" && event.what.includes(name);
    if (isStale("submissions"))
      for (const each of (await service.ask("submissions", { of: team })).submissions.toReversed())
        this.#onSubmission(each);
    if (isStale("clarifications"))
      for (const each of (await service.ask("clarifications", {})).questions) this.#onQuestion(each, team);
  }

  #onSubmission(view: SubmissionView): void {
    const { submission, problem, phase, verdict, refusal, receivedAt, settledAt, sentAt } = view;
    const report = (line: string): void => this.#report(submission, settledAt ?? receivedAt ?? sentAt ?? 0, line, view);
    const change = changeLine(this.#names, view);
    if (change !== undefined) this.#report(`${submission}/changed`, Infinity, change);
    if (view.dismissed !== undefined) return;
    if (phase === "dead-letter") report(deadLetterLine(this.#names, problem));
    else if (verdict !== null) report(verdictLine(this.#names, { submission, problem, verdict }, view.claimedAt));
    else if (refusal !== null)
      report(styled("red", `submission ${submission.slice(0, 8)} refused: ${refusalText(refusal)}`));
    else if (view.waits !== undefined)
      report(styled("yellow", `submission ${submission.slice(0, 8)} is waiting: ${printable(view.waits)}`));
    // A list that was read before the verdict may arrive after it.
    else if (receivedAt !== null && !this.#printed.has(submission)) report(queuedLine(this.#names, problem));
  }

  #onQuestion(question: QuestionView, team: string): void {
    const { id, asker, at, answers, isComment } = question;
    if (asker === team && isComment !== true) this.#report(`${id}/asked`, at, sentLine(question, this.#names));
    for (const [index, answer] of answers.entries()) {
      const line = answerLine(question, answer, this.#names, team);
      if (line !== undefined) this.#report(`${id}/${index}`, answer.at, line);
    }
  }

  #report(key: string, at: number, line: string, view?: SubmissionView): void {
    const before = this.#printed.get(key);
    // A verdict's wording changes after the final tests, which is no reason to repeat it.
    const latest = view?.phase === "settled" ? (view.verdict ?? line) : line;
    this.#printed.set(key, latest);
    if (before === undefined ? at >= this.#since : before !== latest) this.#say(line, view);
  }
}
