/**
 * Code that only contests of protocols 1 to 6 need is in `legacy/` folders (docs/internals/older-contests.md). This is
 * the boundary around all of them: the files of today's protocol that may import one. Old protocols get no new rules,
 * so the list should only shrink.
 */

const CROSSINGS: readonly string[] = [
  "protocol/ledger/administration/orders.ts",
  "protocol/ledger/administration/state.ts",
  "protocol/ledger/confirmation/fold.ts",
  "protocol/ledger/fold.ts",
  "protocol/ledger/fork-choice.ts",
  "protocol/ledger/state.ts",
  "protocol/model/messages/manifest.ts",
  "sessions/administration/command.ts",
  "sessions/administration/finishing.ts",
  "sessions/administration/held.ts",
  "sessions/administration/late-end.ts",
  "sessions/administration/unheard-resume.ts",
  "sessions/administration/view.ts",
  "sessions/confirmation/false-receipts.ts",
  "sessions/confirmation/reporting.ts",
  "sessions/council/leading.ts",
  "sessions/evaluation/evaluator.ts",
  "sessions/evaluation/shortage.ts",
  "sessions/guard/doubts.ts",
  "sessions/guard/reports.ts",
  "sessions/index.ts",
  "sessions/ledger-changes.ts",
  "sessions/liveness/heartbeats.ts",
  "sessions/log/salvage.ts",
  "sessions/log/switching.ts",
  "sessions/recovery/recovery.ts",
  "sessions/routes.ts",
  "sessions/secrecy/automatic-orders.ts",
  "sessions/secrecy/duties.ts",
  "sessions/secrecy/judging.ts",
  "sessions/session.ts",
  "sessions/unlogged/branches.ts",
  "sessions/unlogged/requests.ts",
  "sessions/unlogged/vouchers.ts",
  "sim/checkers/index.ts",
];

const isLegacy = (file: string): boolean => file.includes("/legacy/");

/** `imports` has the files that each file imports. */
export function legacyProblems(
  imports: ReadonlyMap<string, readonly string[]>,
  crossings = CROSSINGS,
): readonly string[] {
  const found = [...imports].flatMap(([file, targets]) => (!isLegacy(file) && targets.some(isLegacy) ? [file] : []));
  const unlisted = found.filter((file) => !crossings.includes(file));
  const unused = crossings.filter((file) => !found.includes(file));
  return [
    ...unlisted.map((file) => `${file}: imports from a legacy/ folder, which only older contests may depend on`),
    ...unused.map((file) => `${file}: no longer imports legacy code; remove it from scripts/legacy-boundary.ts`),
  ];
}
