/** The one state of a pupil, which the class grid, the open items, the grades and the grade book all show. */
import type { NodeId } from "../../../protocol/model/index.ts";

/** What the organizer knows of a device that has gone silent. A field is absent if it is not known. */
export interface LastContact {
  readonly heardAt?: number;
  /** Whether it had a program that was not submitted or not delivered. */
  readonly hadEdits?: boolean;
}

export type PupilState =
  | { readonly state: "absent" | "working" | "finished" }
  | ({ readonly state: "unheard" } & LastContact);

export type Pupil = { readonly team: NodeId } & PupilState;

export interface PupilFacts {
  /** Whether they have opened the contest during their time, or submitted anything. */
  readonly hasAttended: boolean;
  readonly isTimeOver: boolean;
  /** Present if one of their devices may still hold work from before the end. */
  readonly silence: LastContact | undefined;
  readonly canGain: boolean;
}

export function pupilStateOf({ hasAttended, isTimeOver, silence, canGain }: PupilFacts): PupilState {
  if (silence !== undefined && canGain) return { state: "unheard", ...silence };
  if (!hasAttended) return { state: "absent" };
  return { state: isTimeOver ? "finished" : "working" };
}
