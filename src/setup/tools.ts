/** What contest setup needs from the command that runs it. */
import type { Sandbox } from "../../sandbox/index.ts";
import type { Language } from "../../protocol/model/language-table.ts";
import type { CheckOptions, Finding } from "../../problems/packages/check/index.ts";
import type { ProblemPackage } from "../../problems/packages/index.ts";
import type { GatedProblem } from "../verification/index.ts";

export interface Registration {
  readonly folder: string;
  /** 0 picks a free port. */
  readonly port: number;
  /** Multiaddrs. If there are none, this machine's addresses are used. */
  readonly announce: readonly string[];
  /** Starts another contest even if one was already hosted from this folder. */
  readonly isNew: boolean;
}

export interface JudgingHooks {
  readonly sandbox: () => Promise<Sandbox>;
  readonly signal: AbortSignal;
  readonly onProgress: (what: string) => void;
}

export interface GatedDraft extends GatedProblem {
  /** The checks that hold nothing back, such as the input validators. Opening registration does not wait for them. */
  readonly checkMore?: (hooks: JudgingHooks) => Promise<readonly Finding[]>;
}

export interface RehearsalHooks {
  readonly participants: number;
  readonly signal: AbortSignal;
  readonly onProgress: (update: RehearsalEvent) => void;
}

export type RehearsalEvent =
  | { readonly type: "said"; readonly text: string }
  | { readonly type: "judged"; readonly text: string; readonly asExpected: boolean };

export interface LanguageTools {
  readonly stateOf: (language: Language) => "ready" | "addable" | "docker";
  /** Builds and installs a language's pack. @throws why it could not. */
  readonly add: (
    language: Language,
    hooks: { readonly signal: AbortSignal; readonly onProgress: (share: number) => void },
  ) => Promise<void>;
}

export interface SetupTools {
  /** Without them, only the built-in languages are offered. */
  readonly languages?: LanguageTools;
  /** The data directory: new contests get folders below it. */
  readonly home: string;
  readonly rules: () => CheckOptions;
  /** Called on first use. The sandbox is closed by {@link ContestSetup.close}. */
  readonly openSandbox: () => Promise<Sandbox>;
  /** The gate that opening registration applies. The findings' files begin with the package's folder. */
  readonly gate: (read: ProblemPackage, hooks: JudgingHooks) => Promise<GatedDraft>;
  /** Runs a network on this machine. Returns true if every verdict was as expected. */
  readonly rehearse: (folder: string, hooks: RehearsalHooks) => Promise<boolean>;
  /** The name of the contest that this data directory hosted from the folder, or null. */
  readonly servedFrom: (folder: string) => Promise<string | null> | string | null;
  /** Whether opening registration replaces the folder's contest. */
  readonly isRedrafted?: (folder: string) => boolean;
  /** The latest roster.csv of the contest that was hosted from the folder. Undefined if there is none. */
  readonly rosterOf: (folder: string) => Promise<string | undefined>;
  readonly openRegistration: (registration: Registration) => void;
}
