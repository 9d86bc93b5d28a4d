/** A hidden scoreboard is one that is frozen for longer than any contest lasts. */
import { computed } from "@preact/signals";
import { isHiddenFreeze } from "../../src/model/hidden-scoreboard.ts";
import { hello, status } from "../state/contest.ts";
import { rules } from "../state/rules.ts";
import { humanLanguage } from "../texts/index.ts";

const TEXTS = {
  en: {
    hidden: "The scoreboard is hidden until the organizers reveal it.",
    own: "See your own results",
  },
  es: {
    hidden: "La clasificación está oculta hasta que la organización la publique.",
    own: "Ver tus resultados",
  },
};

export function hiddenText(): string {
  return TEXTS[humanLanguage.value].hidden;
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
      <strong>{hiddenText()}</strong>
      <a class="button" href="/submissions">
        {TEXTS[humanLanguage.value].own}
      </a>
    </div>
  );
}
