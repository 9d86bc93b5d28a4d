/** Everything that decides a run of the embedded sandbox, and its hash (protocol.md §7). */
import { profileHash } from "../../../protocol/model/judge-profile.ts";
import { EMBEDDED_LANGUAGES, type Language } from "../../../protocol/model/language-table.ts";
import type { JudgeProfile } from "../../sandbox.ts";
import {
  C_COST_TABLE,
  COST_PER_VIRTUAL_MS,
  COST_TABLE,
  COST_TABLE_VERSION,
  INTERPRETER_COST_TABLE,
  PYTHON_COST_TABLE,
  METER_VERSION,
} from "../meter/index.ts";
import { JUDGING_VERSION } from "../../judging/index.ts";
import { PACK_LANGUAGE_TABLE } from "../pack-languages.ts";
import { STACK_BYTES_MAX, WASI_VERSION } from "../wasi/index.ts";
import { sha256 } from "../sha256.ts";

export const SANDBOX_LANGUAGES: readonly Language[] = EMBEDDED_LANGUAGES;

/** @param toolchainParts names and hashes of compilers and runtimes. */
export function judgeProfile(toolchainParts: Readonly<Record<string, string>>): JudgeProfile {
  const parts: Record<string, string> = {
    ...toolchainParts,
    "clang.costs": sha256(JSON.stringify(C_COST_TABLE)),
    "meter.version": String(METER_VERSION),
    "meter.costs": `${COST_TABLE_VERSION} ${sha256(JSON.stringify([COST_TABLE, INTERPRETER_COST_TABLE, PYTHON_COST_TABLE]))}`,
    "judging.version": String(JUDGING_VERSION),
    "meter.stackBytes": String(STACK_BYTES_MAX),
    "wasi.version": String(WASI_VERSION),
  };
  const sorted = Object.entries(parts).sort(([a], [b]) => (a < b ? -1 : 1));
  const contents = {
    sandbox: "wasm",
    languages: SANDBOX_LANGUAGES,
    costPerVirtualMs: COST_PER_VIRTUAL_MS,
    parts: Object.fromEntries(sorted),
  } as const;
  const packParts = Object.fromEntries(Object.entries(PACK_LANGUAGE_TABLE).map(([id, row]) => [id, row.parts]));
  return { ...contents, hash: profileHash(contents), packParts };
}
