/** What an evaluator signs at a secret level: rounded figures, a keyed digest, and ciphertext during the freeze. */
import { toHex } from "./bytes.ts";
import type { Hash } from "./ids.ts";
import type { Statement } from "./messages/evaluation.ts";
import type { ContestRules } from "./messages/manifest.ts";
import { decryptDeterministic, deriveKey, encryptDeterministic } from "./secrecy.ts";
import { SCORED_GROUPS_MAX, VERDICTS } from "./verdict.ts";

/** A problem's limits in the units of a result. */
export interface MeterLimits {
  readonly cost: number;
  readonly memoryBytes: number;
}

const ROUNDING_STEPS = 10;

/**
 * A program can choose its exact cost and memory, and so spell out its input. They are rounded up to tenths of the
 * limits, or left out if the limits are unknown. The digest and the witness are keyed, because the submitter could
 * otherwise search them for the exact figures.
 */
export function blurStatement(statement: Statement, sourceKey: Uint8Array, limits: MeterLimits | undefined): Statement {
  const { submission, digest, witness } = statement;
  return {
    ...statement,
    costMax: roundedUp(statement.costMax, limits?.cost),
    memoryBytesMax: roundedUp(statement.memoryBytesMax, limits?.memoryBytes),
    digest: keyedDigest(sourceKey, submission, digest),
    witness: witness === null ? null : keyedDigest(sourceKey, submission, witness),
  };
}

export function keyedDigest(sourceKey: Uint8Array, submission: Hash, digest: string): Hash {
  return toHex(deriveKey(sourceKey, "digest", `${submission}/${digest}`)) as Hash;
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

/** All encrypted statements of a contest have the same length. Group scores count under IOI rules only. */
export function sealStatement(statement: Statement, resultKey: Uint8Array, rules: ContestRules["type"]): Statement {
  const room = rules === "ioi" ? SCORED_GROUPS_MAX : 0;
  const groups = statement.groupScoresMicros.slice(0, room);
  const plain = new Uint8Array(HEAD_BYTES + room * GROUP_BYTES);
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
  return { ...statement, ...CONCEALED, sealed: encryptDeterministic(resultKey, plain) };
}

/** Whether the statement's public fields say nothing about its result. */
export function isConcealed(statement: Statement): boolean {
  return statement.sealed !== undefined && statement.verdict === CONCEALED.verdict;
}

export type Finding = Pick<Statement, keyof typeof CONCEALED>;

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
  return {
    verdict,
    testsDone: view.getUint32(2),
    scoreMicros: figure(0),
    costMax: figure(1),
    memoryBytesMax: figure(2),
    groupScoresMicros: Array.from({ length: groups }, (_, index) => group(HEAD_BYTES + index * GROUP_BYTES)),
  };
}
