/** The balloon queue, shared by all organizers and helpers. */
import { useState } from "preact/hooks";
import type { BalloonView } from "../../../src/api/operations/index.ts";
import { call } from "../../node.ts";
import { wallTime } from "../../parts/time.tsx";
import { problems } from "../../state/contest.ts";
import { dashboardTexts } from "../../texts/en/organizer/dashboard.ts";
import { colourOf } from "./colours.ts";
import { useListFocus } from "./list-focus.ts";
import { balloonsReply } from "./state.ts";
import { toastError } from "../../error-text.ts";

/** Helpers work from the top of the list. */
const SHOWN_MAX = 200;

export function BalloonsPage() {
  return (
    <>
      <Balloons />
      <Colours />
    </>
  );
}

/** Uses only the operations that a helper link allows. */
export function Balloons() {
  const words = dashboardTexts().balloons;
  const [showsBrought, setShowsBrought] = useState(false);
  const list = useListFocus<HTMLOListElement>();
  const all = balloonsReply.value?.balloons ?? null;
  if (all === null) return <div class="empty" aria-busy="true" />;
  const waiting = all.filter(({ brought }) => brought === null);
  const shown = showsBrought ? all.filter(({ brought }) => brought !== null).toReversed() : waiting;
  const carried = all.filter(({ brought }) => brought !== null);
  return (
    <section class="balloons">
      <div class="dashboard-bar">
        <h2>{showsBrought ? words.brought : words.toBring(waiting.filter(({ isHidden }) => !isHidden).length)}</h2>
        <button type="button" class="button plain" onClick={() => setShowsBrought(!showsBrought)}>
          {showsBrought ? words.showWaiting : words.showBrought(all.length - waiting.length)}
        </button>
        <button type="button" class="button" onClick={() => print()} disabled={shown.length === 0}>
          {dashboardTexts().print}
        </button>
      </div>
      {shown.length === 0 ? (
        <p class="muted">{words.none}</p>
      ) : (
        <ol class="balloon-list" ref={list}>
          {shown.slice(0, SHOWN_MAX).map((balloon) => (
            <Row key={`${balloon.team}/${balloon.problem}`} balloon={balloon} carried={carried} />
          ))}
        </ol>
      )}
      {shown.length > SHOWN_MAX && <p class="muted">{dashboardTexts().more(shown.length - SHOWN_MAX)}</p>}
    </section>
  );
}

/** `carried` lists the delivered balloons of all teams. */
function Row({ balloon, carried }: { readonly balloon: BalloonView; readonly carried: readonly BalloonView[] }) {
  const words = dashboardTexts().balloons;
  const { team, displayName, place, problem, label, at, isFirst, isHidden, brought } = balloon;
  const others = carried.filter((each) => each.team === team && each.problem !== problem);
  const tick = async (isBrought: boolean): Promise<void> => {
    try {
      await call("tick-balloon", { team, problem, isBrought });
      await balloonsReply.reload();
    } catch (error) {
      toastError(error);
    }
  };
  return (
    <li class="card balloon">
      <label class="balloon-tick">
        <input
          type="checkbox"
          checked={brought !== null}
          onChange={(event) => void tick(event.currentTarget.checked)}
          aria-label={words.tick(displayName, label)}
        />
      </label>
      <Balloon balloon={balloon} />
      <span class="balloon-team">
        <strong>
          {[balloon.teamLabel, displayName].filter(Boolean).join(" · ")}
          {place !== "" && ` · ${place}`}
        </strong>
        <span class="muted small">
          {wallTime(at)}
          {brought !== null && ` · ${words.by(brought.by, wallTime(brought.at))}`}
          {others.length > 0 && ` · ${words.has(others.map((each) => each.label).join(", "))}`}
        </span>
      </span>
      {isFirst && <span class="verdict tone-good">{words.first}</span>}
      {isHidden && (
        <span class="verdict tone-pending" title={words.hiddenMore}>
          {words.hidden}
        </span>
      )}
    </li>
  );
}

function Balloon({ balloon }: { readonly balloon: BalloonView }) {
  return (
    <span class="balloon-colour" style={{ backgroundColor: colourOf(balloon) }}>
      <b>{balloon.label}</b>
    </span>
  );
}

function Colours() {
  const words = dashboardTexts().balloons;
  const known = new Map(balloonsReply.value?.balloons.map((each) => [each.problem, each.colour]));
  return (
    <details class="card padded balloon-colours">
      <summary>{words.colours}</summary>
      <div class="setup-buttons">
        {problems.value?.map(({ id, label, name }) => (
          <label key={id} class="setup-inline">
            <input
              type="color"
              value={hexOf(colourOf({ label, colour: known.get(id) ?? null }))}
              onChange={(event) =>
                void call("colour-balloon", { problem: id, colour: event.currentTarget.value }).then(
                  async () => await balloonsReply.reload(),
                )
              }
            />
            {label}. {name}
          </label>
        ))}
      </div>
    </details>
  );
}

/** A colour input accepts only hex values. */
function hexOf(colour: string): string {
  if (colour.startsWith("#")) return colour;
  const context = document.createElement("canvas").getContext("2d");
  if (context === null) return "#808080";
  context.fillStyle = colour;
  return context.fillStyle;
}
