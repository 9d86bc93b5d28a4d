/** What only the demo's page has: the controls with their outcomes, and the ways onward. */
import { signal } from "@preact/signals";
import { useState } from "preact/hooks";
import type { Control, ControlOutcome } from "../../src/api/operations/demo.ts";
import { call } from "../node.ts";
import { Icon, type IconName } from "../parts/icon.tsx";
import { milliseconds } from "../parts/quantity.ts";
import { problems } from "../state/contest.ts";
import { networkTexts } from "../texts/en/network.ts";
import { t } from "../texts/index.ts";
import { demo, demoReply, listOf } from "./state.ts";

const ICONS: Readonly<Record<Control, IconName>> = {
  submit: "submissions",
  "kill-leader": "power",
  "lying-judge": "account",
  "lying-cluster": "warning",
  split: "close",
  heal: "network",
  cheat: "results",
};
const OUTCOMES_SHOWN = 3;

const fault = signal<string | null>(null);

async function attempt(work: () => Promise<void>): Promise<void> {
  fault.value = null;
  await work().catch((error: unknown) => (fault.value = (error as Error).message));
}

async function press(control: Control): Promise<void> {
  await attempt(async () => {
    const state = await call("demo-control", { control });
    demoReply.update(() => state);
  });
}

async function restart(): Promise<void> {
  await attempt(async () => {
    await call("demo-restart", {});
    location.reload();
  });
}

export function DemoLinks() {
  const words = networkTexts().demo;
  const [isOpening, setOpening] = useState(false);
  const create = async (): Promise<void> => {
    setOpening(true);
    await attempt(async () => location.assign((await call("demo-create", {})).address));
    setOpening(false);
  };
  return (
    <>
      <a class="button" href={`/problems/${encodeURIComponent(problems.value?.[0]?.label ?? "")}`}>
        <Icon name="problems" />
        {words.solve}
      </a>
      <button type="button" class="button" onClick={() => void restart()}>
        {words.restart}
      </button>
      <button type="button" class="button primary" disabled={isOpening} onClick={() => void create()}>
        {isOpening ? <span class="spinner" /> : <Icon name="plus" />}
        {words.create}
      </button>
    </>
  );
}

export function DemoControls() {
  const words = networkTexts().demo;
  const { presses = [], cutOff = [], obstacles = {} } = demo.value ?? {};
  const button = (control: Control) => {
    const isBusy = presses.some((each) => each.control === control && each.outcome === null);
    const obstacle = obstacles[control];
    // A disabled button would lose the keyboard's focus.
    return (
      <button
        type="button"
        class={`button control-${control}${obstacle === undefined ? "" : " blocked"}`}
        aria-disabled={isBusy || obstacle !== undefined}
        onClick={() => void press(control)}
      >
        {isBusy ? <span class="spinner" /> : <Icon name={ICONS[control]} />}
        <span>
          {words.controls[control]} {obstacle !== undefined && <small>{words.obstacles[obstacle]}</small>}
        </span>
      </button>
    );
  };
  return (
    <div class="demo-panel">
      <div class="demo-controls">
        {button("submit")}
        {button("kill-leader")}
        {button("lying-judge")}
        {button("lying-cluster")}
        {button(cutOff.length > 0 ? "heal" : "split")}
        {button("cheat")}
      </div>
      {fault.value !== null && (
        <p class="message tone-bad" role="alert">
          {fault.value}
        </p>
      )}
      <div class="demo-outcomes" aria-live="polite">
        {presses.length === 0 && <p class="muted">{words.hint}</p>}
        {presses
          .slice(-OUTCOMES_SHOWN)
          .toReversed()
          .map(({ control, outcome }) => (
            <p key={control} class={`outcome outcome-${outcome?.type ?? "awaited"}`} data-control={control}>
              {outcome === null ? <span class="spinner" /> : <Icon name={ICONS[control]} />}
              <span>{outcome === null ? words.underWay[control] : describe(outcome)}</span>
              {outcome !== null && "submission" in outcome && outcome.submission !== null && (
                <a href={`/network/${outcome.submission}`}>{networkTexts().replay}</a>
              )}
              {outcome?.type === "caught" && <a href="/board">{t().frame.board}</a>}
            </p>
          ))}
      </div>
    </div>
  );
}

function describe(outcome: ControlOutcome): string {
  const words = networkTexts().demo.outcomes;
  switch (outcome.type) {
    case "judged":
      return words.judged(listOf(outcome.judges), t().verdicts[outcome.verdict]);
    case "elected":
      if (outcome.killed === outcome.leader) return words.reelected(outcome.killed, milliseconds(outcome.electionMs));
      return words.elected(outcome.killed, outcome.leader, milliseconds(outcome.electionMs));
    case "outvoted":
    case "corrected":
      return words[outcome.type](listOf(outcome.liars), listOf(outcome.judges), t().verdicts[outcome.verdict]);
    case "split":
      return outcome.submission === null ? words.healedEarly : words.split(listOf(outcome.cutOff));
    case "healed":
      return words.healed(outcome.machines, outcome.blocks);
    case "caught":
      return words.caught(outcome.victim, outcome.machines);
    case "unavailable":
    case "timeout":
      return words[outcome.type];
  }
}
