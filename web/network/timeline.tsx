/** The log's recent events in plain sentences. */
import type { NetworkEvent, SignedResult } from "../../src/api/views/index.ts";
import { duration } from "../parts/time.tsx";
import type { Tone } from "../parts/verdict.tsx";
import { labelOf, status } from "../state/contest.ts";
import { describeResult } from "../state/results.ts";
import { networkTexts } from "../texts/en/network.ts";
import { keyOf } from "./flights.ts";
import { listOf, nameOfGroup, properNameOf } from "./state.ts";

const ROUTINE: ReadonlySet<NetworkEvent["type"]> = new Set(["received", "assigned", "judged"]);

export function Timeline({ events }: { readonly events: readonly NetworkEvent[] }) {
  const words = networkTexts();
  // A submission has one line, which changes as it proceeds. Only a dissent or a correction adds another.
  const lines = new Map(
    events.map((event) => ["submission" in event && ROUTINE.has(event.type) ? event.submission : keyOf(event), event]),
  );
  const newestFirst = [...lines].toSorted(([, a], [, b]) => a.block - b.block).toReversed();
  return (
    <section class="card network-timeline">
      <h2>{words.happening}</h2>
      <p class="muted small">{lines.size === 0 ? words.quiet : words.selectToReplay}</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <ol class="happening" tabIndex={0} aria-label={words.happening}>
        {newestFirst.map(([key, event]) => (
          <li key={key} class={`tone-${toneOfEvent(event)} ${ROUTINE.has(event.type) ? "" : "notable"}`}>
            {"submission" in event ? (
              <a href={`/network/${event.submission}`}>{sentenceOf(event)}</a>
            ) : (
              <span>{sentenceOf(event)}</span>
            )}
            <time>{duration(Math.max(0, event.at - (status.value?.startsAt ?? event.at)))}</time>
          </li>
        ))}
      </ol>
    </section>
  );
}

function toneOfEvent(event: NetworkEvent): Tone {
  if (event.type === "judged") return describeResult(event).tone;
  return ["outvoted", "corrected", "excluded", "absent"].includes(event.type) ? "slow" : "pending";
}

function signersOf({ signers }: SignedResult): string {
  return listOf(signers.map(properNameOf));
}

export function sentenceOf(event: NetworkEvent): string {
  const words = networkTexts().events;
  if (event.type === "session") return words.session(event.session + 1);
  if (!("submission" in event)) return words[event.type](properNameOf(event.node));
  const [team, problem] = [properNameOf(event.submitter), labelOf(event.problem)];
  const resultOf = (result: SignedResult): string => describeResult({ ...result, problem: event.problem }).text;
  switch (event.type) {
    case "received":
      return words.received(team, problem);
    case "assigned":
      return words.assigned(team, problem, nameOfGroup(event.cluster));
    case "judged":
      return words.judged(team, problem, resultOf(event), signersOf(event));
    case "outvoted":
      return words.outvoted(signersOf(event), resultOf(event));
    case "corrected":
      return words.corrected(team, problem, resultOf(event.before), resultOf(event), signersOf(event));
  }
}
