/**
 * The contest manifest (protocol.md §2): everything that decides a contest, signed by its organizer.
 *
 * - A sealed bundle is encrypted until the start.
 * - A secret level is `evaluators: organizers` or `solvers`, under which other machines never see the hidden tests.
 */
import {
  boolean,
  bytes,
  decode,
  encode,
  hash,
  integer,
  list,
  literal,
  nodeId,
  nullable,
  oneOf,
  optional,
  type ShapeOf,
  struct,
  text,
} from "../codec.ts";
import { hashOf } from "../hashing.ts";
import type { ContestId } from "../ids.ts";
import { LANGUAGES, SUBMISSION_LANGUAGES } from "../language-table.ts";
import { isEarlierProtocol, PROTOCOL, supports } from "../protocol-versions.ts";
import { type SignedMessage, type Signer, signMessage, type Verifier, verifyMessage } from "../signing.ts";
import { TEST_VALUES_MAX } from "../verdict.ts";
import { languageProfiles } from "../judge-profile.ts";
import { settingTooNew } from "../earlier/manifest.ts";

export { PROTOCOL, versionOf } from "../protocol-versions.ts";

export const MANIFEST_KIND = "manifest";
export const MANIFEST_BYTES_MAX = 256 * 1024;
export const PROBLEMS_MAX = 100;
export const SAGES_MAX = 31;
/** The latest time that a signed message may contain: the year 9999. */
export const INSTANT_MAX = 253_402_300_799_000;
export const DURATION_MS_MAX = 366 * 24 * 3_600_000;
/** Short names are safe as file names and store keys. */
export const SHORT_NAME = /^[A-Za-z0-9][A-Za-z0-9._-]*$/;
export const BALLOON_COLOUR = /^(?:#[\da-f]{6}|[a-z]{3,20})$/i;
/** Room for about a hundred ranges. */
export const LOGIN_ADDRESSES_CHARACTERS_MAX = 2_000;
export const MULTIADDR_CHARACTERS_MAX = 256;

/** The highest possible limit on one participant's submissions to one problem. */
export const SUBMISSIONS_MAX = 10_000;

/** The compressed answers to an output-only problem. With a full block they still fit into one message. */
export const SUBMITTED_BYTES_MAX = 4 * 1024 * 1024;
const PROGRAM_BYTES_MAX = 1024 * 1024;

/** The figures of a solution's slowest and largest test, by which a contest can rank. */
export const MEASURES = ["time", "memory"] as const;
export type Measure = (typeof MEASURES)[number];

/** Points are kept in millionths. */
export const SCORE_PRECISION_MAX = 6;
export const SCORE_PRECISION_DEFAULT = 2;

/** Penalty time is summed in seconds, and then the `total` is rounded down to minutes, or `none` of it is. */
export const PENALTY_ROUNDINGS = ["total", "none"] as const;
export type PenaltyRounding = (typeof PENALTY_ROUNDINGS)[number];

/** An encrypted bundle that the statement key does not open, with the hashes of its content and of its key. */
export const lockedBundle = struct({ bundle: hash, content: hash, keyHash: hash });
export type LockedBundle = ShapeOf<typeof lockedBundle>;

/**
 * An earlier bundle of a problem, with tests that everyone can open. `key` (in hex) and `isEarly` are those of the
 * command that brought it. The manifest's bundle has neither.
 */
export const publicBundle = struct({
  bundle: hash,
  content: hash,
  key: optional(text(64, /^[\da-f]{64}$/)),
  isEarly: optional(literal(true)),
});
export type PublicBundle = ShapeOf<typeof publicBundle>;

/** The public half of a key for which sources are encrypted, and the hash of its secret half. */
const sourceKey = struct({ id: nodeId, hash });
export type SourceKey = ShapeOf<typeof sourceKey>;
/** With the most problems, these take less than half of the manifest. */
export const SPARE_SOURCE_KEYS = 7;

export const problemEntry = struct({
  /** The package's short name. */
  id: text(60, SHORT_NAME),
  /** `A`, `B`, …: what the board shows. */
  label: text(8),
  name: text(200),
  /** If present, `name` says nothing, and this is the encrypted title in hex (`hidden-titles.ts`). */
  sealedTitle: optional(text(2_000, /^(?:[\da-f]{2})+$/)),
  /** The colour of its balloon: `#rrggbb` or a name. */
  balloon: optional(text(20, BALLOON_COLOUR)),
  /** The bundles' content hashes (§2 "Bundles"), or null if the files are distributed in another way. */
  openBundle: nullable(hash),
  sealedBundle: nullable(hash),
  /**
   * The hash of the package as the judge sees it. An evaluator with a different one abstains. Null disables the check.
   */
  package: nullable(hash),
  /** Points of a full solution on the board, in millionths. */
  pointsMicros: integer(0, 1_000_000_000_000),
  /**
   * The score of a full solution: 1,000,000 for pass-fail problems. Null if there is no maximum, in which case scores
   * are the points.
   */
  fullScoreMicros: nullable(integer(1, 1_000_000_000_000)),
  /**
   * Set if lower scores are better. A verdict earns the difference between this and its score, and `fullScoreMicros` is
   * the difference between the worst and the best.
   */
  worstScoreMicros: optional(integer(1, 1_000_000_000_000)),
  /** The decimal places to which a team's points for this problem are rounded before they are summed. */
  scorePrecision: optional(integer(0, SCORE_PRECISION_MAX)),
  /** The languages that this problem accepts. The default is all of the contest's. */
  languages: optional(list(oneOf(SUBMISSION_LANGUAGES), LANGUAGES.length, 1)),
  /**
   * Present if contestants submit answer files. `groups` has the number of tests in each group, whose worst test
   * counts. It is empty if the points do not add up like this; the best submission then counts.
   */
  outputOnly: optional(struct({ groups: list(integer(1, TEST_VALUES_MAX), TEST_VALUES_MAX) })),
  /** Present if each test's value is scored relative to the best team's. Says which values are better. */
  optimization: optional(oneOf(["max", "min"])),
  /** How many submissions one participant may make during the contest. Null means no limit. */
  submissionsMax: nullable(integer(1, SUBMISSIONS_MAX)),
  sourceBytesMax: integer(1, SUBMITTED_BYTES_MAX),
  /** Expected cost of judging one submission, the scheduler's first guess. */
  expectedCostMs: integer(1, 3_600_000),
  /** Present if the problem has secrets (docs/guides/secrecy.md). All its keys derive from the key with this hash. */
  rootKeyHash: optional(hash),
  /** Present at a secret level. */
  sourceKey: optional(sourceKey),
  /** The next of these replaces `sourceKey` whenever one of its holders loses the right to it. */
  spareSourceKeys: optional(list(sourceKey, SPARE_SOURCE_KEYS, 1)),
  /** At a secret level: the tests that judges use. `sealedBundle` then holds only the statement and the samples. */
  secretTests: optional(lockedBundle),
  /** All tests, including those that run only after the end. */
  finalTests: optional(lockedBundle),
});

/** A language whose compiler and library travel with the contest (docs/reference/languages.md). */
export const packEntry = struct({
  language: oneOf(LANGUAGES),
  /** For people, such as "Go 1.26.3". */
  version: text(100),
  /** The hash of the pack's contents. */
  hash,
  /** The bundle that holds the pack's file. It is not encrypted. */
  bundle: hash,
  /** The judge profile of this language, which covers the pack and the code that runs it. */
  profile: hash,
});
export type PackEntry = ShapeOf<typeof packEntry>;

export const contestRules = struct({
  type: oneOf(["icpc", "ioi"]),
  penaltyMinutes: integer(0, 10_000),
  /** The board freezes this long before the end; null: never. */
  freezeMs: nullable(integer(0, DURATION_MS_MAX)),
  /** Whether a compile error costs a penalty. */
  compileErrorPenalty: boolean,
  /** IOI: the best submission's points (`max`), the last one's, or the best of each group (`max_subtask`). */
  scoreMode: oneOf(["max", "max_subtask", "last"]),
  /** The minimum time between one participant's receipts, or 0. */
  submissionIntervalMs: integer(0, 24 * 3_600_000),
  /** ICPC: among teams that solved as many problems, this decides before the penalty. */
  rankBy: optional(oneOf(MEASURES)),
  /** Decides between teams with equal points, or with equal problems and penalty. */
  tieBreak: optional(oneOf(MEASURES)),
  /** What a result tells about the hidden tests. Absent: the first one that fails. */
  feedback: optional(oneOf(["verdict", "samples"])),
  /** The decimal places of a team's total points. See {@link scorePrecisionOf}. */
  scorePrecision: optional(integer(0, SCORE_PRECISION_MAX)),
  /** Absent: the time of each solve is rounded down to minutes. */
  penaltyRounding: optional(oneOf(PENALTY_ROUNDINGS)),
  /** ICPC: true if the time of the last solve breaks no tie. */
  sharedRanks: optional(boolean),
});

export const manifest = struct({
  /** Absent in version 1. Ask {@link supports} what it means. */
  protocol: optional(integer(2, PROTOCOL)),
  name: text(200),
  organizer: nodeId,
  /**
   * Null if a sage opens the contest, on command or when enough nodes have registered. The member list then has the
   * start.
   */
  startsAt: nullable(integer(0, INSTANT_MAX)),
  durationMs: integer(1000, DURATION_MS_MAX),
  /** Present if each contestant competes for this long from its own start (docs/guides/classroom.md#homework). */
  windowMs: optional(integer(1000, DURATION_MS_MAX)),
  /** The length of a session, after which new clusters are drawn. */
  sessionMs: integer(1000, DURATION_MS_MAX),
  problems: list(problemEntry, PROBLEMS_MAX, 1),
  languages: list(oneOf(LANGUAGES), LANGUAGES.length, 1),
  /** Hash of the judge profile (§7). */
  judgeProfile: hash,
  /**
   * Since protocol 5, if judging is deterministic: what an upgraded node needs to tell which languages have changed.
   */
  sandbox: optional(struct({ kind: text(16), languages: languageProfiles })),
  /** Absent if the contest needs no language pack. */
  packs: optional(list(packEntry, LANGUAGES.length, 1)),
  /** A deterministic profile lets disputes be settled by re-execution. */
  deterministic: boolean,
  rules: contestRules,
  clusterSize: integer(1, 99),
  /** How many of a cluster's members get a task at first. Null means the smallest majority. */
  redundancy: nullable(integer(1, 99)),
  /** The percentage of settled verdicts that are drawn by lot and run again by a dispute panel (§9). */
  checksPercent: integer(0, 100),
  councilSize: integer(1, 15),
  /** Clusters are drawn inside regions where possible (§3). */
  keepRegions: boolean,
  /** Who judges. A juror is a node that judges and does not submit, and a solver one that has solved the problem. */
  evaluators: oneOf(["all", "jurors", "jurors-first", "organizers", "solvers"]),
  /** How often a submission is assigned before it is given up as one that no one could judge. */
  attemptsMax: integer(1, 16),
  /** False: the organizer's machines neither order nor judge when too few peers are left. Absent: they do. */
  fallback: optional(boolean),
  /** Which cluster gets a task (§6.3). Absent: the least loaded since protocol 5. */
  scheduling: optional(oneOf(["least-loaded", "lot"])),
  /** False: test runs are not repeated with checks or with a profile. Absent: they are. */
  checkedRuns: optional(boolean),
  sages: list(struct({ id: nodeId, addresses: list(text(MULTIADDR_CHARACTERS_MAX), 8) }), SAGES_MAX, 1),
  /** True: only a majority of the sages can start the contest or take it over. Absent since protocol 5: any one can. */
  sageMajority: optional(boolean),
  /** The public half of the key that appoints the organizer's machines (administration.md, "Standbys"). */
  recoveryKey: optional(nodeId),
  registration: struct({
    opensAt: nullable(integer(0, INSTANT_MAX)),
    /** Null: until the member list for the start is signed. */
    closesAt: nullable(integer(0, INSTANT_MAX)),
    policy: oneOf(["open", "token", "allow-list"]),
    /** sha256 of the invitation token, for the policy `token`. */
    tokenHash: nullable(hash),
    /** The nodes that may register, for the policy `allow-list`. */
    allowed: list(nodeId, 1000),
    /** Whether nodes may still be admitted after the start, with the next epoch. */
    late: boolean,
    /**
     * If set, available members join the session's only cluster when it is short. Otherwise they wait for the next
     * session.
     */
    fillsClusters: optional(boolean),
    /** Limits that the organizers' hosts put on their guests. With any, no other host serves guests. */
    exam: optional(boolean),
    oneDevice: optional(boolean),
    loginAddresses: optional(text(LOGIN_ADDRESSES_CHARACTERS_MAX)),
    /** True if guests' browsers let the organizers read the last draft of each problem. */
    collectDrafts: optional(boolean),
  }),
  /** Tips of the sages' hash chains (§3), sorted by sage. Their links are the randomness for the draws of clusters. */
  beacon: list(struct({ sage: nodeId, tip: hash }), SAGES_MAX),
  /** Distinguishes two contests with the same settings. */
  nonce: bytes(32, 32),
});
export type Manifest = ShapeOf<typeof manifest>;
export type ProblemEntry = ShapeOf<typeof problemEntry>;
export type ContestRules = ShapeOf<typeof contestRules>;

/** @throws TypeError if the value is out of bounds. {@link validateManifest} explains why. */
export function signManifest(signer: Signer, value: Manifest): SignedMessage {
  return signMessage(signer, undefined, MANIFEST_KIND, encode(manifest, value));
}

export function contestIdOf(message: SignedMessage): ContestId {
  return hashOf(message.body) as ContestId;
}

/** Which version of the protocol a contest follows. */
export function protocolOf(message: SignedMessage): number {
  return decode(manifest, message.body, MANIFEST_BYTES_MAX)?.protocol ?? 1;
}

/** The version that a node needs to join. A contest that still runs does so under today's rules. */
export function inviteProtocolOf(message: SignedMessage): number {
  const protocol = protocolOf(message);
  return isEarlierProtocol({ protocol }) ? protocol : PROTOCOL;
}

/** The manifest of `contest`, or undefined unless it hashes to that id and its organizer signed it. */
export function openManifest(verifier: Verifier, contest: ContestId, message: SignedMessage): Manifest | undefined {
  if (message.kind !== MANIFEST_KIND || contestIdOf(message) !== contest) return undefined;
  const value = decode(manifest, message.body, MANIFEST_BYTES_MAX);
  if (value === undefined || value.organizer !== message.signer || validateManifest(value) !== undefined)
    return undefined;
  return verifyMessage(verifier, undefined, message) ? value : undefined;
}

/** Checks a manifest beyond its shape, and returns a sentence for its author. */
export function validateManifest(value: Manifest): string | undefined {
  const tooNew = settingTooNew(value);
  if (tooNew !== undefined) return tooNew;

  const sages = value.sages.map((sage) => sage.id);
  if (hasDuplicates(sages)) return "a sage is named twice";
  if (hasDuplicates(value.problems.map((problem) => problem.id))) return "two problems have the same short name";
  if (hasDuplicates(value.problems.map((problem) => problem.label))) return "two problems have the same label";
  if (hasDuplicates(value.languages)) return "a language is named twice";
  if (value.recoveryKey !== undefined && !sages.includes(value.organizer))
    return "a contest with a recovery key needs its organizer as a sage";
  if (hasDuplicates(value.packs?.map((pack) => pack.language) ?? [])) return "a language has two packs";
  if (value.beacon.some((entry) => !sages.includes(entry.sage))) return "a beacon commitment names no sage";
  if (hasDuplicates(value.beacon.map((entry) => entry.sage))) return "a sage has two beacons";
  if (value.registration.policy === "token" && value.registration.tokenHash === null) return "the token is missing";
  return validateProblemKinds(value) ?? validateMeasure(value) ?? validateSecrets(value) ?? validateFeedback(value);
}

function hasDuplicates(names: readonly string[]): boolean {
  return new Set(names).size !== names.length;
}

/** If contestants see only the samples' results, the hidden tests must be packed as final tests. */
function validateFeedback(value: Manifest): string | undefined {
  const { feedback } = value.rules;
  const withoutFinalTests = value.problems.find(
    ({ finalTests, outputOnly }) => (finalTests ?? outputOnly) === undefined,
  );
  return feedback === "samples" && withoutFinalTests !== undefined
    ? `problem ${withoutFinalTests.label} was not packed for "feedback: samples"`
    : undefined;
}

function validateProblemKinds(value: Manifest): string | undefined {
  for (const { label, outputOnly, optimization, languages = [], sourceBytesMax } of value.problems) {
    const isProgram = !languages.includes("text") && sourceBytesMax <= PROGRAM_BYTES_MAX;
    const fitsItsKind = outputOnly === undefined ? isProgram : languages.join() === "text";
    if (!fitsItsKind) return `problem ${label} must take either programs or answer files`;
    if (optimization !== undefined && value.rules.type !== "ioi")
      return `problem ${label} is an optimization problem, which needs "scoreboard_type: score"`;
  }
  return undefined;
}

function validateMeasure(value: Manifest): string | undefined {
  const { type, rankBy, tieBreak } = value.rules;
  if ((rankBy ?? tieBreak) === undefined) return undefined;
  if (!value.deterministic) return "rank_by and tie_break need exact figures, which the Docker sandbox does not give";
  return measureConflict(type, rankBy, tieBreak);
}

/** Why these rules cannot be combined. */
export function measureConflict(type: ContestRules["type"], rankBy?: Measure, tieBreak?: Measure): string | undefined {
  if (rankBy === undefined) return undefined;
  if (tieBreak !== undefined) return "rank_by and tie_break exclude each other";
  return type === "icpc" ? undefined : `rank_by counts solved problems; with points, use "tie_break: ${rankBy}"`;
}

/** The figure that a contest ranks by or breaks ties with, if any. */
export function measureOf({
  rankBy,
  tieBreak,
}: Partial<Record<"rankBy" | "tieBreak", Measure | undefined>>): Measure | undefined {
  return rankBy ?? tieBreak;
}

/** The decimal places of the totals, or undefined if the contest does not round them. */
export function scorePrecisionOf(value: Pick<Manifest, "protocol" | "rules" | "problems">): number | undefined {
  if (value.rules.type !== "ioi" || !supports(value, "precision")) return undefined;
  const problemPrecisions = value.problems.map(({ scorePrecision = 0 }) => scorePrecision);
  return value.rules.scorePrecision ?? Math.max(SCORE_PRECISION_DEFAULT, ...problemPrecisions);
}

/** Whether a problem's verdicts may carry `testValues`. */
export function hasTestValues(problem: Pick<ProblemEntry, "outputOnly" | "optimization"> | undefined): boolean {
  return (problem?.outputOnly ?? problem?.optimization) !== undefined;
}

/** Whether a node gets the statements' keys only on request, and only if the log entitles it to them. */
export function withholdsStatements({ windowMs, registration }: Partial<Manifest>): boolean {
  return windowMs !== undefined || registration?.exam === true;
}

/** Checks that the settings fit the level of secrecy, and that each problem was packed with its keys and tests. */
function validateSecrets(value: Manifest): string | undefined {
  const isSecret = value.evaluators === "organizers" || value.evaluators === "solvers";
  if (value.registration.exam === true && value.evaluators !== "organizers")
    return 'an exam needs "evaluators: organizers"';
  // At the other levels one key opens a problem's statement and its tests, and every machine that judges needs it.
  if (value.windowMs !== undefined && !isSecret)
    return 'individual windows need "evaluators: organizers" or "evaluators: solvers"';

  for (const { label, rootKeyHash, sourceKey: firstKey, secretTests, finalTests } of value.problems) {
    const hasSecrets = isSecret || finalTests !== undefined;
    const hasRightKeys = (rootKeyHash !== undefined) === hasSecrets && (firstKey !== undefined) === isSecret;
    const hasRightTests = (secretTests !== undefined) === isSecret;
    if (!hasRightKeys || !hasRightTests) return `problem ${label} was not packed for "evaluators: ${value.evaluators}"`;
  }
  return undefined;
}
