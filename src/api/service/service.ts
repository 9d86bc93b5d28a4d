/** The operation table for the node's owner: checks the caller's role, validates the request, and runs the handler. */
import { seenBy } from "../../../sessions/index.ts";
import type { NodeId } from "../../model/index.ts";
import { type ApiError, malformed } from "../client/errors.ts";
import type { OperationHooks } from "../client/wire.ts";
import { assertOnline } from "../handlers/machine.ts";
import type { ServiceNode, ServiceOptions } from "../handlers/node-info.ts";
import type { NodeInfo, ProgressOf, OperationName, PageEvent, ReplyOf, RequestOf } from "../operations/types.ts";
import { type Context, type Role, runOperation } from "../operations/operation.ts";
import { allows, operationNamed } from "../operations/table.ts";
import { ownerAudience, ownerRoles } from "./audiences.ts";
import { EventHub } from "./events.ts";
import { parseRequest } from "../operations/schemas.ts";
import { callAsTeam, infoAsTeam, isForTeam, listenAsTeam, statusAsTeam } from "./team.ts";

export interface ProblemFile {
  readonly path: string;
  readonly bytes: Uint8Array;
}

export class NodeService {
  readonly #options: ServiceOptions;
  readonly #events: EventHub;

  constructor(options: ServiceOptions) {
    this.#options = options;
    this.#events = new EventHub(options.node, ownerAudience(options));
  }

  /** Sends `hello` before it returns, then every event until the returned function is called. */
  listen(listener: (event: PageEvent) => void): () => void {
    const { node, teamLogin } = this.#options;
    const own = (each: typeof listener): (() => void) => this.#events.listen(node.id, each);
    return teamLogin === undefined ? own(listener) : listenAsTeam(teamLogin, own, listener);
  }

  /** The typed form of {@link call}. */
  async ask<Name extends OperationName>(
    name: Name,
    request: RequestOf<Name>,
    hooks: OperationHooks<ProgressOf<Name>> = {},
  ): Promise<ReplyOf<Name>> {
    return (await this.call(name, request, hooks as OperationHooks)) as ReplyOf<Name>;
  }

  /** `name` and `request` are untrusted. @throws ApiError, or the signal's reason */
  async call(name: string, request: unknown, hooks: OperationHooks = {}, extraRole?: Role): Promise<unknown> {
    const roles = [...ownerRoles(this.#options.node), ...(extraRole === undefined ? [] : [extraRole])];
    const row = allows(name, [...roles, "organizer"]) ? operationNamed(name) : undefined;
    if (row === undefined) throw unknownOperation(name);
    if (row.when === "online") assertOnline(this.#options.node);
    const team = this.#options.teamLogin?.team ?? null;
    if (team !== null && isForTeam(row, this.#options.node) && row.allow.some((role) => roles.includes(role))) {
      parseRequest(row.request, request);
      const hosts = await callAsTeam(team, name, request, hooks);
      if (name !== "status") return hosts;
      return { type: name, status: statusAsTeam((hosts as ReplyOf<"status">).status, this.#options.node.status()) };
    }
    const reply = await runOperation(row, roles, contextOf(this.#options, null, hooks), request);
    return team !== null && name === "node" ? infoAsTeam(reply as NodeInfo, team) : reply;
  }

  async file(problem: string, path: string): Promise<ProblemFile | undefined> {
    const { node, teamLogin } = this.#options;
    if (teamLogin?.team == null) return await problemFile(node, problem, path);
    // A host puts a team's files in a folder whose name has a suffix.
    const reply = await this.call("file", { problem: problem.split("~")[0], path }, {}, "socket");
    const { bytes } = reply as ReplyOf<"file">;
    return bytes === null ? undefined : { path, bytes: Buffer.from(bytes, "base64") };
  }

  /** The path of a file that the operation `download` has written. */
  async download(file: string): Promise<string | undefined> {
    const { downloadAt } = await import("../handlers/downloads.ts");
    return await downloadAt(this.#options.dataDirectory, file);
  }
}

export function contextOf(options: ServiceOptions, guest: NodeId | null, hooks: OperationHooks): Context<unknown> {
  const { node, dataDirectory, version, teamLogin } = options;
  const own = node.stateNow?.() ?? node.state;
  const state = guest === null ? own : seenBy(own, guest);
  const signal = hooks.signal ?? new AbortController().signal;
  return {
    node,
    dataDirectory,
    version,
    teamLogin,
    guest,
    state,
    explain: (reply) => (guest === null ? (node.explain?.(reply) ?? reply) : reply),
    signal,
    emit: (progress) => hooks.onNews?.(progress),
  };
}

export function unknownOperation(name: string): ApiError {
  return malformed(`there is no operation ${JSON.stringify(name.slice(0, 100))}`);
}

/** A file of an open problem that contestants may see. */
export async function problemFile(node: ServiceNode, problem: string, path: string): Promise<ProblemFile | undefined> {
  return (await node.statement(problem)).files.find((file) => file.path === path);
}
