/** What `run`, `test` and `verify` have in common: the sandbox, sources from disk. */
import { InvalidArgumentError, Option } from "commander";
import { type Language, languageNamed, LANGUAGES } from "../../../src/model/language.ts";
import type { Sandbox, SourceFile } from "../../../sandbox/index.ts";
import { CommandError, EXIT_INTERRUPTED } from "../../support/output.ts";
import { readProgramFiles } from "../../support/program-files.ts";

export { readInput } from "../../support/program-files.ts";

export type SandboxKind = "wasm" | "docker" | "fake";

export function sandboxOption(): Option {
  return new Option("--sandbox <kind>", "the sandbox that runs the program")
    .choices(["wasm", "docker", "fake"])
    .default("wasm");
}

/** @throws CommandError if the sandbox is not available. */
export async function openSandbox(kind: SandboxKind): Promise<Sandbox> {
  switch (kind) {
    case "fake": {
      const { FakeSandbox } = await import("../../../sandbox/fake/index.ts");
      return new FakeSandbox();
    }
    case "wasm": {
      const { createWasmSandbox } = await import("../../../sandbox/wasm/evaluator/index.ts");
      return await createWasmSandbox();
    }
    case "docker": {
      const { createDockerSandbox } = await import("../../../sandbox/docker/index.ts");
      return await createDockerSandbox();
    }
  }
}

/**
 * Opens a sandbox, runs `use`, closes it whatever happens; Ctrl-C cancels at once. What `use` returns becomes the exit code.
 * @throws whatever `use` throws; `DIKAST_INTERRUPTED` when cancelled.
 */
export async function withSandbox(
  kind: SandboxKind,
  use: (sandbox: Sandbox, signal: AbortSignal) => Promise<number>,
): Promise<void> {
  await withInterrupt(async (signal) => {
    const sandbox = await openSandbox(kind);
    try {
      process.exitCode = await use(sandbox, signal);
    } finally {
      await sandbox.close();
    }
  });
}

/** Ctrl-C fires the signal. @throws whatever `use` throws; `DIKAST_INTERRUPTED` when cancelled. */
export async function withInterrupt(use: (signal: AbortSignal) => Promise<void>): Promise<void> {
  const controller = new AbortController();
  const cancel = (): void => controller.abort(new CommandError("DIKAST_INTERRUPTED", "interrupted", EXIT_INTERRUPTED));
  process.once("SIGINT", cancel);
  process.once("SIGTERM", cancel);
  try {
    await use(controller.signal);
  } finally {
    process.removeListener("SIGINT", cancel);
    process.removeListener("SIGTERM", cancel);
  }
}

const SOURCE_BYTES_MAX = 16 * 1024 * 1024;

/** A program from disk, in a language that the sandbox has. @throws CommandError in every other case. */
export async function readProgramFor(
  sandbox: Sandbox,
  files: readonly string[],
  named: string | undefined,
): Promise<{ readonly language: Language; readonly sources: readonly SourceFile[] }> {
  const program = await readProgramOf(files, named);
  return { ...program, language: knownTo(sandbox, program.language) };
}

/** As {@link readProgramFor}, whatever sandbox will run it. */
export async function readProgramOf(
  files: readonly string[],
  named: string | undefined,
): Promise<{ readonly language: Language; readonly sources: readonly SourceFile[] }> {
  const program = await readProgramFiles(files, named, SOURCE_BYTES_MAX);
  return {
    language: program.language,
    sources: program.files.map(({ filename, source }) => ({ name: filename, bytes: source })),
  };
}

function knownTo(sandbox: Sandbox, language: Language): Language {
  if (sandbox.profile.languages.includes(language)) return language;
  throw new CommandError(
    "DIKAST_NO_LANGUAGE",
    `the ${sandbox.profile.sandbox} sandbox does not support ${language} (it supports ${sandbox.profile.languages.join(", ")})`,
  );
}

export function languageOption(): Option {
  return new Option(
    "-l, --language <id>",
    `override the language given by the file extension: ${LANGUAGES.join(", ")}`,
  ).argParser((text: string): Language => {
    const language = languageNamed(text);
    if (language === undefined) throw new InvalidArgumentError(`Expected one of ${LANGUAGES.join(", ")}.`);
    return language;
  });
}

export function positiveNumber(text: string): number {
  const value = Number(text);
  if (!(value > 0 && value <= 1_000_000)) throw new InvalidArgumentError("Expected a number greater than 0.");
  return value;
}
