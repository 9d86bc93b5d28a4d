/** What the organizers have decided about one team as a whole. Rulings on a submission are in its own view. */
import type { Placement, TeamDecision } from "../../protocol/contest/index.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { Action, Instant, NodeId, TeamEntry } from "../../protocol/model/index.ts";
import type { Machine } from "../state.ts";
import { reasonOf } from "./reasons.ts";
import { openLetter } from "./requests.ts";

/** The decisions that are in force, oldest first. */
export function decisionsAbout(m: Machine, ledger: Ledger, team: NodeId): readonly TeamDecision[] {
  const { administration, basis, facts } = ledger;
  const subjects = [
    ...["disqualify", "extra-time", "adjust"].map((type) => `${type}/${team}`),
    ...basis.manifest.problems.map(({ id }) => `withdraw/${id}`),
  ];
  const inForce = subjects.map((subject) => facts.result.decided.inForce.get(subject));
  // A restart replaces no earlier one, so it has no subject.
  const restart =
    administration.timeline.restarts?.[team] &&
    administration.orders.findLast(({ action }) => action.type === "restart-window" && action.node === team);
  return [...inForce, restart]
    .flatMap((decision) =>
      decision === undefined ? [] : [{ ...readable(m, decision.action), at: decision.at } as TeamDecision],
    )
    .concat(rosterDecisionsAbout(ledger, team))
    .sort((a, b) => a.at - b.at);
}

function readable(m: Machine, action: Action): object {
  if (!("privateReason" in action) || action.privateReason === undefined) return action;
  const { privateReason, ...shown } = action;
  if (m.self === m.config.signer.id) return { ...shown, reason: reasonOf(m, action) };
  return { ...shown, sealedReason: { text: openLetter(m, privateReason.content), hash: privateReason.hash } };
}

/** Empty for a team that has always been ranked, and in the same division. */
function rosterDecisionsAbout({ administration, facts, history }: Ledger, team: NodeId): readonly TeamDecision[] {
  const current = administration.teams.get(team);
  const [placement, division] = [placementOf(current), current?.division ?? null];
  const shown = facts.shownEntries.get(team) ?? [];
  // The ledger of an older protocol keeps no history of entries.
  const timeAfter = (index: number): Instant =>
    (history.times[shown[index + 1]?.block ?? 0] ?? administration.timeline.startsAt) as Instant;

  const decisions: TeamDecision[] = [];
  const otherPlacement = shown.findLastIndex(({ entry }) => placementOf(entry) !== placement);
  if (placement !== "ranked" || otherPlacement >= 0)
    decisions.push({ type: "roster", placement, at: timeAfter(otherPlacement) });
  const otherDivision = shown.findLastIndex(({ entry }) => (entry?.division ?? null) !== division);
  if (otherDivision >= 0) decisions.push({ type: "division", division, at: timeAfter(otherDivision) });
  return decisions;
}

function placementOf(entry: TeamEntry | undefined): Placement {
  return entry?.hidden ? "hidden" : entry?.unofficial ? "unofficial" : "ranked";
}
