/** The demo's controls. Only the page of `dikast demo` has them; no node does. */
import * as v from "valibot";
import type { Hash, NodeId, Verdict } from "../../../protocol/model/index.ts";
import { type Contracts, typed } from "./operation.ts";

export const CONTROLS = ["submit", "kill-leader", "lying-judge", "lying-cluster", "split", "heal", "cheat"] as const;
export type Control = (typeof CONTROLS)[number];

/**
 * Why a control cannot work now. `busy`: another experiment is under way. `split`: the network must be healed first.
 * `clusters`: no cluster suits it until the next draw. `exhausted`: only a new demo can help.
 * `over`: the organizer has ended the contest in order to cheat.
 */
export type Obstacle = "busy" | "split" | "clusters" | "exhausted" | "over";

/** What came of a control, according to the log. Machines are given by name. */
export type ControlOutcome =
  | {
      readonly type: "judged";
      readonly submission: Hash;
      readonly verdict: Verdict;
      readonly judges: readonly string[];
    }
  | { readonly type: "elected"; readonly killed: string; readonly leader: string; readonly electionMs: number }
  | {
      readonly type: "outvoted" | "corrected";
      readonly submission: Hash;
      readonly liars: readonly string[];
      /** Who signed the true `verdict`. */
      readonly judges: readonly string[];
      readonly verdict: Verdict;
    }
  /** `submission` was judged during the split. It is null if the network was healed before that. */
  | { readonly type: "split"; readonly submission: Hash | null; readonly cutOff: readonly string[] }
  | { readonly type: "healed"; readonly machines: number; readonly blocks: number }
  /** This many participants have found that the final results leave out `victim`. */
  | { readonly type: "caught"; readonly victim: string; readonly machines: number }
  /** `unavailable`: there are no suitable machines or solutions now. `timeout`: the log did not show it in time. */
  | { readonly type: "unavailable" | "timeout" };

export interface DemoState {
  readonly type: "demo";
  /** The last press of each control, oldest first. `outcome` is null while it is under way. */
  readonly presses: readonly { readonly control: Control; readonly outcome: ControlOutcome | null }[];
  readonly obstacles: Readonly<Partial<Record<Control, Obstacle>>>;
  /** The machines that the log has convicted of lying. */
  readonly excluded: readonly NodeId[];
  readonly killed: readonly NodeId[];
  readonly lying: readonly NodeId[];
  readonly cutOff: readonly NodeId[];
}

export const DEMO_OPERATIONS = {
  demo: { reply: typed<DemoState>(), allow: ["owner"] },
  /** Returns at once. A control that is under way, or has an obstacle, is not started. */
  "demo-control": { request: v.object({ control: v.picklist(CONTROLS) }), reply: typed<DemoState>(), allow: ["owner"] },
  /** Discards the contest and starts a new network. The page shows its progress. */
  "demo-restart": { allow: ["owner"] },
  /** Starts `dikast web`, whose contests outlast the demo, and returns the address of its page. */
  "demo-create": { reply: typed<{ type: "demo-create"; address: string }>(), allow: ["owner"] },
} satisfies Contracts;
