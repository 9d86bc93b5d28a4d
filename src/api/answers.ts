/** How the service's operations get their answers from the node's machines. */
import type { ParticipantCommand, ParticipantReply } from "../../sessions/index.ts";
import { type Hash, parseHash } from "../model/index.ts";
import { type MachineCommand, parseCommand } from "./commands.ts";
import { isAdministrationCommand, withProblemNames } from "./administration-commands.ts";
import type { ServiceNode, ServiceOptions } from "./handlers/node-info.ts";

/** The node refused, or cannot do it. `code` is stable. */
export class OperationError extends Error {
  override readonly name = "OperationError";
  readonly code: string;
  constructor(code: string, message: string) {
    super(message);
    this.code = code;
  }
}

export interface OperationHooks<News = unknown> {
  /** The caller has left. */
  readonly signal?: AbortSignal;
  readonly onNews?: (news: News) => void;
}

/** A request as it came from outside. */
export type Fields = Readonly<Record<string, unknown>>;

export type ReplyType = Exclude<ParticipantReply["type"], "failed">;
export type MachineReply<Type extends ReplyType> = Extract<ParticipantReply, { readonly type: Type }>;

/** An operation that the machines answer as it stands: the command has its name, the last answer is of `type`. */
export function fromMachine<Type extends ReplyType, News extends ReplyType = never>(
  name: ParticipantCommand["type"],
  type: Type,
  news?: News,
) {
  return async (
    { node }: ServiceOptions,
    fields: Fields,
    hooks: OperationHooks<MachineReply<News>>,
  ): Promise<MachineReply<Type>> => {
    const parsed = parseCommand({ ...fields, type: name });
    if (typeof parsed === "string") throw malformed(parsed);
    if (parsed.to !== "machine") throw malformed(`${name} is no command of the machines`);
    const onNews = (reply: ParticipantReply): void => {
      if (isOf(reply, news)) hooks.onNews?.(reply);
    };
    const reply = await askMachine(node, withNames(node, parsed.command), { ...hooks, onNews });
    if (isOf(reply, type)) return reply;
    throw new OperationError("DIKAST_FAILURE", `the node answered ${reply.type} to ${name}`);
  };
}

function isOf<Type extends ReplyType>(reply: ParticipantReply, type: Type | undefined): reply is MachineReply<Type> {
  return reply.type === type;
}

export function malformed(reason: string): OperationError {
  return new OperationError("DIKAST_API_MALFORMED", reason);
}

/** Problems are named by letter or short name. */
export function withNames(node: Pick<ServiceNode, "problemNamed">, command: MachineCommand): MachineCommand {
  const named = (text: string): string | undefined => node.problemNamed(text);
  if (command.type === "submit") return { ...command, problem: named(command.problem) ?? command.problem };
  return isAdministrationCommand(command) ? withProblemNames(command, named) : command;
}

/** The last answer. @throws OperationError when it is a failure, or the signal's reason */
export async function askMachine(
  node: ServiceNode,
  command: { readonly type: string },
  { signal, onNews }: OperationHooks<ParticipantReply>,
): Promise<ParticipantReply> {
  signal?.throwIfAborted();
  const { promise, resolve, reject } = Promise.withResolvers<ParticipantReply>();
  const stop = node.command(command, (body, final) => {
    // The machines' commands were checked, and they answer nothing else.
    const reply = body as ParticipantReply;
    if (reply.type === "failed") reject(new OperationError(codeOf(reply.code), reply.reason));
    else if (final) resolve(reply);
    else onNews?.(reply);
  });
  if (stop === undefined) throw new OperationError("DIKAST_API_BUSY", "the node has too many commands under way");
  const leave = (): void => {
    stop();
    reject(signal?.reason);
  };
  signal?.addEventListener("abort", leave, { once: true });
  return await promise.finally(() => signal?.removeEventListener("abort", leave));
}

/** The last answer to a command of our own, the sage's among them. @throws OperationError */
export async function askNode(
  node: ServiceNode,
  command: { readonly type: string; readonly [field: string]: unknown },
): Promise<unknown> {
  return await askMachine(node, command, {});
}

/** With a leader it takes milliseconds; without one the node goes on delivering by itself. */
const LOGGED_MS = 3_000;

/** A question or an order of our own: its id when it is logged, or signed and kept. @throws OperationError */
export async function submitRequest(
  node: ServiceNode,
  command: { readonly type: "ask" | "order"; readonly [field: string]: unknown },
): Promise<Hash> {
  const { promise, resolve, reject } = Promise.withResolvers<Hash>();
  let timer: NodeJS.Timeout | undefined;
  const onNews = (reply: ParticipantReply): void => {
    if (reply.type === "sent") timer = setTimeout(() => resolve(reply.id), LOGGED_MS);
  };
  askMachine(node, command, { onNews })
    .then((reply) => resolve((reply as { readonly id: Hash }).id), reject)
    .finally(() => clearTimeout(timer));
  return await promise;
}

/** `not-joined` → `DIKAST_NOT_JOINED` */
function codeOf(code: string): string {
  return `DIKAST_${code.toUpperCase().replaceAll("-", "_")}`;
}

/** By letter or short name. @throws OperationError */
export function problemIn(node: Pick<ServiceNode, "problemNamed">, { problem }: Fields): string {
  if (typeof problem !== "string" || problem.length > 100) throw malformed("`problem` is missing");
  return node.problemNamed(problem) ?? problem;
}

/** @throws OperationError */
export function submissionIn({ submission }: Fields): Hash {
  const id = typeof submission === "string" ? parseHash(submission) : undefined;
  if (id === undefined) throw malformed("`submission` is not a submission's id (64 hex digits)");
  return id;
}
