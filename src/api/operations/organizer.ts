/** Operations that run the contest: registration, admin commands, rejudging and authority. */
import path from "node:path";
import * as v from "valibot";
import { type AdminCommand, cutOffOf, logOf, ordersOf, type ParticipantState } from "../../../sessions/index.ts";
import { rejudgeable } from "../../ledger/administration/rejudging.ts";
import { action, fromHex, type NodeId } from "../../model/index.ts";
import { BundleFiles } from "../../node/bundles/index.ts";
import { membershipIn } from "../../node/config/index.ts";
import { refused } from "../client/errors.ts";
import { askMachine, problemId, type Sent, sendToLog } from "../handlers/machine.ts";
import { machinesOf, organizersOf } from "../handlers/machines.ts";
import { inviteOf, type ServiceNode } from "../handlers/node-info.ts";
import { type Context, DONE, operation } from "./operation.ts";
import { absolutePath } from "./absolute-path.ts";
import { anyText, flag, hash, integer, nodeId, nothing, problem, text } from "./schemas.ts";
import { OVERRIDE_VERDICTS, REASON_CHARACTERS_MAX } from "../../model/messages/jury.ts";
import { isIrreversible } from "../../model/messages/orders.ts";

const REASON_LENGTH_MAX = 200;

/** Most admin commands are log actions as they are, so the log's own shape validates them. */
function isAction(command: { readonly type: string; readonly key?: unknown }): boolean {
  if (command.type !== "replace") return action.accepts(command);
  const { key } = command;
  return typeof key === "string" && /^[0-9a-f]{64}$/.test(key) && action.accepts({ ...command, key: fromHex(key) });
}

const adminCommand = v.variant("type", [
  v.object({ type: v.literal("finalize"), withholdKeys: v.optional(v.boolean(), false) }),
  v.object({ type: v.literal("publish-keys") }),
  v.object({ type: v.literal("answer"), question: hash, toAll: flag, quote: flag, text: anyText }),
  v.object({
    type: v.literal("override"),
    submission: hash,
    verdict: v.nullish(v.picklist(OVERRIDE_VERDICTS), null),
    pointsMicros: v.nullish(integer(0, 1_000_000_000_000), null),
    reason: v.pipe(
      text(REASON_CHARACTERS_MAX),
      v.transform((reason) => reason.toWellFormed()),
    ),
  }),
  v.pipe(
    v.looseObject({
      type: v.pipe(
        v.string(),
        v.notValues(["finalize", "answer", "override", "publish-keys", "open-verdicts", "final-tests"]),
      ),
    }),
    v.check((command) => isAction(command), "is not a valid admin command, or exceeds a limit"),
  ),
]) as unknown as v.GenericSchema<AdminCommand>;

function withProblemIds(node: ServiceNode, command: AdminCommand): AdminCommand {
  if (command.type === "rejudge")
    return { ...command, selection: { ...command.selection, problem: problemId(node, command.selection.problem) } };
  return "problem" in command ? ({ ...command, problem: problemId(node, command.problem) } as AdminCommand) : command;
}

function refuseIfCutOff(state: ParticipantState, command: AdminCommand): void {
  const cutOff = isIrreversible(command) ? cutOffOf(state) : undefined;
  if (cutOff === undefined) return;
  const reason =
    `this machine can reach only ${cutOff.reachable} of the contest's ${cutOff.members} machines. If the others are still ` +
    "running, what they have accepted since the connection was lost will not count, and that cannot be undone";
  throw refused({ type: "failed", code: "cut-off", reason });
}

/** With `to` null, takes the authority back. */
async function transferAuthority(node: ServiceNode, to: NodeId | null, force: boolean) {
  const reply = await node.transferAuthority(to, force);
  if (reply.type === "failed") throw refused(reply);
  return reply;
}

export const ORGANIZER_OPERATIONS = {
  /** `invite` is null unless this node is a sage. Only invites that contain a secret can expire. */
  invitation: operation({
    request: v.object({ validMs: v.nullish(integer(1), null) }),
    allow: ["organizer"],
    when: "always",
    run: ({ node }, { validMs }) => ({
      type: "invitation",
      invite: inviteOf(node, validMs === null ? null : Date.now() + validMs),
      canExpire: node.organized?.token != null,
      reachability: node.reachability?.() ?? null,
    }),
  }),
  "invite-until": operation({
    request: v.object({ untilMs: v.nullish(integer(1), null) }),
    allow: ["socket"],
    when: "online",
    run: ({ node }, { untilMs }) => ({
      type: "invite",
      invite: inviteOf(node, untilMs),
      expires: node.organized?.token != null,
    }),
  }),
  registrations: operation({
    request: nothing,
    allow: ["socket"],
    when: "always",
    run: async (context) => await askMachine<"registrations">(context, { type: "registrations" }),
  }),
  machines: operation({
    request: nothing,
    allow: ["organizer"],
    when: "online",
    invalidatedBy: ["roster", "latecomer", "contest-changed", "disk-changed", "desk-changed", "admitted", "removed"],
    run: async ({ node }) => ({
      type: "machines",
      machines: await machinesOf(node),
      organizers: organizersOf(node),
      diskWarning: node.diskWarning(),
    }),
  }),
  /** Starts the contest in `inMs`, or after the sage's default lead time. */
  "open-contest": operation({
    request: v.object({ inMs: v.nullish(integer(0), null) }),
    allow: ["organizer", "socket"],
    when: "online",
    run: async (context, { inMs }) => await askMachine<"opening">(context, { type: "open-contest", inMs }),
  }),
  /** Removes a participant permanently. This is possible only before the start. */
  ban: operation({
    request: v.object({ node: nodeId, reason: v.nullish(anyText, "") }),
    allow: ["organizer", "socket"],
    when: "online",
    run: async (context, { node, reason }) =>
      await askMachine<"done">(context, {
        type: "ban",
        node,
        reason: reason.slice(0, REASON_LENGTH_MAX).toWellFormed(),
      }),
  }),
  /**
   * Issues an admin command: an answer, an announcement, a pause, … The machine checks the node's authority. `force`
   * confirms a command that cannot be undone, although most members are out of reach.
   */
  order: operation({
    request: v.object({ wish: adminCommand, force: v.optional(v.boolean(), false) }),
    allow: ["owner"],
    when: "online",
    run: async (context: Context<Sent>, { wish, force }) => {
      if (!force) refuseIfCutOff(context.state, wish);
      return await askMachine<"ordered">(context, { type: "order", wish: withProblemIds(context.node, wish) });
    },
  }),
  /** The audit log of admin commands, newest first. */
  orders: operation({
    request: nothing,
    allow: ["organizer"],
    when: "always",
    invalidatedBy: ["contest-changed", "notice-posted", "question-answered"],
    run: ({ state }) => ({ type: "orders", orders: ordersOf(state) }),
  }),
  rejudgings: operation({
    request: nothing,
    allow: ["owner"],
    when: "always",
    invalidatedBy: ["contest-changed", "rejudged"],
    run: async (context) => await askMachine<"rejudgings">(context, { type: "rejudgings" }),
  }),
  rejudging: operation({
    request: v.object({ rejudging: hash }),
    allow: ["owner"],
    when: "always",
    invalidatedBy: ["contest-changed", "rejudged"],
    run: async (context, request) => await askMachine<"rejudging">(context, { type: "rejudging", ...request }),
  }),
  /** Counts the submissions that can be rejudged, by problem, language and verdict. */
  rejudgeable: operation({
    request: nothing,
    allow: ["organizer"],
    when: "always",
    run: ({ state }) => {
      const log = logOf(state);
      return { type: "rejudgeable", groups: log === null ? [] : rejudgeable(log.ledger) };
    },
  }),
  /** Replaces a problem's tests, limits and validators with those in a contest folder on this machine. */
  "exchange-tests": operation({
    request: v.object({ problem, folder: absolutePath, reason: v.nullish(text(REASON_LENGTH_MAX), "") }),
    allow: ["organizer"],
    when: "online",
    run: async ({ node, dataDirectory }, request) => {
      // The package readers load on first use.
      const { replacementOf } = await import("../../node/organizer/index.ts");
      const files = new BundleFiles(path.join(dataDirectory, "bundles"));
      const { wish } = await replacementOf(
        request.folder,
        problemId(node, request.problem),
        request.reason,
        files,
        dataDirectory,
      );
      await sendToLog(node, { type: "order", wish });
      return DONE;
    },
  }),
  /** The folder that the contest was created from, if it is known. */
  "contest-folder": operation({
    request: nothing,
    allow: ["organizer"],
    when: "always",
    run: ({ dataDirectory }) => ({ type: "contest-folder", folder: membershipIn(dataDirectory)?.source ?? null }),
  }),
  /** Transfers this sage's authority to another node, and replies when that node has everything it needs. */
  "hand-over": operation({
    request: v.object({ to: nodeId }),
    allow: ["organizer"],
    when: "online",
    run: async ({ node }, { to }) => await transferAuthority(node, to, false).then(() => DONE),
  }),
  /** A node that has handed over is no longer an organizer. `isForced` works even if the holder does not answer. */
  "take-back": operation({
    request: v.object({ isForced: flag }),
    allow: ["owner"],
    when: "online",
    run: async ({ node }, { isForced }) => await transferAuthority(node, null, isForced).then(() => DONE),
  }),
  /** Either of the two above, with a detailed reply. */
  "transfer-authority": operation({
    request: v.object({ to: v.nullable(nodeId), force: flag }),
    allow: ["socket"],
    when: "online",
    run: async ({ node }, { to, force }) => await transferAuthority(node, to, to === null && force),
  }),
};
