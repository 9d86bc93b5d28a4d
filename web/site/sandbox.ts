/** The site's sandbox. Its script and its compilers load when the first program runs. */
import { signal } from "@preact/signals";
import type { JudgeProfile, Sandbox } from "../../sandbox/index.ts";
import type { Language } from "../../protocol/model/index.ts";
import type { BrowserSandbox } from "../sandbox/index.ts";
import { siteUrl } from "./addresses.ts";
import { readTestFile } from "./data.ts";

/** Null until it is needed. */
export const startedSandbox = signal<BrowserSandbox | null>(null);

/** Answer files need no compiler, but the judge's script comes with one. This picks the smallest. */
export function judgeLanguage({ languages }: JudgeProfile): Language {
  return (["javascript", "python3"] as const).find((each) => languages.includes(each)) ?? languages[0] ?? "javascript";
}

export async function browserSandbox(profile: JudgeProfile): Promise<BrowserSandbox> {
  const module = await import("../sandbox/index.ts");
  return (startedSandbox.value ??= new module.BrowserSandbox({
    url: siteUrl("toolchains/"),
    readFile: readTestFile,
    anyLanguage: judgeLanguage(profile),
  }));
}

export function lazySandbox(profile: JudgeProfile): Sandbox {
  return {
    profile,
    judge: async (task, options) => await (await browserSandbox(profile)).judge(task, options),
    run: async (task, options) => await (await browserSandbox(profile)).run(task, options),
    prepare: async (problem, directory, options) =>
      await (await browserSandbox(profile)).prepare(problem, directory, options),
    warm: async (languages, options) => await (await browserSandbox(profile)).warm(languages, options),
    close: async () => await startedSandbox.peek()?.close(),
  };
}
