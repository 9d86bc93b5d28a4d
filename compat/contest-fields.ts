/** Up to 0.3.0, the older settings had their own fields in a contest that was read. They still exist, without types. */
import { type StatedSettings, withDefaults } from "../protocol/contest/settings/index.ts";
import type { ContestPlan } from "../problems/packages/contest-model.ts";
import { networkFields, packSettings, unpackSettings } from "../problems/packages/packed-settings.ts";

/** `values` has the defaults for a contest, and lacks them for the result of `readContestYaml`. */
export function withReleasedFields<Read extends Pick<ContestPlan, "stated" | "network">>(
  read: Read,
  values: StatedSettings,
): Read {
  return {
    durationMs: values.duration,
    penaltyMs: values.penalty,
    compilePenalty: values.compilePenalty,
    rules: values.rules && (values.rules === "score" ? "ioi" : "icpc"),
    scoreMode: values.scoreMode,
    submissionsMax: values.submissionsMax,
    submissionIntervalMs: values.submissionInterval,
    formalName: values.formalName,
    ...read,
    network: networkFields(read),
  };
}

export function contestWithReleasedFields<Plan extends ContestPlan>(plan: Plan): Plan {
  return withReleasedFields(plan, { ...plan.settings, submissionInterval: plan.settings.submissionInterval ?? 0 });
}

/** Applies what a caller changed in the released fields, as in `{ ...contest, durationMs }`. */
export function withReleasedEdits<Plan extends ContestPlan>(plan: Plan): Plan {
  if (!("durationMs" in plan)) return plan;
  const unedited: Record<string, unknown> = unpackSettings(
    packSettings({ ...plan, stated: { ...plan.stated } }),
  ).stated;
  const now = Object.entries(unpackSettings({ ...plan, settings: undefined }).stated);
  const edits = now.filter(([name, value]) => value !== unedited[name]);
  return { ...plan, settings: withDefaults({ ...plan.settings, ...Object.fromEntries(edits) }) };
}
