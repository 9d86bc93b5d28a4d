/** Offers other code for the editor: another device's draft, or what the newly chosen language had. */
import { workTexts } from "../texts/en/work.ts";
import { t } from "../texts/index.ts";
import { answerOffers, offersFor } from "./offers.ts";
import type { Workbench } from "./workbench.ts";

/** The button disappears, and would take the focus with it. */
function thenEdit(action: () => void): () => void {
  return () => {
    action();
    document.querySelector<HTMLElement>(".editor-pane .cm-content")?.focus();
  };
}

export function OfferBar({ bench }: { readonly bench: Workbench }) {
  const words = workTexts();
  const carried = bench.carried.value;
  const [offer] = offersFor(bench);
  const language = t().editor.languages[bench.language.value];
  if (carried !== null)
    return (
      <p class="message editor-offer" role="status">
        <span>{words.codeKept}</span>
        <button type="button" class="button compact" onClick={thenEdit(() => bench.putBack())}>
          {carried.hadDraft ? words.openDraft(language) : words.useTemplate(language)}
        </button>
      </p>
    );
  if (offer === undefined) return null;
  return (
    <p class="message tone-pending editor-offer" role="status">
      <span>{words.otherDevice}</span>
      <button type="button" class="button compact" onClick={thenEdit(() => answerOffers(bench, offer))}>
        {words.loadOther}
      </button>
      <button type="button" class="button compact" onClick={thenEdit(() => answerOffers(bench))}>
        {words.keepMine}
      </button>
    </p>
  );
}
