/** Warns that this machine may not know everything, and lets a person start the final tests that wait for that. */
import type { Doubt } from "../../../protocol/model/doubts.ts";
import { call } from "../../node.ts";
import { usePolled } from "../../parts/polled.ts";
import { resource } from "../../resource.ts";
import { mergeTexts } from "../../texts/en/organizer/merges.ts";
import { ActionButton } from "../action-button.tsx";
import { doubtsText } from "../doubts.ts";
import { HeldCommands } from "./held.tsx";

export const doubtsReply = resource("doubts", {});

/** Absent contestants have a warning of their own. */
const isShown = ({ type }: Doubt): boolean => type !== "members";

export function hasGuardWarning(): boolean {
  const reply = doubtsReply.value;
  return reply !== null && (reply.withholdsFinalTests || reply.doubts.some(isShown));
}

export function GuardWarning() {
  const words = mergeTexts();
  const { doubts = [], withholdsFinalTests = false } = usePolled(doubtsReply) ?? {};
  if (!hasGuardWarning()) return null;
  return (
    <ul class="caveats">
      <li class="message tone-slow">
        <span>
          {doubtsText(doubts.filter(isShown))} {withholdsFinalTests && words.finalTestsWait}
        </span>
        {withholdsFinalTests && (
          <ActionButton
            class="compact"
            onAction={async (decision) => await call("settle", { blocker: "final-tests-due", ...decision })}
          >
            {words.startFinalTests}
          </ActionButton>
        )}
      </li>
      {doubts.some(({ type }) => type === "held") && <HeldCommands />}
    </ul>
  );
}
