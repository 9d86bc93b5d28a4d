/** Handlers for a member's practice in her club. */
import { ApiError } from "../client/errors.ts";
import type { ClubPractice } from "../handlers/club-practice.ts";
import type { CLUB_PRACTICE_OPERATIONS } from "../operations/club-practice.ts";
import type { Handlers } from "../operations/router.ts";
import type { Context } from "./context.ts";

function practiceOf({ clubPractice }: Context): ClubPractice {
  if (clubPractice === undefined) throw new ApiError("DIKAST_NOT_RUNNING", "this contest is not running");
  return clubPractice;
}

export const CLUB_PRACTICE_HANDLERS: Handlers<typeof CLUB_PRACTICE_OPERATIONS, Context> = {
  "practice-list": async ({ clubPractice, guest }, query) => ({
    type: "practice-list",
    list: (await clubPractice?.list(guest, query)) ?? null,
  }),
  "practice-page": async (context, { problem }) => ({
    type: "practice-page",
    page: await practiceOf(context).page(context.guest, problem),
  }),
  "practice-attempts": async (context, { problem }) => ({
    type: "practice-attempts",
    attempts: await practiceOf(context).attempts(context.guest, problem),
  }),
  "practice-submit": async (context, request) => ({
    type: "submitted",
    submission: await practiceOf(context).submit(context.guest, request),
  }),
};
