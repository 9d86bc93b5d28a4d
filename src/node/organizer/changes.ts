/**
 * Compares a contest's folder with the contest that was created from it. A contest is signed once, so later edits have
 * no effect, and the organizer is warned about them.
 */
import path from "node:path";
import { needsConfirmedAddress } from "../../../protocol/model/account.ts";
import { CONTEST_SETTINGS, type ManifestField, type Setting } from "../../../protocol/contest/settings/index.ts";
import { HIDDEN_FREEZE_MS } from "../../../protocol/model/hidden-scoreboard.ts";
import type { Language, Manifest } from "../../../protocol/model/index.ts";
import type { Contest } from "../../../problems/packages/index.ts";
import { contentHashOf, indexOfPackage } from "../../../problems/packages/bundle/index.ts";
import { KnownHashes } from "../../../system/files/index.ts";
import { type PackedContest, titledEntriesOf } from "./contest-source.ts";
import { partsOf, type ProblemParts } from "./corrections.ts";
import type { AppliedPackage } from "./swapping.ts";
import { fieldOf, manifestSettings } from "./manifest-settings.ts";
import { openTitles } from "../../../protocol/model/hidden-titles.ts";
import { withSignedIds } from "../../../protocol/model/swapped-problems.ts";

export interface ContestChange {
  /** As in contest.yaml; for a problem `A sum: time limit`. */
  readonly setting: string;
  readonly before: string;
  readonly after: string;
  /** How to apply the change anyway, or null if there is no way. */
  readonly remedy: string | null;
}

export interface ComparedContest {
  readonly dataDirectory: string;
  readonly manifest: Manifest;
  /** The packages' fingerprints by short name, from when the contest was created. Absent if they were not stored. */
  readonly files: Readonly<Record<string, string>>;
  /** By id, for the problems whose folders' names are hidden. */
  readonly folderNames?: Readonly<Record<string, string>> | undefined;
  readonly replaced?: Readonly<Record<string, AppliedPackage>> | undefined;
  /** They open the signed titles, which cannot be compared without them. */
  readonly problemKeys?: readonly { readonly problem: string; readonly key: Uint8Array }[];
  readonly contest: Contest | PackedContest;
  /** The languages that the judge supports. */
  readonly languages: readonly Language[];
  /** Settings from the command line, which override the folder's. */
  readonly overrides: Partial<Pick<Manifest, "sessionMs" | "clusterSize">>;
}

/**
 * The fingerprint of the settings that are packed into the problems, which the manifest does not show. No package can
 * have this name. Contests of 0.3.0 and earlier lack it.
 */
const PROBLEM_SETTINGS_FILE = "./contest.yaml";
const NOT_SET = "not set";

/** The manifest's settings in the order of contest.yaml, then those of the problems. */
export async function changesSince(compared: ComparedContest): Promise<readonly ContestChange[]> {
  const { manifest, contest: read, replaced = {} } = compared;
  const signed = manifest.problems.map((each) => ({ ...each, shortName: compared.folderNames?.[each.id] }));
  const contest = "entries" in read ? read : { ...read, problems: withSignedIds(read.problems, signed) };
  const settings = [...manifestChanges(compared), ...problemSettingChanges(compared)];
  const now = "entries" in contest ? titledEntriesOf(contest) : contest.problems;
  // The organizer knows the problems by their folders' names.
  const nameOf = (id: string): string => compared.folderNames?.[id] ?? id;
  const listed = (problems: readonly { readonly label: string; readonly id: string }[]): string =>
    problems.map(({ label, id }) => `${label} ${nameOf(id)}`).join(", ");
  settings.push(...changed("problems", listed(manifest.problems), listed(now)));
  const hashes = knownSourcesIn(compared.dataDirectory);
  const files = await fingerprintsOf(contest, hashes);
  hashes.save();
  const rootKey = (id: string) => compared.problemKeys?.find(({ problem }) => problem === id)?.key;
  const titles = openTitles(manifest.problems, { rootKey });
  for (const { id, label, name, ...entry } of manifest.problems) {
    const found = now.find((each) => each.id === id);
    if (found === undefined) continue;
    const of = (what: string): string => `${label} ${nameOf(id)}: ${what}`;
    const applied = Object.hasOwn(replaced, id) ? replaced[id] : undefined;
    const title = applied?.name ?? (entry.sealedTitle === undefined ? name : titles.get(label));
    if (title !== undefined) settings.push(...changed(of("name"), title, found.name.slice(0, 200).trimEnd()));
    const known = applied?.fingerprint ?? compared.files[id] ?? ("entries" in contest ? entry.package : undefined);
    if (known === undefined || known === null || files[id] === known) continue;
    const remedy = `dikast contest replace ${label} DIR while it runs`;
    settings.push({ setting: of("files"), before: "as sealed", after: "changed", remedy });
  }
  return settings;
}

/** The hashes of the files in the folder from which this data directory's contest was created. */
export function knownSourcesIn(dataDirectory: string): KnownHashes {
  return new KnownHashes(path.join(dataDirectory, "problems", "source-hashes.json"));
}

/** A fingerprint of what contestants and judges get from each package, by short name. */
export async function fingerprintsOf(
  contest: Contest | PackedContest,
  known: KnownHashes,
  onParts?: (id: string, parts: ProblemParts) => void,
): Promise<Readonly<Record<string, string>>> {
  const found: Record<string, string> = {};
  if ("entries" in contest)
    for (const { id, package: content, secretTests, finalTests } of contest.entries)
      found[id] = (finalTests ?? secretTests)?.content ?? content ?? "";
  else {
    for (const { id, package: read } of contest.problems) {
      const index = await indexOfPackage(read.directory, known);
      found[id] = contentHashOf(index);
      onParts?.(id, partsOf({ index }, read.problem));
    }
    found[PROBLEM_SETTINGS_FILE] = JSON.stringify(contest.problemSettings ?? {});
  }
  return found;
}

function changed(setting: string, before: string, after: string, remedy: string | null = null): ContestChange[] {
  return before === after ? [] : [{ setting, before, after, remedy }];
}

function manifestChanges({ manifest, contest, languages, overrides }: ComparedContest): ContestChange[] {
  const others = (sages: readonly { readonly id: string }[] = []): string =>
    listOf(sages.map(({ id }) => id).filter((id) => id !== manifest.organizer));
  const planned = { ...manifestSettings(contest, languages, 0), ...overrides };
  return Object.entries<Setting>(CONTEST_SETTINGS).flatMap(([name, row]) => {
    const { storedIn, keys, remedy } = row;
    if (typeof storedIn === "string" || name === "problems") return [];
    if (name === "start" && contest.start.type === "relative") return [];
    if (name === "duration" && contest.settings?.due !== undefined) return [];
    if (name === "sages") return changed(keys[0], others(manifest.sages), others(contest.network.sages));
    return changed(keys[0], formatSetting(manifest, row, storedIn), formatSetting(planned, row, storedIn), remedy);
  });
}

/** A field of the manifest, as contest.yaml would spell it. */
function formatSetting(manifest: Manifest, row: Setting, field: ManifestField): string {
  const value = (fieldOf(manifest, field) ?? row.default) as string | number | boolean | string[] | undefined;
  if (Array.isArray(value)) return listOf(value);
  if (row === CONTEST_SETTINGS.freezeDuration)
    return value === HIDDEN_FREEZE_MS ? "hide_scoreboard" : span(Number(value ?? 0));
  if (row.kind.type === "duration" && field.unitMs === undefined) return span(Number(value ?? 0));
  if (value === undefined) return NOT_SET;
  if (row === CONTEST_SETTINGS.registration)
    return needsConfirmedAddress(manifest.registration) ? "email" : String(value);
  if (row.kind.type === "time" || row === CONTEST_SETTINGS.start)
    return new Date(Number(value)).toISOString().replace(".000Z", "Z");
  return Object.entries(field.spellings ?? {}).find(([, spelling]) => spelling === value)?.[0] ?? String(value);
}

function problemSettingChanges({ manifest, files, folderNames, contest }: ComparedContest): ContestChange[] {
  const stored = files[PROBLEM_SETTINGS_FILE];
  if (stored === undefined || "entries" in contest) return [];
  const before = JSON.parse(stored) as Contest["problemSettings"];
  const after = contest.problemSettings;
  return Object.keys({ ...before, ...after }).flatMap((key) => {
    const [id, own] = key.split(": ");
    const label = manifest.problems.find((problem) => (folderNames?.[problem.id] ?? problem.id) === id)?.label;
    // An added or removed problem is reported once, as a change of the list.
    if (own !== undefined && (label === undefined || !contest.problems.some((problem) => problem.id === id))) return [];
    return changed(own === undefined ? key : `${label} ${key}`, before[key] ?? NOT_SET, after[key] ?? NOT_SET);
  });
}

function listOf(texts: readonly string[]): string {
  return texts.length === 0 ? "none" : [...texts].sort().join(", ");
}

/** Formats a duration as in contest.yaml: `5:00:00`. */
function span(ms: number): string {
  const seconds = Math.round(ms / 1000);
  return `${Math.floor(seconds / 3600)}:${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}`;
}

function two(value: number): string {
  return String(value).padStart(2, "0");
}
