/** The backend of a helper's link: only the operations that allow one of its scopes. */
import type { ApiError } from "../../api/client/index.ts";
import type { NodeInfo, PageEvent } from "../../api/operations/index.ts";
import { implement, route, type Routes } from "../../api/operations/router.ts";
import { type HelperLink, LINK_OPERATIONS } from "../../api/operations/serving.ts";
import { allows } from "../../api/operations/table.ts";
import { httpError } from "../http/responses.ts";
import type { CallHooks, PageBackend } from "../page/backend.ts";
import type { Role } from "../../api/operations/operation.ts";

interface ServedLink extends HelperLink {
  /** The same link at the organizer's other machines. */
  readonly elsewhere?: () => readonly string[];
}

const ROUTES: Routes<ServedLink> = implement(LINK_OPERATIONS, {
  helper: ({ name, scopes, elsewhere }) => ({ type: "helper", name, scopes, elsewhere: elsewhere?.() ?? [] }),
});

export class ScopedBackend implements PageBackend {
  readonly #link: ServedLink;
  readonly #node: PageBackend;

  constructor(link: ServedLink, node: PageBackend) {
    this.#link = link;
    this.#node = node;
  }

  async call(operation: string, request: unknown, hooks: CallHooks): Promise<unknown> {
    if (operation === "helper") return await route(ROUTES, operation, {}, { roles: ["visitor"], target: this.#link });
    // The router checks the same roles, but would answer that there is no such operation.
    if (!this.#may(operation)) throw notAllowed();
    const fields = typeof request === "object" ? request : null;
    // Delivering a balloon during the freeze would reveal the result.
    const limits = operation === "balloons" && { withoutHidden: true };
    // The link decides whose name is recorded, not the request.
    const reply = await this.#node.call(
      operation,
      { ...fields, ...limits, by: this.#link.name },
      { ...hooks, roles: this.#roles },
    );
    return operation === "node" ? withoutPrivate(reply as NodeInfo) : reply;
  }

  listen(listener: (event: PageEvent) => void): () => void {
    return this.#node.listen((event) => {
      const filtered = this.#filter(event);
      if (filtered !== undefined) listener(filtered);
    });
  }

  async file(): Promise<never> {
    throw notAllowed();
  }

  get #roles(): readonly Role[] {
    return this.#link.scopes.map((scope) => `helper:${scope}` as const);
  }

  #may(operation: string): boolean {
    return allows(operation, this.#roles);
  }

  /** A helper learns only that something has changed. */
  #filter(event: PageEvent): PageEvent | undefined {
    if (event.type === "hello") {
      const { version, at } = event;
      const state = event.state === "contest" ? "helper" : "starting";
      return {
        type: "hello",
        state,
        node: null,
        version,
        at,
        ...(this.#link.scopes.includes("jury") && { isJury: true }),
      };
    }
    if (event.type === "status") return this.#filter({ type: "changed", what: ["status"] });
    if (event.type !== "changed") return undefined;
    const what = event.what.filter((operation) => this.#may(operation));
    return what.length === 0 ? undefined : { type: "changed", what };
  }
}

/** The jury needs the problems' points and the judge's speed, but not the invite or this machine's details. */
function withoutPrivate({ type, node, role, contest, version, points, judge, problemsOpen }: NodeInfo): NodeInfo {
  const blank = { pid: 0, dataDirectory: "", addresses: [], invite: null, diskWarning: null, counters: null };
  return { type, node, role, contest, version, points, judge, problemsOpen, ...blank };
}

function notAllowed(): ApiError {
  return httpError(403, "this link does not allow that; ask the organizers");
}
