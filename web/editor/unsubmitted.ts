/** Finds work that was never submitted. Each draft records this itself, so it follows a login to other devices. */
import { LANGUAGES } from "../../protocol/model/language.ts";
import { jsonIn } from "../../protocol/model/decoding.ts";

/** A draft has none if it is empty, is still the template, or was saved by an earlier release. */
export type Progress = "submitted" | "unsubmitted";

interface Draft {
  readonly at?: number;
  readonly progress?: Progress;
}

/** Only the latest draft counts, because someone who changed to another language has given the earlier one up. */
export function isUnsubmitted(read: (key: string) => string | null, contest: string, problem: string): boolean {
  const [latest] = LANGUAGES.map((language) => parse(read(`dikast/draft/${contest}/${problem}/${language}`)))
    .filter(({ progress }) => progress !== undefined)
    .toSorted((a, b) => (b.at ?? 0) - (a.at ?? 0));
  return latest?.progress === "unsubmitted";
}

function parse(text: string | null): Draft {
  return (jsonIn(text ?? "{}") as Draft | null | undefined) ?? {};
}
