/** What the home page reminds a pupil of in each contest: work that is not submitted, and unread comments. */
import { Drafts, type Guest, keyIn } from "../../src/guest-client/index.ts";
import { isUnsubmitted } from "../editor/unsubmitted.ts";
import { memory } from "./contests.ts";

function draftsIn(contest: string): Drafts | undefined {
  const key = keyIn(memory.keyIn(contest) ?? "");
  return key && new Drafts(memory, contest, key);
}

export function hasUnsubmittedWork(contest: string): boolean {
  const drafts = draftsIn(contest);
  if (drafts === undefined) return false;
  const problems = new Set(drafts.names().flatMap((name) => /^dikast\/draft\/[^/]+\/([^/]+)/.exec(name)?.[1] ?? []));
  return [...problems].some((problem) => isUnsubmitted((name) => drafts.read(name), contest, problem));
}

function seenKey(contest: string): string {
  return `dikast/questions-seen/${contest}`;
}

/** The times of the comments that the pupil has not read in this browser. */
export function stillUnread(contest: string, comments: readonly number[] = []): readonly number[] {
  if (comments.length === 0) return [];
  const seenUntil = Number(draftsIn(contest)?.read(seenKey(contest)) ?? 0);
  return comments.filter((at) => at > seenUntil);
}

/** The times of the comments that the pupil has not read on any device. @throws NodeError */
export async function unreadComments(guest: Guest, contest: string): Promise<readonly number[]> {
  const { questions } = await guest.ask("clarifications", {}, () => {});
  const comments = questions.filter(({ isComment }) => isComment).flatMap(({ answers }) => answers);
  const unread = stillUnread(
    contest,
    comments.filter(({ text }) => text !== null).map(({ at }) => at),
  );
  if (unread.length === 0) return [];
  const seenElsewhere = guest.drafts().readHeld(await guest.fetchDrafts(), seenKey(contest));
  return unread.filter((at) => seenElsewhere.every((until) => at > Number(until)));
}
