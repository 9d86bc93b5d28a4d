/**
 * Compares a contest's folder with the contest that was created from it. A contest is signed once, so later edits have
 * no effect, and the organizer is warned about them.
 */
import type { Language, Manifest } from "../../model/index.ts";
import type { Contest } from "../../packages/index.ts";
import { planPackageBundle } from "../../packages/bundle/index.ts";
import type { ContestPlan, PackedContest } from "./contest-source.ts";
import { DEFAULTS } from "./defaults.ts";

export interface ContestChange {
  /** As in contest.yaml; for a problem `A sum: time limit`. */
  readonly setting: string;
  readonly before: string;
  readonly after: string;
  /** How to apply the change anyway, or null if there is no way. */
  readonly remedy: string | null;
}

export interface ComparedContest {
  readonly manifest: Manifest;
  /** The packages' fingerprints by short name, from when the contest was created. Absent if they were not stored. */
  readonly files: Readonly<Record<string, string>>;
  readonly contest: Contest | PackedContest;
  /** The languages that the judge supports. */
  readonly languages: readonly Language[];
  /** Settings from the command line, which override the folder's. */
  readonly overrides: Partial<Pick<Manifest, "sessionMs" | "clusterSize">>;
}

type Settings = Readonly<Record<string, string>>;

/** In the order of contest.yaml. */
export async function changesSince(compared: ComparedContest): Promise<readonly ContestChange[]> {
  const { manifest, contest } = compared;
  const [before, after] = [settingsOfManifest(manifest), settingsOfPlan(compared)];
  const settings = Object.entries(after).flatMap(([setting, text]) => changed(setting, before[setting] ?? "", text));
  const now = "entries" in contest ? contest.entries : contest.problems;
  settings.push(...changed("problems", listed(manifest.problems), listed(now)));
  const files = await fingerprintsOf(contest);
  for (const { id, label, name, ...entry } of manifest.problems) {
    const found = now.find((each) => each.id === id);
    if (found === undefined) continue;
    const of = (what: string): string => `${label} ${id}: ${what}`;
    settings.push(...changed(of("name"), name, found.name.slice(0, 200)));
    const known = compared.files[id] ?? ("entries" in contest ? entry.package : undefined);
    if (known === undefined || known === null || files[id] === known) continue;
    const remedy = `dikast contest replace ${label} DIR while it runs, then dikast rejudge --problem ${label}`;
    settings.push({ setting: of("files"), before: "as sealed", after: "changed", remedy });
  }
  return settings;
}

function listed(problems: readonly { readonly label: string; readonly id: string }[]): string {
  return problems.map(({ label, id }) => `${label} ${id}`).join(", ");
}

/** A fingerprint of what contestants and judges get from each package, by short name. */
export async function fingerprintsOf(contest: Contest | PackedContest): Promise<Readonly<Record<string, string>>> {
  const found: Record<string, string> = {};
  if ("entries" in contest)
    for (const { id, package: content, secretTests, finalTests } of contest.entries)
      found[id] = (finalTests ?? secretTests)?.content ?? content ?? "";
  else
    for (const { id, package: read } of contest.problems)
      found[id] = (await planPackageBundle(read.directory)).contentHash;
  return found;
}

const REMEDIES: Readonly<Record<string, string>> = {
  duration: "dikast contest extend 30m (or -5m) while it runs",
  scoreboard_freeze_duration: "dikast contest freeze, or unfreeze, while it runs",
  start_time: "dikast open starts it by hand",
};

function changed(setting: string, before: string, after: string): ContestChange[] {
  return before === after ? [] : [{ setting, before, after, remedy: REMEDIES[setting] ?? null }];
}

function settingsOfManifest(manifest: Manifest): Settings {
  const { rules, registration, sages, organizer } = manifest;
  return {
    name: manifest.name,
    start_time: instant(manifest.startsAt),
    duration: span(manifest.durationMs),
    individual_window: span(manifest.windowMs ?? 0),
    scoreboard_freeze_duration: span(rules.freezeMs ?? 0),
    penalty_time: `${rules.penaltyMinutes}`,
    compile_penalty: `${rules.compileErrorPenalty}`,
    scoreboard_type: rules.type === "icpc" ? "pass-fail" : "score",
    score_mode: rules.scoreMode,
    min_submission_interval: span(rules.submissionIntervalMs),
    languages: listOf(manifest.languages),
    registration: registration.policy,
    registration_opens: instant(registration.opensAt),
    registration_closes: instant(registration.closesAt),
    late_registration: `${registration.late}`,
    allow_list: listOf(registration.allowed),
    sages: listOf(sages.map(({ id }) => id).filter((id) => id !== organizer)),
    evaluators: manifest.evaluators,
    session_length: span(manifest.sessionMs),
    cluster_size: `${manifest.clusterSize}`,
    redundancy: `${manifest.redundancy ?? "smallest majority"}`,
    checks_percent: `${manifest.checksPercent}`,
    council_size: `${manifest.councilSize}`,
    keep_regions: `${manifest.keepRegions}`,
  };
}

/** The settings that the manifest would have. A relative start time is left out. */
function settingsOfPlan({ manifest, contest, languages, overrides }: ComparedContest): Settings {
  const { network, start }: ContestPlan = contest;
  const sessionMs = Math.min(network.sessionLengthMs ?? DEFAULTS.sessionMs, contest.durationMs);
  return {
    name: contest.name,
    ...(start.type === "relative" ? {} : { start_time: instant(start.type === "unset" ? null : start.epochMs) }),
    duration: span(contest.durationMs),
    individual_window: span(contest.settings.window ?? 0),
    scoreboard_freeze_duration: span(contest.freezeDurationMs ?? 0),
    penalty_time: `${Math.round(contest.penaltyMs / 60_000)}`,
    compile_penalty: `${contest.compilePenalty}`,
    scoreboard_type: contest.rules === "icpc" ? "pass-fail" : "score",
    score_mode: contest.scoreMode,
    min_submission_interval: span(contest.submissionIntervalMs),
    languages: listOf(languages.filter((language) => contest.languages?.includes(language) ?? true)),
    registration: network.registration ?? "open",
    registration_opens: instant(network.registrationOpensMs ?? null),
    registration_closes: instant(network.registrationClosesMs ?? null),
    late_registration: `${network.lateRegistration ?? true}`,
    allow_list: listOf(network.allowed ?? []),
    sages: listOf((network.sages ?? []).map(({ id }) => id).filter((id) => id !== manifest.organizer)),
    evaluators: network.evaluators ?? "all",
    session_length: span(overrides.sessionMs ?? sessionMs),
    cluster_size: `${overrides.clusterSize ?? network.clusterSize ?? DEFAULTS.clusterSize}`,
    redundancy: `${network.redundancy ?? "smallest majority"}`,
    checks_percent: `${network.checksPercent ?? DEFAULTS.checksPercent}`,
    council_size: `${network.councilSize ?? DEFAULTS.councilSize}`,
    keep_regions: `${network.keepRegions ?? false}`,
  };
}

function listOf(texts: readonly string[]): string {
  return texts.length === 0 ? "none" : [...texts].sort().join(", ");
}

function instant(at: number | null): string {
  return at === null ? "not set" : new Date(at).toISOString().replace(".000Z", "Z");
}

/** Formats a duration as in contest.yaml: `5:00:00`. */
function span(ms: number): string {
  const seconds = Math.round(ms / 1000);
  return `${Math.floor(seconds / 3600)}:${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}`;
}

function two(value: number): string {
  return String(value).padStart(2, "0");
}
