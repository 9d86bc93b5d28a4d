/** Offers to give back the time during which teams could not know that the contest had resumed. */
import { duration } from "../../parts/time.tsx";
import { life } from "../../state/contest.ts";
import { mergeTexts } from "../../texts/en/organizer/merges.ts";
import { ActionButton } from "../action-button.tsx";
import { order } from "../commands.ts";

export function UnheardResume() {
  const unheard = life.value?.unheardResume;
  if (unheard === undefined) return null;
  const { unheardResume, giveTimeBack: title, giveTimeBackMore: text } = mergeTexts();
  const byMs = unheard.heardAt - unheard.resumedAt;
  return (
    <ul class="caveats">
      <li class="message tone-slow">
        <span>{unheardResume(duration(byMs))}</span>
        <ActionButton
          class="compact"
          confirm={{ title, text, yes: title }}
          onAction={async () => await order({ type: "extend", byMs })}
        >
          {title}
        </ActionButton>
      </li>
    </ul>
  );
}
