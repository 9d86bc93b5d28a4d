/** The button and dialog that add points or penalty time to a team's total, or deduct them. */
import type { ReplyOf } from "../../node.ts";
import { status } from "../../state/contest.ts";
import { juryTexts } from "../../texts/en/organizer/jury.ts";
import { issueCommand } from "../commands.ts";
import { type Field, FormButton } from "./form-dialog.tsx";

const MICROS = 1_000_000;
const AMOUNT_MAX = 1_000_000;

export function AdjustButton({ of: { team, displayName, row, rules } }: { readonly of: ReplyOf<"jury-team"> }) {
  if (row === null || status.value?.final === true) return null;
  const words = juryTexts();
  const isScored = rules === "ioi";
  const { pointsMicros = 0, penaltyMinutes = 0, reason = "" } = row.adjustment ?? {};
  const send = async (field: Field): Promise<"done" | "kept"> => {
    const amount = Number(field("amount"));
    const amounts = { pointsMicros: isScored ? Math.round(amount * MICROS) : 0, penaltyMinutes: isScored ? 0 : amount };
    return await issueCommand({ type: "adjust", node: team, ...amounts, reason: field("reason") });
  };
  return (
    <FormButton label={words.adjust} title={`${words.adjust}: ${displayName}`} submit={words.adjust} onSubmit={send}>
      <p>{words.adjustMore}</p>
      <label class="field">
        {isScored ? words.points : words.penaltyMinutes}
        <input
          class="input"
          type="number"
          name="amount"
          required
          min={-AMOUNT_MAX}
          max={AMOUNT_MAX}
          step={isScored ? "any" : 1}
          defaultValue={String(isScored ? pointsMicros / MICROS : penaltyMinutes)}
        />
      </label>
      <label class="field">
        {words.reason}
        <input
          class="input"
          name="reason"
          required
          pattern=".*\S.*"
          maxLength={200}
          autocomplete="off"
          defaultValue={reason}
        />
      </label>
      <p class="muted small">{juryTexts().logReveals}</p>
    </FormButton>
  );
}
