/** The open items that the log shows: time that is left, verdicts, questions, disputes, rejudgings and final tests. */
import { blockersAt, standingDoubts } from "../../../../sessions/index.ts";
import { type Blocker, openWork } from "../../../../protocol/ledger/administration/blockers.ts";
import { caveatsOf } from "../../../../protocol/ledger/administration/caveats.ts";
import { hasLateFacts } from "../../../../protocol/ledger/facts/finalizing.ts";
import { hasBecomePunctual } from "../../../../protocol/ledger/grading.ts";
import type { SettledType } from "../../../../protocol/model/blocker-types.ts";
import { doubtText } from "../../../../protocol/model/doubts.ts";
import { counted, type Hash, type NodeId, utcText } from "../../../../protocol/model/index.ts";
import { namedDoubts } from "../guarded.ts";
import { hasLateRule } from "../marks.ts";
import { isClosed } from "./closed.ts";
import { type Item, labelOf, leaving, namesOf, order, type Plan, type Situation } from "./item.ts";

export function judgingItems(situation: Situation): readonly Item[] {
  const { state, live } = situation;
  const blockers = blockersAt(state, live);
  const isRunning = blockers.some(({ type }) => type === "running" || type === "extra-time");
  // Until the end, it is normal that the final tests have not run.
  const early = isRunning ? openWork(live.ledger, state.now).filter(({ type }) => type !== "final-tests-due") : [];
  return [
    ...[...blockers, ...early.filter(({ ids }) => ids.length > 0)].flatMap((each) => blockerItems(situation, each)),
    ...unjudgedLateItems(situation),
    ...replacedItems(situation),
  ];
}

/** The name that the rest of the page has for them. */
function testsIn({ isClass }: Situation): string {
  return isClass ? "hidden tests" : "final tests";
}

function settling(blocker: SettledType, label: string, text: string): Plan {
  return { label, text, steps: [{ type: "settle", blocker }] };
}

function authorsOf({ ledger }: Situation, ids: readonly string[]): readonly NodeId[] {
  return [...new Set(ids.flatMap((id) => ledger.submissions.get(id as Hash)?.submitter ?? []))];
}

function blockerItems(situation: Situation, { type: kind, ids, canSettle, heardAt }: Blocker): readonly Item[] {
  const { node, ledger } = situation;
  const teams = kind === "extra-time" ? (ids as readonly NodeId[]) : authorsOf(situation, ids);
  const names = namesOf(node, teams);
  const item = { kind, subject: ids.join(), teams, isWaiting: true };
  const declining = (label: string, text: string): Pick<Item, "decline"> =>
    canSettle && kind !== "delivering" ? { decline: settling(kind, label, text) } : {};
  switch (kind) {
    case "running":
      return [{ ...item, text: "the contest has not ended yet", ...declining("End now", ENDS_SOON) }];
    case "extra-time":
      return [
        { ...item, text: `extra time is still running for ${names}`, ...declining("End the extra time", ENDS_SOON) },
      ];
    case "delivering":
      return [{ ...item, text: "submissions or commands from an outage are still being recorded" }];
    case "unjudged": {
      const text = `${counted(ids.length, "submission has", "submissions have")} no verdict yet: ${names}`;
      const warning = "They will not count. This cannot be undone, so do it only if no machine can judge them.";
      return [{ ...item, text, ...declining("Dismiss without a verdict", warning) }];
    }
    case "judge-errors":
      return ids.map((id) => judgeErrorItem(situation, id as Hash));
    case "questions":
      return ids.map((id) => questionItem(situation, id as Hash));
    case "rejudgings":
    case "new-verdicts":
    case "final-tests-running":
      return ids.flatMap((id) => rejudgingItems(situation, id as Hash, canSettle));
    case "disputes": {
      const text = `${counted(ids.length, "verdict is", "verdicts are")} disputed: ${names}`;
      const advice = heardAt === undefined ? "The hearing has begun." : `The hearing begins at ${utcText(heardAt)}.`;
      const closing = declining("Close without a hearing", "The verdicts stand, and cannot be disputed again.");
      return [{ ...item, text, advice, ...closing }];
    }
    case "final-tests-due": {
      const text = `the ${testsIn(situation)} of problem ${ids.map((id) => labelOf(ledger, id)).join(", ")} have not started`;
      const accept = settling(kind, `Start the ${testsIn(situation)}`, "After that, the contest cannot be extended.");
      return [{ ...item, text, accept, ...withholding(situation) }];
    }
    case "final-test-errors": {
      const text = `${counted(ids.length, "submission")} got no verdict on the final tests: ${names}`;
      const effect =
        "Each is overridden with its result on the pretests, or with no points in an optimization problem.";
      const advice = "You can also override each one.";
      return [
        {
          ...item,
          text,
          advice,
          isWaiting: false,
          submission: ids[0] ?? "",
          ...declining("Count the pretests", effect),
        },
      ];
    }
  }
}

const ENDS_SOON = "The time is up in five seconds.";

function withholding({ node, state, live }: Situation): Pick<Item, "advice" | "isWaiting"> {
  if (!state.guard.withholdsFinalTests) return {};
  const reasons = namedDoubts(node, standingDoubts(state, live)).map(doubtText).join("; ");
  const advice = `The final tests are waiting, because ${reasons || "another machine may have extended the contest"}.`;
  return { isWaiting: false, advice };
}

function judgeErrorItem(situation: Situation, submission: Hash): Item {
  const { node, ledger } = situation;
  const teams = authorsOf(situation, [submission]);
  const problem = labelOf(ledger, ledger.submissions.get(submission)?.problem ?? "");
  return {
    kind: "judge-errors",
    subject: submission,
    submission,
    teams,
    text: `a submission of ${namesOf(node, teams)} to problem ${problem} could not be judged`,
    accept: {
      label: "Judge again",
      text: "It goes back into the queue.",
      steps: [order({ type: "replay", submission })],
    },
    decline: {
      label: "Dismiss",
      text: "It will not count. This cannot be undone.",
      steps: [order({ type: "dismiss", submission, reason: "It could not be judged." })],
    },
  };
}

function questionItem({ node, ledger }: Situation, question: Hash): Item {
  const teams = [ledger.administration.questions.get(question)?.asker ?? []].flat();
  return {
    kind: "questions",
    subject: question,
    teams,
    text: `a question of ${namesOf(node, teams)} is not answered`,
    advice: "Write your own answer under Questions, or with `dikast clarify answer`.",
    decline: {
      label: "Answer “No comment”",
      text: "This answer is sent privately.",
      steps: [order({ type: "answer", question, toAll: false, quote: false, text: "No comment." })],
    },
  };
}

function rejudgingItems(situation: Situation, rejudging: Hash, canSettle: boolean): readonly Item[] {
  const { ledger } = situation;
  const found = ledger.administration.rejudgings.get(rejudging);
  if (found === undefined) return [];
  const { submissions, results, status } = found;
  const item = { subject: rejudging, rejudging };
  const progress = { isWaiting: true, advice: `So far, ${results.size} of ${submissions.length} are judged.` };
  const steps = [order({ type: "rejudge-apply", rejudging })];
  if (ledger.secrecy.finalRuns.has(rejudging)) {
    const text = `the ${testsIn(situation)} of problem ${labelOf(ledger, found.selection.problem ?? "")} have not finished`;
    const decline = { label: `Stop the ${testsIn(situation)}`, text: "The results so far are applied.", steps };
    return [{ ...item, ...progress, kind: "final-tests-running", text, ...(canSettle && { decline }) }];
  }
  const text = `a rejudging of ${counted(submissions.length, "submission")} has not been applied`;
  const cancel = order({ type: "rejudge-cancel", rejudging });
  const decline = { label: "Cancel the rejudging", text: "The old verdicts stand.", steps: [cancel] };
  if (status === "judging") return [{ ...item, ...progress, kind: "rejudgings", text, decline }];
  const accept = { label: "Apply", text: "The new verdicts replace the old ones.", steps };
  return [{ ...item, kind: "new-verdicts", text, accept, decline }];
}

/** The submission's own id would also decline its claimed time and its points. */
function verdictSubject(submission: Hash): string {
  return `verdict/${submission}`;
}

/** These do not block finalizing, because they can change only a grade. */
function unjudgedLateItems(situation: Situation): readonly Item[] {
  const { node, ledger, isClass } = situation;
  const mayCount = isClass && !hasLateRule(node);
  const ids = [...ledger.pending.values(), ...ledger.administration.deadLetters.values()]
    .filter(({ practice, verdict, heldOut }) => practice && verdict === null && !heldOut)
    .filter(({ id }) => !isClosed(node, verdictSubject(id)))
    .filter((each) => mayCount || hasBecomePunctual(ledger, each))
    .map(({ id }) => id);
  if (ids.length === 0) return [];
  const teams = authorsOf(situation, ids);
  const text = `${counted(ids.length, "late submission has", "late submissions have")} no verdict yet: ${namesOf(node, teams)}`;
  const decline: Plan = { ...leaving("Stop waiting"), steps: [{ type: "close", subjects: ids.map(verdictSubject) }] };
  return [{ kind: "unjudged", subject: ids.join(), teams, text, isWaiting: true, decline }];
}

function replacedItems({ state, ledger, isClass }: Situation): readonly Item[] {
  const { finalized, revisions } = ledger.administration;
  // Final verdicts cannot be rejudged, so only a teacher's mark could still follow from new tests.
  if (revisions.size === 0 || (finalized !== null && !isClass && !hasLateFacts(ledger))) return [];
  return caveatsOf(ledger, state.now).flatMap((caveat): readonly Item[] => {
    if (caveat.type !== "replaced-tests" && caveat.type !== "stale-late-work") return [];
    const { type, problem, count } = caveat;
    const tests = revisions.get(problem)?.findLast(({ sealedBundle }) => sealedBundle !== null)?.sealedBundle;
    const text = "The problem is judged again, and the new verdicts count as soon as all are there.";
    const accept: Plan = { label: "Rejudge and apply", text, steps: [{ type: "rejudge", problem }] };
    const canRejudge = type === "replaced-tests" && finalized === null;
    return [
      {
        kind: "replaced-tests",
        subject: `${type}/${problem}/${tests}`,
        text: `${counted(count, "verdict")} of problem ${labelOf(ledger, problem)} came from tests that were replaced`,
        ...(canRejudge ? { accept } : { advice: "They cannot be judged again, so give a mark instead." }),
        decline: leaving("Keep the verdicts"),
      },
    ];
  });
}
