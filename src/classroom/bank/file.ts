/** `bank/` in the data directory: an ordinary package for each problem in `problems/`, and their index, `bank.json`. */
import { statSync } from "node:fs";
import { mkdir, mkdtemp, readdir, rm } from "node:fs/promises";
import path from "node:path";
import Mutex from "p-mutex";
import * as v from "valibot";
import { currentTime } from "../../../system/clock/index.ts";
import { SPARE, stateFile, statOf } from "../../../system/files/index.ts";
import type { GivenOut } from "../../api/views/index.ts";
import { lockSoon } from "../../node/store/index.ts";
import { type Fingerprint, type Summary, summarySchema } from "./summary.ts";

/** The largest public problem sets have a few thousand problems. */
export const BANK_PROBLEMS_MAX = 10_000;
/** Commands edit the bank themselves, also while dikast runs. */
const LOCK_FOLDER = "lock.bank";
const LOCK_WAIT_MS = 60_000;
/** No upload or import takes this long, so an older work folder is left from a crash. */
const WORK_MS_MAX = 24 * 3_600_000;

export class BankError extends Error {
  override readonly name = "BankError";
  readonly code: `DIKAST_${string}`;
  constructor(code: `DIKAST_${string}`, message: string) {
    super(message);
    this.code = code;
  }
}

export interface BankProblem extends Summary {
  readonly id: string;
  /** The package's name in `problems/`. */
  readonly folder: string;
  /** The package's stamp when it was read. */
  readonly stamp: string;
  /** Changes when the package does. */
  readonly version: string;
  readonly addedAt: number;
  /** The organizer has set the topics and the difficulty, so the package's no longer count. */
  readonly isEdited?: true | undefined;
}

/** A problem as a contest had it. Each correction or swap adds another version. */
export interface HostedProblem extends Summary {
  /** Its id in the manifest. */
  readonly problem: string;
  readonly label: string;
  /** Identifies the replacement, and is empty for the signed package. */
  readonly revision: string;
  /** Its id in the bank. Only the problems of a club's rounds are copied there. */
  readonly id?: string | undefined;
}

/** A contest that this machine has organized. The record outlives it. */
export interface HostedContest {
  readonly contest: string;
  readonly name: string;
  /** The id of its class or club. */
  readonly group: string | null;
  /** Null until it has started. */
  readonly startsAt: number | null;
  readonly problems: readonly HostedProblem[];
  /** By the problems' ids in the manifest. */
  readonly givenOut: Readonly<Record<string, GivenOut>>;
}

export interface PracticeList {
  readonly id: string;
  readonly club: string;
  readonly name: string;
  /** Their ids in the bank. */
  readonly problems: readonly string[];
}

/** A problem that members of a club have received for practice, as it was then. */
export interface SentProblem extends Fingerprint {
  readonly id: string;
  readonly club: string;
  readonly what: "statement" | "tests";
}

export interface Bank {
  readonly problems: ReadonlyMap<string, BankProblem>;
  readonly contests: ReadonlyMap<string, HostedContest>;
  readonly lists: ReadonlyMap<string, PracticeList>;
  readonly sent: readonly SentProblem[];
}

export interface EditedBank extends Bank {
  readonly problems: Map<string, BankProblem>;
  readonly contests: Map<string, HostedContest>;
  readonly lists: Map<string, PracticeList>;
  readonly sent: SentProblem[];
}

const text = v.string();
const saved = v.object({
  problems: v.array(
    v.object({
      ...summarySchema.entries,
      ...v.entriesFromList(["id", "stamp", "version"], text),
      // A restored file must not lead out of the bank.
      folder: v.pipe(text, v.regex(/^[^./\\][^/\\]*$/)),
      addedAt: v.number(),
      isEdited: v.optional(v.literal(true)),
    }),
  ),
  contests: v.array(
    v.object({
      contest: text,
      name: text,
      group: v.nullable(text),
      startsAt: v.nullable(v.number()),
      problems: v.array(
        v.object({ ...summarySchema.entries, problem: text, label: text, revision: text, id: v.optional(text) }),
      ),
      givenOut: v.record(text, v.picklist(["public", "published", "solvers"])),
    }),
  ),
  lists: v.array(v.object({ id: text, club: text, name: text, problems: v.array(text) })),
  sent: v.array(
    v.object({ id: text, name: text, tests: v.array(text), club: text, what: v.picklist(["statement", "tests"]) }),
  ),
});
const FILE = stateFile("bank.json", saved, {
  damaged: (file) =>
    new BankError(
      "DIKAST_DAMAGED",
      `${file} is damaged; restore it from a backup, or delete it, which loses the practice lists and edited topics`,
    ),
});

const editLock = new Mutex();
let latest: { readonly key: string; readonly bank: Bank } | undefined;

export function bankFolder(root: string): string {
  return path.join(root, "bank");
}

export function packagesFolder(root: string): string {
  return path.join(bankFolder(root), "problems");
}

export function packageFolder(root: string, { folder }: Pick<BankProblem, "folder">): string {
  return path.join(packagesFolder(root), folder);
}

/** Has what can be made again, and is not backed up. It is on the bank's disk, so that packages can be moved in. */
export function cacheFolder(root: string): string {
  return path.join(root, ".cache", "bank");
}

/** Calls `use` with an empty folder, and deletes that afterwards. */
export async function withWorkFolder<T>(root: string, use: (work: string) => Promise<T>): Promise<T> {
  const parent = cacheFolder(root);
  await mkdir(parent, { recursive: true, mode: 0o700 });
  for (const name of (await readdir(parent)).filter((each) => /^(?:work|\.upload)-/.test(each))) {
    const changedAt = (await statOf(path.join(parent, name)))?.mtimeMs ?? Infinity;
    if (currentTime() - changedAt > WORK_MS_MAX) await rm(path.join(parent, name), { recursive: true, force: true });
  }
  const work = await mkdtemp(path.join(parent, "work-"));
  try {
    return await use(work);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** Returns the same object until the file changes. @throws BankError */
export function readBank(root: string): Bank {
  const key = keyOf(root);
  if (latest?.key === key) return latest.bank;
  const { problems = [], contests = [], lists = [], sent = [] } = FILE.read(bankFolder(root)) ?? {};
  const bank = {
    problems: new Map(problems.map((problem) => [problem.id, problem])),
    contests: new Map(contests.map((contest) => [contest.contest, contest])),
    lists: new Map(lists.map((list) => [list.id, list])),
    sent,
  };
  latest = { key, bank };
  return bank;
}

function keyOf(root: string): string {
  const file = path.resolve(bankFolder(root), FILE.name);
  const copies = [file, file + SPARE].map((each) => statSync(each, { throwIfNoEntry: false }));
  return [file, ...copies.flatMap((info) => [info?.ino, info?.size, info?.mtimeMs])].join();
}

/** Saves what `work` changes, unless it throws. Other edits wait, so it must not read or copy many tests. */
export async function editBank<T>(root: string, work: (bank: EditedBank) => T | Promise<T>): Promise<T> {
  return await editLock.withLock(async () => {
    for (const folder of [path.join(root, LOCK_FOLDER), packagesFolder(root)])
      await mkdir(folder, { recursive: true, mode: 0o700 });
    const lock = await lockSoon(path.join(root, LOCK_FOLDER), LOCK_WAIT_MS);
    try {
      const { problems, contests, lists, sent } = readBank(root);
      const bank = { problems: new Map(problems), contests: new Map(contests), lists: new Map(lists), sent: [...sent] };
      const result = await work(bank);
      await FILE.write(bankFolder(root), {
        problems: [...bank.problems.values()],
        contests: [...bank.contests.values()],
        lists: [...bank.lists.values()],
        sent: bank.sent,
      });
      latest = { key: keyOf(root), bank };
      return result;
    } finally {
      await lock.release();
    }
  });
}

/** @throws BankError */
export function problemIn({ problems }: Bank, id: string): BankProblem {
  const problem = problems.get(id);
  if (problem === undefined) throw new BankError("DIKAST_NOT_FOUND", "this problem is no longer in the bank");
  return problem;
}
