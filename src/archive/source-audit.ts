/**
 * Checks an archive's sources against its log, which has a receipt for each submission: who sent it, for which problem
 * and in which language. The sources that are to be judged again are written to the audit's directory. A submission's
 * `statement` is its signed verdict.
 */
import { randomInt } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import path from "node:path";
import { beganWithOtherPrices } from "../../protocol/model/judge-profile.ts";
import type { AuditedContest, AuditedSubmission, LogAudit } from "../../sessions/index.ts";
import {
  codec,
  type ContestId,
  countersignatureHolds,
  decodeMessage,
  type Hash,
  type Manifest,
  type SignedMessage,
  type Submission,
  SUBMISSION_BYTES_MAX,
  SUBMISSION_KIND,
  submission as submissionShape,
  submissionIdOf,
  type Verifier,
  TRUSTED,
  sourceFilesOf,
  toHex,
} from "../../protocol/model/index.ts";
import { verifySubmission } from "../../protocol/model/submission-header.ts";
import { letterText } from "../../protocol/model/swapped-problems.ts";
import { problemDirectory } from "./bundle-audit.ts";
import { claimedVerdicts, uncertifiedFigures } from "./final-results.ts";
import { keyIndexOf } from "../../protocol/model/secrecy.ts";
import { Fault } from "./fault.ts";
import { ContestSecrets } from "./secrets.ts";
import type { AuditOptions, StoredSubmission } from "./audit-types.ts";
import { isFull } from "../../protocol/contest/index.ts";
import { hasTestValues, measureOf } from "../../protocol/model/messages/manifest.ts";
import type { ResultComparison } from "../../protocol/ledger/comparison/compare.ts";
import type { Figures } from "../../protocol/model/messages/facts.ts";

interface SourceContext {
  readonly options: AuditOptions;
  readonly verifier: Verifier;
  readonly contest: ContestId;
  readonly manifest: Manifest;
  readonly ledger: LogAudit["ledger"];
  readonly contents: AuditedContest;
  readonly secrets: ContestSecrets;
  /** How the final result differs from the verdicts in the log. Null in contests that predate that comparison. */
  readonly comparison: ResultComparison | null;
  /** Notes something that does not make the archive invalid. */
  readonly remark: (text: string) => void;
}

const ID_BYTES = 32;

export class SourceAudit {
  readonly #context: SourceContext;
  readonly #expected: readonly AuditedSubmission[];
  readonly #chosen: ReadonlySet<Hash>;
  readonly #differing: ReadonlySet<Hash>;
  readonly #kept: StoredSubmission[] = [];
  /** The index of the next expected source. Missing sources count too. */
  #position = 0;
  #present = 0;

  constructor(context: SourceContext) {
    const { options, ledger, contents, secrets, comparison } = context;
    this.#context = context;
    this.#expected = contents.submissions;

    const { reexecute = 0, random = randomInt } = options;
    const readable = this.#expected.filter(
      ({ problem }) => !secrets.isEncrypted(problem) || secrets.sourceKey(problem),
    );
    const claims = options.keepsDiffering === true ? claimedVerdicts(ledger, comparison?.differences ?? []) : undefined;
    this.#differing = new Set(readable.map(({ id }) => id).filter((id) => claims?.has(id)));
    const judged = readable.filter(({ statement }) => statement !== null);
    this.#chosen = new Set(sampleOf(judged, reexecute, random).map(({ id }) => id));
  }

  /** How many sources the archive has. */
  get present(): number {
    return this.#present;
  }

  /** The submissions that were drawn for judging again. */
  get sample(): readonly StoredSubmission[] {
    return this.#kept.filter(({ submission }) => this.#chosen.has(submission.id));
  }

  /** The submissions whose final result differs from the log, if the archive has their problem's tests. */
  get differing(): readonly StoredSubmission[] {
    return this.#kept.filter(
      ({ submission, directory }) => this.#differing.has(submission.id) && existsSync(directory),
    );
  }

  /** Sources come in the order of the receipts. A record that has only an id declares its source missing. */
  async onSource(payload: Uint8Array): Promise<void> {
    if (payload.length === ID_BYTES) {
      this.#onMissing(toHex(payload) as Hash);
      return;
    }
    const message = decodeMessage(payload, SUBMISSION_BYTES_MAX + 1024);
    const body = message && codec.decode(submissionShape, message.body, SUBMISSION_BYTES_MAX);
    if (message?.kind !== SUBMISSION_KIND) throw new Fault("source", "a source is malformed");
    const id = submissionIdOf(message);
    const expected = this.#expected[this.#position];
    if (expected?.id !== id) {
      throw new Fault("source", `submission ${id} comes where ${expected?.id ?? "none"} should`);
    }
    this.#position += 1;
    this.#present += 1;
    if (!verifySubmission(this.#context.verifier, this.#context.contest, message)) {
      throw new Fault("source", `the submitter's signature on submission ${id} is invalid`);
    }

    const matchesReceipt =
      expected.submitter === message.signer &&
      expected.problem === body?.problem &&
      expected.language === body.language;
    if (!matchesReceipt || body.login?.key !== expected.login) return this.#onFalseReceipt(expected);
    if (!countersignatureHolds(this.#context.verifier, this.#context.contest, submissionShape, body))
      return this.#onFalseReceipt(expected);
    if (this.#chosen.has(id) || this.#differing.has(id)) await this.#keep(expected, body, message);
  }

  /**
   * Handles a receipt that misdescribes its submission. A dishonest council, the nodes that sign receipts, can log one.
   * That must not spoil the archive, unless the peers' verdict still counts.
   */
  #onFalseReceipt({ id, submitter, statement, override, practice }: AuditedSubmission): void {
    const text = `submission ${id} does not match its receipt`;
    const isRejected = statement?.cluster === TRUSTED && statement.verdict === "CE";
    const isRuledOn = override !== undefined || this.#context.ledger.administration.disqualified.has(submitter);
    if (statement === null || isRuledOn || isRejected)
      this.#context.remark(`${text}, and no verdict of the peers counts for it`);
    // Nothing can be corrected or overridden after finalizing, and late submissions are still logged then.
    else if (practice) this.#context.remark(`${text}, but it came after the end and is not on the scoreboard`);
    else throw new Fault("source", text);
  }

  /** A source that the exporter declared missing. One that is silently left out fails the audit. */
  #onMissing(id: Hash): void {
    const expected = this.#expected[this.#position];
    if (expected?.id !== id)
      throw new Fault("source", `submission ${id} is missing where ${expected?.id ?? "none"} should come`);
    this.#position += 1;
    const name = this.#context.contents.names.get(expected.submitter) ?? expected.submitter;
    this.#context.remark(
      `the source of submission ${id} (${name}, ${letterText(this.#context.manifest.problems, expected.problem)}) is missing: it cannot be re-executed`,
    );
  }

  async #keep(submission: AuditedSubmission, body: Submission, message: SignedMessage): Promise<void> {
    const program = this.#context.secrets.open(message.signer, body);
    if (program === undefined) {
      if ((submission.statement?.verdict ?? "CE") === "CE") return;
      throw new Fault(
        "source",
        `submission ${submission.id} does not decrypt, but its verdict is not a compilation error`,
      );
    }

    const directory = path.join(this.#context.options.directory, "sources");
    await mkdir(directory, { recursive: true });
    const files: { readonly name: string; readonly file: string }[] = [];
    for (const [index, { filename, source }] of sourceFilesOf(program).entries()) {
      const file = path.join(directory, `${submissionIdOf(message)}.${index}`);
      await writeFile(file, source);
      files.push({ name: filename, file });
    }

    const finalFigures = uncertifiedFigures(this.#context.ledger, submission.id);
    this.#kept.push({
      submission,
      ...(finalFigures && { finalFigures }),
      files,
      directory: problemDirectory(this.#context.options.directory, submission.problem, submission.revision),
      sourceKey: this.#context.secrets.sourceKey(submission.problem, keyIndexOf(body)),
      digestKey: this.#context.secrets.digestKey(submission.id, submission.revision),
      ...rankedFigures(this.#context.manifest, submission.problem, finalFigures ?? submission.statement),
      ...(beganWithOtherPrices(this.#context.manifest) && { hadOtherPrices: true }),
    });
  }

  onEnd(): void {
    const all = this.#expected.length;
    if (this.#position === 0 && all > 0)
      this.#context.remark("the archive holds no sources: no verdict can be re-executed");
    else if (this.#position < all) {
      throw new Fault("source", `the source of submission ${this.#expected[this.#position]?.id ?? ""} is missing`);
    }
  }
}

/** Which of a verdict's figures the scoreboard uses besides its score. */
function rankedFigures(
  { rules, problems }: Manifest,
  problem: string,
  statement: Figures | null,
): Pick<StoredSubmission, "measure" | "hasTestValues" | "addsSubtasks"> {
  const entry = problems.find(({ id }) => id === problem);
  const isRanked =
    entry !== undefined && entry.optimization === undefined && statement !== null && isFull(rules, entry, statement);
  return {
    measure: isRanked ? measureOf(rules) : undefined,
    hasTestValues: rules.type === "ioi" && hasTestValues(entry),
    addsSubtasks: rules.type === "ioi" && rules.scoreMode === "max_subtask",
  };
}

/** A uniform sample, by Floyd's algorithm. */
function sampleOf<T>(from: readonly T[], count: number | "all", random: (below: number) => number): readonly T[] {
  if (count === "all" || count >= from.length) return from;
  const chosen = new Set<number>();
  for (let top = from.length - count; top < from.length; top += 1) {
    const pick = random(top + 1);
    chosen.add(chosen.has(pick) ? top : pick);
  }
  return [...chosen].sort((a, b) => a - b).map((index) => from[index] as T);
}
