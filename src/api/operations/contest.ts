/** Operations that read the contest, and clarification requests. */
import * as v from "valibot";
import {
  boardOf,
  clarificationsFor,
  administrationView,
  noticesOf,
  questionsOf,
  isClosed,
  peersOf,
  standingsView,
  type Status,
  statusOf,
} from "../../../sessions/index.ts";
import { type Packed, packed } from "../../contest/index.ts";
import { askMachine, type MachineReply, problemId, type Sent, startedContest } from "../handlers/machine.ts";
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

function ownClarifications(state: Context["state"]): Omit<MachineReply<"clarifications">, "type"> {
  const live = startedContest(state);
  return { notices: noticesOf(live), questions: questionsOf(state, live) };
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
    when: "always",
    run: ({ node, state, guest, explain }): MachineReply<"status"> => {
      // Before the start, a sage counts its registrations only on request.
      const { registered } = node.status();
      const status = guest === null ? statusOf(state) : guestStatus(state);
      return explain({ type: "status", status: { ...status, registered } });
    },
  }),
  /** The contest's timeline, freeze and unfinished work. */
  life: operation({
    request: nothing,
    allow: ["owner", "guest"],
    when: "always",
    invalidatedBy: [
      "caught-up",
      "contest-changed",
      "question-asked",
      "question-answered",
      "dead-letter",
      "dead-letter-retried",
      "submission-delayed",
      "fork-merged",
      "council-recovered",
      "submission-retimed",
      "phase-changed",
      "window-opened",
    ],
    run: ({ state }): MachineReply<"life"> => ({
      type: "life",
      life: administrationView(state, startedContest(state)),
    }),
  }),
  problems: operation({
    request: nothing,
    allow: ["owner", "guest"],
    when: "always",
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
  /** The names of the contest and its problems, as this machine knows them even while a team's host is away. */
  outline: operation({
    request: nothing,
    allow: ["owner"],
    when: "always",
    run: ({ node }) => {
      const outputOnly = new Set(node.manifest()?.problems.flatMap((each) => (each.outputOnly ? [each.id] : [])));
      const problems = node
        .problems()
        .map(({ id, label, name }) => ({ id, label, name, ...(outputOnly.has(id) && { isOutputOnly: true }) }));
      return { type: "outline", contest: node.contest, name: node.manifest()?.name ?? null, problems };
    },
  }),
  /** Scoring, limits and compilers. */
  rules: operation({
    request: nothing,
    allow: ["owner", "guest"],
    when: "always",
    isCached: true,
    invalidatedBy: ["contest-known", "keys-released", "problem-changed", "problem-replaced"],
    run: async ({ node }) => await rulesOf(node),
  }),
  "problem-page": operation({
    request: v.object({ problem }),
    allow: ["owner", "guest"],
    when: "window-open",
    isCached: true,
    invalidatedBy: ["problem-replaced"],
    run: async ({ node, guest }, request) => {
      const text = await node.statement(problemId(node, request.problem));
      const entry = node.manifest()?.problems.find(({ id }) => id === text.id);
      const languages =
        (entry?.outputOnly ? undefined : entry?.languages) ?? node.manifest()?.languages ?? node.profile.languages;
      const page = await renderPage(text, languages, guest === null ? undefined : guestFolderOf(node, text.id));
      return { type: "problem-page", page };
    },
  }),
  /** The statement, samples and attachments as they are in the package, in base64. */
  statement: operation({
    request: v.object({ problem }),
    allow: ["socket", "guest"],
    when: "window-open",
    team: "if-sealed",
    run: async ({ node }, request) => {
      const { files, ...text } = await node.statement(request.problem);
      const encoded = files.map(({ path, bytes }) => ({ path, bytes: Buffer.from(bytes).toString("base64") }));
      return { type: "statement", statement: { ...text, files: encoded } };
    },
  }),
  /** One of those files, or null. */
  file: operation({
    request: v.object({ problem, path: anyText }),
    allow: ["socket", "guest"],
    when: "window-open",
    team: "if-sealed",
    run: async ({ node }, request) => {
      const file = (await node.statement(request.problem)).files.find(({ path }) => path === request.path);
      return { type: "file", bytes: file === undefined ? null : Buffer.from(file.bytes).toString("base64") };
    },
  }),
  /** With `full`, organizers see through the freeze. `top` limits the number of rows. */
  board: operation({
    request: v.object({ full: flag, top: v.optional(integer(0)) }),
    allow: ["owner", "guest"],
    when: "always",
    invalidatedBy: ["freeze-changed", "access-changed"],
    run: ({ state, guest }, { full, top }): MachineReply<"board"> => {
      const board = boardOf(state, full && guest === null);
      return {
        type: "board",
        board: board && top !== undefined ? { ...board, rows: board.rows.slice(0, top) } : board,
      };
    },
  }),
  /** With `packed`, the reply carries the same data in a third of the bytes. */
  standings: operation({
    request: v.object({ packed: flag }),
    allow: ["owner", "guest"],
    when: "always",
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
    when: "always",
    run: ({ node }) => ({ type: "medals", medals: node.organized?.medals ?? null }),
  }),
  peers: operation({
    request: nothing,
    allow: ["owner", "guest"],
    when: "online",
    team: "local",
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
    run: ({ node, state, guest }): MachineReply<"peers"> => ({
      type: "peers",
      // The host has no connection to itself, but a guest is connected to it.
      peers: peersOf(state).map((each) =>
        guest !== null && each.peer === node.id ? { ...each, connected: true } : each,
      ),
    }),
  }),
  clarifications: operation({
    request: nothing,
    allow: ["owner", "guest"],
    when: "always",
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
    run: ({ node, state, guest }): MachineReply<"clarifications"> => {
      // A guest's texts stay encrypted, because only its browser has the key.
      const all = guest === null ? ownClarifications(state) : clarificationsFor(node.state, guest);
      const reply = { type: "clarifications", ...all } as const;
      if (!isClosed(state)) return reply;
      // What others have asked would give the problems away.
      const questions = reply.questions.filter(({ asker }) => asker === state.self);
      return { ...reply, questions, notices: reply.notices.filter((each) => each.problem === null) };
    },
  }),
  ask: operation({
    request: v.object({ problem: v.nullish(problem, null), text: anyText }),
    allow: ["owner"],
    when: "online",
    team: "signs",
    run: async (context: Context<Sent>, { problem: about, text }) =>
      await askMachine<"asked">(context, { type: "ask", problem: problemId(context.node, about), text }),
  }),
};
