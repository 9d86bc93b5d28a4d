/** The home page's backend: the data directory's contests, and what spans them. */
import * as v from "valibot";
import type { PageEvent } from "../api/operations/index.ts";
import { DONE, operationOn, type Row, runOperation, type TypesOf } from "../api/operations/operation.ts";
import { hash, nothing } from "../api/operations/schemas.ts";
import { HOME_PATH } from "../model/contest-path.ts";
import { type KnownContest, scheduleIn, stageOf } from "../node/config/index.ts";
import { type EarlierContest, FirstPage, type FirstPageOptions, type PageFile } from "../servers/page/index.ts";
import { BACKUP_OPERATIONS, backupNamed } from "./backup/operations.ts";
import type { HomeBackend, PageHost } from "./pages.ts";
import { isRestored } from "./restored.ts";
import { historyIn } from "./summary.ts";
import { version } from "./version.ts";

const operation = operationOn<PageHost>();

const HOME_OPERATIONS = {
  /** The owner's submissions in all contests, newest first. */
  history: operation({
    request: nothing,
    allow: ["owner"],
    run: async ({ opener, runs }) => {
      await Promise.all(runs.map(async (run) => await run.saveSummary()));
      const all = await Promise.all(
        opener
          .contests()
          .map(async ({ contest, name, directory }) =>
            (await historyIn(directory)).map((each) => ({ ...each, contest, contestName: name ?? "" })),
          ),
      );
      return { type: "history", submissions: all.flat().toSorted((a, b) => b.at - a.at) };
    },
  }),
  ...BACKUP_OPERATIONS,
  /** Takes one contest offline. The others keep running. */
  "stop-contest": operation({
    request: v.object({ contest: hash }),
    allow: ["owner"],
    run: async ({ runs }, { contest }) => {
      const run = runs.find(({ node }) => (node?.contest as string | undefined) === contest);
      run?.end("asked to stop");
      await run?.ended;
      return DONE;
    },
  }),
};

export type HomeOperations = TypesOf<typeof HOME_OPERATIONS>;

export class Home implements HomeBackend {
  readonly #host: PageHost;
  readonly #page: FirstPage;
  readonly close: () => Promise<void>;

  constructor(host: PageHost, options: Omit<FirstPageOptions, "version" | "earlier">, close: () => Promise<void>) {
    this.#host = host;
    this.#page = new FirstPage({ ...options, version: version(), earlier: () => host.opener.contests().map(listed) });
    this.close = close;
    void host.opener.summarizeAll();
  }

  async call(name: string, request: unknown): Promise<unknown> {
    if (!Object.hasOwn(HOME_OPERATIONS, name)) return await this.#page.call(name, request);
    const row: Row<PageHost> = HOME_OPERATIONS[name as keyof HomeOperations];
    return await runOperation(row, ["owner"], this.#host, request);
  }

  async download(file: string): Promise<string | undefined> {
    return await Promise.resolve(backupNamed(this.#host.options.root, file));
  }

  async file(problem: string, file: string): Promise<PageFile | undefined> {
    return await this.#page.file(problem, file);
  }

  listen(listener: (event: PageEvent) => void): () => void {
    return this.#page.listen((event) => listener(event.type === "hello" ? { ...event, base: HOME_PATH } : event));
  }
}

function listed({
  contest,
  name,
  role,
  displayName,
  usedAt,
  directory,
  isRunning,
  source,
}: KnownContest): EarlierContest {
  const schedule = scheduleIn(directory);
  return {
    contest,
    name: name ?? null,
    organizes: role === "sage",
    displayName: displayName ?? null,
    lastUsedAt: usedAt ?? null,
    stage: schedule === undefined ? null : stageOf(schedule, Date.now()),
    startsAt: schedule?.startsAt ?? null,
    endsAt: schedule?.endsAt ?? null,
    isOnline: isRunning,
    isReadOnly: isRestored(directory),
    source: source ?? null,
  };
}
