/** The banner about damaged data. The owner sees the details, and guests only that results may be missing. */
import { call } from "./node.ts";
import { ActionButton } from "./organizer/action-button.tsx";
import { nodeInfo } from "./state/contest.ts";
import { outageTexts } from "./texts/en/outages.ts";

const accept = async (): Promise<void> => void (await call("accept-loss", {}));

export function DamageBanner() {
  const words = outageTexts();
  const damage = nodeInfo.value?.damage;
  if (damage === undefined) return <div class="banner tone-slow">{words.repairing}</div>;
  const { findings, missing, advice, isRepairing, keptIn } = damage;
  return (
    <div class="banner tone-slow">
      <div>
        <strong>{missing === null ? words.damaged : words.repairing}</strong>
        <div lang="en">
          {[...findings, missing, advice].map((line) => line !== null && <div key={line}>{line}</div>)}
        </div>
        {findings.length > 0 && words.damagedKept(keptIn)}
      </div>
      {advice !== null && (
        <ActionButton
          class="compact"
          confirm={{ title: words.acceptLoss, text: words.acceptLossMore, yes: words.acceptLoss }}
          onAction={accept}
        >
          {words.acceptLoss}
        </ActionButton>
      )}
      {!isRepairing && (
        <ActionButton class="compact" onAction={accept}>
          {words.close}
        </ActionButton>
      )}
    </div>
  );
}
