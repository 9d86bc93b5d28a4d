/** Handlers for reading the contest, and for clarification requests. */
import {
  administrationView,
  boardOf,
  rankingOf,
  clarificationLedger,
  clarificationsFor,
  isClosed,
  announcementsFor,
  peersOf,
  questionsOf,
  standingsView,
  statusOf,
} from "../../../sessions/index.ts";
import {
  closingOf,
  filterChoicesIn,
  packed,
  partOf,
  partOfRanking,
  wholeBoardOf,
} from "../../../protocol/contest/index.ts";
import { sharedHistory } from "../handlers/board-history.ts";
import { withMaskedAnswers } from "../handlers/masks.ts";
import { readerNameOf } from "../handlers/membership.ts";
import { askMachine, type MachineReply, problemId, startedContest } from "../handlers/machine.ts";
import { guestFolderOf, languagesOf, problemFile, renderPage } from "../handlers/problem-page.ts";
import { notesFor } from "../handlers/results-review.ts";
import { majorityFor } from "../handlers/majority.ts";
import { resultCheckFor } from "../handlers/result-check.ts";
import { rulesOf } from "../handlers/rules.ts";
import type { CONTEST_OPERATIONS } from "../operations/contest.ts";
import type { Handlers } from "../operations/router.ts";
import { withLatestAnswered } from "../handlers/questions.ts";
import type { Context } from "./context.ts";
import { namedPeersOf } from "../handlers/machines.ts";
import { guestStatus } from "../views/index.ts";

/** A guest's host may have opened a problem that is still closed to the guest. */
function problemsFor({
  node,
  state,
  guest,
}: Pick<Context, "node" | "state" | "guest">): ReturnType<Context["node"]["problems"]> {
  if (!isClosed(state)) return node.problems();
  return node.problems().map(({ shortName: _shortName, ...view }, index) => ({
    ...view,
    name: guest === null ? view.name : (node.manifest()?.problems[index]?.name ?? view.name),
    state: view.state === "open" ? "sealed" : view.state,
  }));
}

function ownClarifications(
  node: Context["node"],
  state: Context["state"],
): Omit<MachineReply<"clarifications">, "type"> {
  const live = { ledger: clarificationLedger(state) ?? startedContest(state).ledger };
  const questions = questionsOf(state, live).map((question) => withMaskedAnswers(node, question));
  return { notices: announcementsFor(state, live), questions };
}

export const CONTEST_HANDLERS: Handlers<typeof CONTEST_OPERATIONS, Context> = {
  status: ({ node, state, guest, explain }) => {
    // Before the start, a sage counts its registrations only on request.
    const { registered } = node.status();
    const status = guest === null ? statusOf(state) : guestStatus(statusOf(state));
    return explain({ type: "status", status: { ...status, registered } });
  },
  life: ({ node, state, guest }) => {
    const life = administrationView(state, startedContest(state));
    return { type: "life", life: guest === null ? life : { ...life, guestName: readerNameOf(node, guest) } };
  },
  problems: (context) => ({ type: "problems", problems: problemsFor(context) }),
  outline: ({ node }) => {
    const outputOnly = new Set(node.manifest()?.problems.flatMap((each) => (each.outputOnly ? [each.id] : [])));
    const problems = node.problems().map(({ id, label, name, shortName }) => ({
      id,
      label,
      name,
      ...(shortName !== undefined && { shortName }),
      ...(outputOnly.has(id) && { isOutputOnly: true }),
    }));
    const sourceLimits = Object.fromEntries(
      node.manifest()?.problems.map((each) => [each.id, each.sourceBytesMax] as const) ?? [],
    );
    return { type: "outline", contest: node.contest, name: node.manifest()?.name ?? null, problems, sourceLimits };
  },
  rules: async ({ node }) => await rulesOf(node),
  "problem-page": async ({ node, guest }, request) => {
    const text = await node.statement(problemId(node, request.problem));
    const languages = languagesOf(node, text.id);
    const page = await renderPage(text, languages, guest === null ? undefined : guestFolderOf(node, text.id));
    return { type: "problem-page", page };
  },
  statement: async ({ node }, request) => {
    const { files, ...text } = await node.statement(request.problem);
    const encoded = files.map(({ path, bytes }) => ({ path, bytes: Buffer.from(bytes).toString("base64") }));
    return { type: "statement", statement: { ...text, files: encoded } };
  },
  file: async ({ node }, request) => {
    const file = await problemFile(node, request.problem, request.path);
    return { type: "file", bytes: file === undefined ? null : Buffer.from(file.bytes).toString("base64") };
  },
  board: ({ state, guest }, { full, top }) => {
    const isFull = full && guest === null;
    if (top === undefined) return { type: "board", board: boardOf(state, isFull) };
    const ranking = rankingOf(state, isFull);
    return { type: "board", board: ranking && partOfRanking(ranking, null, undefined, 0, top).board };
  },
  "result-notes": ({ node, state, guest }) => ({
    type: "result-notes",
    notes: notesFor(state, guest === null && node.organizing.isOrganizer),
    ...majorityFor(state, guest === null && node.organizing.isOrganizer),
  }),
  "result-check": async ({ state, guest, teamLogin }) => ({
    type: "result-check",
    ...(await resultCheckFor(
      state,
      guest ?? teamLogin?.team?.id ?? state.self,
      guest === null ? teamLogin?.team?.unsent : [],
    )),
  }),
  standings: ({ node, state, guest }, request) => {
    const mayShare = guest !== null && request.isHistory && request.packed && request.of === undefined;
    const history = mayShare && !isClosed(state) ? sharedHistory(node) : undefined;
    if (history !== undefined) return { type: "standings", standings: null, packed: history };
    const standings = standingsView(state, request.of);
    if (!request.packed) return { type: "standings", standings };
    return { type: "standings", standings: null, packed: standings && packed(standings) };
  },
  "board-part": ({ node, state, guest }, { from, count, filter, full, withClosing }) => {
    const ranking = rankingOf(state, full && guest === null);
    if (ranking === null) return { type: "board-part", part: null };
    // A teacher searches for real names, and the log has only pseudonyms.
    const needsNames = guest === null && Boolean(filter?.search) && node.organizing.classLink.record !== undefined;
    const part = needsNames
      ? partOf(node.named(wholeBoardOf(ranking)), node.id, filter, from, count)
      : partOfRanking(ranking, guest ?? node.id, filter, from, count);
    const closing = withClosing ? closingOf(ranking, startedContest(state).ledger.standings) : undefined;
    return { type: "board-part", part: closing === undefined ? part : { ...part, closing } };
  },
  "board-filters": ({ state }) => {
    const ranking = rankingOf(state);
    const choices = ranking === null ? { category: [], organization: [] } : filterChoicesIn(ranking);
    return { type: "board-filters", choices };
  },
  // The appearance follows later edits of contest.yaml, as the feed's awards do.
  medals: async ({ node }) => {
    const appearance = await node.archived.appearance();
    return { type: "medals", medals: (appearance ?? node.organized)?.medals ?? null };
  },
  peers: ({ node, state, guest }) => ({
    type: "peers",
    // The host has no connection to itself, but a guest is connected to it.
    peers: (guest === null ? namedPeersOf(node) : peersOf(state)).map((each) =>
      guest !== null && each.peer === node.id ? { ...each, connected: true } : each,
    ),
  }),
  clarifications: ({ node, state, guest }, { answeredMax, search }) => {
    // A guest's texts stay encrypted, because only its browser has the key.
    const all = guest === null ? ownClarifications(node, state) : clarificationsFor(node.state, guest);
    const isShortened = answeredMax !== undefined && guest === null && node.organizing.isOrganizer;
    const shown = isShortened && withLatestAnswered(all.questions, state.self, answeredMax, search);
    const reply = { type: "clarifications", ...all, ...shown } as const;
    if (!isClosed(state)) return reply;
    // What others have asked would give the problems away.
    const questions = reply.questions.filter(({ asker }) => asker === state.self);
    return {
      ...reply,
      questions,
      notices: reply.notices.filter((each) => each.problem === null || each.audience !== undefined),
    };
  },
  ask: async (context, { problem: about, text }) =>
    await askMachine<"asked">(context, { type: "ask", problem: problemId(context.node, about), text }),
};
