/** Handlers for the roster of teams. */
import { mandateStatus } from "../../../sessions/index.ts";
import { detailsOf } from "../../classroom/rules/roster/index.ts";
import { ApiError, malformed } from "../client/errors.ts";
import {
  editorOf,
  previewOf,
  readUpload,
  rosterOf,
  rosterView,
  rowsToImport,
  teamsWithLogins,
  teamView,
} from "../handlers/roster.ts";
import { eraseMail } from "../handlers/mail.ts";
import { sendReason } from "../handlers/messages.ts";
import { teamsMatching } from "../handlers/people.ts";
import type { ROSTER_OPERATIONS } from "../operations/roster.ts";
import type { Handlers } from "../operations/router.ts";
import type { Context } from "./context.ts";

export const ROSTER_HANDLERS: Handlers<typeof ROSTER_OPERATIONS, Context> = {
  roster: async ({ node }, { named, ...filter }) => ({
    type: "roster",
    teams: Object.values(filter).some((value) => value !== undefined)
      ? await teamsMatching(node, filter)
      : await rosterView(node, named),
    addresses: node.state.guests.pages,
  }),
  "roster-file": async ({ node }) => ({ type: "roster-file", text: await rosterOf(node).file() }),
  "roster-preview": async ({ node }, upload) => {
    const read = await readUpload(upload);
    return { type: "roster-preview", ...previewOf(read, await (await editorOf(node)).plan(read.rows, upload.answers)) };
  },
  "import-roster": async ({ node }, upload) => {
    const read = await readUpload(upload);
    return {
      type: "roster-imported",
      ...previewOf(read, await (await editorOf(node)).import(rowsToImport(read), upload.answers)),
    };
  },
  "roster-undo": async ({ node }) => {
    if (node.organizing.classLink.record !== undefined)
      throw new ApiError("DIKAST_NOT_FOUND", "this contest belongs to a class; use `dikast class undo`");
    return { type: "roster-undone", ...(await rosterOf(node).undoImport()) };
  },
  "roster-add": async ({ node }, { name, username, password, ...details }) => {
    const row = { name, username, password, ...detailsOf(details), unofficial: details.unofficial ?? null };
    return { type: "team", team: await teamView(node, await (await editorOf(node)).add(row)) };
  },
  "roster-edit": async ({ node }, { teams, reason = "", ...change }) => {
    if (reason !== "" && Object.values(change).every((value) => value === undefined))
      throw malformed("a reason needs a change; to only tell a team something, send it an announcement");
    if (reason !== "" && node.state.live === null)
      throw new ApiError(
        "DIKAST_NOT_STARTED",
        "a reason can be sent only after the start; make the change without one",
      );
    await (await editorOf(node)).change(teams, change);
    if (change.email === "") await eraseMail(node, teams);
    if (reason !== "") await sendReason(node, teams, reason);
  },
  "roster-reset": async ({ node }, request) => ({
    type: "team",
    team: await teamView(node, await (await editorOf(node)).reset(request.team, request.password)),
  }),
  "roster-reset-all": async ({ node }) => {
    const [editor, teams] = [await editorOf(node), await teamsWithLogins(node)];
    await editor.resetAll(teams.map(({ id }) => id));
    return { type: "logins-reset", count: teams.length };
  },
  "team-sign-in": async ({ node, teamLogin }, request) => {
    if (teamLogin === undefined || node.organizing.isOrganizer)
      throw new ApiError("DIKAST_NOT_A_PARTICIPANT", "this node cannot act as a team; sign in at the guests' address");
    const name = await teamLogin.signIn(request.username, request.password);
    return { type: "signed-in", name, teamSeat: mandateStatus(node.state) };
  },
  "team-sign-out": ({ teamLogin }) => teamLogin?.signOut(),
  "roster-remove": async ({ node }, { team }) => await (await editorOf(node)).remove(team),
};
