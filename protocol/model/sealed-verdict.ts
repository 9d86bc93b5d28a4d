/** What an evaluator signs at a secret level: rounded figures, a keyed digest, and ciphertext during the freeze. */
import { toHex } from "./bytes.ts";
import type { Hash } from "./ids.ts";
import type { Statement } from "./messages/evaluation.ts";
import type { ContestRules, Measure } from "./messages/manifest.ts";
import { decryptDeterministic, deriveKey, encryptDeterministic } from "./secrecy.ts";
import { SCORED_GROUPS_MAX, TEST_VALUES_MAX, type TestValues, VALUE_MICROS_MAX, VERDICTS } from "./verdict.ts";

/** A problem's limits in the units of a result. */
export interface MeterLimits {
  readonly cost: number;
  readonly memoryBytes: number;
}

const ROUNDING_STEPS = 10;

/**
 * A program can choose its exact cost and memory, and so spell out its input. They are rounded up to tenths of the
 * limits, or left out if the limits are unknown. The digest and the witness are keyed, because the submitter could
 * otherwise search them for the exact figures. The figure named by `exact` stays as it is, because it ranks the team.
 */
export function blurStatement(
  statement: Statement,
  digestKey: Uint8Array,
  limits: MeterLimits | undefined,
  exact?: Measure,
): Statement {
  const { submission, digest, witness } = statement;
  return {
    ...statement,
    costMax: exact === "time" ? statement.costMax : roundedUp(statement.costMax, limits?.cost),
    memoryBytesMax:
      exact === "memory" ? statement.memoryBytesMax : roundedUp(statement.memoryBytesMax, limits?.memoryBytes),
    digest: keyedDigest(digestKey, submission, digest),
    witness: witness === null ? null : keyedDigest(digestKey, submission, witness),
  };
}

export function keyedDigest(digestKey: Uint8Array, submission: Hash, digest: string): Hash {
  return toHex(deriveKey(digestKey, "digest", `${submission}/${digest}`)) as Hash;
}

function roundedUp(value: number, limit: number | undefined): number {
  if (limit === undefined) return 0;
  const step = Math.max(1, Math.floor(limit / ROUNDING_STEPS));
  return Math.ceil(value / step) * step;
}

/** Opens one submission's frozen verdict and nothing else, so that it can be published when the freeze ends. */
export function resultKeyOf(channel: Uint8Array, submission: Hash): Uint8Array {
  return deriveKey(channel, "result", submission);
}

/** The public fields of an encrypted statement. Evaluators never sign a judge error, so it marks them unambiguously. */
const CONCEALED = {
  verdict: "JE",
  scoreMicros: 0,
  groupScoresMicros: [],
  costMax: 0,
  memoryBytesMax: 0,
  testsDone: 0,
} as const;

/** Verdict, number of groups, tests done, then score, cost and memory. */
const HEAD_BYTES = 1 + 1 + 4 + 3 * 8;
/** Enough for `SCORE_MICROS_MAX`. */
const GROUP_BYTES = 5;
const VALUES_FROM = HEAD_BYTES + SCORED_GROUPS_MAX * GROUP_BYTES;
/** Their number, then each value plus one, or 0 for null. */
const VALUES_BYTES = 1 + 8 * TEST_VALUES_MAX;

/**
 * All encrypted statements of a problem have the same length, so `hasValues` must depend on the problem alone. Group
 * scores and test values count under IOI rules only.
 */
export function sealStatement(
  { testValues = [], ...statement }: Statement,
  resultKey: Uint8Array,
  rules: ContestRules["type"],
  hasValues = false,
): Statement {
  const valuesBytes = rules === "ioi" && hasValues ? VALUES_BYTES : 0;
  const room = rules === "ioi" ? SCORED_GROUPS_MAX : 0;
  const groups = statement.groupScoresMicros.slice(0, room);
  const plain = new Uint8Array(HEAD_BYTES + room * GROUP_BYTES + valuesBytes);
  const view = new DataView(plain.buffer);
  view.setUint8(0, VERDICTS.indexOf(statement.verdict));
  view.setUint8(1, groups.length);
  view.setUint32(2, statement.testsDone);
  for (const [index, value] of [statement.scoreMicros, statement.costMax, statement.memoryBytesMax].entries())
    view.setBigUint64(6 + 8 * index, BigInt(value));
  for (const [index, score] of groups.entries()) {
    view.setUint8(HEAD_BYTES + index * GROUP_BYTES, Math.floor(score / 2 ** 32));
    view.setUint32(HEAD_BYTES + index * GROUP_BYTES + 1, score % 2 ** 32);
  }
  if (valuesBytes > 0) {
    view.setUint8(VALUES_FROM, testValues.length);
    for (const [index, value] of testValues.entries())
      view.setBigUint64(VALUES_FROM + 1 + 8 * index, BigInt((value ?? -1) + 1));
  }
  return { ...statement, ...CONCEALED, sealed: encryptDeterministic(resultKey, plain) };
}

/** Whether the statement's public fields say nothing about its result. */
export function isConcealed(statement: Statement): boolean {
  return statement.sealed !== undefined && statement.verdict === CONCEALED.verdict;
}

export type Finding = Pick<Statement, keyof typeof CONCEALED | "testValues">;

/** Undefined if the key is wrong, or the signers encrypted something other than a result. */
export function openFinding(sealed: Uint8Array, resultKey: Uint8Array): Finding | undefined {
  const plain = decryptDeterministic(resultKey, sealed);
  if (plain === undefined || plain.length < HEAD_BYTES) return undefined;
  const view = new DataView(plain.buffer, plain.byteOffset, plain.length);
  const verdict = VERDICTS[view.getUint8(0)];
  const groups = view.getUint8(1);
  if (verdict === undefined || HEAD_BYTES + groups * GROUP_BYTES > plain.length) return undefined;
  // The bound keeps sums of a liar's figures exact.
  const figure = (index: number): number => Number(BigInt.asUintN(48, view.getBigUint64(6 + 8 * index)));
  const group = (from: number): number => view.getUint8(from) * 2 ** 32 + view.getUint32(from + 1);
  const testValues = plain.length === VALUES_FROM + VALUES_BYTES ? valuesIn(view) : [];
  return {
    ...(testValues.length === 0 ? {} : { testValues }),
    verdict,
    testsDone: view.getUint32(2),
    scoreMicros: testValues.length === 0 ? figure(0) : Math.min(VALUE_MICROS_MAX, Number(view.getBigUint64(6))),
    costMax: figure(1),
    memoryBytesMax: figure(2),
    groupScoresMicros: Array.from({ length: groups }, (_, index) => group(HEAD_BYTES + index * GROUP_BYTES)),
  };
}

function valuesIn(view: DataView): TestValues {
  return Array.from({ length: Math.min(TEST_VALUES_MAX, view.getUint8(VALUES_FROM)) }, (_, index) => {
    const stored = Number(view.getBigUint64(VALUES_FROM + 1 + 8 * index));
    return stored === 0 ? null : Math.min(VALUE_MICROS_MAX, stored - 1);
  });
}
