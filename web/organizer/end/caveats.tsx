/** Names everything that may still change the results, each with the button that settles it. */
import { computed } from "@preact/signals";
import type { ComponentChildren } from "preact";
import type { Caveat } from "../../../protocol/ledger/administration/caveats.ts";
import { call } from "../../node.ts";
import { toast } from "../../parts/announce.tsx";
import { Icon } from "../../parts/icon.tsx";
import { resource } from "../../resource.ts";
import { labelOf, life, status } from "../../state/contest.ts";
import { gradeTexts } from "../../texts/en/organizer/grades.ts";
import { mergeTexts } from "../../texts/en/organizer/merges.ts";
import { reviewTexts } from "../../texts/en/organizer/review.ts";
import type { Overruling } from "../../../protocol/model/doubts.ts";
import { ActionButton } from "../action-button.tsx";
import { order } from "../commands.ts";
import { EndNow } from "../dashboard/clock-controls.tsx";
import { doubtsReply } from "../dashboard/guard.tsx";
import { juryPath, mainFilter } from "../jury/paths.ts";
import { saveSpreadsheet } from "../setup/spreadsheet.ts";
import { AcceptTimes, KeepVerdicts } from "./decisions.tsx";
import { connection } from "../../events.ts";
import { GradeCaveats, gradeCaveats } from "../class/outage.tsx";

const reply = resource("caveats", {});

/** Null until loaded. */
export const caveats = computed(() => (life.value === null ? null : (reply.value?.caveats ?? null)));

/** The caveats that need a decision while the contest runs. The others pass with time. */
export const decisions = computed(() =>
  (caveats.value ?? []).filter(({ type }) => type === "replaced-tests" || type === "rejudging"),
);

export function Caveats() {
  return (
    <>
      <GradeCaveats />
      <LoggedCaveats />
    </>
  );
}

function LoggedCaveats() {
  const words = gradeTexts();
  if (caveats.value === null) return null;
  const merged =
    status.value?.final === true ? 0 : (life.value?.merges ?? []).reduce((sum, each) => sum + each.decisions, 0);
  const isCutOff = status.value?.final !== true && life.value?.cutOff !== undefined;
  const isInDoubt = isCutOff || (doubtsReply.value?.doubts.length ?? 0) > 0;
  if (caveats.value.length + merged === 0 && !isInDoubt) {
    if (gradeCaveats.value === null) return null;
    const { outage, outdatedMarks } = gradeCaveats.value;
    // While this page cannot reach dikast, an outage may be under way.
    if (outage !== null || outdatedMarks > 0 || connection.value !== "open") return null;
    return (
      <p class="message tone-good">
        <Icon name="check" />
        {words.settled}
      </p>
    );
  }
  return (
    <>
      {status.value?.final !== true && <strong>{words.mayChange}</strong>}
      <CaveatList shown={caveats.value} />
      {isCutOff && (
        <a class="message tone-slow" href="/network">
          {mergeTexts().mayMissSome}
        </a>
      )}
      {merged > 0 && (
        <a class="message tone-slow" href="/dashboard/judging">
          {merged} {mergeTexts().count(merged)}
        </a>
      )}
    </>
  );
}

export function CaveatList({ shown }: { readonly shown: readonly Caveat[] }) {
  if (shown.length === 0) return null;
  return (
    <ul class="caveats">
      {shown.map((caveat) => {
        const [text, action] = describe(caveat);
        return (
          <li
            key={
              "rejudging" in caveat ? caveat.rejudging : `${caveat.type}/${"problem" in caveat ? caveat.problem : ""}`
            }
            class="message tone-slow"
          >
            <span>{text}</span>
            {status.value?.final !== true && action}
          </li>
        );
      })}
    </ul>
  );
}

export async function saveGrades(format: "xlsx" | "csv", judgeHere = false): Promise<void> {
  const sheet = await call("grades", { judgeHere });
  saveSpreadsheet(sheet, format);
  if (sheet.warnings.length > 0) toast(gradeTexts().downloaded, { tone: "slow" });
}

const button = (label: string, onAction: (decision: Overruling) => Promise<unknown>) => (
  <ActionButton class="compact" onAction={onAction}>
    {label}
  </ActionButton>
);

function describe(caveat: Caveat): readonly [text: string, action?: ComponentChildren] {
  const words = gradeTexts();
  const review = (href: string) => (
    <a class="button compact" href={href}>
      {words.review}
    </a>
  );
  const reviewOr = (verdict: string, action: ComponentChildren) => (
    <>
      <a class="button compact" href={juryPath()} onClick={() => (mainFilter.value = { verdict })}>
        {words.review}
      </a>
      {action}
    </>
  );
  switch (caveat.type) {
    case "running":
      if (life.value?.refuses?.extensions === true) return [words.sitting, review("/dashboard")];
      return [words.running, status.value?.phase === "running" ? <EndNow class="compact" /> : review("/dashboard")];
    case "late-facts":
      return [reviewTexts().lateArrived];
    case "unjudged":
      return [
        words.unjudged(caveat.count),
        reviewOr(
          "pending",
          button(words.judgeHere, async () => await saveGrades("xlsx", true)),
        ),
      ];
    case "judge-errors":
      return [
        words.judgeErrors(caveat.count),
        <>
          {review("/dashboard/judging")}
          {button(words.retry, async () => await order({ type: "replay", submission: null }))}
        </>,
      ];
    case "delayed":
      return [
        words.delayed(caveat.count),
        <>
          {review("/dashboard/judging")}
          <AcceptTimes />
        </>,
      ];
    case "disputes":
      return [words.disputes(caveat.count), reviewOr("disputed", <KeepVerdicts count={caveat.count} />)];
    case "rejudging": {
      const { rejudging, judged: done, count } = caveat;
      if (done < count) return [words.rejudging(done, count), review(`/rejudging/${rejudging}`)];
      return [
        words.unapplied(count),
        <>
          {review(`/rejudging/${rejudging}`)}
          {button(words.apply, async () => await order({ type: "rejudge-apply", rejudging }))}
        </>,
      ];
    }
    case "replaced-tests":
      return [
        words.replaced(caveat.count, labelOf(caveat.problem)),
        button(words.rejudge, async () => await call("rejudge-and-apply", { problem: caveat.problem })),
      ];
    case "stale-late-work":
      return [words.staleLateWork(caveat.count, labelOf(caveat.problem)), review(juryPath())];
    case "final-tests": {
      const canRun = life.value?.unfinished.isRunning === false && life.value.unfinished.rejudgings === 0;
      return [
        words.finalTests(labelOf(caveat.problem)),
        canRun &&
          button(
            words.runFinalTests,
            async (decision) => await call("run-final-tests", { problem: caveat.problem, ...decision }),
          ),
      ];
    }
  }
}

/** Rejudges a problem after a change of its tests, unless nothing has been judged yet. @throws NodeError */
export async function rejudgeAfterChange(problem: string): Promise<void> {
  const { groups } = await call("rejudgeable", {});
  if (groups.some((group) => group.problem === problem)) await call("rejudge-and-apply", { problem });
}
