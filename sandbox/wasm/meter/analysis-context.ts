/** What the code that analyzes a function knows about the whole module. */
import type { CostTable } from "./cost-table.ts";
import type { IdleLoopOptions } from "./idle-loop.ts";
import type { Hints, ManagedOptions } from "./managed.ts";
import type { ModuleShape } from "./module-shape.ts";
import type { PlanBuffer } from "./plan.ts";
import type { RegionAccounts } from "./profile.ts";

export interface AnalysisContext {
  readonly shape: ModuleShape;
  readonly plans: PlanBuffer;
  readonly costs: CostTable;
  /** By function index: whether it can be called other than by `call`. */
  readonly addressTaken: Uint8Array;
  /** Whether accesses that may miss the cache are modelled. */
  readonly caches: boolean;
  /** Whether branches are shown to the model of branches. */
  readonly predicts: boolean;
  readonly managed?: ManagedOptions | undefined;
  /** See `MeterOptions`. */
  readonly hints?: Hints | undefined;
  readonly nullBytes: number;
  readonly safe: Uint8Array | undefined;
  readonly testsNull: boolean;
  readonly prepays: boolean;
  readonly idleLoops?: IdleLoopOptions | undefined;
  readonly accounts: RegionAccounts | undefined;
}
