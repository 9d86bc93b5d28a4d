/** A hidden scoreboard is one that is frozen for longer than any contest lasts. */
import { computed } from "@preact/signals";
import { isHiddenFreeze } from "../../protocol/model/hidden-scoreboard.ts";
import { hello, status } from "../state/contest.ts";
import { rules } from "../state/rules.ts";
import { boardTexts } from "../texts/en/board.ts";
import { t } from "../texts/index.ts";
import { FinalResults } from "./final.tsx";

export function hiddenText(): string {
  return boardTexts().hiddenBoard;
}

export const isHiddenFromViewer = computed(
  () =>
    status.value?.frozen === true &&
    hello.value?.organizes !== true &&
    hello.value?.archived !== true &&
    isHiddenFreeze(rules.value?.rules.freezeMs ?? null),
);

export function HiddenBoard() {
  return (
    <div class="empty">
      <h1 class="visually-hidden">{t().frame.board}</h1>
      <strong>{hiddenText()}</strong>
      <a class="button" href="/submissions">
        {boardTexts().ownResults}
      </a>
      <FinalResults />
    </div>
  );
}
