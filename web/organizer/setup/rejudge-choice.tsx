/** Offers to rejudge and apply in the same step as a change of a running problem. */
import type { ReplyOf } from "../../node.ts";
import { toast } from "../../parts/announce.tsx";
import { hasLobby } from "../../state/contest.ts";
import { roundTexts } from "../../texts/en/organizer/round.ts";
import { editorTexts } from "../../texts/en/organizer/editor.ts";
import { rejudgeAfterChange } from "../commands.ts";

/** @throws NodeError */
export async function afterEdit(
  { problem, changesVerdicts }: ReplyOf<"save-basics">,
  rejudges: boolean,
): Promise<void> {
  if (hasLobby.peek()) return toast(roundTexts().replaced, { tone: "good" });
  if (changesVerdicts && rejudges) await rejudgeAfterChange(problem);
  const { saved, savedRejudged, savedOutdated } = editorTexts();
  toast(changesVerdicts ? (rejudges ? savedRejudged : savedOutdated) : saved, { tone: "good" });
}

export function RejudgeChoice({
  isOn,
  onChange,
}: {
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
}) {
  const text = editorTexts().replace;
  if (hasLobby.value) return null;
  return (
    <label class="setup-choice">
      <input type="checkbox" checked={isOn} onChange={(event) => onChange(event.currentTarget.checked)} />
      <span>
        {text.rejudgeNow}
        {!isOn && <small class="muted">{text.running}</small>}
      </span>
    </label>
  );
}
