/** The handlers of a live contest. Their longer code is in `../handlers`. */
import { implement, type Routes } from "../operations/router.ts";
import { OPERATIONS } from "../operations/table.ts";
import { CLASSROOM_HANDLERS } from "./classroom.ts";
import { CLUB_PRACTICE_HANDLERS } from "./club-practice.ts";
import { CONTEST_HANDLERS } from "./contest.ts";
import type { Context } from "./context.ts";
import { JURY_HANDLERS } from "./jury.ts";
import { NODE_HANDLERS } from "./node.ts";
import { ORGANIZER_HANDLERS } from "./organizer.ts";
import { OVERVIEW_HANDLERS } from "./overview.ts";
import { ROSTER_HANDLERS } from "./roster.ts";
import { ROUND_HANDLERS } from "./rounds.ts";
import { SOLUTION_HANDLERS } from "./solutions.ts";
import { STANDBY_HANDLERS } from "./standbys.ts";
import { SUBMISSION_HANDLERS } from "./submissions.ts";
import { VENUE_HANDLERS } from "./venue.ts";
import { MAIL_HANDLERS } from "./mail.ts";
import { MARK_HANDLERS } from "./marks.ts";
import { RESCUE_HANDLERS } from "./rescue.ts";
import { OPEN_ITEM_HANDLERS } from "./open-items.ts";

export const LIVE_ROUTES: Routes<Context> = implement(OPERATIONS, {
  ...CLASSROOM_HANDLERS,
  ...CLUB_PRACTICE_HANDLERS,
  ...CONTEST_HANDLERS,
  ...JURY_HANDLERS,
  ...MAIL_HANDLERS,
  ...MARK_HANDLERS,
  ...RESCUE_HANDLERS,
  ...OPEN_ITEM_HANDLERS,
  ...NODE_HANDLERS,
  ...ORGANIZER_HANDLERS,
  ...ROSTER_HANDLERS,
  ...ROUND_HANDLERS,
  ...SOLUTION_HANDLERS,
  ...STANDBY_HANDLERS,
  ...SUBMISSION_HANDLERS,
  ...OVERVIEW_HANDLERS,
  ...VENUE_HANDLERS,
});
