/** Serves an archived contest's page: its operations and events. */
import { setInterval } from "../../../../system/clock/index.ts";
import type { JudgedSubmission } from "../../../../protocol/contest/index.ts";
import { ApiError } from "../../client/errors.ts";
import type { OperationHooks } from "../../client/wire.ts";
import type { PageEvent } from "../../operations/index.ts";
import { route } from "../../operations/router.ts";
import { ARCHIVE_ROUTES, type TrainingOptions } from "./operations.ts";
import { TRAINEE } from "./session.ts";
import { clarificationsOf, statusOf } from "./views.ts";

/** The real teams' submissions appear on the scoreboard within this time. */
const REPLAY_INTERVAL_MS = 500;

export class TrainingService {
  readonly #options: TrainingOptions;
  readonly #listeners = new Set<(event: PageEvent) => void>();
  readonly #timer: ReturnType<typeof setInterval>;
  /** What the pages have been sent: the phase, the clarifications, and each submission's verdict. */
  #sent = { phase: "", clarifications: "", verdicts: new Map<string, JudgedSubmission["verdict"]>() };

  constructor(options: TrainingOptions) {
    this.#options = options;
    const { training } = options;
    training.submissions.subscribe((view) => {
      this.#emit({ type: "submission", submission: training.shown(view) });
      this.#emitChanges();
    });
    this.#emitChanges();
    this.#timer = setInterval(() => {
      if (training.isCompeting || this.#sent.phase !== this.#phase()) this.#emitChanges();
    }, REPLAY_INTERVAL_MS);
    // A browser's timer is only a number.
    this.#timer.unref?.();
  }

  listen(listener: (event: PageEvent) => void): () => void {
    listener(this.#hello());
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** `name` and `request` are untrusted. @throws ApiError, or the signal's reason */
  async call(name: string, request: unknown, hooks: OperationHooks = {}): Promise<unknown> {
    if (!Object.hasOwn(ARCHIVE_ROUTES, name))
      throw new ApiError("DIKAST_ARCHIVED", "this is not possible in an archived contest");
    const target = { ...this.#options, restart: () => this.#emitChanges() };
    return await route(ARCHIVE_ROUTES, name, request, { ...hooks, roles: ["owner"], target });
  }

  /** Call this when another tab has stored the text of this name. */
  async refresh(name: string): Promise<void> {
    await this.#options.training.refresh(name);
    this.#emitChanges();
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await this.#options.training.submissions.stop();
  }

  #hello(): PageEvent {
    const { version, training } = this.#options;
    return { type: "hello", state: "contest", node: TRAINEE, version, at: training.now(), archived: true };
  }

  /** A new start, the freeze and the end each change most replies. */
  #phase(): string {
    const { phase, startsAt, frozen } = statusOf(this.#options.training);
    return `${phase} ${startsAt} ${frozen}`;
  }

  #emitChanges(): void {
    const { training } = this.#options;
    const { submissions, hiddenFrom, blocks } = training.standings();
    const before = this.#sent;
    this.#sent = {
      phase: this.#phase(),
      clarifications: JSON.stringify(clarificationsOf(training)),
      verdicts: new Map(submissions.map(({ id, verdict }) => [id, verdict])),
    };
    if (before.phase !== this.#sent.phase) return this.#emit(this.#hello());
    if (before.clarifications !== this.#sent.clarifications) this.#emit({ type: "changed", what: ["clarifications"] });
    const changed = submissions.filter(
      ({ id, verdict }) => !before.verdicts.has(id) || before.verdicts.get(id) !== verdict,
    );
    if (changed.length > 0) this.#emit({ type: "standings", blocks, hiddenFrom, submissions: changed });
  }

  #emit(event: PageEvent): void {
    for (const listener of this.#listeners) listener(event);
  }
}
