/** What this machine has not heard, before a step that cannot be undone. */
import type { ReasonToWait } from "../../protocol/model/doubts.ts";
import { mergeTexts } from "../texts/en/organizer/merges.ts";

export function doubtsText(doubts: readonly ReasonToWait[]): string {
  return doubts.map(sentenceOf).join(" ");
}

function sentenceOf(doubt: ReasonToWait): string {
  const words = mergeTexts();
  switch (doubt.type) {
    case "silent":
    case "ahead":
    case "removed":
      return words.doubts[doubt.type](doubt.name);
    case "restored":
      return doubt.isNewStandby === true ? words.doubts.newStandby : words.doubts.restored;
    case "copied":
    case "merging":
      return words.doubts[doubt.type];
    case "held":
    case "council":
      return words.doubts[doubt.type](doubt.count);
    case "members":
      return words.cutOff(doubt.reachable, doubt.members);
  }
}
