/** What making a contest needs of the program around it. */
import type { Sandbox } from "../../sandbox/index.ts";
import type { CheckOptions, Finding } from "../packages/check/index.ts";
import type { ProblemPackage } from "../packages/index.ts";

export interface Registration {
  readonly folder: string;
  /** 0: any free one. */
  readonly port: number;
  /** Multiaddrs; none: those of this machine. */
  readonly announce: readonly string[];
  /** Another contest, though one was made from this folder already. */
  readonly isNew: boolean;
}

export interface JudgingHooks {
  readonly signal: AbortSignal;
  readonly onFinding: (finding: Finding) => void;
  readonly onProgress: (what: string) => void;
}

export interface RehearsalHooks {
  readonly participants: number;
  readonly signal: AbortSignal;
  readonly onNews: (news: RehearsalEvent) => void;
}

export type RehearsalEvent =
  | { readonly type: "said"; readonly text: string }
  | { readonly type: "judged"; readonly text: string; readonly asExpected: boolean };

export interface SetupTools {
  /** The data directory: new contests get folders below it. */
  readonly home: string;
  readonly rules: () => CheckOptions;
  /** Opened when something is judged first, closed by {@link ContestSetup.close}. */
  readonly openSandbox: () => Promise<Sandbox>;
  /** As `dikast verify` measures it; undefined: no solution can be. */
  readonly measure: (
    read: ProblemPackage,
    sandbox: Sandbox,
    signal: AbortSignal,
  ) => Promise<{ readonly timeMs: number; readonly slowestMs: number } | undefined>;
  /** As `dikast contest check --verify`. */
  readonly verify: (read: ProblemPackage, sandbox: Sandbox, hooks: JudgingHooks) => Promise<void>;
  /** A whole network on this machine; true: every verdict was as it should be. @throws why it could not be held */
  readonly rehearse: (folder: string, hooks: RehearsalHooks) => Promise<boolean>;
  /** The contest that this data directory made from the folder, by name; null: none. */
  readonly servedFrom: (folder: string) => string | null;
  readonly openRegistration: (registration: Registration) => void;
}
