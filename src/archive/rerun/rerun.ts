/**
 * Runs a submission again (protocol.md §10). With the contest's own judge profile the results must be equal bit for
 * bit. With another profile only verdicts and scores can be compared.
 */
import type { JudgeOptions, JudgeProfile, JudgeTask, Sandbox } from "../../../sandbox/index.ts";
import { packProfileOf, programLanguagesOf } from "../../../sandbox/packs/profiles/index.ts";
import type { JudgeResult, Language, Manifest, Statement } from "../../../protocol/model/index.ts";
import {
  type JudgeRecord,
  languageProfileHash,
  languageProfilesOf,
  profileOfRecord,
} from "../../../protocol/model/judge-profile.ts";
import { keyedDigest } from "../../../protocol/model/sealed-verdict.ts";
import { signedScoreOf } from "../../../protocol/model/signed-score.ts";
import { pricesCanExplain } from "./prices.ts";
import type { StoredSubmission } from "../audit-types.ts";
import type { Figures } from "../../../protocol/model/messages/facts.ts";

export type Comparison = "bits" | "verdicts";

/**
 * - `near-limit`: the result differs, but slightly different limits give the certified one.
 * - `not-comparable`: the result differs, but the contest had other prices, which can explain that.
 * - `not-judged`: this sandbox could not judge the submission, for example because it lacks the language.
 */
export type ReexecutionOutcome = "equal" | "near-limit" | "not-comparable" | "different" | "not-judged";

/** A submission with the result that its judges signed. */
export interface Certified
  extends Pick<StoredSubmission, "digestKey" | "measure" | "hasTestValues" | "addsSubtasks" | "hadOtherPrices"> {
  readonly task: JudgeTask;
  /** A verdict that only a finalization names has no digest. */
  readonly statement: Figures & Pick<Statement, "submission" | "profile"> & Partial<Pick<Statement, "digest">>;
}

export interface Rerun {
  readonly result: JudgeResult;
  /** `verdict score digest` as certified and as found now, without the digest if verdicts are compared. */
  readonly certified: string;
  readonly found: string;
  /** True if `outcome` is `equal`. */
  readonly holds: boolean;
  readonly outcome: ReexecutionOutcome;
  readonly comparison: Comparison;
}

/** Whether a sandbox has the contest's judge profile for one language, whatever has changed in the others. */
export function reproduces(
  own: JudgeProfile,
  {
    manifest,
    judge,
  }: { readonly manifest: Pick<Manifest, "packs" | "judgeProfile">; readonly judge: JudgeRecord | null },
  language: Language,
): boolean {
  const entry = manifest.packs?.find((pack) => pack.language === language);
  const pack = own.packs?.find((each) => each.language === language);
  if (entry !== undefined || pack !== undefined)
    return pack !== undefined && packProfileOf(own, pack) === entry?.profile;
  if (own.hash === manifest.judgeProfile) return true;
  if (own.sandbox !== "wasm" || judge === null) return false;
  return languageProfileHash(own, language) === languageProfileHash(profileOfRecord(judge), language);
}

/** Profiles aim to stay within a factor of two of native time, and their memory use differs much less. */
const NEAR = { time: 2, memory: 1.25 };

/** @throws SandboxError, or the signal's reason. */
export async function rerun(
  sandbox: Sandbox,
  each: Certified,
  wanted: (language: Language) => Comparison,
  options: JudgeOptions = {},
): Promise<Rerun> {
  const judge = async (task: JudgeTask): Promise<JudgeResult> => await sandbox.judge(task, options);
  const { task, statement } = each;
  const languages = [task.language, ...programLanguagesOf(task.problem)];
  // After an upgrade during the contest, each result says which sandbox it came from.
  const own = languageProfilesOf(sandbox.profile).find(({ language }) => language === task.language)?.profile;
  const isNamed = statement.profile !== undefined && statement.profile !== sandbox.profile.hash;
  const isPack = sandbox.profile.packs?.some(({ language }) => language === task.language) === true;
  const namesOwn = isNamed && !isPack && each.hadOtherPrices !== true;
  const isExact =
    (!isNamed || statement.profile === own) &&
    languages.every((id) => (namesOwn && id === task.language) || wanted(id) === "bits");
  const comparison = isExact ? "bits" : "verdicts";
  const describe = ({ verdict, scoreMicros, digest }: Certified["statement"] | JudgeResult): string =>
    `${verdict} ${scoreMicros}${isExact && statement.digest !== undefined ? ` ${digest}` : ""}`;
  const result = await judge(task);
  const digest = each.digestKey ? keyedDigest(each.digestKey, statement.submission, result.digest) : result.digest;
  const [stated, measured] = differingFigures(each, statement, result, isExact);
  const [certified, found] = [describe(statement) + stated, describe({ ...result, digest }) + measured];
  // Only the manifest may say this. A judge who rigs a verdict can name any profile in it.
  const hadOtherPrices = each.hadOtherPrices === true && languages.some((id) => wanted(id) === "verdicts");
  let outcome: ReexecutionOutcome = "different";
  if (certified === found) outcome = "equal";
  else if (result.verdict === "JE") outcome = "not-judged";
  else if (comparison === "verdicts" && (await isNearLimit(each, result, judge))) outcome = "near-limit";
  else if (hadOtherPrices && pricesCanExplain(task, statement, result)) outcome = "not-comparable";
  return { result, certified, found, holds: outcome === "equal", outcome, comparison };
}

/** The scoreboard takes these from the statement, and a true digest does not prove that they are true too. */
function differingFigures(
  { measure, hasTestValues, addsSubtasks }: Certified,
  statement: Figures,
  result: JudgeResult,
  isExact: boolean,
): readonly [certified: string, found: string] {
  const [stated, values] = [statement, result].map(({ testValues = [] }) => ` values ${JSON.stringify(testValues)}`);
  if (hasTestValues === true && stated !== values) return [stated ?? "", values ?? ""];
  if (addsSubtasks === true) {
    const certified = ` subtasks ${JSON.stringify(statement.groupScoresMicros)}`;
    const found = ` subtasks ${JSON.stringify(signedScoreOf(result).groupScoresMicros)}`;
    if (certified !== found) return [certified, found];
  }
  if (measure === undefined || !isExact) return ["", ""];
  const certified = measure === "time" ? statement.costMax : statement.memoryBytesMax;
  const found = result.tests.reduce(
    (most, test) => Math.max(most, measure === "time" ? test.cost : test.memoryBytes),
    0,
  );
  return certified === found ? ["", ""] : [` ${measure} ${certified}`, ` ${measure} ${found}`];
}

/** Judges with looser and with stricter limits. The costs in the certificate are not used: they might be forged too. */
async function isNearLimit(
  each: Certified,
  found: JudgeResult,
  judge: (task: JudgeTask) => Promise<JudgeResult>,
): Promise<boolean> {
  const { task, statement: certified } = each;
  const { timeMs, memoryMiB } = task.problem.limits;
  for (const power of [1, -1]) {
    const limits = {
      ...task.problem.limits,
      timeMs: Math.ceil(timeMs * NEAR.time ** power),
      memoryMiB: Math.ceil(memoryMiB * NEAR.memory ** power),
    };
    const other = await judge({ ...task, problem: { ...task.problem, limits } });
    const [stated, measured] = differingFigures(each, certified, other, false);
    const hasSameTotal = other.verdict === certified.verdict && other.scoreMicros === certified.scoreMicros;
    if (hasSameTotal && stated === measured) return true;
    // In a scoring problem, only some of the tests near the limit may have passed.
    const isBetween = (certified.scoreMicros - found.scoreMicros) * (other.scoreMicros - certified.scoreMicros) > 0;
    if (other.verdict !== "JE" && isBetween) return true;
  }
  return false;
}
