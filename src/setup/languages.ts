/** Which languages a contest from this machine can offer, and the language packs that are being built. */
import type { SetupLanguage } from "../api/operations/types.ts";
import { EMBEDDED_LANGUAGES, type Language, LANGUAGE_NAMES, LANGUAGES } from "../../protocol/model/language-table.ts";
import { SetupError } from "./errors.ts";
import type { LanguageTools } from "./tools.ts";

export class LanguageChoice {
  readonly #tools: LanguageTools | undefined;
  readonly #onChange: () => void;
  readonly #onAdded: () => Promise<void>;
  /** How much of each running build is done, from 0 to 1. */
  readonly #shares = new Map<Language, number>();
  readonly #faults = new Map<Language, string>();
  #stopped = new AbortController();

  constructor(tools: LanguageTools | undefined, onChange: () => void, onAdded: () => Promise<void>) {
    this.#tools = tools;
    this.#onChange = onChange;
    this.#onAdded = onAdded;
  }

  get view(): readonly SetupLanguage[] {
    return LANGUAGES.map((language) => ({
      language,
      state: this.#shares.has(language) ? "adding" : this.#stateOf(language),
      share: this.#shares.get(language) ?? 0,
      fault: this.#faults.get(language) ?? null,
    }));
  }

  /** Starts building a language's pack. {@link view} shows how it goes. */
  add(language: Language): void {
    if (this.#shares.has(language)) return;
    if (this.#stateOf(language) !== "addable")
      throw new SetupError("DIKAST_MAKING_UNREADY", `there is no pack to add for ${LANGUAGE_NAMES[language]}`);
    const onProgress = (share: number): void => {
      this.#shares.set(language, share);
      this.#onChange();
    };
    this.#faults.delete(language);
    onProgress(0);
    void this.#tools
      ?.add(language, { signal: this.#stopped.signal, onProgress })
      .then(this.#onAdded)
      .catch((error: unknown) => this.#faults.set(language, (error as Error).message))
      .finally(() => {
        this.#shares.delete(language);
        this.#onChange();
      });
  }

  get isBusy(): boolean {
    return this.#shares.size > 0;
  }

  stop(): void {
    this.#stopped.abort();
    this.#stopped = new AbortController();
  }

  #stateOf(language: Language): SetupLanguage["state"] {
    return this.#tools?.stateOf(language) ?? (EMBEDDED_LANGUAGES.includes(language) ? "ready" : "docker");
  }
}
