/** The open items that come from the organizer's own machines: their decisions, marks, clocks and absences. */
import {
  type AdminCommandView,
  administrationView,
  heldCommandsOf,
  type ResultsReview,
  standingDoubts,
} from "../../../../sessions/index.ts";
import { doubtText, reasonOf } from "../../../../protocol/model/doubts.ts";
import { formatDuration } from "../../../../protocol/model/format.ts";
import { counted, type NodeId, utcText } from "../../../../protocol/model/index.ts";
import { LATE_FACTS_TEXT } from "../../../../protocol/model/results-age.ts";
import { namedDoubts } from "../guarded.ts";
import { nameOf } from "../jury.ts";
import { nameOf as machineNameOf } from "../machines.ts";
import { decisionText } from "../marks.ts";
import { namedAt, type ServiceNode } from "../node-info.ts";
import { type Item, idOf, labelOf, leaving, namesOf, order, type Plan, type Situation, type Step } from "./item.ts";
import { changesScoreOf } from "./preview.ts";
import { isClosed } from "./closed.ts";
import { TIME_GIVEN_BACK } from "../../../../protocol/ledger/administration/announced.ts";

const FINALIZE_AGAIN: Step = { type: "finalize-again" };

export function machineItems({ node, state, live }: Situation, review: ResultsReview | null): readonly Item[] {
  if (node.isReadOnly || (review === null && live.ledger.administration.finalized !== null)) return [];
  // Held commands and unheard contestants have their own items.
  const covered = review === null ? ["held"] : ["held", "members", "council"];
  const doubts = namedDoubts(node, standingDoubts(state, live)).filter(({ type }) => !covered.includes(type));
  return doubts.map((doubt) => ({
    kind: "machines",
    subject: `${reasonOf(doubt)}/${"at" in doubt ? doubt.at : ""}`,
    text: doubtText(doubt),
    isWaiting: true,
    decline: leaving(
      "Stop waiting",
      "The results stay as they are. A step that cannot be undone will still ask first.",
    ),
  }));
}

function machineName(node: ServiceNode, machine: NodeId): string {
  const name = machineNameOf(node, machine);
  if (name !== "") return `the machine "${name}"`;
  return machine === node.id ? "this machine" : "another of your machines";
}

function commandText(node: ServiceNode, command: AdminCommandView): string {
  const { order: type, flag, team, problem, byMs, override, text, by } = namedAt(node, command);
  const isReversal = !flag && ["disqualify", "judge", "withdraw", "reject-outage"].includes(type);
  const offset = byMs === null ? null : `${byMs < 0 ? "-" : "+"}${formatDuration(Math.abs(byMs))}`;
  const words = [isReversal && "undo", type.replaceAll("-", " "), team, problem, offset, override?.verdict, text];
  return `“${words.filter(Boolean).join(" ")}” on ${machineName(node, by)}`;
}

function discarding(label: string, commands: readonly AdminCommandView[]): Plan {
  return {
    ...leaving(label),
    steps: commands.map(({ id }) => ({ type: "decide-held", command: id, decision: "discard" })),
  };
}

export function decisionItems({ node, state, ledger }: Situation, review: ResultsReview | null): readonly Item[] {
  const confirming = (label: string, { id }: AdminCommandView): Plan => ({
    label,
    text: "It takes effect now.",
    steps: [{ type: "decide-held", command: id, decision: "confirm" }, ...(ledger.facts.final ? [FINALIZE_AGAIN] : [])],
  });
  const conflicts = (review?.conflicts ?? []).map(({ inForce, overruled }): Item => {
    const other = overruled.findLast(({ canConfirm }) => canConfirm);
    const others = overruled.map((each) => commandText(node, each)).join(" and ");
    return {
      kind: "conflicts",
      subject: [inForce, ...overruled].map(({ id }) => id).join(),
      text: `the decision ${commandText(node, inForce)} is in force, but was made without knowing of ${others}`,
      ...(other && { accept: confirming("Use the overruled one", other) }),
      decline: discarding("Keep as it is", overruled),
    };
  });
  const held = heldCommandsOf(state).map(
    (command): Item => ({
      kind: "held",
      subject: command.id,
      text: `a removed machine's decision has no effect unless you confirm it: ${commandText(node, command)}`,
      accept: confirming("Confirm", command),
      decline: discarding("Discard", [command]),
    }),
  );
  return [...conflicts, ...held];
}

export function lateFactItems({ node, ledger }: Situation, review: ResultsReview | null): readonly Item[] {
  const decisions = review?.late.decisions ?? [];
  const submissions = [...ledger.facts.late];
  if (decisions.length + submissions.length === 0) return [];
  const teams = [...new Set(submissions.flatMap((id) => ledger.submissions.get(id)?.submitter ?? []))];
  const parts = [
    ...(teams.length > 0 ? [`${counted(submissions.length, "submission")} of ${namesOf(node, teams)}`] : []),
    ...decisions.map((each) => commandText(node, each)),
  ];
  const text = "The scoreboard changes for everyone, and says that it was revised.";
  return [
    {
      kind: "late-facts",
      subject: [...submissions, ...decisions.map(({ id }) => id)].sort().join(),
      teams,
      text: `${LATE_FACTS_TEXT}: ${parts.join("; ")}`,
      accept: { label: "Include it", text, steps: [FINALIZE_AGAIN] },
      decline: leaving("Leave it out", "The final results stay, and the scoreboard says that they lack some work."),
    },
  ];
}

/** Finalizing accepts the times as they are. */
export function timeItems(situation: Situation, review: ResultsReview | null): readonly Item[] {
  const { node, ledger } = situation;
  if (review === null || ledger.administration.finalized !== null) return [];
  const reason = "";
  const teamsIn = ({ items }: ResultsReview["outages"][number]["submissions"]): readonly NodeId[] =>
    items.flatMap(({ submission }) => ledger.submissions.get(submission)?.submitter ?? []);
  const vouched = review.outages
    .filter(({ isRejected }) => !isRejected)
    .map(
      ({ id, machine, from, submissions }): Item => ({
        kind: "vouched-times",
        subject: `${id}/${submissions.total}`,
        teams: teamsIn(submissions),
        text: `${machineName(node, machine)} was out of touch, so contestants' machines timed ${counted(submissions.total, "submission")}: ${namesOf(node, teamsIn(submissions))}`,
        accept: leaving("Keep these times"),
        decline: {
          label: "Reject these times",
          text: "The submissions count from five seconds before your machines got them. Do this only if you suspect cheating.",
          steps: [order({ type: "reject-outage", machine, from, out: true, reason })],
        },
      }),
    );
  const clocks = review.disagreements.map(
    ({ id, machine, from, until, byMs, submissions }): Item => ({
      kind: "clocks",
      subject: `${id}/${submissions.total}`,
      teams: teamsIn(submissions),
      text: `${machineName(node, machine)} timed ${counted(submissions.total, "submission")} ${formatDuration(Math.abs(byMs))} ${byMs < 0 ? "later" : "earlier"} than the contestants' machines did: ${namesOf(node, teamsIn(submissions))}`,
      accept: {
        label: "Correct its clock",
        text: "Their times count instead. Do this only if you know that the clock was wrong, because cheating looks the same.",
        steps: [order({ type: "correct-clock", machine, from, until, byMs, reason })],
      },
      decline: leaving("Keep its times"),
    }),
  );
  const matters = ({ teams = [], accept, decline }: Item): boolean => {
    const steps = [...(accept?.steps ?? []), ...(decline?.steps ?? [])];
    return [...new Set(teams)].some((team) => changesScoreOf(situation, team, steps));
  };
  return [...vouched, ...clocks].filter((item) => !isClosed(node, idOf(item)) && matters(item));
}

function trusting(clock: "contest" | "own", label: string): Plan {
  return {
    label,
    text: "The contest follows that time, and keys that are due by it are published.",
    steps: [{ type: "trust-clock", clock }],
  };
}

export function clockItems(node: ServiceNode): readonly Item[] {
  const warning = node.status().clockWarning;
  if (warning === undefined || warning.cause === "corrected" || node.isReadOnly) return [];
  return [
    {
      kind: "clocks",
      subject: warning.cause,
      text: `the contest's time is in doubt, by ${formatDuration(Math.abs(warning.aheadMs))}`,
      advice: `By the contest's clock it is now ${utcText(node.state.now)}.`,
      accept: trusting("contest", "That time is right"),
      ...(warning.cause === "outvoted" && { decline: trusting("own", "This machine's clock is right") }),
    },
  ];
}

/** What is left to look at after the two sides of a split have met again. */
export function splitItems({ state, live }: Situation): readonly Item[] {
  if (live.ledger.administration.finalized !== null) return [];
  const { unheardResume, merges = [] } = administrationView(state, live);
  const findings = merges.reduce((sum, { decisions }) => sum + decisions, 0);
  const items: Item[] = [];
  if (unheardResume !== undefined) {
    const byMs = unheardResume.heardAt - unheardResume.resumedAt;
    const steps = [order({ type: "notice", problem: null, text: TIME_GIVEN_BACK }), order({ type: "extend", byMs })];
    items.push({
      kind: "lost-time",
      subject: `resume/${unheardResume.resumedAt}`,
      text: `teams that were out of reach stayed paused ${formatDuration(byMs)} longer`,
      accept: { label: "Give the time back", text: "The contest is extended by that much for everyone.", steps },
      decline: leaving("Give no time back"),
    });
  }
  if (findings > 0)
    items.push({
      kind: "conflicts",
      subject: `merges/${findings}`,
      text: `merging the two sides of an outage left ${counted(findings, "result")} to review under Judging`,
      decline: leaving("Keep as it is"),
    });
  return items;
}

export function markItems({ node, ledger, marks }: Situation): readonly Item[] {
  const { decisions, conflicts = {}, outdated = [] } = marks;
  return [...new Set([...Object.keys(conflicts), ...outdated])].map((key) => {
    const [team, problem] = key.split("/") as [NodeId, string];
    const work = `the work of ${nameOf(node, team)} on problem ${labelOf(ledger, problem)}`;
    const [kept, other] = [decisions[key] ?? null, conflicts[key]?.at(-1)];
    const saving = (label: string, decision: typeof kept): Plan => ({
      label,
      text: `The grade uses ${decisionText(decision)}.`,
      steps: [{ type: "mark", team, problem, decision }],
    });
    return {
      kind: "marks",
      subject: JSON.stringify([key, kept, other]),
      teams: [team],
      text:
        other === undefined
          ? `the tests changed after ${work} got ${decisionText(kept)}`
          : `${work} was marked on two machines, and the grade uses ${decisionText(kept)} instead of ${decisionText(other)}`,
      accept: other === undefined ? saving("Remove the mark", null) : saving("Use the other mark", other),
      decline: saving("Keep the mark", kept),
    };
  });
}
