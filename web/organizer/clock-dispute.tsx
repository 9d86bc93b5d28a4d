/** The banner on an organizer's machine whose clock is in doubt, with buttons that say which time is right. */
import { call } from "../node.ts";
import { status } from "../state/contest.ts";
import { now } from "../state/time.ts";
import { formatDuration } from "../../protocol/model/format.ts";
import { dashboardTexts } from "../texts/en/organizer/dashboard.ts";
import { ActionButton } from "./action-button.tsx";

export function ClockDispute() {
  const words = dashboardTexts().clockDispute;
  const warning = status.value?.clockWarning;
  if (warning === undefined) return null;
  const { cause, aheadMs } = warning;
  return (
    <div class="banner tone-slow">
      <strong>{words[cause](formatDuration(Math.abs(aheadMs)), aheadMs > 0)}</strong>{" "}
      {cause !== "corrected" && (
        <>
          <span>{words.more}</span> <Trust clock="contest" at={now.value} />
        </>
      )}
      {cause === "outvoted" && <Trust clock="own" at={now.value + aheadMs} />}
    </div>
  );
}

function Trust({ clock, at }: { readonly clock: "own" | "contest"; readonly at: number }) {
  const words = dashboardTexts().clockDispute;
  const label = words.itIs(new Date(at).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" }));
  return (
    <ActionButton
      class="compact"
      confirm={{ title: label, text: words.confirmMore, yes: words.confirm }}
      onAction={async () => void (await call("trust-clock", { clock }))}
    >
      {label}
    </ActionButton>
  );
}
