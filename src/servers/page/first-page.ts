/** The home page's backend: it lists the contests, and joins or creates another. */
import { currentTime } from "../../../system/clock/index.ts";
import { ApiError, malformed } from "../../api/client/index.ts";
import {
  type EarlierContest,
  FIRST_PAGE_OPERATIONS,
  type Joined,
  type NearbyContest,
} from "../../api/operations/home.ts";
import type { TypesOf } from "../../api/operations/operation.ts";
import { implement, route, type Routes } from "../../api/operations/router.ts";
import type { PageEvent } from "../../api/operations/types.ts";
import type { PageBackend } from "./backend.ts";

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
  readonly open: (text: string) => {
    readonly contest: string;
    readonly sages: readonly string[];
    readonly needsName: boolean;
    readonly isForStandby?: true;
  };
  readonly earlier: () => readonly EarlierContest[];
  /** Searches the local network, where others can see the query. Absent if the settings forbid it. */
  readonly look?: () => Promise<readonly NearbyContest[]>;
  /** The directory that is listed unless the user enters another. */
  readonly directoryUrl?: string;
  /** The contest setup, under the option's released name. Absent if this page cannot create contests. */
  readonly making?: SetupPage;
  /** Starts the contest and returns the path of its page. Without it, only one choice is taken: `FirstPage.choice`. */
  readonly start?: (choice: Choice) => Promise<string>;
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

type Target = FirstPageOptions & { readonly choose: (choice: Choice) => Promise<Joined> };

const ROUTES: Routes<Target> = implement(FIRST_PAGE_OPERATIONS, {
  invite: ({ open }, request) => ({ type: "invite", ...open(request.text) }),
  join: async ({ open, choose }, request) => {
    open(request.text);
    return await choose({ type: "join", ...request });
  },
  contests: async ({ earlier, look }, request) => ({
    type: "contests",
    earlier: earlier(),
    looks: look !== undefined,
    nearby: request.look && look !== undefined ? await look() : [],
  }),
  directory: async ({ directoryUrl = "" }, request) => {
    const url = request.url || directoryUrl;
    const { downloadDirectory, listContests } = await import("../../node/directory/index.ts");
    const { fastVerifier } = await import("../../node/identity/index.ts");
    const listed = url === "" ? undefined : listContests(fastVerifier, await downloadDirectory(url), url);
    return { type: "directory", url, contests: listed?.contests ?? [], invalid: listed?.invalid.length ?? 0 };
  },
  continue: async ({ earlier, choose }, { contest }) => {
    if (!earlier().some((each) => each.contest === contest)) throw malformed("this data directory has no such contest");
    return await choose({ type: "continue", contest });
  },
});

export type FirstPageOperations = TypesOf<typeof FIRST_PAGE_OPERATIONS>;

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

  async call(called: string, request: unknown): Promise<unknown> {
    const fields: Fields = { ...(typeof request === "object" ? request : null) };
    const setup = this.#options.making;
    if (setup?.answers(called) === true) return await setup.call(called, fields);
    if (!Object.hasOwn(ROUTES, called))
      throw new ApiError("DIKAST_NO_CONTEST", "this node has not joined a contest yet", { status: 409 });
    const choose = async (choice: Choice): Promise<Joined> => {
      const { start } = this.#options;
      if (start !== undefined) return { type: "joined", path: await start(choice) };
      this.choose(choice);
      return { type: "joined" };
    };
    return await route(ROUTES, called, fields, { roles: ["owner"], target: { ...this.#options, choose } });
  }

  async file(problem: string, file: string): ReturnType<PageBackend["file"]> {
    return await this.#options.making?.file(problem, file);
  }

  listen(listener: (event: PageEvent) => void): () => void {
    listener({ type: "hello", state: "first-page", node: null, version: this.#options.version, at: currentTime() });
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
