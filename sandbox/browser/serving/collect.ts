/** Finds what a language needs by starting its engine and its compiler, and recording what they read. */
import type { Language } from "../../../protocol/model/language.ts";
import { FREE_RUN_COMPILE_LIMITS } from "../../judging/index.ts";
import type { Pack } from "../../packs/format.ts";
import { SandboxError } from "../../sandbox.ts";
import { createClangToolchain, SAMPLES } from "../../wasm/clang/index.ts";
import { PRICES_FILE } from "../../wasm/clang/fixed-prices.ts";
import { createInterpretedToolchains } from "../../wasm/evaluator/toolchains.ts";
import { installedFile } from "../../wasm/host/index.ts";
import { startRecording } from "../../wasm/host/node/recording.ts";
import { PACK_LANGUAGE_TABLE } from "../../wasm/pack-languages.ts";
import { createEngines } from "../../wasm/runner/index.ts";

type Files = ReadonlyMap<string, Uint8Array>;

export interface Collected {
  readonly run: Files;
  readonly compile: Files;
}

export async function collect(language: Language, pack: Pack | undefined, cacheDirectory: string): Promise<Collected> {
  if (pack !== undefined) return collectPack(pack, cacheDirectory);
  const run = startRecording();
  if (language === "c" || language === "cpp") {
    installedFile(PRICES_FILE);
    const compile = startRecording();
    const clang = createClangToolchain({ cacheDirectory });
    // C does not use the compiler's snapshot. That would add a third to the download, and a browser makes it quickly.
    await clang.c.compile(SAMPLES.c.slice(0, 1), FREE_RUN_COMPILE_LIMITS);
    return { run, compile };
  }
  const engines = createEngines({ cacheDirectory });
  const toolchain = createInterpretedToolchains(cacheDirectory, engines).get(language);
  if (toolchain === undefined) throw new SandboxError("DIKAST_SANDBOX_PACK", `there is no pack for ${language}`);
  await toolchain.warm();
  return { run, compile: new Map() };
}

function collectPack(pack: Pack, cacheDirectory: string): Collected {
  const { language, version, sources, hash, names } = pack;
  const description = Buffer.from(JSON.stringify({ language, version, sources, hash, names }));
  const forRuns = new Set<string>();
  const read = (name: string): Uint8Array => {
    forRuns.add(name);
    return pack.read(name);
  };
  PACK_LANGUAGE_TABLE[language]?.createEngine({ ...pack, read }, { cacheDirectory });
  const filesOf = (wanted: Iterable<string>): [string, Uint8Array][] =>
    Array.from(wanted, (name) => [`pack:${hash}/${name}`, pack.read(name)]);
  return {
    run: new Map([[`pack:${hash}`, description], ...filesOf(forRuns)]),
    compile: new Map(filesOf(names.filter((name) => !forRuns.has(name)))),
  };
}
