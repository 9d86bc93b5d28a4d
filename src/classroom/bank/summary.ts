/** What the bank knows about a package, and how it recognizes a problem in another folder: by its tests' content. */
import { createHash, hash } from "node:crypto";
import { createReadStream, statSync } from "node:fs";
import { readFile } from "node:fs/promises";
import path from "node:path";
import * as v from "valibot";
import { type ProblemPackage, readPackage } from "../../../problems/packages/index.ts";
import { nameKey } from "../../../protocol/model/index.ts";
import { testsOf } from "../../../protocol/model/problem.ts";
import { attempt, ifMissing, ifUnreadable } from "../../../system/files/index.ts";
import { parseYamlText } from "../../../system/yaml/index.ts";
import { DIFFICULTIES, type Difficulty, TOPIC_CHARACTERS_MAX, TOPICS_MAX } from "../../api/views/index.ts";

/** 48 bits. One collision among all tests of a bank is unlikely, and would not make two problems related. */
const DIGEST_CHARACTERS = 8;
const ID_DIGITS = 12;
const NAME_CHARACTERS_MAX = 200;
/** Different problems can share a few trivial tests, such as 1 → 1, but not this many. */
const TELLING_TESTS = 10;
const FEW_TESTS = 3;
/** Codeforces' ratings, which its tags write as `*1500`. */
const [MEDIUM_RATING, HARD_RATING] = [1_400, 2_000];
const RATING = /^\*\d{3,4}$/;

export const summarySchema = v.object({
  name: v.string(),
  topics: v.array(v.string()),
  difficulty: v.nullable(v.picklist(DIFFICULTIES)),
  tests: v.array(v.string()),
});

export interface Fingerprint {
  readonly name: string;
  /** A digest of each hidden test's input and answer, sorted. */
  readonly tests: readonly string[];
}

export interface Summary extends Fingerprint {
  readonly topics: readonly string[];
  readonly difficulty: Difficulty | null;
}

/** Reads all tests. @throws PackageError */
export async function summaryIn(directory: string): Promise<Summary> {
  const read = await readPackage(directory);
  const yaml = await readFile(path.join(directory, "problem.yaml"), "utf8").catch(ifMissing(""));
  const stated = String(parseYamlText(yaml).document.get("difficulty")).toLowerCase();
  const keywords = topicsOf(read.keywords);
  return {
    ...(await fingerprintOf(read)),
    topics: keywords.filter((word) => difficultyOf(word) === undefined).slice(0, TOPICS_MAX),
    difficulty: [stated, ...keywords].map(difficultyOf).find(Boolean) ?? null,
  };
}

/** One spelling for each topic, so that "Graphs" and "graphs" are one filter. */
export function topicsOf(keywords: readonly string[]): readonly string[] {
  const topics = keywords
    .flatMap((keyword) => keyword.split(/[,;]/))
    .map((topic) => nameKey(topic).trim().slice(0, TOPIC_CHARACTERS_MAX).toWellFormed().trim());
  return [...new Set(topics)].filter((topic) => topic !== "");
}

function difficultyOf(word: string): Difficulty | undefined {
  if (!RATING.test(word)) return DIFFICULTIES.find((difficulty) => difficulty === word);
  const rating = Number(word.slice(1));
  return rating < MEDIUM_RATING ? "easy" : rating < HARD_RATING ? "medium" : "hard";
}

export async function fingerprintOf({ directory, problem }: ProblemPackage): Promise<Fingerprint> {
  const [samples, hidden] = [new Set<string>(), new Set<string>()];
  for (const { id, inputFile, answerFile } of testsOf(problem.root)) {
    const digests = await Promise.all([inputFile, answerFile].map((file) => textDigestOf(path.join(directory, file))));
    const digest = hash("sha256", digests.join(), "base64url").slice(0, DIGEST_CHARACTERS);
    (id.startsWith("sample/") ? samples : hidden).add(digest);
  }
  // Many packages repeat their samples among the hidden tests.
  const own = [...hidden].filter((digest) => !samples.has(digest));
  const name = problem.name.slice(0, NAME_CHARACTERS_MAX).toWellFormed();
  return { name, tests: (own.length > 0 ? own : [...samples]).sort() };
}

/** Ignores what editors and imports change: carriage returns, and white space at the end. */
async function textDigestOf(file: string): Promise<string> {
  const digest = createHash("sha256");
  let blanks = "";
  for await (const chunk of createReadStream(file, "latin1")) {
    const text = (chunk as string).replaceAll("\r", "");
    const kept = text.trimEnd();
    if (kept !== "") digest.update(blanks, "latin1").update(kept, "latin1");
    blanks = (kept === "" ? blanks : "") + text.slice(kept.length);
  }
  return digest.digest("hex");
}

/** Changes when a package's settings are edited, or its tests are added or deleted. It reads no file. */
export function stampOf(directory: string): string {
  const timeOf = (name: string): number | undefined =>
    attempt(() => statSync(path.join(directory, name), { throwIfNoEntry: false })?.mtimeMs, ifUnreadable(undefined));
  return ["", "problem.yaml", "data/secret"].map(timeOf).join();
}

/** The id that a problem gets when it is first seen. */
export function idOf({ name, tests }: Fingerprint): string {
  return hash("sha256", JSON.stringify([nameKey(name), tests])).slice(0, ID_DIGITS);
}

/** Corrected tests leave a problem the same. Its easy and its hard version, which share tests, have other titles. */
export function isSameProblem(a: Fingerprint, b: Fingerprint): boolean {
  if (nameKey(a.name) !== nameKey(b.name)) return false;
  const shared = a.tests.length + b.tests.length - new Set([...a.tests, ...b.tests]).size;
  return 2 * shared >= Math.min(a.tests.length, b.tests.length);
}

/** Finds the items that have a problem's tests, whatever their titles. */
export class TestIndex<Item extends Fingerprint> {
  readonly #byTest = new Map<string, Item[]>();

  constructor(items: Iterable<Item>) {
    for (const item of items)
      for (const test of item.tests) {
        const others = this.#byTest.get(test);
        if (others === undefined) this.#byTest.set(test, [item]);
        else others.push(item);
      }
  }

  /** Those that share the most tests come first. */
  relatedTo(problem: Fingerprint): readonly Item[] {
    const shared = new Map<Item, number>();
    for (const test of problem.tests)
      for (const item of this.#byTest.get(test) ?? []) shared.set(item, (shared.get(item) ?? 0) + 1);
    return [...shared]
      .filter(([item, count]) => isNoCoincidence(count, problem, item))
      .sort(([, a], [, b]) => b - a)
      .map(([item]) => item);
  }
}

function isNoCoincidence(shared: number, a: Fingerprint, b: Fingerprint): boolean {
  if (shared >= TELLING_TESTS) return true;
  // They are mostly the same tests.
  if (2 * shared > Math.max(a.tests.length, b.tests.length)) return true;
  // One is the other with more tests.
  if (shared >= FEW_TESTS && 2 * shared >= Math.min(a.tests.length, b.tests.length)) return true;
  return nameKey(a.name) === nameKey(b.name);
}
