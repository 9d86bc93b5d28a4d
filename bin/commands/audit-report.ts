/** Prints what `dikast audit` has found, as text or as JSON. */
import { isIncomplete, outageNoteLines, statusOfDifference } from "../../protocol/contest/index.ts";
import { majorityCounts } from "../../protocol/ledger/confirmation/majority.ts";
import { confirmationCounts } from "../../protocol/ledger/confirmation/status.ts";
import { resultNotesOf } from "../../protocol/ledger/facts/notes.ts";
import { resultsAgeOf } from "../../protocol/ledger/results-age.ts";
import { confirmationsText } from "../../protocol/model/confirmation-counts.ts";
import { formatDuration } from "../../protocol/model/format.ts";
import { profileOfRecord, releaseOfProfile } from "../../protocol/model/judge-profile.ts";
import { differenceTexts, majorityText } from "../../protocol/model/majority-counts.ts";
import { secondText } from "../../protocol/model/time.ts";
import type { AuditedArchive, AuditFault } from "../../src/archive/index.ts";
import { boardText } from "../support/board.ts";
import { counted, print, printable, printJson, shortId, styled } from "../support/output.ts";
import { type CrossCheck, crossCheckLines } from "./audit-against.ts";
import { type CheckedDifferences, differenceLines } from "./audit-differences.ts";
import { factsJson, finalizationLines } from "./audit-facts.ts";

interface ReportOptions {
  readonly against?: string;
  readonly json?: true;
}

export function reportInvalid(fault: AuditFault, blocks: number, { json }: ReportOptions): void {
  if (json === true) printJson({ type: "audit", ok: false, fault, blocks });
  else {
    print(`${styled(["red", "bold"], "invalid archive")}: ${printable(fault.reason)}`);
    print(
      `  ${fault.part}${fault.offset < 0 ? "" : ` record at byte ${fault.offset}`} (${fault.code}); ${counted(blocks, "valid block", "valid blocks")} before it`,
    );
  }
}

interface Findings extends CheckedDifferences {
  readonly against: CrossCheck | undefined;
  readonly fault: AuditFault | undefined;
  readonly tookMs: number;
}

export function report(audited: AuditedArchive, findings: Findings, options: ReportOptions): void {
  if (options.json === true) printAsJson(audited, findings);
  else printAsText(audited, findings, options);
}

function printAsJson(audited: AuditedArchive, { differences, unverified, against, fault, tookMs }: Findings): void {
  const { contest, manifest, log, blocks, terms, entries, voids, signatures } = audited;
  const { sources, opened, bundles, remarks, judge } = audited;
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
    final: log.finalized !== null,
    incomplete: differences.some(isIncomplete),
    asOf: resultsAgeOf(audited.ledger).asOf,
    unfinished: log.unfinished,
    confirmations: confirmationCounts(audited.ledger),
    majority: majorityCounts(audited.ledger),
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
}

function printAsText(audited: AuditedArchive, findings: Findings, options: ReportOptions): void {
  const { contest, manifest, log, blocks, terms, voids, signatures, sources, opened, bundles, remarks } = audited;
  const { against, tookMs } = findings;
  const final = log.finalized !== null;
  print(styled("bold", printable(manifest.name)));
  print(`contest ${contest}`);
  const build = buildOf(audited);
  print(`judge profile ${manifest.judgeProfile.slice(0, 8)}${build === null ? "" : `, dikast ${build}`}`);
  for (const { version, hash } of manifest.packs ?? [])
    print(`language pack ${hash.slice(0, 8)}, ${printable(version)}`);
  print(
    `${counted(blocks, "block")} of ${counted(terms, "term")}, ${counted(signatures, "signature")}, ${counted(log.submissions.length, "submission")}, ${counted(sources, "source")}, ${counted(bundles, "bundle")}, ${opened} opened`,
  );
  print(confirmationsText(confirmationCounts(audited.ledger)));
  const majority = majorityCounts(audited.ledger);
  if (majority !== undefined) print(majorityText(majority));
  for (const text of majority === undefined ? [] : differenceTexts(majority))
    print(`  ${styled("yellow", printable(text))}`);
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
  print(`${outcomeText(findings)} (${(tookMs / 1000).toFixed(1)} s)`);
}

function outcomeText({ fault, differences }: Findings): string {
  if (fault !== undefined) return styled(["red", "bold"], "the results fail the audit");
  if (!differences.some(isIncomplete)) return styled(["green", "bold"], "the archive is valid");
  const advice = "they lack a part of the log that changes a rank; ask the organizer to finalize again";
  return `${styled(["yellow", "bold"], "the results are incomplete")}: ${advice}`;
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

/** The build that judged the contest; null if the archive does not say. Several releases can share one profile. */
export function buildOf({ judge, manifest }: AuditedArchive): string | null {
  const first = releaseOfProfile(manifest.judgeProfile);
  if (judge === null) return first ?? null;
  return first !== undefined && judge.build.includes(first) ? first : judge.build;
}
