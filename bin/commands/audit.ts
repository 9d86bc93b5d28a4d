/** `dikast audit`: verifies a contest's archive offline. */
import { createReadStream } from "node:fs";
import process from "node:process";
import { type Command, InvalidArgumentError } from "commander";
import { statOf } from "../../system/files/index.ts";
import type { JudgeProfile, Sandbox } from "../../sandbox/index.ts";
import { withPacks } from "../../sandbox/packs/using/index.ts";
import {
  type AuditedArchive,
  auditArchive,
  auditDirectory,
  type AuditFault,
  type Comparison,
  reexecute,
  type Reexecuted,
  reproduces,
} from "../../src/archive/index.ts";
import { type Hash, parseHash } from "../../protocol/model/index.ts";
import { type Language, LANGUAGE_NAMES } from "../../protocol/model/language-table.ts";
import { profileOfRecord, releaseOfProfile } from "../../protocol/model/judge-profile.ts";
import { fastVerifier } from "../../src/node/identity/index.ts";
import { boardText } from "../support/board.ts";
import {
  CommandError,
  counted,
  EXIT_FAILURE,
  EXIT_NOT_ACCEPTED,
  EXIT_USAGE,
  print,
  printable,
  printJson,
  Progress,
  shortId,
  styled,
} from "../support/output.ts";
import { openSandbox, type SandboxKind, sandboxOption } from "./judging/sandbox-choice.ts";
import { keysIn } from "../support/key-file.ts";
import { formatDuration } from "../../protocol/model/format.ts";
import { confirmationCounts } from "../../protocol/ledger/confirmation/status.ts";
import { resultsAgeOf } from "../../protocol/ledger/results-age.ts";
import { confirmationsText } from "../../protocol/model/confirmation-counts.ts";
import { secondText } from "../../protocol/model/time.ts";
import { factsJson, finalizationLines } from "./audit-facts.ts";
import { differenceText, isUnexplained, outageNoteLines, statusOfDifference } from "../../protocol/contest/index.ts";
import { resultNotesOf } from "../../protocol/ledger/facts/notes.ts";
import { checkAgainst, type CrossCheck, crossCheckLines } from "./audit-against.ts";
import { checkDifferences, type CheckedDifferences, differenceLines } from "./audit-differences.ts";

interface AuditCommandOptions {
  readonly contest?: Hash;
  readonly reexecute?: number | "all";
  readonly keys?: string;
  readonly against?: string;
  readonly sandbox: SandboxKind;
  readonly json?: true;
}

export function registerAudit(program: Command): void {
  program
    .command("audit")
    .description("verify the archive of a contest offline, trusting no node")
    .argument("<archive>", "a file that `dikast export --archive` wrote")
    .option("--contest <id>", "the expected contest id, from the invite", contestId)
    .option("--reexecute <n>", "judge this many randomly chosen submissions again, or `all`", count)
    .option("--keys <file>", "the organizer's key file (dikast contest keys), if the keys were not published")
    .option("--against <file>", "compare it with your own archive, or the receipts that your browser saved")
    .addOption(sandboxOption())
    .option("--json", "print JSON Lines")
    .addHelpText(
      "after",
      `
The audit checks the manifest, the member list, every block, every leader's votes, the assignment of every task, the
signatures on every verdict and source, the receipts' times, and the bundles with their keys. Then it works out the
scoreboard without the organizer, lists each difference from the official one, and runs differing verdicts again. The
exit code is 3 if a check fails, or if a difference is unexplained or false.

--reexecute compares final verdicts bit for bit in each language for which this dikast has the contest's judge profile.
Otherwise it compares verdicts and scores, and names the version that compares bit for bit. A difference near a time or
memory limit does not fail the audit. Language packs come from the archive, or else from \`dikast languages\`.

Without --contest, compare the printed contest id with the one in the invite.

Examples:
  dikast audit spring.dikast-archive
  dikast audit spring.dikast-archive --reexecute 20
  dikast export --archive mine.dikast-archive --no-sources --no-bundles
  dikast audit spring.dikast-archive --against mine.dikast-archive
`,
    )
    .action(async (file: string, options: AuditCommandOptions) => {
      await audit(file, options);
    });
}

async function sizeOf(file: string): Promise<number> {
  const found = await statOf(file);
  if (found?.isFile() !== true)
    throw new CommandError("DIKAST_NO_FILE", `${file} does not exist or is not a file`, EXIT_USAGE);
  return found.size;
}

async function audit(file: string, options: AuditCommandOptions): Promise<void> {
  const size = await sizeOf(file);
  if (options.against !== undefined) await sizeOf(options.against);
  const keys = await keysIn(options.keys);
  const { directory, cleanUp } = await auditDirectory();
  const progress = new Progress();
  const startedMs = performance.now();
  try {
    const result = await auditArchive(createReadStream(file, { highWaterMark: 1024 * 1024 }), {
      verifier: fastVerifier,
      contest: options.contest,
      reexecute: options.reexecute,
      keepsDiffering: true,
      keys,
      directory,
      onProgress: (offset) => progress.show(`${Math.floor((100 * offset) / size)} %`),
    });
    progress.clear();
    if (!result.ok) {
      fail(result.fault, result.blocks, options);
      return;
    }
    const { audited } = result;
    const against = options.against === undefined ? undefined : await checkAgainst(audited, options.against);
    const checked = await checkDifferences(audited, async () => await sandboxFor(audited, options));
    const fault = faultOf(checked, against);
    if (fault !== undefined) process.exitCode = EXIT_NOT_ACCEPTED;
    report(audited, { ...checked, against, fault, tookMs: Math.round(performance.now() - startedMs) }, options);
    // A failure to re-execute must not replace the exit code of false results.
    const isWanted = options.reexecute !== undefined && (fault === undefined || canReexecute(audited));
    if (isWanted) await executeAgain(audited, options);
  } finally {
    progress.clear();
    await cleanUp();
  }
}

function fail(fault: AuditFault, blocks: number, { json }: AuditCommandOptions): void {
  process.exitCode = EXIT_NOT_ACCEPTED;
  if (json === true) printJson({ type: "audit", ok: false, fault, blocks });
  else {
    print(`${styled(["red", "bold"], "invalid archive")}: ${printable(fault.reason)}`);
    print(
      `  ${fault.part}${fault.offset < 0 ? "" : ` record at byte ${fault.offset}`} (${fault.code}); ${counted(blocks, "valid block", "valid blocks")} before it`,
    );
  }
}

function faultOf({ differences }: CheckedDifferences, against: CrossCheck | undefined): AuditFault | undefined {
  const unexplained = differences.find(isUnexplained);
  const place = { offset: -1, part: "log" } as const;
  if (unexplained !== undefined) return { code: "results", reason: differenceText(unexplained), ...place };
  if (against === undefined || against.contradictions.length === 0) return undefined;
  return { code: "contradicted", reason: "the archive contradicts the other file", ...place };
}

interface Findings extends CheckedDifferences {
  readonly against: CrossCheck | undefined;
  readonly fault: AuditFault | undefined;
  readonly tookMs: number;
}

function report(audited: AuditedArchive, findings: Findings, options: AuditCommandOptions): void {
  const { differences, unverified, against, fault, tookMs } = findings;
  const { contest, manifest, log, blocks, terms, entries, voids, signatures, sources, opened, bundles, remarks } =
    audited;
  const { judge } = audited;
  const confirmations = confirmationCounts(audited.ledger);
  const final = log.finalized !== null;
  if (options.json === true) {
    printJson({
      type: "audit",
      ok: fault === undefined,
      ...(fault && { fault }),
      contest,
      name: manifest.name,
      blocks,
      terms,
      entries,
      voids,
      signatures,
      submissions: log.submissions.length,
      sources,
      bundles,
      opened,
      head: log.head,
      boardHash: log.boardHash,
      final,
      asOf: resultsAgeOf(audited.ledger).asOf,
      unfinished: log.unfinished,
      confirmations,
      disputes: log.disputes.map(({ submission, outcome, by, dissenters, liars, confirmedBy }) => ({
        submission,
        outcome,
        by,
        dissenters,
        liars,
        confirmedBy,
      })),
      excluded: log.excluded,
      overrides: overridesIn(log),
      extraTime: log.timeline.extraMs ?? {},
      restarts: log.timeline.restarts ?? {},
      ...factsJson(audited.ledger),
      differences: differences.map((each) => ({ status: statusOfDifference(each), ...each })),
      changedRanks: audited.comparison?.ranks ?? [],
      unverified,
      ...(against && { against }),
      remarks,
      judge: { ...(judge && profileOfRecord(judge)), profile: manifest.judgeProfile, build: buildOf(audited) },
      packs: (manifest.packs ?? []).map((pack) => ({
        ...pack,
        included: audited.packs.some(({ hash }) => hash === pack.hash),
      })),
      tookMs,
      board: log.board,
    });
    return;
  }
  print(styled("bold", printable(manifest.name)));
  print(`contest ${contest}`);
  const build = buildOf(audited);
  print(`judge profile ${manifest.judgeProfile.slice(0, 8)}${build === null ? "" : `, dikast ${build}`}`);
  for (const { version, hash } of manifest.packs ?? [])
    print(`language pack ${hash.slice(0, 8)}, ${printable(version)}`);
  print(
    `${counted(blocks, "block")} of ${counted(terms, "term")}, ${counted(signatures, "signature")}, ${counted(log.submissions.length, "submission")}, ${counted(sources, "source")}, ${counted(bundles, "bundle")}, ${opened} opened`,
  );
  print(confirmationsText(confirmations));
  for (const [what, times] of Object.entries(voids)) {
    // The sage and its standbys each approve a new judge, and only the first approval is needed.
    const text = what === "order: unknown-judge" ? "repeated or outdated changes to the trusted judges" : what;
    print(`  void: ${text} (${times})`);
  }
  for (const remark of remarks) print(`  ${styled("yellow", remark)}`);
  if (audited.comparison === null) printOlderRulings(audited);
  // A disqualified team's nodes are excluded too, but nothing was proved against them.
  for (const node of log.excluded.filter((each) => !audited.ledger.attendance.barred.has(each)))
    print(`  ${styled("yellow", `proved to have lied: ${printable(log.names.get(node) ?? "")} ${shortId(node)}`)}`);
  for (const line of outageNoteLines(resultNotesOf(audited.ledger, Number.POSITIVE_INFINITY))) print(line);
  print(`\n${boardText(log.board)}\n`);
  for (const line of differenceLines(audited, findings)) print(line);
  if (against !== undefined) for (const line of crossCheckLines(against, options.against ?? "")) print(line);
  for (const line of finalizationLines(audited.ledger)) print(line);
  print(
    final
      ? `final: signed by ${shortId(log.finalized?.by ?? "")}, board ${log.boardHash}`
      : styled(
          "yellow",
          `not finalized: these are the standings at the end of the log, ${secondText(audited.ledger.blockAt)}`,
        ),
  );
  const outcome =
    fault === undefined
      ? styled(["green", "bold"], "the archive is valid")
      : styled(["red", "bold"], "the results fail the audit");
  print(`${outcome} (${(tookMs / 1000).toFixed(1)} s)`);
}

/** A contest from before protocol 7 has no list of differences. */
function printOlderRulings({ log, ledger }: AuditedArchive): void {
  for (const { submission, outcome, before, after, confirmedBy } of log.disputes) {
    const verdicts = [before, outcome === "overturned" ? after : null].flatMap((each) => each?.statement.verdict ?? []);
    if (confirmedBy !== undefined && outcome === "overturned")
      print(`  corrected: ${submission.slice(0, 8)} ${verdicts.join(" → ")} by ${shortId(confirmedBy)}`);
    else print(`  disputed: ${submission.slice(0, 8)} ${verdicts.join(" → ")} (${outcome})`);
  }
  for (const { submission, judged, verdict, pointsMicros, reason, by } of overridesIn(log)) {
    const points = pointsMicros === null ? "" : `, ${pointsMicros / 1_000_000} points`;
    print(
      `  overridden: ${submission.slice(0, 8)} ${judged} → ${verdict}${points} by ${shortId(by)}: ${printable(reason)}`,
    );
  }
  for (const [team, name] of log.names) {
    const extraMs = log.timeline.extraMs?.[team] ?? 0;
    if (extraMs > 0) print(`  extra time: ${printable(name)} ${formatDuration(extraMs)}`);
    const restarts = log.timeline.restarts?.[team]?.length ?? 0;
    if (restarts > 0) print(`  window restarted: ${printable(name)}, ${counted(restarts, "time")}`);
  }
  for (const team of ledger.administration.disqualified.keys())
    print(`  disqualified: ${printable(log.names.get(team) ?? "")} ${shortId(team)}`);
}

function overridesIn({ submissions }: AuditedArchive["log"]) {
  return submissions.flatMap(({ id, statement, override }) =>
    override === undefined ? [] : [{ submission: id, judged: statement?.verdict, ...override }],
  );
}

function canReexecute({ kept, opened }: AuditedArchive): boolean {
  return kept.length > 0 && opened > 0;
}

async function sandboxFor({ packs }: AuditedArchive, { sandbox }: AuditCommandOptions): Promise<Sandbox> {
  return withPacks(await openSandbox(sandbox), packs);
}

async function executeAgain(audited: AuditedArchive, options: AuditCommandOptions): Promise<void> {
  if (!canReexecute(audited)) {
    throw new CommandError(
      "DIKAST_ARCHIVE_INCOMPLETE",
      "nothing can be re-executed: the archive has no sources or no bundles, or their keys are missing (--keys)",
    );
  }
  const sandbox = await sandboxFor(audited, options);
  try {
    await compare(sandbox, audited, options);
  } finally {
    await sandbox.close();
  }
}

/** The build that judged the contest; null if the archive does not say. Several releases can share one profile. */
function buildOf({ judge, manifest }: AuditedArchive): string | null {
  const first = releaseOfProfile(manifest.judgeProfile);
  if (judge === null) return first ?? null;
  return first !== undefined && judge.build.includes(first) ? first : judge.build;
}

function printOtherProfile(own: JudgeProfile, audited: AuditedArchive, languages: readonly Language[]): void {
  const { judge, manifest } = audited;
  const build = buildOf(audited) ?? "in the version that the organizer used";
  print("The contest used another judge profile, so verdicts and scores are compared instead of bits.");
  print(`  this affects ${languages.map((language) => LANGUAGE_NAMES[language]).join(", ")}`);
  for (const { language, version, hash } of manifest.packs ?? [])
    if (languages.includes(language) && !own.packs?.some((pack) => pack.hash === hash))
      print(`  install the contest's pack with \`dikast languages add\`: ${printable(version)}, hash ${hash}`);
  const sandbox = manifest.deterministic ? "" : ", --sandbox docker and the contest's image";
  print(`For a bit-for-bit comparison, run this audit with dikast ${build}${sandbox}.`);
  if (judge?.sandbox !== own.sandbox) return;
  const changed = judge.parts.filter(({ name, value }) => own.parts[name] !== value).map(({ name }) => name);
  if (changed.length > 0) print(`  changed since then: ${printable(changed.join(", "))}`);
}

async function compare(sandbox: Sandbox, audited: AuditedArchive, { json }: AuditCommandOptions): Promise<void> {
  const comparisonOf = (language: Language): Comparison =>
    reproduces(sandbox.profile, audited, language) ? "bits" : "verdicts";
  const used = new Set(audited.kept.map(({ submission }) => submission.language));
  const changed = [...used].filter((language) => comparisonOf(language) === "verdicts");
  let comparison: Comparison = changed.length === 0 ? "bits" : "verdicts";
  if (comparison === "verdicts" && json !== true) printOtherProfile(sandbox.profile, audited, changed);
  const progress = new Progress();
  const counts = { equal: 0, "near-limit": 0, different: 0, "not-judged": 0 };
  let executed = 0;
  for await (const each of reexecute(sandbox, audited.kept, undefined, comparisonOf)) {
    const { kept, certified, found, holds, outcome } = each;
    executed += 1;
    if (each.comparison === "verdicts") comparison = "verdicts";
    counts[outcome] += 1;
    progress.clear();
    if (json === true)
      printJson({ type: "reexecuted", submission: kept.submission.id, certified, found, holds, outcome });
    else if (!holds) print(describeDifference(each));
    progress.show(`${executed} of ${audited.kept.length} re-executed`);
  }
  progress.clear();
  const { equal, different: differing, "near-limit": nearLimit, "not-judged": notJudged } = counts;
  if (differing > 0) process.exitCode = EXIT_NOT_ACCEPTED;
  else if (notJudged > 0) process.exitCode ||= EXIT_FAILURE;
  if (json === true) {
    printJson({ type: "reexecution", executed, differing, nearLimit, notJudged, comparison, build: buildOf(audited) });
    return;
  }
  const tally = Object.entries({ equal, "near a limit": nearLimit, different: differing, "not judged": notJudged })
    .filter(([, times]) => times > 0)
    .map(([what, times]) => `${times} ${what}`);
  const all = comparison === "bits" ? "all equal, bit for bit" : "all equal";
  print(`${counted(executed, "verdict")} re-executed: ${equal === executed ? all : tally.join(", ")}`);
}

function describeDifference({ kept, certified, found, outcome, comparison }: Reexecuted): string {
  const { id, language, voters } = kept.submission;
  if (outcome === "not-judged")
    return `${styled("yellow", "not judged")}: this sandbox could not judge ${id} (${language})`;
  const change = `${id} was certified as ${certified} and is now ${found}`;
  if (outcome === "near-limit")
    return `${styled("yellow", "near a limit")}: ${change}; a slightly different time or memory limit explains this`;
  const cause =
    comparison === "bits"
      ? `signed by ${kept.finalFigures === undefined ? voters.map(shortId).join(", ") : "the organizer alone"}`
      : "the change of sandbox may be the cause, so check it with the contest's own version";
  return `${styled("red", "differs")}: ${change}; ${cause}`;
}

function contestId(text: string): Hash {
  const id = parseHash(text);
  if (id === undefined) throw new InvalidArgumentError("expected 64 hex digits");
  return id;
}

function count(text: string): number | "all" {
  if (text === "all") return "all";
  if (!/^\d{1,7}$/.test(text) || Number(text) === 0) throw new InvalidArgumentError("expected a whole number or `all`");
  return Number(text);
}
