/** The page of a node that takes part in nothing yet: it waits until somebody has chosen a contest there. */
import type { FirstPageOperations, PageEvent } from "../../api/operations/index.ts";
import { HttpError } from "../http/responses.ts";
import type { PageBackend } from "./backend.ts";

type Operations = FirstPageOperations;
export type NearbyContest = Operations["contests"]["reply"]["nearby"][number];
export type EarlierContest = Operations["contests"]["reply"]["earlier"][number];

/** Making a contest (`src/contest-making`), which this page only carries. */
export interface MakingPage {
  readonly answers: (operation: string) => boolean;
  readonly call: (operation: string, request: Fields) => Promise<unknown>;
  readonly file: PageBackend["file"];
  /** Hears when `making` has another answer. */
  readonly listen: (listener: () => void) => () => void;
}

export interface FirstPageOptions {
  readonly version: string;
  /** What an invite says. @throws an error with a code when it is none, or of no use any more */
  readonly open: (text: string) => Omit<Operations["invite"]["reply"], "type">;
  readonly earlier: () => readonly EarlierContest[];
  /** Asks this network, which shows there that somebody does; absent: it is never asked. */
  readonly look?: () => Promise<readonly NearbyContest[]>;
  /** Absent: contests are made elsewhere. */
  readonly making?: MakingPage;
}

export type Choice =
  | { readonly type: "join"; readonly text: string; readonly name: string }
  | { readonly type: "continue"; readonly contest: string }
  /** This node becomes the sage of a contest that was made here. */
  | {
      readonly type: "serve";
      readonly folder: string;
      readonly port: number;
      readonly announce: readonly string[];
      readonly isNew: boolean;
    };

type Fields = Readonly<Record<string, unknown>>;

const INVITE_CHARACTERS_MAX = 16_384;
const NAME_CHARACTERS_MAX = 60;

export class FirstPage implements PageBackend {
  readonly #options: FirstPageOptions;
  readonly #choice = Promise.withResolvers<Choice>();
  #isChosen = false;

  constructor(options: FirstPageOptions) {
    this.#options = options;
  }

  /** The first one that somebody makes. */
  get choice(): Promise<Choice> {
    return this.#choice.promise;
  }

  async call(operation: string, request: unknown): Promise<unknown> {
    const fields: Fields = { ...(typeof request === "object" ? request : null) };
    const { making } = this.#options;
    if (making?.answers(operation) === true) return await making.call(operation, fields);
    if (!Object.hasOwn(ANSWERS, operation)) {
      const reason = "this node takes part in no contest yet";
      throw new HttpError({ status: 409, code: "DIKAST_NO_CONTEST", reason });
    }
    return await ANSWERS[operation as keyof Operations](this.#options, fields, (choice) => this.choose(choice));
  }

  async file(problem: string, file: string): ReturnType<PageBackend["file"]> {
    return await this.#options.making?.file(problem, file);
  }

  listen(listener: (event: PageEvent) => void): () => void {
    listener({ type: "hello", state: "first-page", node: null, version: this.#options.version, at: Date.now() });
    return this.#options.making?.listen(() => listener({ type: "changed", what: ["making"] })) ?? (() => undefined);
  }

  /** @throws HttpError after the first one */
  choose(choice: Choice): void {
    if (this.#isChosen)
      throw new HttpError({
        status: 409,
        code: "DIKAST_STARTING",
        reason: "the node is already on its way into a contest",
      });
    this.#isChosen = true;
    // The answer first: the page goes on with what the events say.
    setImmediate(() => this.#choice.resolve(choice));
  }
}

type Answers = {
  readonly [Name in keyof Operations]: (
    options: FirstPageOptions,
    request: Fields,
    choose: (choice: Choice) => void,
  ) => Operations[Name]["reply"] | Promise<Operations[Name]["reply"]>;
};

const ANSWERS: Answers = {
  invite: ({ open }, request) => ({ type: "invite", ...open(textIn(request, "text", INVITE_CHARACTERS_MAX)) }),
  join: ({ open }, request, choose) => {
    const text = textIn(request, "text", INVITE_CHARACTERS_MAX);
    const name = textIn(request, "name", NAME_CHARACTERS_MAX).trim();
    open(text);
    if (name === "") throw malformed("a name for the board is needed");
    choose({ type: "join", text, name });
    return { type: "joined" };
  },
  contests: async ({ earlier, look }, request) => ({
    type: "contests",
    earlier: earlier(),
    looks: look !== undefined,
    nearby: request["look"] === true && look !== undefined ? await look() : [],
  }),
  continue: ({ earlier }, { contest }, choose) => {
    const known = earlier().find((each) => each.contest === contest);
    if (known === undefined) throw malformed("this data directory has no such contest");
    choose({ type: "continue", contest: known.contest });
    return { type: "joined" };
  },
};

function textIn(fields: Fields, name: string, charactersMax: number): string {
  const value = fields[name];
  if (typeof value !== "string" || !value.isWellFormed()) throw malformed(`\`${name}\` is no text`);
  if (value.length > charactersMax) throw malformed(`\`${name}\` has more than ${charactersMax} characters`);
  return value;
}

function malformed(reason: string): HttpError {
  return new HttpError({ status: 400, code: "DIKAST_API_MALFORMED", reason });
}
