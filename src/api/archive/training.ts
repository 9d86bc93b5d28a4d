/** Training on an archive that is unpacked on this machine. */
import type { NodeId } from "../../../protocol/model/index.ts";
import { folderStore, type LocalJudge } from "../../node/practice/index.ts";
import type { ArchivedContest } from "./archived-contest.ts";
import { submissionsIn } from "./own-submissions.ts";
import { publishedOf } from "./record.ts";
import { TRAINEE, TrainingSession } from "./training/index.ts";

export class Training extends TrainingSession {
  readonly contest: ArchivedContest;

  /** `directory` holds the user's submissions and virtual participation for this contest. */
  constructor(contest: ArchivedContest, directory: string, sandbox: LocalJudge["sandbox"], now: () => number) {
    super(publishedOf(contest), folderStore(directory), sandbox, now);
    this.contest = contest;
  }

  /** `own` is the id of the user's key. */
  recognize(own: NodeId): void {
    this.ownName = this.contest.log.names.get(own);
    this.submittedInContest = submissionsIn(this.contest, own, TRAINEE);
  }
}
