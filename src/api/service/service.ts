/**
 * A live contest as the node's owner uses it, from the page, a command or a tool. Helpers such as the jury come through
 * here too, with their own `roles`.
 *
 * If the owner has signed in with a team's login, the team's operations go to a host as a guest's would, and the rest
 * stays here. `node.named` replaces the log's pseudonyms with the names that the viewer may know.
 *
 * The role `socket` is a command on this machine. An operation's `when` says whether it needs a running contest
 * (`online`) or an undamaged log (`complete`).
 */
import { problemFile } from "../handlers/problem-page.ts";
import { seenBy } from "../../../sessions/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { OperationHooks } from "../client/wire.ts";
import { assertComplete, assertOnline } from "../handlers/machine.ts";
import type { ServiceOptions } from "../handlers/node-info.ts";
import type { Context } from "../live/context.ts";
import { LIVE_ROUTES } from "../live/index.ts";
import type { Role } from "../operations/operation.ts";
import { route, routeNamed } from "../operations/router.ts";
import type { NodeInfo, OperationName, PageEvent, ProgressOf, ReplyOf, RequestOf } from "../operations/types.ts";
import { ownerAudience, ownerRoles } from "./audiences.ts";
import { EventHub } from "./events.ts";
import { withoutOthersReasons } from "./private-reasons.ts";
import { ReplyVersions } from "./reply-versions.ts";
import { ORGANIZER_LISTS, PRACTICE_FOLDER } from "../views/index.ts";
import { callAsTeam, infoAsTeam, isForTeam, listenAsTeam, statusAsTeam } from "./team.ts";
import { ApiError } from "../client/errors.ts";

export interface ProblemFile {
  readonly path: string;
  readonly bytes: Uint8Array;
}

type CallHooks = OperationHooks & { readonly roles?: readonly Role[] };

export class NodeService {
  readonly #options: ServiceOptions;
  readonly #events: EventHub;
  readonly #versions = new ReplyVersions({ keepsOlder: true });

  constructor(options: ServiceOptions) {
    this.#options = options;
    this.#events = new EventHub(options.node, ownerAudience(options));
  }

  /** Sends `hello` before it returns, then every event until the returned function is called. */
  listen(listener: (event: PageEvent) => void): () => void {
    const { node, teamLogin } = this.#options;
    const listenAsOwner = (receiver: typeof listener): (() => void) =>
      this.#events.listen(node.id, (event) => receiver(node.named(event)));
    return teamLogin === undefined ? listenAsOwner(listener) : listenAsTeam(teamLogin, listenAsOwner, listener);
  }

  /** The typed form of {@link call}, for the owner's tools. Like commands, they get all the reasons in the log. */
  async ask<Name extends OperationName>(
    name: Name,
    request: RequestOf<Name>,
    hooks: OperationHooks<ProgressOf<Name>> = {},
  ): Promise<ReplyOf<Name>> {
    return (await this.#answer(name, request, hooks as OperationHooks)) as ReplyOf<Name>;
  }

  /** `name` and `request` are untrusted. @throws ApiError, or the signal's reason */
  async call(name: string, request: unknown, hooks: CallHooks = {}, extraRole?: Role): Promise<unknown> {
    const { node, teamLogin } = this.#options;
    const reply = await this.#answer(name, request, hooks, extraRole);

    // With `since`, the page names the version of a list that it has, and may get only the difference.
    const { since } = (request ?? {}) as { readonly since?: unknown };
    const mayPatch = node.organizing.isOrganizer && hooks.roles === undefined && ORGANIZER_LISTS.has(name);
    if (mayPatch && typeof since === "string") return this.#versions.answer(node.id, name, since, reply as object);

    // A contestant's page does not show the reasons that the organizer gave for decisions about other teams.
    if (extraRole === "socket" || node.organizing.isOrganizer) return reply;
    // The team's host has already left out the other teams' reasons.
    return teamLogin?.team == null ? withoutOthersReasons(name, reply, node.id) : reply;
  }

  async #answer(name: string, request: unknown, hooks: CallHooks, extraRole?: Role): Promise<unknown> {
    const { node, teamLogin } = this.#options;
    // A helper's rights come from the organizer, and end when this machine hands the contest over.
    if (hooks.roles !== undefined && !node.organizing.isOrganizer)
      throw new ApiError("DIKAST_NOT_AN_ORGANIZER", "this machine no longer organizes the contest; ask for a new link");
    const when = routeNamed(LIVE_ROUTES, name)?.when;
    if (when === "online") assertOnline(node);
    if (when === "complete") assertComplete(node);

    const team = teamLogin?.team ?? null;
    return await route(LIVE_ROUTES, name, request, {
      ...hooks,
      roles: hooks.roles ?? [...ownerRoles(node), ...(extraRole === undefined ? [] : [extraRole])],
      target: contextOf(this.#options, null),
      around: async (run, contract) => {
        if (team === null) return node.named(await run());

        // The owner has signed in as a team. The replies that describe both the team and this node are combined.
        const reply = await (isForTeam(contract, node) ? callAsTeam(team, name, request, hooks) : run());
        if (name === "problems") node.learnTitles((reply as ReplyOf<"problems">).problems);
        if (name === "node") return infoAsTeam(reply as NodeInfo, team);
        if (name !== "status") return reply;
        return { type: name, status: statusAsTeam((reply as ReplyOf<"status">).status, node.status()) };
      },
    });
  }

  async file(problem: string, path: string): Promise<ProblemFile | undefined> {
    const { node, teamLogin, clubPractice } = this.#options;
    if (problem.startsWith(PRACTICE_FOLDER)) return await clubPractice?.file(problem, path);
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

/** What a handler works on: the contest as this guest may see it, or with null as the owner does. */
export function contextOf(options: ServiceOptions, guest: NodeId | null): Context {
  const { node } = options;
  const state = node.stateNow();
  if (guest !== null) return { ...options, guest, state: seenBy(state, guest), explain: (reply) => reply };
  return { ...options, guest, state, explain: (reply) => node.explain(reply) };
}
