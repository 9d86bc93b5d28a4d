/** This machine's contests and drafts, which several parts of the home page show. */
import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { poll } from "../../system/clock/index.ts";
import { logFailure } from "../../system/errors/index.ts";
import type { ClassView } from "../../src/api/operations/index.ts";
import { call, isUnreachable, type ReplyOf } from "../node.ts";
import { classesReply, classNamed } from "../organizer/classes/state.ts";
import { messageOf } from "../error-text.ts";

export type Contest = ReplyOf<"contests">["earlier"][number];

interface Listing {
  readonly contests: readonly Contest[];
  readonly drafts: ReplyOf<"drafts">["drafts"];
}

/** Contests start and end without an event on this page. */
const POLL_INTERVAL_MS = 3_000;

export const listing = signal<(Listing & { readonly canSearch: boolean }) | null>(null);
/** The folders of lessons, homework and exams. */
const schoolFolders = signal<readonly string[]>([]);
export const listingFault = signal("");

export async function loadListing(): Promise<void> {
  try {
    const [{ earlier, looks }, made] = await Promise.all([
      call("contests", { look: false }),
      call("drafts", {}).catch(logFailure("list the draft contests", { drafts: [] })),
      classesReply.reload(),
    ]);
    const drafts = made.drafts.filter(({ folder }) => !earlier.some(({ source }) => source === folder));
    schoolFolders.value = made.drafts.flatMap(({ folder, hasPreset }) => (hasPreset ? [folder] : []));
    listing.value = { contests: earlier, drafts, canSearch: looks };
    listingFault.value = "";
  } catch (error) {
    // The frame says when the node does not answer.
    if (!isUnreachable(error)) listingFault.value = messageOf(error);
  }
}

export function useListing(): void {
  useEffect(() => {
    void loadListing();
    return poll(() => void (document.hidden || loadListing()), POLL_INTERVAL_MS);
  }, []);
}

/** Without a class, those that belong to none. */
export function listingOf(of?: ClassView): Listing {
  const { contests = [], drafts = [] } = listing.value ?? {};
  const classes = classesReply.value?.classes ?? [];
  return {
    contests: contests.filter(({ contest }) => classes.find((each) => each.contests.includes(contest))?.id === of?.id),
    drafts: drafts.filter((draft) => classNamed(draft.class ?? "")?.id === of?.id),
  };
}

/** The round whose rules a club's next one gets. */
export function lastRoundOf(club: ClassView): Contest | undefined {
  const rounds = listingOf(club).contests.filter(hasNextRound);
  return rounds.toSorted((a, b) => (b.startsAt ?? 0) - (a.startsAt ?? 0))[0];
}

export function hasNextRound({ stage, organizes, source, isReadOnly }: Contest): boolean {
  const isOwnContest = organizes && source != null && !schoolFolders.value.includes(source);
  return isOwnContest && stage === "finished" && isReadOnly !== true;
}
