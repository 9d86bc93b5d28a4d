/**
 * `/results`: the steps after the contest, from finalizing to the closing page.
 *
 * Finalizing signs the result, and normally publishes the keys of the tests. Open items are what the organizer has yet
 * to decide. Doubts are the reasons why this machine may lack work that was accepted elsewhere, and confirmations are
 * second judgings of verdicts.
 *
 * *Late work* reached this machine only after the results were final, and finalizing again (a *revision*) includes it.
 * *Vouched times* are submission times that another machine has recorded. `life` has the contest's timeline with its
 * freeze, and is null before the start. The secrecy `level` says who may see the tests.
 */
import { useEffect, useRef, useState } from "preact/hooks";
import type { ComponentChildren } from "preact";
import { Icon } from "../../parts/icon.tsx";
import { classroom, isClass } from "../../state/classroom.ts";
import { life, status } from "../../state/contest.ts";
import { isHiddenBoard } from "../../state/rules.ts";
import { endTexts } from "../../texts/en/organizer/end.ts";
import { gradeTexts } from "../../texts/en/organizer/grades.ts";
import { secrecyTexts } from "../../texts/en/organizer/secrecy.ts";
import { thanksTexts } from "../../texts/en/thanks.ts";
import { t } from "../../texts/index.ts";
import { ActionButton } from "../action-button.tsx";
import { issueCommand } from "../commands.ts";
import { Unfreeze } from "../dashboard/clock-controls.tsx";
import { NextContest } from "../setup/copy.tsx";
import { NextRound } from "../setup/next-round.tsx";
import { Grades } from "../setup/grades.tsx";
import { type Overruling, overruling } from "../../../protocol/model/doubts.ts";
import { OpenItems, openItems, openReply, Sentences } from "./open-items.tsx";
import { openTexts } from "../../texts/en/organizer/decisions.ts";
import { usePolled } from "../../parts/polled.ts";
import { resource } from "../../resource.ts";
import { Standings } from "./standings.tsx";
import { Files } from "./files.tsx";
import { mergeTexts } from "../../texts/en/organizer/merges.ts";
import { doubtsText } from "../doubts.ts";
import { KnownTests, useKnownProblems } from "../known-tests.tsx";
import { finalizingPublishes } from "./publishing.ts";
import { PublishSolutions, publishSolutions, PublishTests } from "./solutions.tsx";
import { toastError } from "../../error-text.ts";
import { Website } from "./website.tsx";
import { websiteTexts } from "../../texts/en/organizer/website.ts";
import { ConfirmationProgress, confirmations } from "./confirmations.tsx";
import { confirmationTexts } from "../../texts/en/organizer/confirmations.ts";
import { reviewTexts } from "../../texts/en/organizer/review.ts";
import { TimeRecords, timeRecords } from "./times.tsx";

const doubtsReply = resource("doubts", {});

export function ResultsView() {
  return (
    <div class="sheet">
      <h1>{isClass.value ? t().frame.grades : endTexts().title}</h1>
      <NextRound />
      {isClass.value ? (
        <>
          <OpenItems />
          <div class="setup setup-after">{life.value !== null && <Grades />}</div>
          <details class="class-folded">
            <summary>{gradeTexts().other}</summary>
            <Steps />
          </details>
        </>
      ) : (
        <div class="end-columns">
          <Standings />
          <div>
            <OpenItems />
            <Steps />
          </div>
        </div>
      )}
      <div class="setup setup-after">
        <NextContest />
      </div>
    </div>
  );
}

function Steps() {
  const words = endTexts();
  const isFinal = status.value?.final === true;
  const isRevealed = isFinal && life.value?.frozenFrom === null;
  return (
    <ol class="end-steps">
      <Step title={words.steps.finalize} isDone={isFinal && !hasLateWork()}>
        <ConfirmationProgress />
        <TimeRecords />
        <Finalize />
        {isFinal && <PublishTests />}
        {isFinal && <PublishSolutions />}
      </Step>
      <Step title={words.steps.reveal} isDone={isRevealed}>
        <Reveal />
      </Step>
      <Step title={words.steps.files}>
        <Files isNext={isRevealed}>{!isClass.value && life.value !== null && <Grades />}</Files>
      </Step>
      <Step title={websiteTexts().step}>
        <Website />
      </Step>
      <Step title={words.steps.thanks}>
        <p>{thanksTexts().more}</p>
        <a class="button" href="/thanks">
          {thanksTexts().open}
        </a>
      </Step>
    </ol>
  );
}

interface StepProps {
  readonly title: string;
  readonly isDone?: boolean;
  readonly children: ComponentChildren;
}

function Step({ title, isDone = false, children }: StepProps) {
  return (
    <li class={isDone ? "card padded done" : "card padded"}>
      <h2>
        {title}
        {isDone && <Icon name="check" />}
      </h2>
      {children}
    </li>
  );
}

/** Work that the organizer has left out is no longer an open item, but can still be included. */
function hasLateWork(): boolean {
  return status.value?.hasLateFacts === true || (openItems.value ?? []).some(({ kind }) => kind === "late-facts");
}

function Finalize() {
  const words = endTexts().finalize;
  const isRevision = status.value?.final === true;
  if (isRevision && !hasLateWork()) return <p>{words.done}</p>;
  const button = isRevision ? reviewTexts().finalizeAgain : words.button;
  // From protocol 7 on, work that is missing can be included later.
  const canRevise = timeRecords.value?.records != null;

  // The organizer's choices.
  const known = useKnownProblems();
  const [wantsSecrecy, setWantsSecrecy] = useState(false);
  const [skipConfirmations, setSkipConfirmations] = useState(false);
  const [wantsSolutions, setWantsSolutions] = useState(true);
  // In a class, the tests and the solutions each have a button of their own afterwards.
  const offersChoices = !isRevision && classroom.value?.publishesOnRequest !== true;
  const offersSolutions = offersChoices && !wantsSecrecy;
  const publishesSolutions = offersSolutions && wantsSolutions;
  // Closing the dialog withdraws the command through this.
  const request = useRef<AbortController | null>(null);

  const level = status.value?.secrecy?.level;
  const doubts = usePolled(doubtsReply)?.doubts ?? [];
  if (openItems.value === null || classroom.value === null) return null;

  const { canFinalize = false, canOverrule = canFinalize } = openReply.value ?? {};
  const blocking = openItems.value.filter(({ blocksFinalizing }) => blocksFinalizing);
  const leavesOpen = blocking.map(({ id }) => id);
  // The warning below is about the machines.
  const stillOpen = blocking.filter(({ kind }) => kind !== "machines");
  const isOverruling = canOverrule && !canFinalize;
  const warning = doubts.length > 0 && (
    <p class={`message ${canRevise ? "tone-slow" : "tone-bad"} end-warning`} role="alert">
      {doubtsText(doubts)} {canRevise ? reviewTexts().canRevise : mergeTexts().losses.finalize}
    </p>
  );

  // The results are final whatever happens here, and the page then offers to publish again.
  const publish = async (): Promise<void> => {
    if (publishesSolutions) await publishSolutions().catch(toastError);
  };
  // `decision` overrules the node's guard, which refuses to finalize while there are doubts.
  const finalize = async (decision: Overruling): Promise<unknown> => {
    request.current = new AbortController();
    const { signal } = request.current;
    try {
      const outcome = await issueCommand(
        { type: "finalize", ...(wantsSecrecy && { withholdKeys: true }), skipConfirmations },
        undefined,
        // Overruling the guard would also release the keys, which a later finalization cannot take back.
        {
          ...(decision.force === true || canRevise ? decision : overruling(doubts)),
          ...(isOverruling && { leavesOpen }),
        },
        signal,
      );
      await publish();
      return outcome;
    } catch (error) {
      if (!signal.aborted) throw error;
      // The dialog also closes if the final status arrives before the command's reply.
      return status.peek()?.final === true ? await publish() : undefined;
    }
  };

  const { waiting = 0, stuck = [] } = confirmations.value ?? {};
  const consequences = [
    isRevision ? reviewTexts().finalizeAgainMore : canRevise ? reviewTexts().finalizeMore : words.more,
    status.value?.isExam === true ? gradeTexts().noLaterSitting : "",
    isRevision ? "" : finalizingPublishes(wantsSecrecy || !offersChoices, known),
    publishesSolutions ? endTexts().solutions.withResults : "",
  ];
  return (
    <>
      {!canFinalize && <p>{openTexts().blocked}</p>}
      {offersChoices && (level === "solvers" || level === "organizers") && (
        <label>
          <input
            type="checkbox"
            checked={wantsSecrecy}
            onChange={(event) => setWantsSecrecy(event.currentTarget.checked)}
          />{" "}
          {secrecyTexts().withhold}
        </label>
      )}
      {wantsSecrecy && <KnownTests problems={known} />}
      {offersSolutions && (
        <label>
          <input
            type="checkbox"
            checked={wantsSolutions}
            onChange={(event) => setWantsSolutions(event.currentTarget.checked)}
          />{" "}
          {endTexts().solutions.choice}
        </label>
      )}
      {canOverrule && (waiting + stuck.length > 0 || skipConfirmations) && (
        <label>
          <input
            type="checkbox"
            checked={skipConfirmations}
            onChange={(event) => setSkipConfirmations(event.currentTarget.checked)}
          />{" "}
          {confirmationTexts().skip}
        </label>
      )}
      <ActionButton
        class={isOverruling ? "" : "primary"}
        disabled={!canOverrule}
        confirm={{
          title: button,
          text: (
            <>
              {warning}
              {stillOpen.length > 0 && (
                <div class="message tone-slow end-warning">
                  <strong>{openTexts().stayOpen}</strong>
                  <Sentences items={stillOpen} />
                </div>
              )}
              {consequences.join(" ")}
              {!skipConfirmations && <WaitForConfirmations onLeave={() => request.current?.abort()} />}
            </>
          ),
          yes: doubts.length === 0 && !isOverruling ? button : mergeTexts().finalizeAnyway,
        }}
        onAction={finalize}
      >
        {isOverruling ? mergeTexts().finalizeAnyway : button}
      </ActionButton>
    </>
  );
}

/** The node holds the command back until the confirmations are done, so closing the dialog has to withdraw it. */
function WaitForConfirmations({ onLeave }: { readonly onLeave: () => void }) {
  useEffect(() => onLeave, []);
  return (confirmations.value?.waiting ?? 0) > 0 ? <ConfirmationProgress /> : null;
}

/** Leads to the ceremony that reveals a frozen or hidden scoreboard, or lifts the freeze without one. */
function Reveal() {
  const words = endTexts().reveal;
  const isFrozen = life.value !== null && life.value.frozenFrom !== null;
  return (
    <>
      <p>
        {isHiddenBoard.value ? words.moreHidden : words.more}{" "}
        {isFrozen ? (isHiddenBoard.value ? words.hidden : words.frozen) : status.value?.final === true && words.lifted}
      </p>
      <div class="setup-buttons">
        <a class={isFrozen && status.value?.final === true ? "button primary" : "button"} href="/ceremony">
          {words.open}
        </a>
        {isFrozen && life.value?.unfinished.isRunning === false && <Unfreeze />}
      </div>
    </>
  );
}
