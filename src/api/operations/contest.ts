/** Operations that read the contest, and clarification requests. */
import * as v from "valibot";
import {
  boardOf,
  clarificationsFor,
  contestStateFor,
  isClosed,
  peersOf,
  standingsView,
  type Status,
  statusOf,
} from "../../../sessions/index.ts";
import { type Packed, packed } from "../../contest/index.ts";
import { ApiError } from "../client/errors.ts";
import { askMachine, type MachineReply, problemId, type Sent } from "../handlers/machine.ts";
import { guestFolderOf, renderPage } from "../handlers/problem-page.ts";
import { rulesOf } from "../handlers/rules.ts";
import type { Standings } from "../views/index.ts";
import { type Context, operation } from "./operation.ts";
import { anyText, flag, integer, nothing, problem } from "./schemas.ts";

/** A guest sees the contest's status without the host's own duties. */
export function guestStatus(state: Context["state"]): Status {
  const duties = { evaluating: 0, queued: 0, isClusterLeader: false, isCentralLeader: false, cluster: null };
  return { ...statusOf(state), ...duties };
}

/** A guest's host may have opened a problem that is still closed to the guest. */
function asSealed<View extends { readonly state: string }>(view: View): View {
  return view.state === "open" ? { ...view, state: "sealed" } : view;
}

export interface StandingsReply {
  readonly type: "standings";
  readonly standings: Standings | null;
  readonly packed?: Packed<Standings> | null;
}

export const CONTEST_OPERATIONS = {
  status: operation({
    request: nothing,
    allow: ["owner", "guest"],
    run: async (context): Promise<MachineReply<"status">> =>
      context.guest === null
        ? await askMachine<"status">(context, { type: "status" })
        : { type: "status", status: guestStatus(context.state) },
  }),
  /** The contest's timeline, freeze and unfinished work. */
  life: operation({
    request: nothing,
    allow: ["owner", "guest"],
    invalidatedBy: [
      "caught-up",
      "contest-changed",
      "question-asked",
      "question-answered",
      "dead-letter",
      "dead-letter-retried",
      "submission-delayed",
      "submission-retimed",
      "phase-changed",
      "window-opened",
    ],
    run: async (context): Promise<MachineReply<"life">> => {
      if (context.guest === null) return await askMachine<"life">(context, { type: "life" });
      const life = contestStateFor(context.node.state, context.guest);
      if (life === null) throw new ApiError("DIKAST_NOT_JOINED", "the contest has not started");
      return { type: "life", life };
    },
  }),
  problems: operation({
    request: nothing,
    allow: ["owner", "guest"],
    invalidatedBy: [
      "contest-known",
      "roster",
      "keys-released",
      "problem-changed",
      "problem-replaced",
      "phase-changed",
      "access-changed",
    ],
    run: ({ node, state }) => ({
      type: "problems",
      problems: isClosed(state) ? node.problems().map(asSealed) : node.problems(),
    }),
  }),
  /** Scoring, limits and compilers. */
  rules: operation({
    request: nothing,
    allow: ["owner", "guest"],
    invalidatedBy: ["contest-known", "keys-released", "problem-changed", "problem-replaced"],
    run: async ({ node }) => await rulesOf(node),
  }),
  "problem-page": operation({
    request: v.object({ problem }),
    allow: ["owner", "guest"],
    invalidatedBy: ["problem-replaced"],
    run: async ({ node, guest }, request) => {
      const text = await node.statement(problemId(node, request.problem));
      const entry = node.manifest()?.problems.find(({ id }) => id === text.id);
      const languages = entry?.languages ?? node.manifest()?.languages ?? node.profile.languages;
      const page = await renderPage(text, languages, guest === null ? undefined : guestFolderOf(node, text.id));
      return { type: "problem-page", page };
    },
  }),
  /** The statement, samples and attachments as they are in the package, in base64. */
  statement: operation({
    request: v.object({ problem }),
    allow: ["socket"],
    run: async ({ node }, request) => {
      const { files, ...text } = await node.statement(request.problem);
      const encoded = files.map(({ path, bytes }) => ({ path, bytes: Buffer.from(bytes).toString("base64") }));
      return { type: "statement", statement: { ...text, files: encoded } };
    },
  }),
  /** One of those files, or null. */
  file: operation({
    request: v.object({ problem, path: anyText }),
    allow: ["socket"],
    run: async ({ node }, request) => {
      const file = (await node.statement(request.problem)).files.find(({ path }) => path === request.path);
      return { type: "file", bytes: file === undefined ? null : Buffer.from(file.bytes).toString("base64") };
    },
  }),
  /** With `full`, organizers see through the freeze. `top` limits the number of rows. */
  board: operation({
    request: v.object({ full: flag, top: v.optional(integer(0)) }),
    allow: ["owner", "guest"],
    invalidatedBy: ["freeze-changed", "access-changed"],
    run: async (context, { full, top }): Promise<MachineReply<"board">> => {
      const reply =
        context.guest === null
          ? await askMachine<"board">(context, { type: "board", full })
          : ({ type: "board", board: boardOf(context.state) } as const);
      if (top === undefined || reply.board === null) return reply;
      return { ...reply, board: { ...reply.board, rows: reply.board.rows.slice(0, top) } };
    },
  }),
  /** With `packed`, the reply carries the same data in a third of the bytes. */
  standings: operation({
    request: v.object({ packed: flag }),
    allow: ["owner", "guest"],
    invalidatedBy: [
      "roster",
      "latecomer",
      "caught-up",
      "contest-changed",
      "freeze-changed",
      "phase-changed",
      "window-opened",
      "access-changed",
    ],
    run: ({ state }, request): StandingsReply => {
      const standings = standingsView(state);
      if (!request.packed) return { type: "standings", standings };
      return { type: "standings", standings: null, packed: standings && packed(standings) };
    },
  }),
  /** Null if contest.yaml defines no medals, or if the contest was not created on this machine. */
  medals: operation({
    request: nothing,
    allow: ["owner"],
    run: ({ node }) => ({ type: "medals", medals: node.organized?.medals ?? null }),
  }),
  peers: operation({
    request: nothing,
    allow: ["owner", "guest"],
    invalidatedBy: [
      "roster",
      "latecomer",
      "session-started",
      "leader-elected",
      "died",
      "returned",
      "excluded",
      "quarantined",
      "released",
    ],
    run: async (context): Promise<MachineReply<"peers">> => {
      if (context.guest === null) return await askMachine<"peers">(context, { type: "peers" });
      // The host has no connection to itself, but the guest is connected to it.
      const peers = peersOf(context.state).map((each) =>
        each.peer === context.node.id ? { ...each, connected: true } : each,
      );
      return { type: "peers", peers };
    },
  }),
  clarifications: operation({
    request: nothing,
    allow: ["owner", "guest"],
    // After `authority-passed`, open questions are encrypted again for the new organizer.
    invalidatedBy: [
      "caught-up",
      "contest-changed",
      "notice-posted",
      "question-asked",
      "question-answered",
      "authority-passed",
      "access-changed",
    ],
    run: async (context): Promise<MachineReply<"clarifications">> => {
      const reply =
        context.guest === null
          ? await askMachine<"clarifications">(context, { type: "clarifications" })
          : ({ type: "clarifications", ...clarificationsFor(context.node.state, context.guest) } as const);
      if (!isClosed(context.state)) return reply;
      // What others have asked would give the problems away.
      const questions = reply.questions.filter(({ asker }) => asker === context.state.self);
      return { ...reply, questions, notices: reply.notices.filter((each) => each.problem === null) };
    },
  }),
  ask: operation({
    request: v.object({ problem: v.nullish(problem, null), text: anyText }),
    allow: ["owner"],
    run: async (context: Context<Sent>, { problem: about, text }) =>
      await askMachine<"asked">(context, { type: "ask", problem: problemId(context.node, about), text }),
  }),
};
