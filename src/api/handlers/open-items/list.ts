/** Collects what a node knows for the view of what is open. */
import { logOf, standingDoubts } from "../../../../sessions/index.ts";
import { formatTime } from "../../../../system/platform/index.ts";
import { keptBackupIn, localBackupIn, rootOf } from "../../../node/config/index.ts";
import type { OpenItem } from "../../views/index.ts";
import {
  type Attendance,
  type ListOptions,
  type Lookup,
  openItemsOf,
  type Situation,
  type Snapshot,
} from "../../views/open/index.ts";
import { classroomOf } from "../classroom.ts";
import { draftScoresOf } from "../draft-scores.ts";
import { namedDoubts } from "../guarded.ts";
import { nameOf } from "../jury.ts";
import { startedContest } from "../machine.ts";
import { nameOf as machineNameOf } from "../machines.ts";
import { mailTroubleAt } from "../mail.ts";
import { hasLateRule, marksAt } from "../marks.ts";
import type { ServiceNode } from "../node-info.ts";
import { canGiveBack, claimsOfOutages, lastOutageEnd, outageReportAt, outagesBehind } from "../outages.ts";
import { absentPupils, givesGrades, pupilsAt } from "../pupils.ts";
import { outdatedResults } from "../result-check.ts";
import { openClaims } from "./claims.ts";
import { isClosed } from "./closed.ts";
import { editConflictsAt } from "./edits.ts";
import { failedSolutionsAt } from "./solutions.ts";

export async function openItemsAt(node: ServiceNode, options: ListOptions = {}): Promise<readonly OpenItem[]> {
  return openItemsOf(await (options.mail === true ? situationWithMailAt(node) : situationAt(node)), options);
}

/** Undelivered mail or a failed backup must not make grades or a website say that the results may change. */
export async function situationWithMailAt(node: ServiceNode): Promise<Snapshot | Situation> {
  const root = rootOf(node.settings.dataDirectory);
  const kept = keptBackupIn(root);
  const faults = [kept?.fault, localBackupIn(root).fault];
  const fullBackups = faults.flatMap((fault) => (fault?.type === "full" ? fault.message : []));
  return {
    ...(await situationAt(node)),
    editConflicts: editConflictsAt(node),
    mail: mailTroubleAt(node),
    fullBackups,
    needsBackupKey: kept?.needsKey === true,
  };
}

export async function situationAt(node: ServiceNode): Promise<Snapshot | Situation> {
  if (node.state.live === null) return snapshotAt(node);
  const { isClass } = await classroomOf({ node, dataDirectory: node.settings.dataDirectory });
  const outdated = await outdatedResults(node.state.live.ledger);
  const snapshot = snapshotAt(node);
  const { state } = snapshot;
  const ledger = logOf(state)?.ledger;
  if (state.live === null || ledger === undefined) return snapshot;
  const claims = openClaims(node, ledger);
  const attendance = attendanceAt(node);
  return {
    ...attendance,
    ...snapshot,
    ledger,
    outdated,
    isClass,
    marks: marksAt(node),
    hasLateRule: hasLateRule(node),
    absentFromExam: ledger.basis.manifest.registration.exam === true ? absentPupils(node) : [],
    claims,
    claimOutages: outagesBehind(node, claims, attendance.outageClaims),
    drafts: draftScoresOf(node),
    doubts: namedDoubts(node, standingDoubts(state, state.live)),
  };
}

/** @throws ApiError before the start */
export function attendanceAt(node: ServiceNode): Attendance {
  const state = node.stateNow();
  const live = startedContest(state);
  const outage = outageReportAt(node);
  return {
    state,
    live,
    lookup: lookupAt(node),
    silent: pupilsAt(node, "silent"),
    givesGrades: givesGrades(live.basis.manifest),
    outage,
    outageClaims: outage === null ? [] : claimsOfOutages(node, outage),
    lastOutageEnd: lastOutageEnd(node),
    canGiveBack: canGiveBack(node),
    releasedAt: node.organizing.desk.setting("final-tests-released").get() ?? 0,
  };
}

function snapshotAt(node: ServiceNode): Snapshot {
  const { contest, isReadOnly } = node;
  const { clockWarning } = node.status();
  return {
    contest,
    isReadOnly,
    clockWarning,
    editConflicts: editConflictsAt(node).filter(({ affectsGrades }) => affectsGrades),
    failedSolutions: failedSolutionsAt(node),
    state: node.stateNow(),
    lookup: lookupAt(node),
  };
}

function lookupAt(node: ServiceNode): Lookup {
  const { roster, classLink } = node.organizing;
  return {
    teamName: (team) => nameOf(node, team),
    machineName: (machine) => machineNameOf(node, machine),
    named: (value) => node.named(value),
    personOf: (team) => roster.recordOf(team)?.person ?? team,
    hasLeftClass: (person) => classLink.departureOf(person) !== undefined,
    isErased: (team) => roster.recordOf(team)?.isErased === true,
    isClosed: (subject) => isClosed(node, subject),
    formatTime,
  };
}
