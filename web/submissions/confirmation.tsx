/** Says whether one of the organizer's machines has checked a verdict that contestants' machines signed. */
import type { SubmissionView } from "../../sessions/index.ts";
import { disputeTexts } from "../texts/en/disputes.ts";

export function ConfirmationNote({ submission: { confirmation, override } }: { readonly submission: SubmissionView }) {
  if (confirmation === undefined || override !== undefined) return null;
  const kind = confirmation === "corrected" ? "message tone-pending" : "muted small";
  return <p class={kind}>{disputeTexts().confirmation[confirmation]}</p>;
}
