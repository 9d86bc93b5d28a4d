/** The buttons that settle all delayed or all disputed submissions at once. */
import { pointsOf } from "../../../protocol/contest/index.ts";
import { call } from "../../node.ts";
import { ContestTime } from "../../parts/time.tsx";
import { labelOf, nodeInfo } from "../../state/contest.ts";
import { gradeTexts } from "../../texts/en/organizer/grades.ts";
import { outageTexts } from "../../texts/en/outages.ts";
import { t } from "../../texts/index.ts";
import { ActionButton } from "../action-button.tsx";
import { order } from "../commands.ts";
import { delayed } from "../dashboard/state.ts";

const DISPUTES_MAX = 1_000;

export function AcceptTimes() {
  const words = outageTexts();
  const all = delayed.value;
  const label = gradeTexts().acceptTimes(all.length);
  const accept = async (): Promise<unknown> => {
    let result: unknown;
    for (const { submission, claimedAt } of all)
      result = await order({ type: "accept-time", submission, at: claimedAt, reason: "" });
    return result;
  };
  const text = (
    <>
      <p>{words.delayedMore}</p>
      <ul>
        {all.map(({ submission, displayName, problem, claimedAt, receivedAt }) => (
          <li key={submission}>
            <strong>{displayName}</strong>, {t().questions.problem(labelOf(problem))}: {words.claimed}{" "}
            <ContestTime at={claimedAt} /> · {words.received} <ContestTime at={receivedAt} />
          </li>
        ))}
      </ul>
    </>
  );
  return (
    <ActionButton
      class="compact"
      disabled={all.length === 0}
      confirm={{ title: label, text, yes: label }}
      onAction={accept}
    >
      {label}
    </ActionButton>
  );
}

/** An override stands whatever the panel finds, so overriding a verdict with itself settles the grade. */
export function KeepVerdicts({ count }: { readonly count: number }) {
  const words = gradeTexts();
  const keep = async (): Promise<unknown> => {
    const { submissions } = await call("jury-submissions", { verdict: "disputed", limit: DISPUTES_MAX });
    let result: unknown;
    for (const { submission, problem, verdict, scoreMicros, override } of submissions) {
      if (override !== undefined || verdict === null || verdict === "JE") continue;
      const worth = nodeInfo.value?.points?.find(({ id }) => id === problem);
      // An override needs points, and these depend on the other teams.
      if (worth?.optimization !== undefined) continue;
      const pointsMicros = worth === undefined ? null : pointsOf(worth, { verdict, scoreMicros: scoreMicros ?? 0 });
      result = await order({ type: "override", submission, verdict, pointsMicros, reason: words.keptReason });
    }
    if (result === undefined) throw new Error(words.keepByHand);
    return result;
  };
  const label = words.keepVerdicts(count);
  return (
    <ActionButton class="compact" confirm={{ title: label, text: words.keepMore, yes: label }} onAction={keep}>
      {label}
    </ActionButton>
  );
}
