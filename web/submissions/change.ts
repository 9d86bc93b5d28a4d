/** What a team is told when the organizers dismiss or move one of its submissions. */
import type { SubmissionView } from "../../sessions/index.ts";
import { wallTime } from "../parts/time.tsx";
import { boardTexts } from "../texts/en/board.ts";

export function changeText({ dismissed, movedMs, receivedAt }: SubmissionView): string | undefined {
  const words = boardTexts();
  if (dismissed !== undefined) return `${words.dismissed} ${dismissed.reason}`;
  if (movedMs === undefined || receivedAt === null) return undefined;
  return words.moved(wallTime(receivedAt - movedMs), wallTime(receivedAt));
}
