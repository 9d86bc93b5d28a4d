/**
 * Handles the commands with which this node's user runs the contest or takes part in its administration: an organizer's
 * commands, a contestant's questions and start, and the views of both.
 *
 * An organizer's command (`AdminCommand`) arrives as `{ type: "order", wish }`, which is its released spelling. It is
 * turned into an action, the form that the log has, and is then checked, signed and sent. The guard delays a command
 * that reveals a secret until this node's log is known to be current. The lobby takes questions and some commands
 * before the start.
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known. `request`
 * identifies the caller that waits for the replies, and the last reply is `final`.
 *
 * A fact is a signed statement that counts wherever it is in the log, and a late fact arrives after the results were
 * finalized. `faulty` makes the error reply for a code.
 */
import { isOver, isOverForAll, printFlagOf } from "../../protocol/contest/index.ts";
import { answerable } from "../../protocol/ledger/administration/comments.ts";
import {
  type Action,
  fromHex,
  type Hash,
  hashOfText,
  LETTER_CHARACTERS_MAX,
  type NodeId,
  unreachable,
} from "../../protocol/model/index.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import { askEarly, decideEarly } from "../lobby/commands.ts";
import { EARLY_ACTIONS, isOrganizer } from "../lobby/facts.ts";
import { clarificationLedger, lobbyLedger } from "../lobby/ledger.ts";
import type { Live, Machine } from "../state.ts";
import { readerOfTeam, readersOf } from "../../protocol/ledger/administration/authority.ts";
import { displayNameOf, takesPart } from "../../protocol/ledger/clusters/history.ts";
import type { AdministrationCommand, AdministrationFailure, AdministrationReply, AdminCommand } from "./commands.ts";
import { type Failed, failed, faulty, START_IS_FIXED } from "./faults.ts";
import { letterFor, submitRequest, signAdminCommand, signQuestion, openLetter } from "./requests.ts";
import { validateAction, validateAdminCommand } from "../../protocol/ledger/administration/orders.ts";
import { validateQuestion } from "../../protocol/ledger/administration/questions.ts";
import { notStartedMessage } from "../submissions/outbox.ts";
import { mayAdministerSoon } from "./transfers.ts";
import { administrationView, previewOf, questionsOf, rejudgingView } from "./view.ts";
import { planJudge } from "../secrecy/approval.ts";
import { publication } from "../secrecy/automatic-orders.ts";
import { cannotFinalizeText } from "./blocker-text.ts";
import { validateStart } from "../../protocol/ledger/administration/windows.ts";
import { START_KIND } from "../../protocol/model/messages/jury.ts";
import { latestDisputedNow, undisputedNow } from "../clock/doubt.ts";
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
import { withPrivateReason } from "./reasons.ts";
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
    // A command that appoints or removes a trusted judge is stored until there is a log.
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
      // A command from a machine that the organizer has removed is held, until she confirms or discards it.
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
          rejudgings: [...live.ledger.administration.rejudgings.values()].map((rejudging) =>
            rejudgingView(m, rejudging),
          ),
        },
        true,
      );
      return;
    case "rejudging": {
      const rejudging = live.ledger.administration.rejudgings.get(command.rejudging);
      if (rejudging === undefined) reply(faulty(live.ledger, "unknown-rejudging", m.now), true);
      else reply({ type: "rejudging", rejudging: previewOf(m, live, rejudging) }, true);
      return;
    }
    // `life` is the released name of the request for the contest's state.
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

/** Handles a command while there is no log yet. The lobby's ledger stands in for the contest's. */
function beforeStart(m: Machine, request: string, command: AdministrationCommand, reply: Reply): void {
  const ledger = lobbyLedger(m);
  const tooEarly = failed("not-joined", notStartedMessage(m));
  if (ledger === undefined) return reply(tooEarly, true);
  if (command.type === "clarifications") return reply(clarificationsIn(m, ledger), true);
  if (command.type === "ask") {
    const textError = textFailure(command.text);
    return textError === undefined
      ? askEarly(m, request, command.problem, command.text, reply)
      : reply(textError, true);
  }

  if (command.type !== "order" || !EARLY_ACTIONS.has(command.wish.type)) return reply(tooEarly, true);
  if (!isOrganizer(m)) return reply(notOrganizer(m), true);
  const textError = "text" in command.wish ? textFailure(command.wish.text) : undefined;
  if (textError !== undefined) return reply(textError, true);
  const action = plainActionOf(m, ledger, command.wish);
  reply(typeof action === "string" ? faulty(ledger, action, m.now) : decideEarly(m, ledger, action), true);
}

/** Sends a contestant's question, encrypted for the organizers. A request for a printout is a question with a flag. */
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

  const textError = textFailure(text);
  const flags = printFlagOf(live.basis.manifest, text);
  const fault =
    validateQuestion(live.ledger, m.self, { problem, again: null, ...flags }) ?? (isFull(m) ? "too-many" : undefined);
  if (textError !== undefined) reply(textError, true);
  else if (fault !== undefined) reply(faulty(live.ledger, fault, m.now), true);
  else {
    const content = letterFor(m, readersOf(live.ledger), text);
    const id = submitRequest(m, signQuestion(m, problem, content, null, flags), request);
    reply({ type: "sent", id }, false);
  }
}

/** Starts this team's own time, in a contest in which each team has an individual window. */
function start(m: Machine, live: Live, request: string, reply: Reply): void {
  const fault = validateStart(live.ledger, m.self, m.now) ?? (isFull(m) ? "too-many" : undefined);
  if (fault !== undefined) reply(faulty(live.ledger, fault, m.now), true);
  else {
    const message = signed(m, START_KIND, { at: m.now, startsAt: live.basis.startsAt });
    reply({ type: "sent", id: submitRequest(m, message, request) }, false);
  }
}

/** Issues the commands that the guard has released. The log may have grown meanwhile, so each is checked again. */
export function onGuardTimer(m: Machine, live: Live): void {
  for (const [request, { command, despite, hasDoubts }] of releaseCommands(m, live))
    issue(m, live, request, command, (body, final) => m.effects.push({ type: "reply", request, body, final }), {
      isCleared: true,
      ...(hasDoubts && { hasDoubts }),
      ...(despite && { force: true, despite }),
    });
}

/** How far a command has come with the guard. `force` overrules it, for the reasons in `despite` or else for all. */
interface GuardStage extends Overruling {
  /** The guard has let the command pass. */
  readonly isCleared?: true;
  /** The guard had doubts, but let the command pass because its effect can be revised. */
  readonly hasDoubts?: true;
}

/** Hands the command to the guard if it needs that. Returns false if it can be signed now. */
function holdForGuard(m: Machine, live: Live, request: string, command: AdminCommand, stage: GuardStage): boolean {
  const { isCleared, force } = stage;
  const despite = force === true ? stage.despite : undefined;
  if (!isGuarded(command.type) || isCleared === true) return false;
  // `--force` accepts every reason.
  if (force === true && despite === undefined) return false;
  return holdForReports(m, live, request, { step: command.type, command, despite });
}

/** Checks an organizer's command, and signs and sends it unless the guard holds it back. */
function issue(m: Machine, live: Live, request: string, command: AdminCommand, reply: Reply, stage: GuardStage): void {
  if (!mayAdministerSoon(m, live, m.self)) return reply(notOrganizer(m), true);

  if (command.type === "schedule") return reply(START_IS_FIXED, true);
  const textError = "text" in command ? textFailure(command.text) : undefined;
  if (textError !== undefined) return reply(textError, true);

  // Final results can be signed again if late facts or corrected verdicts have changed them.
  const correctsRanks = command.type === "finalize" && hasOutdatedRanks(live);
  const mayFinalize = live.ledger.administration.finalized === null || hasLateFacts(live.ledger) || correctsRanks;
  if (command.type === "finalize" && mayFinalize && isDelivering(m, live))
    return reply(failed("unjudged", cannotFinalizeText(blockersAt(m, live))), true);

  // Turn the command into an action, and check that against the contest's state.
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
  if (fault !== undefined) return reply(faulty(live.ledger, fault, m.now, action.type), true);
  if (isFull(m)) return reply(faulty(live.ledger, "too-many", m.now), true);

  // The command is valid, but the guard or the outstanding confirmations may still stop it.
  if (holdForGuard(m, live, request, command, stage)) return;
  const objection = awaitsConfirmations ? objectionToFinalizing(m, live) : undefined;
  if (objection !== undefined) return reply(objection, true);

  const preparedAction = prepareAction(m, live, action, stage.hasDoubts !== true);
  const id = submitRequest(m, signAdminCommand(m, preparedAction), request);
  markOverruled(m, id, stage);
  reply({ type: "sent", id }, false);
}

/** Whether a rank has changed without a late fact, as when a verdict is corrected just as the results are signed. */
function hasOutdatedRanks({ ledger }: Live): boolean {
  if (ledger.facts.final === null || hasLateFacts(ledger)) return false;
  return outdatedIn(compareResults(ledger)).length > 0;
}

/** Completes an action for signing. A finalization names the facts behind its results, which are signed separately. */
export function prepareAction(m: Machine, live: Live, action: Action, isCleared: boolean): Action {
  return action.type === "finalize"
    ? signFindings(m, live, live.ledger.facts, action, isCleared)
    : withPrivateReason(m, live.ledger, action);
}

/** Some commands lead to keys being published, which cannot be undone. They fail until all clocks agree on the end. */
function validateClock(m: Machine, { ledger }: Live, action: Action): "clock-disputed" | undefined {
  const { type } = action;
  const { timeline } = ledger.administration;
  if (type === "extend" && action.byMs < 0) {
    // An end that is set by a clock that is behind is in the past, and would turn punctual work into practice.
    const shortened = { ...timeline, durationMs: timeline.durationMs + action.byMs };
    return isOver(shortened, latestDisputedNow(m)) && !isOver(shortened, m.now) ? "clock-disputed" : undefined;
  }
  if (type !== "finalize" && type !== "unfreeze" && type !== "final-tests") return undefined;
  return isOverForAll(timeline, m.now) && !isOverForAll(timeline, undisputedNow(m)) ? "clock-disputed" : undefined;
}

/** The error for a node without authority. It tells a former sage which machine has taken over. */
function notOrganizer(m: Machine): Failed {
  const { seats } = m.joining;
  const holder = seats?.seats.includes(m.self) === true ? seats.holderOf(m.self) : undefined;
  const reason =
    holder === undefined
      ? "this command needs the organizer's or a sage's node; give its data directory with --data-dir"
      : `the authority of this sage is with ${nameOf(m, holder)}; run the command there, or take it back with \`dikast sage transfer --back\``;
  return failed("not-an-organizer", reason);
}

function nameOf(m: Machine, node: NodeId): string {
  const name = m.live === null ? undefined : displayNameOf(m.live.ledger.maps, node);
  return name === undefined ? node : `${name} (${node})`;
}

function actionOf(m: Machine, live: Live, command: AdminCommand): Action | AdministrationFailure {
  if (command.type === "override") return overrideActionOf(m, live, command);
  if (command.type === "finalize")
    return { type: "finalize", ...resultFields(), ...(command.withholdKeys === true && { withholdKeys: true }) };
  if (command.type === "end") return { type: "extend", byMs: shiftToEndNow(m, live) };
  if (command.type === "publish-keys") return publication(m, live);
  if (command.type === "message") return messageActionOf(m, live, command);
  return plainActionOf(m, live.ledger, command);
}

/**
 * A placeholder for the scoreboard's hash in a finalization. Hashing a large scoreboard takes long, so that waits until
 * the command is signed (`signFindings`).
 */
function resultFields(): { readonly board: Hash; readonly verdicts?: Hash } {
  return { board: hashOfText("") };
}

/** The action for a command that does not depend on the running contest. `actionOf` handles the others first. */
function plainActionOf(m: Machine, ledger: Ledger, command: AdminCommand): Action | AdministrationFailure {
  if (command.type === "replace") return { ...command, key: fromHex(command.key) };

  if (command.type !== "answer") return command as Action;

  // An answer is public, or else encrypted for the question's author and the organizers.
  const question = answerable(ledger, command.question, command.toAll);
  if (question === undefined) return "unknown-question";
  const readers = [readerOfTeam(ledger, question.asker), ...readersOf(ledger)];
  return {
    type: "answer",
    question: command.question,
    toAll: command.toAll,
    asked: command.toAll && command.quote ? openLetter(m, question.content) : null,
    content: letterFor(m, command.toAll ? null : readers, command.text),
  };
}

/** Whether this node has too many requests that are waiting for the log or the guard. */
function isFull(m: Machine): boolean {
  return unloggedOf(m, "request", m.self).length + m.guard.waiting.size >= QUOTAS.request;
}

/** The error for a text that is empty or too long, or undefined if it can be sent. */
function textFailure(text: string): Failed | undefined {
  if (text.trim() === "") return failed("empty", "the text is empty");
  if (text.length <= LETTER_CHARACTERS_MAX) return undefined;
  const reason = `the text has ${text.length} characters; at most ${LETTER_CHARACTERS_MAX} are allowed`;
  return { ...failed("too-long", reason), details: { charactersMax: LETTER_CHARACTERS_MAX } };
}
