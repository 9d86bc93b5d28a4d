/** Custom roles and measures, which a file next to the scenario exports. */
import type { Notice } from "../../../sessions/index.ts";
import type { Effect, Event, Verdict } from "../../../src/model/index.ts";
import type { RandomStream } from "../../index.ts";
import type { Point, Unit } from "../scenario/index.ts";

/** A submission as a node that judges it sees it. */
export interface Task {
  /** Identifies the submission. */
  readonly id: string;
  /** The right verdict. */
  readonly truth: Verdict;
  /** A wrong one, the same for everybody. */
  readonly opposite: Verdict;
}

/** What a node with this role does. For anything omitted it behaves honestly. */
export interface Behaviour {
  /** Returns its verdict, or null to abstain. Equal verdicts from several nodes agree with each other. */
  readonly judge?: (task: Task) => Verdict | null;
  /** How long it takes to judge. The default is as long as an honest evaluator. */
  readonly costMs?: (task: Task) => number;
  /** Return undefined to drop the event. */
  readonly hears?: (event: Event) => Event | undefined;
  /** What it sends, stores and sets instead. */
  readonly says?: (effects: readonly Effect[], event: Event) => readonly Effect[];
}

export interface RoleContext {
  /** Its index in the world. */
  readonly node: number;
  /** Drawn from the run's seed, because `Math.random` would make runs unrepeatable. */
  readonly random: RandomStream;
  /** Indices of all nodes with the same role, in this run. */
  readonly accomplices: readonly number[];
}

export type OwnRole = (context: RoleContext) => Behaviour;

/** One submission of a run. */
export interface SubmissionRecord {
  /** Virtual milliseconds. */
  readonly madeMs: number;
  readonly submitter: number;
  readonly truth: Verdict;
  /** At the submitter; undefined while there is none. */
  verdictMs: number | undefined;
  verdict: Verdict | undefined;
  /** After disputes and checks. */
  lastVerdict: Verdict | undefined;
  /** Its cluster. */
  cluster: number | undefined;
}

export interface RunView {
  /** What the scenario sets here: durations in milliseconds, shares as fractions. */
  readonly settings: Point;
  /** What is measured, in virtual milliseconds. */
  readonly fromMs: number;
  readonly toMs: number;
  readonly nodes: number;
  /** Those made in the measured time, in order; complete when the run is over. */
  readonly submissions: readonly SubmissionRecord[];
  /** Subscribes to every node's notices (`sessions/notices.ts`). */
  readonly onNotice: (listener: (atMs: number, node: number, notice: Notice) => void) => void;
}

export interface OwnMeasure {
  readonly unit: Unit;
  readonly about: string;
  /** Called before the run; what it returns is called after it, and gives the number. */
  readonly watch: (run: RunView) => () => number;
}

export interface Extension {
  readonly roles: Readonly<Record<string, OwnRole>>;
  readonly measures: Readonly<Record<string, OwnMeasure>>;
}

export const NO_EXTENSION: Extension = { roles: {}, measures: {} };
