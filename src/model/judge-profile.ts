/** Judge profiles: how they are hashed, how archives record them, and which ones were released. */
import { integer, list, oneOf, type ShapeOf, struct, text } from "./codec.ts";
import { hashOf } from "./hashing.ts";
import type { Hash } from "./ids.ts";
import { LANGUAGES } from "./language.ts";

/** Everything that decides a run in a sandbox. */
export interface ProfileContents {
  readonly sandbox: "wasm" | "docker" | "fake";
  readonly languages: readonly string[];
  readonly costPerVirtualMs: number;
  /** The order of the entries is part of the hash. */
  readonly parts: Readonly<Record<string, string>>;
}

/** The hash that a manifest names. Each kind of sandbox keeps the encoding that it was released with. */
export function profileHash({ sandbox, languages, costPerVirtualMs, parts }: ProfileContents): Hash {
  const hashed = {
    wasm: ["dikast/profile/1", languages, costPerVirtualMs, Object.entries(parts)],
    docker: parts,
    fake: { languages, parts },
  }[sandbox];
  return hashOf(new TextEncoder().encode(JSON.stringify(hashed)));
}

/** The prefixes of the parts that belong to one built-in toolchain. All other parts affect every language. */
const TOOLCHAIN_PARTS: Readonly<Record<string, readonly string[]>> = {
  clang: ["c", "cpp"],
  python: ["python3"],
  javascript: ["javascript", "typescript"],
  typescript: ["typescript"],
};

/**
 * The hash of what decides the runs of one language: the common parts, its own, and `packParts` if it comes from a
 * pack. Two sandboxes that agree on it give the same results in that language, whatever their other languages are.
 */
export function languageProfileHash(
  { sandbox, costPerVirtualMs, parts }: Omit<ProfileContents, "languages">,
  language: string,
  packParts: Readonly<Record<string, string>> = {},
): Hash {
  const affects = ([name]: readonly [string, string]): boolean =>
    Object.entries(TOOLCHAIN_PARTS).every(([prefix, users]) => !name.startsWith(prefix) || users.includes(language));
  const own = [...Object.entries(parts).filter(affects), ...Object.entries(packParts)];
  const sorted = own.sort(([a], [b]) => (a < b ? -1 : 1));
  const hashed = ["dikast/language-profile/1", sandbox, language, costPerVirtualMs, sorted];
  return hashOf(new TextEncoder().encode(JSON.stringify(hashed)));
}

/** A profile's parts and the build of dikast that had them, as nodes store them and archives carry them. */
export const judgeRecord = struct({
  /** Version and commit. Unlike the other fields, it is not covered by the hash in the manifest. */
  build: text(80, /^[ -~]*$/),
  sandbox: oneOf(["wasm", "docker", "fake"]),
  languages: list(oneOf(LANGUAGES), 64),
  costPerVirtualMs: integer(1, Number.MAX_SAFE_INTEGER),
  parts: list(struct({ name: text(100), value: text(4096) }), 200),
});
export type JudgeRecord = ShapeOf<typeof judgeRecord>;
export const JUDGE_RECORD_BYTES_MAX = 256 * 1024;

export function profileOfRecord(record: JudgeRecord): ProfileContents {
  return { ...record, parts: Object.fromEntries(record.parts.map(({ name, value }) => [name, value])) };
}

/** The profiles of the embedded sandbox in released versions. Add a row after each release. */
const RELEASED_PROFILES: ReadonlyMap<string, string> = new Map([
  ["348b734507e0eac4d341fdb45dbf78998c540fb1a386d20c94c95f2f8dbb1f1e", "85cd43f"],
  ["b9a9d64639c92a60e9fefb708a28341ee4026a53c94eef895f8cfdf3dd361bef", "f2bfc31"],
  ["faaa7179d667542f7c76c39a97005015c683c51eb38003e0ef390e808dd5decb", "23db08c"],
  ["8c3684744b7c0802dcafb4096da96bdddc5f7acda0aa58bc59d9f0db03d0f00e", "7d256bc"],
]);

/** The release whose embedded sandbox has this profile. */
export function releaseOfProfile(hash: string): string | undefined {
  return RELEASED_PROFILES.get(hash);
}

/**
 * The release that started a contest, if a node with the `own` profile continues that contest after an upgrade.
 * Such a node judges with its own sandbox in place of the one that the manifest names.
 */
export function upgradedFrom(
  contestProfile: string,
  own: { readonly sandbox: string; readonly hash: string },
): string | undefined {
  return own.sandbox === "wasm" && own.hash !== contestProfile ? releaseOfProfile(contestProfile) : undefined;
}
