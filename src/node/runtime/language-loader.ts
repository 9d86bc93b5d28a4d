/** Loads the contest's languages ahead of time, so that a machine's first verdict is as quick as its later ones. */
import { isPackLanguage, type Language } from "../../../protocol/model/language-table.ts";
import type { Sandbox } from "../../../sandbox/index.ts";
import { isMemoryShort } from "../../../system/platform/index.ts";

export interface LanguageLoaderOptions {
  readonly sandbox: () => Promise<Pick<Sandbox, "warm" | "expectWork" | "unload">>;
  /** The contest's languages that this node judges. A language pack is listed once it has arrived. */
  readonly languages: () => readonly Language[];
  /** The first submission in such a language reports the error to its author. */
  readonly onFailed: (error: unknown) => void;
  readonly isMemoryShort?: () => boolean;
}

export class LanguageLoader {
  readonly #options: LanguageLoaderOptions;
  readonly #stopped = new AbortController();
  readonly #requested = new Set<Language>();
  #loading: Promise<void> = Promise.resolve();
  #isWorkExpected: boolean | undefined;

  constructor(options: LanguageLoaderOptions) {
    this.#options = options;
  }

  /** Call it regularly, because languages can arrive later. */
  async expectWork(isExpected: boolean): Promise<void> {
    if (isExpected !== this.#isWorkExpected) {
      // The sandbox may have unloaded everything while no work was expected.
      if (this.#isWorkExpected === false) this.#requested.clear();
      this.#isWorkExpected = isExpected;
      (await this.#options.sandbox()).expectWork?.(isExpected);
    }
    if (isExpected) await this.load();
  }

  /**
   * Resolves when the languages are loaded. This pays off even long before the start, because most of the work of the
   * first loading is kept on the disk.
   */
  async load(): Promise<void> {
    const { sandbox, languages, onFailed } = this.#options;
    const { signal } = this.#stopped;
    // A pack's compiler takes as much memory as all built-in languages together.
    const skipsPacks = (this.#options.isMemoryShort ?? isMemoryShort)();
    const missing = languages().filter((each) => !this.#requested.has(each) && !(skipsPacks && isPackLanguage(each)));
    for (const language of missing) this.#requested.add(language);
    if (missing.length > 0)
      this.#loading = this.#loading
        .then(async () => await (await sandbox()).warm(missing, { signal }))
        .catch((error: unknown) => (signal.aborted ? undefined : onFailed(error)));
    await this.#loading;
  }

  /**
   * Call it after a check that has loaded the languages. The sandbox cannot tell that check from someone's work, and
   * would keep about 1 GiB for minutes in case they continue.
   */
  async unloadUnlessExpected(): Promise<void> {
    await this.#loading;
    if (this.#isWorkExpected === false) await (await this.#options.sandbox()).unload?.();
  }

  stop(): void {
    this.#stopped.abort(new Error("the node stops"));
  }
}
