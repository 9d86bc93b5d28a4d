/** What the code that writes a function knows about the whole module. */
import type { Convention } from "./conventions.ts";
import type { CostTable } from "./cost-table.ts";
import type { ModuleShape } from "./module-shape.ts";
import type { PlanBuffer } from "./plan.ts";
import type { ProfileWriter } from "./profile.ts";

/** Indices of what the meter adds to the module. */
export interface MeterIndices {
  readonly fuelGlobal: number;
  readonly stackGlobal: number;
  readonly pagesMaxGlobal: number;
  readonly stopGlobal: number;
  /** It exists only in a module that predicts branches. */
  readonly alarmGlobal: number;
  readonly growFunction: number;
  /** The first cache probe function. The one for `scattered` accesses precedes the one for `chained` ones. */
  readonly firstLook: number;
  readonly checkpointFunction: number;
  /** The first helper that canonicalizes a group's stores. */
  readonly firstCanonical: number;
  /** Wrapper of imported function `i`: `firstWrapper + i`. */
  readonly firstWrapper: number;
}

export interface EmissionContext {
  readonly shape: ModuleShape;
  readonly plans: PlanBuffer;
  readonly costs: CostTable;
  /** See `managed.ts`. */
  readonly managed: boolean;
  readonly marksLoads: boolean;
  /** Whether the module has a model of branches. */
  readonly predicts: boolean;
  /** See `MeterOptions`. */
  readonly nullBytes: number;
  readonly fillMap: number | undefined;
  readonly testsNull: boolean;
  readonly traces: boolean;
  /** Each call follows an instruction whose position the engine records. */
  readonly anchorsCalls: boolean;
  readonly profile: ProfileWriter | undefined;
  /** The type that a function of the given type has in a table of managed code. */
  readonly tableTypeOf: (typeIndex: number) => number;
  readonly indices: MeterIndices;
  /** Type index of a block without parameters and with the results of the given function type. */
  readonly blockTypeOf: (typeIndex: number) => number;
  /** Whether a function takes part in counting the stack; imported ones do. */
  readonly tracked: (functionIndex: number) => boolean;
  /** Whether it has a parameter for the stack. All functions in a table of managed code do, even if they ignore it. */
  readonly takesStack: (functionIndex: number) => boolean;
  /** What callers have charged for a function's entry region. */
  readonly chargedByCallers: (functionIndex: number) => number;
  /** Imported functions are called through wrappers of the `memory` convention. */
  readonly convention: (functionIndex: number) => Convention;
}
