/** What an import makes public, in the organizer's language. */
import { type Disclosed, disclosureSentences } from "../../../src/classroom/rules/roster/index.ts";
import { listTexts } from "../../texts/en/organizer/lists.ts";

export function disclosureText(disclosed: Disclosed | undefined): string {
  return disclosureSentences(disclosed, listTexts().disclosure).join(" ");
}
