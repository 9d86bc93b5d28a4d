/** Keeps the latest test of each address that may become the link, and repeats it while someone is interested. */
import { monotonicTime } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import type { LinkTest } from "../../node/link/index.ts";

/** A new tunnel's name takes a moment to resolve, and one that works can stop at any time. */
const REPEAT_MS = { failed: 4_000, passed: 30_000 };
/** A busy tunnel refuses a request now and then, which must not take the link away. */
const FAILURES_FORGIVEN = 1;
/** This machine's address, and those of a contest's standbys. */
const ADDRESSES_MAX = 16;

export interface TestedAddress {
  /** Undefined until the first test has ended. */
  readonly test: LinkTest | undefined;
  readonly hasEverPassed: boolean;
}

interface Entry {
  test: LinkTest | undefined;
  hasEverPassed: boolean;
  failures: number;
  /** Infinite while a test is under way. */
  dueMs: number;
}

export class LinkTests {
  readonly #contest: string;
  readonly #entries = new Map<string, Entry>();

  constructor(contest: string) {
    this.#contest = contest;
  }

  /** Starts a test if one is due. `node` is the machine that should answer. */
  check(address: string, node: string): void {
    const entry = this.#entries.get(address) ?? { test: undefined, hasEverPassed: false, failures: 0, dueMs: 0 };
    if (this.#entries.size >= ADDRESSES_MAX && !this.#entries.has(address)) this.#entries.clear();
    this.#entries.set(address, entry);
    if (monotonicTime() < entry.dueMs) return;
    entry.dueMs = Number.POSITIVE_INFINITY;
    // Node's HTTP client takes 11 MB, and most nodes never test a link.
    import("../../node/link/index.ts")
      .then(async ({ testLink }) => record(entry, await testLink(address, this.#contest, node)))
      .catch(logFailure("test the link"));
  }

  /** Undefined if the address has never been checked. */
  of(address: string): TestedAddress | undefined {
    return this.#entries.get(address);
  }

  forget(address: string): void {
    this.#entries.delete(address);
  }
}

function record(entry: Entry, test: LinkTest): void {
  const hasPassed = test.outcome === "passed";
  entry.failures = hasPassed ? 0 : entry.failures + 1;
  entry.dueMs = monotonicTime() + REPEAT_MS[hasPassed ? "passed" : "failed"];
  if (hasPassed || !entry.hasEverPassed || entry.failures > FAILURES_FORGIVEN) entry.test = test;
  entry.hasEverPassed ||= hasPassed;
}
