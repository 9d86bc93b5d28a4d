/** Handles local commands for contest administration. */
import { isOverForAll, printFlagOf, signedBoardOf } from "../../protocol/contest/index.ts";
import { answerable } from "../../protocol/ledger/administration/comments.ts";
import {
  type Action,
  fromHex,
  type Hash,
  LETTER_CHARACTERS_MAX,
  type NodeId,
  rule,
  unreachable,
} from "../../protocol/model/index.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import { askEarly, decideEarly } from "../lobby/commands.ts";
import { EARLY_ACTIONS, isOrganizer } from "../lobby/facts.ts";
import { clarificationLedger, lobbyLedger } from "../lobby/ledger.ts";
import type { Live, Machine } from "../state.ts";
import { readersOf } from "../../protocol/ledger/administration/authority.ts";
import { displayNameOf, takesPart } from "../../protocol/ledger/clusters/history.ts";
import type { AdministrationCommand, AdministrationFailure, AdministrationReply, AdminCommand } from "./commands.ts";
import { type Failed, failed, faulty, START_IS_FIXED } from "./faults.ts";
import { letterFor, submitRequest, signAdminCommand, signQuestion, openLetter } from "./requests.ts";
import {
  boardHashOf,
  hasEncryptedVerdicts,
  validateAction,
  validateAdminCommand,
  verdictsHashOf,
} from "../../protocol/ledger/administration/orders.ts";
import { validateQuestion } from "../../protocol/ledger/administration/questions.ts";
import { notStartedMessage } from "../submissions/outbox.ts";
import { mayAdministerSoon } from "./transfers.ts";
import { administrationView, previewOf, questionsOf, rejudgingView } from "./view.ts";
import { planJudge } from "../secrecy/approval.ts";
import { publication } from "../secrecy/automatic-orders.ts";
import { readableLedger } from "../secrecy/readable.ts";
import { cannotFinalizeText } from "./blocker-text.ts";
import { validateStart } from "../../protocol/ledger/administration/windows.ts";
import { START_KIND } from "../../protocol/model/messages/jury.ts";
import { undisputedNow } from "../clock/doubt.ts";
import { signed } from "../effects.ts";
import { announcementsFor, messageActionOf } from "./messages.ts";
import { overrideActionOf } from "./overriding.ts";
import { blockersAt, isDelivering, shiftToEndNow } from "./finishing.ts";
import { isGuarded, type Overruling } from "../../protocol/model/doubts.ts";
import { holdForReports, releaseCommands } from "../guard/waiting.ts";
import { objectionToFinalizing } from "../confirmation/progress.ts";
import { QUOTAS, unloggedOf } from "../unlogged/set.ts";
import { markOverruled } from "../guard/queued.ts";
import { compareResults, outdatedIn } from "../../protocol/ledger/comparison/compare.ts";
import { hasLateFacts } from "../../protocol/ledger/facts/finalizing.ts";
import { signFindings } from "./finalizing.ts";
import { signDecision } from "./held.ts";

type Reply = (body: AdministrationReply | Failed, final: boolean) => void;

export function onAdministrationCommand(
  m: Machine,
  request: string,
  command: AdministrationCommand,
  reply: Reply,
): void {
  const { live } = m;
  if (live === null) {
    const isJudge = command.type === "order" && command.wish.type === "judge";
    const planned = isJudge ? planJudge(m, command.wish) : undefined;
    if (planned !== undefined) return reply({ type: "ordered", id: planned, at: m.now, action: "judge" }, true);
    return beforeStart(m, request, command, reply);
  }
  switch (command.type) {
    case "ask":
      ask(m, live, request, command, reply);
      return;
    case "start":
      start(m, live, request, reply);
      return;
    case "order":
      issue(m, live, request, command.wish, reply, command);
      return;
    case "decide-held": {
      if (!mayAdministerSoon(m, live, m.self)) return reply(notOrganizer(m), true);
      if (isFull(m)) return reply(faulty(live.ledger, "too-many", m.now), true);
      const decision = signDecision(m, live, command.command, command.decision);
      if (decision === undefined) return reply(failed("nothing-selected", "no such command is held"), true);
      return reply({ type: "sent", id: submitRequest(m, decision, request) }, false);
    }
    case "clarifications":
      return reply(clarificationsIn(m, clarificationLedger(m) ?? live.ledger), true);
    case "rejudgings":
      reply(
        {
          type: "rejudgings",
          rejudgings: [...live.ledger.administration.rejudgings.values()].map((each) => rejudgingView(m, each)),
        },
        true,
      );
      return;
    case "rejudging": {
      const found = live.ledger.administration.rejudgings.get(command.rejudging);
      if (found === undefined) reply(faulty(live.ledger, "unknown-rejudging", m.now), true);
      else reply({ type: "rejudging", rejudging: previewOf(m, live, found) }, true);
      return;
    }
    case "life":
      reply({ type: "life", life: administrationView(m, live) }, true);
      return;
    default:
      unreachable(command);
  }
}

function clarificationsIn(m: Machine, ledger: Ledger): AdministrationReply {
  return { type: "clarifications", notices: announcementsFor(m, { ledger }), questions: questionsOf(m, { ledger }) };
}

function beforeStart(m: Machine, request: string, command: AdministrationCommand, reply: Reply): void {
  const ledger = lobbyLedger(m);
  const tooEarly = failed("not-joined", notStartedMessage(m));
  if (ledger === undefined) return reply(tooEarly, true);
  if (command.type === "clarifications") return reply(clarificationsIn(m, ledger), true);
  if (command.type === "ask") {
    const wrong = textFailure(command.text);
    return wrong === undefined ? askEarly(m, request, command.problem, command.text, reply) : reply(wrong, true);
  }
  if (command.type !== "order" || !EARLY_ACTIONS.has(command.wish.type)) return reply(tooEarly, true);
  if (!isOrganizer(m)) return reply(notOrganizer(m), true);
  const wrong = "text" in command.wish ? textFailure(command.wish.text) : undefined;
  if (wrong !== undefined) return reply(wrong, true);
  const action = plainActionOf(m, ledger, command.wish);
  reply(typeof action === "string" ? faulty(ledger, action, m.now) : decideEarly(m, ledger, action), true);
}

function ask(
  m: Machine,
  live: Live,
  request: string,
  { problem, text }: Extract<AdministrationCommand, { readonly type: "ask" }>,
  reply: Reply,
): void {
  if (!takesPart(live.ledger.maps, m.self)) {
    reply(
      failed("not-a-member", "only registered contestants can request clarifications; organizers post announcements"),
      true,
    );
    return;
  }
  const wrong = textFailure(text);
  const flags = printFlagOf(live.basis.manifest, text);
  const fault =
    validateQuestion(live.ledger, m.self, { problem, again: null, ...flags }) ?? (isFull(m) ? "too-many" : undefined);
  if (wrong !== undefined) reply(wrong, true);
  else if (fault !== undefined) reply(faulty(live.ledger, fault, m.now), true);
  else {
    const content = letterFor(m, readersOf(live.ledger), text);
    const id = submitRequest(m, signQuestion(m, problem, content, null, flags), request);
    reply({ type: "sent", id }, false);
  }
}

function start(m: Machine, live: Live, request: string, reply: Reply): void {
  const fault = validateStart(live.ledger, m.self, m.now) ?? (isFull(m) ? "too-many" : undefined);
  if (fault !== undefined) reply(faulty(live.ledger, fault, m.now), true);
  else reply({ type: "sent", id: submitRequest(m, signed(m, START_KIND, { at: m.now }), request) }, false);
}

/** The log may have grown while a command waited, so it is checked again. */
export function onGuardTimer(m: Machine, live: Live): void {
  for (const [request, { command, despite, hasDoubts }] of releaseCommands(m, live))
    issue(m, live, request, command, (body, final) => m.effects.push({ type: "reply", request, body, final }), {
      isCleared: true,
      ...(hasDoubts && { hasDoubts }),
      ...(despite && { force: true, despite }),
    });
}

interface GuardStage extends Overruling {
  /** The guard has let the command pass. */
  readonly isCleared?: true;
  /** It has passed although the guard had doubts, because it can be revised. */
  readonly hasDoubts?: true;
}

/** Returns false if the command can be signed now. */
function holdForGuard(m: Machine, live: Live, request: string, command: AdminCommand, stage: GuardStage): boolean {
  const { isCleared, force } = stage;
  const despite = force === true ? stage.despite : undefined;
  if (!isGuarded(command.type) || isCleared === true) return false;
  // `--force` accepts every reason.
  if (force === true && despite === undefined) return false;
  return holdForReports(m, live, request, { step: command.type, command, despite });
}

function issue(m: Machine, live: Live, request: string, command: AdminCommand, reply: Reply, stage: GuardStage): void {
  if (!mayAdministerSoon(m, live, m.self)) {
    reply(notOrganizer(m), true);
    return;
  }
  if (command.type === "schedule") return reply(START_IS_FIXED, true);
  const text = "text" in command ? textFailure(command.text) : undefined;
  if (text !== undefined) {
    reply(text, true);
    return;
  }
  const correctsRanks = command.type === "finalize" && hasOutdatedRanks(live);
  const mayFinalize = live.ledger.administration.finalized === null || hasLateFacts(live.ledger) || correctsRanks;
  if (command.type === "finalize" && mayFinalize && isDelivering(m, live))
    return reply(failed("unjudged", cannotFinalizeText(blockersAt(m, live))), true);
  const action = actionOf(m, live, command);
  if (typeof action === "string") return reply(faulty(live.ledger, action, m.now), true);
  const validate = correctsRanks ? validateAction : validateAdminCommand;
  const fault = validateClock(m, live, action) ?? validate(live.ledger, action, m.now);
  const awaitsConfirmations = command.type === "finalize" && command.skipConfirmations !== true;
  // A confirmation also decides the verdict's dispute, so disputes alone are a reason to wait rather than to fail.
  if (awaitsConfirmations && fault === "unjudged" && blockersAt(m, live).every(({ type }) => type === "disputes")) {
    const objection = objectionToFinalizing(m, live);
    if (objection !== undefined) return reply(objection, true);
  }
  if (fault !== undefined) reply(faulty(live.ledger, fault, m.now, action.type), true);
  else if (isFull(m)) reply(faulty(live.ledger, "too-many", m.now), true);
  else {
    if (holdForGuard(m, live, request, command, stage)) return;
    const objection = awaitsConfirmations ? objectionToFinalizing(m, live) : undefined;
    if (objection !== undefined) return reply(objection, true);
    const complete = prepareAction(m, live, action, stage.hasDoubts !== true);
    const id = submitRequest(m, signAdminCommand(m, complete), request);
    markOverruled(m, id, stage);
    reply({ type: "sent", id }, false);
  }
}

/** No fact is late if a verdict is corrected while the final results are on their way, but a rank can still change. */
function hasOutdatedRanks({ ledger }: Live): boolean {
  if (ledger.facts.final === null || hasLateFacts(ledger)) return false;
  return outdatedIn(compareResults(ledger)).length > 0;
}

/** The last step before signing. A finalization names its facts, which are signed in parts of their own. */
export const prepareAction = rule((m: Machine, live: Live, action: Action, isCleared: boolean): Action => {
  return action.type === "finalize" ? signFindings(m, live, live.ledger.facts, action, isCleared) : action;
});

/** These commands lead to keys being published, which cannot be undone. */
function validateClock(m: Machine, { ledger }: Live, { type }: Action): "clock-disputed" | undefined {
  if (type !== "finalize" && type !== "unfreeze" && type !== "final-tests") return undefined;
  const { timeline } = ledger.administration;
  return isOverForAll(timeline, m.now) && !isOverForAll(timeline, undisputedNow(m)) ? "clock-disputed" : undefined;
}

/** The reply tells a former sage who holds its seat now. */
function notOrganizer(m: Machine): Failed {
  const { seats } = m.joining;
  const holder = seats?.seats.includes(m.self) === true ? seats.holderOf(m.self) : undefined;
  const reason =
    holder === undefined
      ? "this command needs the organizer's or a sage's node; issue its data directory with --data-dir"
      : `the authority of this sage is with ${nameOf(m, holder)}; run the command there, or take it back with \`dikast sage transfer --back\``;
  return failed("not-an-organizer", reason);
}

function nameOf(m: Machine, node: NodeId): string {
  const name = m.live === null ? undefined : displayNameOf(m.live.ledger.maps, node);
  return name === undefined ? node : `${name} (${node})`;
}

function actionOf(m: Machine, live: Live, command: AdminCommand): Action | AdministrationFailure {
  if (command.type === "override") return overrideActionOf(m, live, command);
  if (command.type === "finalize") {
    const board = boardHashOf(signedBoardOf(readableLedger(m, live).standings));
    return {
      type: "finalize",
      board,
      ...encryptedVerdictsField(live),
      ...(command.withholdKeys === true ? { withholdKeys: true } : {}),
    };
  }
  if (command.type === "end") return { type: "extend", byMs: shiftToEndNow(m, live) };
  if (command.type === "publish-keys") return publication(m, live);
  if (command.type === "message") return messageActionOf(m, live, command);
  return plainActionOf(m, live.ledger, command);
}

export const encryptedVerdictsField = rule(({ ledger }: Live): { readonly verdicts?: Hash } => {
  return hasEncryptedVerdicts(ledger) ? { verdicts: verdictsHashOf(ledger) } : {};
});

/** For the commands that need no log. The others must have been dealt with. */
function plainActionOf(m: Machine, ledger: Ledger, command: AdminCommand): Action | AdministrationFailure {
  if (command.type === "replace") return { ...command, key: fromHex(command.key) };
  if (command.type !== "answer") return command as Action;
  const question = answerable(ledger, command.question, command.toAll);
  if (question === undefined) return "unknown-question";
  const readers = [question.asker, ...readersOf(ledger)];
  return {
    type: "answer",
    question: command.question,
    toAll: command.toAll,
    asked: command.toAll && command.quote ? openLetter(m, question.content) : null,
    content: letterFor(m, command.toAll ? null : readers, command.text),
  };
}

function isFull(m: Machine): boolean {
  return unloggedOf(m, "request", m.self).length + m.guard.waiting.size >= QUOTAS.request;
}

function textFailure(text: string): Failed | undefined {
  if (text.trim() === "") return failed("empty", "the text is empty");
  if (text.length <= LETTER_CHARACTERS_MAX) return undefined;
  const reason = `the text has ${text.length} characters; at most ${LETTER_CHARACTERS_MAX} are allowed`;
  return { ...failed("too-long", reason), details: { charactersMax: LETTER_CHARACTERS_MAX } };
}
