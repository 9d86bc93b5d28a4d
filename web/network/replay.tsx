/** Replays one submission's path slowly. */
import { useEffect, useRef, useState } from "preact/hooks";
import type { NetworkEvent, Proof, SubmissionEvent, SubmissionStep } from "../../src/api/views/index.ts";
import { DISPUTE_PANEL, TRUSTED } from "../../protocol/model/messages/evaluation.ts";
import { Icon } from "../parts/icon.tsx";
import { networkTexts } from "../texts/en/network.ts";
import { framesOf } from "./frames.ts";
import type { Group } from "./layout.ts";
import { Picture } from "./picture.tsx";
import { overview } from "./state.ts";
import { sentenceOf } from "./timeline.tsx";

type Step = NetworkEvent & SubmissionEvent;

const SLOW_BEAT_MS = 1_100;

export function Replay({ proof }: { readonly proof: Proof }) {
  const words = networkTexts();
  const steps = useSteps(proof);
  const frames = framesOf(steps);
  // With reduced motion it shows the end, and plays only on request.
  const [wanted, setPosition] = useState(matchMedia("(prefers-reduced-motion: reduce)").matches ? Infinity : 0);
  const position = Math.min(wanted, frames.length - 1);
  const frame = frames[position];
  useEffect(() => {
    if (position === frames.length - 1) return;
    const timer = setTimeout(() => setPosition(position + 1), (frame?.beats ?? 1) * SLOW_BEAT_MS);
    return () => clearTimeout(timer);
  }, [position, frames.length]);
  if (frame === undefined) return null;
  const { submission, submitter, problem } = proof.submission;
  return (
    <div class="card padded replay">
      <Picture
        label={words.proofPicture}
        origin={{ role: "submitter", nodes: [submitter] }}
        leader={proof.attempts.at(-1)?.leader ?? null}
        groups={groupsOf(proof, steps)}
        flights={[{ submission, submitter, problem, frame }]}
        verdicts={frame.place === "log" && frame.verdict !== null ? [{ key: submission, verdict: frame.verdict }] : []}
      />
      <div>
        <ol class="replay-steps">
          {steps.map((step, index) => (
            <li key={index} class={position >= framesOf(steps.slice(0, index)).length ? "reached" : undefined}>
              {sentenceOf(step)}
            </li>
          ))}
        </ol>
        <button type="button" class="button" onClick={() => setPosition(0)}>
          <Icon name="play" />
          {words.replay}
        </button>
      </div>
    </div>
  );
}

/** The timeline also knows dissents and corrected verdicts, but only of recent submissions. */
function useSteps(proof: Proof): readonly Step[] {
  const kept = useRef<readonly Step[]>([]);
  const recent = (overview.value?.events ?? []).filter(
    (event): event is Step => "submission" in event && event.submission === proof.submission.submission,
  );
  if (recent[0]?.type === "received") kept.current = recent;
  return kept.current.some(({ type }) => type === "judged") ? kept.current : stepsIn(proof);
}

function stepsIn({ submission: view, receipt, attempts, certificate }: Proof): readonly Step[] {
  const { submission, submitter, problem, verdict, scoreMicros, override } = view;
  // A later panel may have upheld the verdict without signing it.
  const deciding = attempts.findLast(({ members }) => certificate?.signers.every((signer) => members.includes(signer)));
  const cluster = (deciding ?? attempts.at(-1))?.cluster ?? 0;
  const steps: SubmissionStep[] = [{ type: "received" }, { type: "assigned", cluster }];
  // The judges did not sign the jury's ruling.
  if (certificate !== null && verdict !== null && override === undefined)
    steps.push({ type: "judged", cluster, verdict, scoreMicros: scoreMicros ?? 0, signers: certificate.signers });
  return steps.map((step) => ({ ...step, submission, submitter, problem, block: 0, at: receipt?.at ?? 0 }));
}

/** The cluster that decided, and the judges that corrected it. */
function groupsOf({ attempts }: Proof, steps: readonly Step[]): readonly Group[] {
  const judged = steps.findLast((step) => step.type === "judged");
  const signers = judged?.signers ?? [];
  const attempt = attempts.findLast(({ members }) => signers.every((signer) => members.includes(signer)));
  const first = { index: judged?.cluster ?? attempt?.cluster ?? 0, members: attempt?.members ?? signers };
  const correctors = steps.findLast((step) => step.type === "corrected")?.signers;
  if (correctors === undefined) return [first];
  return [first, { index: correctors.length === 1 ? TRUSTED : DISPUTE_PANEL, members: correctors }];
}
