/** The page's backend while the node has no contest. It waits for the user to choose or create one. */
import type { FirstPageOperations, PageEvent } from "../../api/operations/index.ts";
import * as v from "valibot";
import { ApiError, malformed } from "../../api/client/index.ts";
import { name, parseRequest, text } from "../../api/operations/schemas.ts";
import type { PageBackend } from "./backend.ts";

type Operations = FirstPageOperations;
export type NearbyContest = Operations["contests"]["reply"]["nearby"][number];
export type EarlierContest = Operations["contests"]["reply"]["earlier"][number];

/** Contest setup, whose operations this page only forwards. */
export interface SetupPage {
  readonly answers: (operation: string) => boolean;
  readonly call: (operation: string, request: Fields) => Promise<unknown>;
  readonly file: PageBackend["file"];
  /** Calls the listener when the reply of `making` changes. */
  readonly listen: (listener: () => void) => () => void;
}

export interface FirstPageOptions {
  readonly version: string;
  /** Decodes an invite. @throws an error with a code if it is invalid or has expired */
  readonly open: (text: string) => Omit<Operations["invite"]["reply"], "type">;
  readonly earlier: () => readonly EarlierContest[];
  /** Searches the local network, where others can see the query. Absent if the settings forbid it. */
  readonly look?: () => Promise<readonly NearbyContest[]>;
  /** The directory that is listed unless the user enters another. */
  readonly directoryUrl?: string;
  /** Absent if this page cannot create contests. */
  readonly making?: SetupPage;
}

export type Choice =
  | { readonly type: "join"; readonly text: string; readonly name: string }
  | { readonly type: "continue"; readonly contest: string }
  /** This node becomes the sage of a contest that was created here. */
  | {
      readonly type: "serve";
      readonly folder: string;
      readonly port: number;
      readonly announce: readonly string[];
      readonly isNew: boolean;
    };

type Fields = Readonly<Record<string, unknown>>;

const invite = v.object({ text: text(16_384) });
const join = v.object({ ...invite.entries, name });

export class FirstPage implements PageBackend {
  readonly #options: FirstPageOptions;
  readonly #choice = Promise.withResolvers<Choice>();
  #isChosen = false;

  constructor(options: FirstPageOptions) {
    this.#options = options;
  }

  /** Resolves with the first choice. */
  get choice(): Promise<Choice> {
    return this.#choice.promise;
  }

  async call(operation: string, request: unknown): Promise<unknown> {
    const fields: Fields = { ...(typeof request === "object" ? request : null) };
    const { making } = this.#options;
    if (making?.answers(operation) === true) return await making.call(operation, fields);
    if (!Object.hasOwn(ANSWERS, operation))
      throw new ApiError("DIKAST_NO_CONTEST", "this node has not joined a contest yet", { status: 409 });
    return await ANSWERS[operation as keyof Operations](this.#options, fields, (choice) => this.choose(choice));
  }

  async file(problem: string, file: string): ReturnType<PageBackend["file"]> {
    return await this.#options.making?.file(problem, file);
  }

  listen(listener: (event: PageEvent) => void): () => void {
    listener({ type: "hello", state: "first-page", node: null, version: this.#options.version, at: Date.now() });
    return this.#options.making?.listen(() => listener({ type: "changed", what: ["making"] })) ?? (() => undefined);
  }

  /** @throws ApiError if a contest was already chosen */
  choose(choice: Choice): void {
    if (this.#isChosen) throw new ApiError("DIKAST_STARTING", "the node is already joining a contest", { status: 409 });
    this.#isChosen = true;
    // The reply goes out first. The page then follows the events.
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
  invite: ({ open }, request) => ({ type: "invite", ...open(parseRequest(invite, request).text) }),
  join: ({ open }, request, choose) => {
    const parsed = parseRequest(join, request);
    open(parsed.text);
    choose({ type: "join", ...parsed });
    return { type: "joined" };
  },
  contests: async ({ earlier, look }, request) => ({
    type: "contests",
    earlier: earlier(),
    looks: look !== undefined,
    nearby: request["look"] === true && look !== undefined ? await look() : [],
  }),
  directory: async ({ directoryUrl = "" }, request) => {
    const url = parseRequest(v.object({ url: v.pipe(v.string(), v.maxLength(2_000)) }), request).url || directoryUrl;
    if (url === "") return { type: "directory", url, contests: [], invalid: 0 };
    const { downloadDirectory, listContests } = await import("../../node/directory/index.ts");
    const { fastVerifier } = await import("../../node/identity/index.ts");
    const { contests, invalid } = listContests(fastVerifier, await downloadDirectory(url), url);
    return { type: "directory", url, contests, invalid: invalid.length };
  },
  continue: ({ earlier }, { contest }, choose) => {
    const known = earlier().find((each) => each.contest === contest);
    if (known === undefined) throw malformed("this data directory has no such contest");
    choose({ type: "continue", contest: known.contest });
    return { type: "joined" };
  },
};
