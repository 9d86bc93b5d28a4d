/** Marks a team on a scoreboard whose machine was caught lying. */
import { networkTexts } from "../texts/en/network.ts";
import { isExcluded } from "./state.ts";

export function ExcludedMark({ team }: { readonly team: string }) {
  if (!isExcluded(team)) return null;
  return (
    <small class="excluded-mark" title={networkTexts().excludedMore}>
      {networkTexts().caught}
    </small>
  );
}
