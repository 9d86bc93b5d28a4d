/** What a helper's link can do: the operations of its scopes, and nothing else. */
import type { BalloonView, HelperScope, OperationName, PageEvent } from "../../api/operations/index.ts";
import { HttpError } from "../http/responses.ts";
import type { CallHooks, PageBackend } from "../page/backend.ts";

export const SCOPES: Readonly<Record<HelperScope, ReadonlySet<OperationName>>> = {
  balloons: new Set(["balloons", "tick-balloon"]),
  printing: new Set(["prints", "print-pages", "print-done"]),
};

export interface HelperLink {
  /** Shown to the organizers; tells nothing of the token. */
  readonly id: string;
  /** Whom it was made for. */
  readonly name: string;
  readonly scopes: readonly HelperScope[];
}

export class ScopedBackend implements PageBackend {
  readonly #link: HelperLink;
  /** The node's, whatever it is now. */
  readonly #node: () => PageBackend;

  constructor(link: HelperLink, node: () => PageBackend) {
    this.#link = link;
    this.#node = node;
  }

  async call(operation: string, request: unknown, hooks: CallHooks): Promise<unknown> {
    const { name, scopes } = this.#link;
    if (operation === "helper") return { type: "helper", name, scopes };
    if (!this.#may(operation)) throw notAllowed();
    const fields = typeof request === "object" ? request : null;
    // The link's holder answers for what it does.
    const reply = await this.#node().call(operation, { ...fields, by: name }, hooks);
    return operation === "balloons" ? withoutHidden(reply as BalloonsReply) : reply;
  }

  listen(listener: (event: PageEvent) => void): () => void {
    return this.#node().listen((event) => {
      const told = this.#told(event);
      if (told !== undefined) listener(told);
    });
  }

  async file(): Promise<never> {
    throw notAllowed();
  }

  #may(operation: string): boolean {
    return this.#link.scopes.some((scope) => (SCOPES[scope] as ReadonlySet<string>).has(operation));
  }

  /** That there is something new, never what. */
  #told(event: PageEvent): PageEvent | undefined {
    if (event.type === "hello") {
      const { version, at } = event;
      const state = event.state === "contest" ? "helper" : "starting";
      return { type: "hello", state, node: null, version, at };
    }
    if (event.type !== "changed") return undefined;
    const what = event.what.filter((operation) => this.#may(operation));
    return what.length === 0 ? undefined : { type: "changed", what };
  }
}

interface BalloonsReply {
  readonly balloons: readonly BalloonView[];
}

/** A balloon that is carried through the hall tells everybody what the freeze hides. */
function withoutHidden(reply: BalloonsReply): BalloonsReply {
  return { ...reply, balloons: reply.balloons.filter(({ isHidden }) => !isHidden) };
}

function notAllowed(): HttpError {
  const reason = "this link cannot do that; ask the organizers";
  return new HttpError({ status: 403, code: "DIKAST_NOT_ALLOWED", reason });
}
