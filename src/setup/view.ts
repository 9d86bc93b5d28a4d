/** The folder as the page shows it: each problem with its findings and their fixes. */
import path from "node:path";
import type { Setup, SetupProblem, Rehearsal } from "../api/operations/types.ts";
import { counted } from "../../protocol/model/words.ts";
import { testsOf } from "../../protocol/model/problem.ts";
import { byImportance, type Finding, judgingOf } from "../../problems/packages/check/index.ts";
import { CONTEST_DURATION_DEFAULT_MS, CONTEST_KEYS } from "../../problems/packages/contest-yaml/index.ts";
import {
  type ContestPlan,
  type ContestProblem,
  parseInstantMs,
  type ProblemPackage,
} from "../../problems/packages/index.ts";
import type { Judged, SolutionVerifier } from "./solution-checks.ts";
import { type NamedProblem, namedProblems } from "./problem-list.ts";
import type { Reading } from "./reading.ts";
import { editorNamesOf, shownFinding, withoutId } from "./shown-findings.ts";
import { settingsIn } from "./settings.ts";
import { writtenIn } from "./yaml-edit.ts";
import { CONTEST_SETTINGS, presetOf, withDefaults, type Setting } from "../../protocol/contest/settings/index.ts";
import { effectiveSettings, type KnownTests } from "../api/views/index.ts";
import { contestLoadOf } from "../../problems/packages/load/index.ts";

const NOT_READ: Judged = { state: "done", text: "", findings: [], proposal: null };
/** The drop zone already says that a new contest needs problems. */
const OF_AN_EMPTY_FOLDER = new Set(["no-problems"]);

export interface Seen {
  readonly folder: string;
  readonly reading: Reading;
  /** By the packages' folders. */
  readonly knownTests?: ReadonlyMap<string, KnownTests>;
  readonly verifier: Pick<SolutionVerifier, "of" | "isBusy">;
  readonly rehearsal: Rehearsal | null;
  readonly served: string | null;
  /** The languages that this machine can judge. */
  readonly available?: readonly string[];
}

export function viewOf({
  folder,
  reading,
  knownTests,
  verifier,
  rehearsal,
  served,
  available = [],
}: Seen): Omit<Setup, "languages"> {
  const { text, contest, findings, packages } = reading;
  const settings: Record<string, string | readonly string[]> = {};
  for (const keys of Object.values(CONTEST_KEYS)) {
    const written = keys === CONTEST_KEYS.problems ? undefined : writtenIn(text, keys);
    if (written !== undefined) settings[keys[0]] = written;
  }
  const moments = Object.keys(settings).flatMap((key) => {
    const at = parseInstantMs(String(settings[key] ?? ""));
    return at === undefined ? [] : [[key, at] as const];
  });
  const [[durationKey], [freezeKey]] = [CONTEST_KEYS.duration, CONTEST_KEYS.freezeDuration];
  // The contest cannot be read while it has no problems, but its settings can.
  const stated = contest ?? settingsIn(text);
  Object.assign(settings, stated && parsedChoices(stated));
  const preset = stated && presetOf(stated.settings);
  if (preset !== undefined) settings["preset"] = preset;
  const entries = namedProblems(text);
  // The contest decides which problems it has, and in which order.
  const named =
    contest?.problems.map(({ id }) => ({ ...entries?.findLast((entry) => entry.id === id), id })) ??
    entries ??
    packages.map(({ problem }) => ({ id: problem.id }));
  const measured = new Map<string, number>();
  const problems = named.map((entry, index): SetupProblem => {
    const read = packages.find(({ directory }) => path.basename(directory) === entry.id);
    const judged =
      read === undefined
        ? NOT_READ
        : verifier.of({ read, fingerprint: reading.fingerprints.get(read.directory) ?? "" });
    if (read !== undefined && judged.proposal !== null) measured.set(read.directory, judged.proposal.slowestMs);
    const known = read && knownTests?.get(read.directory);
    const problem = problemOf({
      entry,
      index,
      read,
      judged,
      ofContest: contest?.problems.find(({ id }) => id === entry.id),
      findings,
      isEditable: read !== undefined && reading.editable.has(read.directory),
    });
    return { ...problem, ...(known && { knownTests: known }) };
  });
  const ids = new Set(problems.map(({ id }) => id));
  return {
    folder,
    name: contest?.name ?? String(settings[CONTEST_KEYS.name[0]] ?? path.basename(folder)),
    settings,
    effective: stated === undefined ? null : effectiveSettings(stated, available),
    usualEvaluators: withDefaults({ ...stated?.stated, evaluators: undefined }).evaluators,
    moments: Object.fromEntries(moments),
    durations: {
      [durationKey]: stated?.settings.duration ?? CONTEST_DURATION_DEFAULT_MS,
      [freezeKey]: stated?.freezeDurationMs ?? 0,
      [CONTEST_KEYS.window[0]]: stated?.settings.window ?? 0,
    },
    problems,
    beside: findings.flatMap(({ rule, file }) => (rule === "package-unused" ? [file] : [])),
    besideNames: reading.unlistedNames,
    findings: byImportance(findings)
      .filter(
        ({ file, rule }) =>
          !ids.has(file.split("/")[0] ?? "") &&
          !(problems.length === 0 && OF_AN_EMPTY_FOLDER.has(rule)) &&
          rule !== "package-unused",
      )
      .map((finding) => shownFinding(finding)),
    ...(contest && { load: contestLoadOf(contest, measured) }),
    isBusy: verifier.isBusy,
    rehearsal,
    served,
  };
}

/** The file may imply a choice or spell it otherwise, and the form's controls know only the standard values. */
function parsedChoices({ stated, languages }: Pick<ContestPlan, "stated" | "languages">): Setup["settings"] {
  const values: Readonly<Record<string, unknown>> = stated;
  const choices = Object.entries<Setting>(CONTEST_SETTINGS)
    .filter(([name, { kind }]) => ["choice", "boolean"].includes(kind.type) && values[name] !== undefined)
    .map(([name, { keys }]) => [keys[0], String(values[name])] as const);
  return { ...Object.fromEntries(choices), ...(languages && { languages }) };
}

interface Known {
  readonly entry: NamedProblem;
  readonly index: number;
  readonly read: ProblemPackage | undefined;
  readonly judged: Judged;
  readonly ofContest: ContestProblem | undefined;
  readonly findings: readonly Finding[];
  readonly isEditable: boolean;
}

function problemOf({ entry, index, read, judged, ofContest, findings, isEditable }: Known): SetupProblem {
  const { id } = entry;
  const { problem } = read ?? {};
  const own = [...findings, ...judged.findings].filter(({ file }) => file === id || file.startsWith(`${id}/`));
  const names = isEditable && read !== undefined ? editorNamesOf(read) : undefined;
  return {
    id,
    label: ofContest?.label ?? entry.label ?? String.fromCodePoint(65 + (index % 26)),
    isLabelled: entry.label !== undefined,
    name: ofContest?.name ?? entry.name ?? problem?.name ?? id,
    rgb: ofContest?.rgb ?? entry.rgb ?? null,
    points: entry.points ?? null,
    submissionsMax: entry.submissionsMax ?? null,
    package:
      read === undefined || problem === undefined
        ? null
        : {
            timeMs: problem.limits.timeMs,
            timeFrom: entry.hasTime === true ? "contest" : read.timeLimitSource === "default" ? "none" : "package",
            memoryMiB: problem.limits.memoryMiB,
            tests: testsOf(problem.root).length,
            samples: read.samples.length,
            submissions: read.submissions.length,
            hasIntendedFailure: read.intended?.some((name) => name.startsWith("submissions/")) === true,
            interactive: problem.validator.type === "interactive",
            scoring: problem.type === "scoring",
            isEditable,
            summary: judgingOf(read),
          },
    findings: byImportance(own).map((finding) => shownFinding(withProposal(finding, judged.proposal), names)),
    judging: { state: judged.state, text: withoutId(judged.text, id), proposal: judged.proposal },
  };
}

/** The page shows the measured limit. */
function withProposal(finding: Finding, proposal: Judged["proposal"]): Finding {
  if (finding.rule !== "time-limit-missing" || proposal === null) return finding;
  const slowest = counted(Math.round(proposal.slowestMs), "millisecond");
  const message = `no time limit is stated; the slowest reference solution takes ${slowest}, so the proposed limit is ${proposal.timeMs / 1000} s`;
  return { ...finding, message };
}
