/**
 * Writes the code of a metered module from the plans that analysis has made. The module's own functions come first.
 * The meter's follow in this order: the one that grows memory, the *probes* that show a load to the model of caches,
 * the one that checkpoints call, those that give NaNs canonical bits, a wrapper for each import, and the one that
 * switches a profile's account.
 */
import { stackNeeds } from "./call-graph.ts";
import type { CacheCosts, CostTable } from "./cost-table.ts";
import { canonicalFunction, growFunction, importWrapper } from "./added-functions.ts";
import { checkpointFunction } from "./branch-model.ts";
import { probeFunction } from "./cache-model.ts";
import { type Convention, conventionOf } from "./conventions.ts";
import { FunctionEmitter } from "./emission.ts";
import type { EmissionContext } from "./emission-context.ts";
import { unsupported } from "../binary/errors.ts";
import type { ModuleShape } from "./module-shape.ts";
import { Origins } from "./origins.ts";
import { type FunctionPlan, PlanBuffer } from "./plan.ts";
import { ProfileWriter, RegionAccounts } from "./profile.ts";
import { TypeAdditions } from "./sections.ts";
import { Writer } from "../binary/writer.ts";

/** The custom section that tells the engine which of the meter's branches are hardly ever taken. */
export const BRANCH_HINTS = "metadata.code.branch_hint";

interface Analyzed extends Pick<EmissionContext, "nullBytes" | "fillMap" | "testsNull" | "traces" | "predicts"> {
  readonly accounts: RegionAccounts | undefined;
  readonly shape: ModuleShape;
  readonly plans: PlanBuffer;
  readonly costs: CostTable;
  readonly functions: readonly FunctionPlan[];
  readonly types: TypeAdditions;
  readonly addressTaken: Uint8Array;
  /** For managed code: the functions that the host calls. */
  readonly exported: Uint8Array | undefined;
  readonly marksLoads: boolean;
}

/** The prices of the probe functions, in the order of `ACCESS`. */
function probeCosts({ scattered, chained }: CostTable, marksLoads: boolean): readonly CacheCosts[] {
  return marksLoads ? [scattered, chained, { beyondNear: 0, beyondFar: 0 }] : [scattered, chained];
}

/** Decides how each function receives its fuel and stack, and numbers the meter's functions and globals. */
export function emissionContext(analyzed: Analyzed): EmissionContext {
  const { shape, plans, costs, functions, types, addressTaken, exported, marksLoads, accounts, predicts } = analyzed;
  const importCount = shape.importedFunctionCount;
  const stackBytes = stackNeeds(functions, importCount);
  const countsStack = (index: number): boolean => index < importCount || stackBytes[index - importCount] === Infinity;

  const conventions = functions.map((plan, i): Convention => {
    if (exported === undefined)
      return conventionOf(plan, shape.types[plan.typeIndex]!, addressTaken[importCount + i] === 1);
    if (plan.tailCalls) unsupported("tail calls in managed code");
    return exported[importCount + i] === 1 ? "memory" : "register";
  });

  // In a profile, each function pays for its own entry. Checkpoints must see the same fuel with and without a profile.
  const callersPay = accounts === undefined && !predicts;
  const entryCosts = functions.map((plan, i) =>
    conventions[i] === "register" && addressTaken[importCount + i] === 0 && callersPay
      ? plans.regionCosts[plan.entryRegion]!
      : 0,
  );
  plans.chargeCallers((index) => entryCosts[index - importCount]!);

  const firstAdded = shape.functionTypes.length;
  const firstLook = firstAdded + (shape.memory === undefined ? 0 : 1);
  const afterLooks = firstLook + (plans.looks ? probeCosts(costs, marksLoads).length : 0);
  const firstCanonical = afterLooks + (predicts ? 1 : 0);
  const firstWrapper = firstCanonical + plans.canonicalHelpers.length;
  return {
    shape,
    plans,
    costs,
    nullBytes: analyzed.nullBytes,
    fillMap: analyzed.fillMap,
    testsNull: analyzed.testsNull,
    traces: analyzed.traces,
    anchorsCalls: analyzed.traces && (shape.memory?.minimum ?? 0) > 0 && functions.some((plan) => plan.hasHandler),
    profile: accounts && new ProfileWriter(accounts, profileMemory(plans), firstWrapper + importCount),
    managed: exported !== undefined,
    marksLoads,
    predicts,
    tableTypeOf: (typeIndex) => types.register(typeIndex, true),
    indices: {
      fuelGlobal: shape.globalCount,
      stackGlobal: shape.globalCount + 1,
      pagesMaxGlobal: shape.globalCount + 2,
      stopGlobal: shape.globalCount + 3,
      alarmGlobal: shape.globalCount + 4,
      growFunction: firstAdded,
      firstLook,
      checkpointFunction: afterLooks,
      firstCanonical,
      firstWrapper,
    },
    blockTypeOf: (typeIndex) => types.resultsOnly(typeIndex),
    tracked: countsStack,
    takesStack: (index) => countsStack(index) || (exported !== undefined && addressTaken[index] === 1),
    chargedByCallers: (index) => entryCosts[index - importCount]!,
    convention: (index): Convention => conventions[index - importCount] ?? "memory",
  };
}

/** The index of the profile's memory. It follows the module's own memory and that of the cache model. */
export const profileMemory = ({ looks }: PlanBuffer): number => (looks ? 2 : 1);

interface WrittenCode {
  /** By offsets in the code section. */
  readonly origins: Origins;
  readonly functionSection: Uint8Array;
  readonly codeSection: Uint8Array;
  /** The unlikely branches, in the format of the branch hinting proposal. */
  readonly hintSection: Uint8Array;
}

export function writeCode(
  functions: readonly FunctionPlan[],
  types: TypeAdditions,
  context: EmissionContext,
  emitter: FunctionEmitter,
): WrittenCode {
  const { shape } = context;
  const typeIndices = new Writer(functions.length * 2 + 256);
  const code = new Writer(shape.bytes.length * 2);
  const hints = new Writer();

  const added: { readonly typeIndex: number; readonly body: Uint8Array }[] = [];
  if (shape.memory !== undefined) added.push({ typeIndex: types.grow(), body: growFunction(context) });
  if (context.plans.looks)
    for (const costs of probeCosts(context.costs, context.marksLoads))
      added.push({ typeIndex: types.look(), body: probeFunction(costs, context.costs.cacheWays) });
  if (context.predicts) {
    const body = checkpointFunction(context.costs.misprediction!, context.indices.alarmGlobal);
    added.push({ typeIndex: types.look(), body });
  }
  for (const helper of context.plans.canonicalHelpers)
    added.push({ typeIndex: types.canonical(helper.stores + helper.others), body: canonicalFunction(helper) });
  for (let i = 0; i < shape.importedFunctionCount; i++) {
    const typeIndex = shape.functionTypes[i]!;
    added.push({ typeIndex, body: importWrapper(shape.types[typeIndex]!, i, context) });
  }
  if (context.profile !== undefined)
    added.push({ typeIndex: types.accountSwitch(), body: context.profile.switchFunction() });

  const origins = new Origins();
  typeIndices.u32(functions.length + added.length);
  code.u32(functions.length + added.length);
  let hintedFunctionCount = 0;
  functions.forEach((plan, i) => {
    const index = shape.importedFunctionCount + i;
    const inRegisters = context.convention(index) === "register";
    typeIndices.u32(inRegisters ? types.register(plan.typeIndex, context.takesStack(index)) : plan.typeIndex);
    const body = emitter.emit(index, plan);
    code.block(body);
    if (emitter.origins !== undefined) origins.append(emitter.origins, code.length - body.length);

    const { unlikelyBranches } = emitter;
    if (unlikelyBranches.length === 0) return;
    hintedFunctionCount++;
    hints.u32(index);
    hints.u32(unlikelyBranches.length);
    // Each hint is one byte long: 0, unlikely.
    for (const offset of unlikelyBranches) {
      hints.u32(offset);
      hints.ops(1, 0);
    }
  });

  origins.add(code.length, -1, false);
  for (const { typeIndex, body } of added) {
    typeIndices.u32(typeIndex);
    code.block(body);
  }

  const hintSection = new Writer(hints.length + 64);
  hintSection.name(BRANCH_HINTS);
  hintSection.u32(hintedFunctionCount);
  hintSection.raw(hints.view());
  return {
    origins,
    functionSection: typeIndices.finish(),
    codeSection: code.view(),
    hintSection: hintSection.finish(),
  };
}
