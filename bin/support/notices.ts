/** Turns *notices*, the events that a node reports, into lines for the terminal. */
import { DISPUTE_PANEL, type NodeId, PANEL, TRUSTED } from "../../protocol/model/index.ts";
import type { Notice } from "../../sessions/index.ts";
import type { SageNotice } from "../../sage/index.ts";
import { formatDuration } from "../../protocol/model/format.ts";
import { clockWarningText } from "./clock-warning.ts";
import { counted, printable, shortId, styled, verdictText } from "./output.ts";
import { refusalText } from "./refusal-text.ts";
import { choiceText } from "./choice-text.ts";
import { doubtLines } from "./doubts.ts";
import { formatTime, formatTimeOfDay } from "../../system/platform/index.ts";
import { hinted } from "./command-scope.ts";
import type { LoadChanged } from "../../src/node/runtime/index.ts";

/** Why an organizer is asked to review the results, by the notice's reason. */
const REVIEW_TEXTS = {
  late: "work has arrived that the final results do not include\n  review it with `dikast decide`",
  conflict: "two of your machines made decisions without knowing of each other\n  see both with `dikast decide`",
  ignored: "a removed machine has made decisions, which are ignored\n  review them with `dikast decide`",
} as const;

/** What an organizer has done, by the type of the command. */
const COMMAND_TEXTS: Readonly<Record<string, string>> = {
  "accept-time": "accepted a submission's time",
  adjust: "adjusted a team's score",
  "close-disputes": "closed the disputes",
  "correct-clock": "corrected a clock",
  dismiss: "dismissed a submission",
  disqualify: "disqualified or reinstated a team",
  extend: "moved the end of the contest",
  "extra-time": "changed a team's time",
  "final-tests": "started the final tests",
  finalize: "finalized the results",
  freeze: "froze the scoreboard",
  "missing-sources": "updated the list of missing sources",
  "open-verdicts": "revealed the hidden verdicts",
  override: "changed a verdict",
  pause: "paused the contest",
  "publish-keys": "released the tests",
  rejudge: "started a rejudging",
  "rejudge-apply": "applied a rejudging",
  "rejudge-cancel": "cancelled a rejudging",
  replace: "replaced a problem",
  replay: "sent submissions back to the judges",
  "restart-window": "let a team start again",
  resume: "resumed the contest",
  schedule: "moved the start of the contest",
  unfreeze: "revealed the scoreboard",
  withdraw: "withdrew or restored a problem",
};

export interface NoticeNames {
  /** A node's display name. */
  node(id: NodeId): string;
  /** A problem's label on the scoreboard. */
  problem(id: string): string;
}

export const plainNames: NoticeNames = { node: shortId, problem: (id) => id };

/** This and the next notice come from the node's watch over its machine, not from the protocol. */
interface DiskNotice {
  readonly type: "disk-changed";
  readonly level: "roomy" | "low" | "nearly-full";
  readonly text: string;
}

interface BatteryNotice {
  readonly type: "battery-changed";
  readonly isLow: boolean;
  readonly text: string;
}

/** The line for a notice, or undefined if it is of no interest to people. */
export function noticeLine(
  notice: Notice | SageNotice | DiskNotice | BatteryNotice | LoadChanged,
  names: NoticeNames,
): string | undefined {
  const name = (id: NodeId): string => printable(names.node(id));
  const nameList = (ids: readonly NodeId[]): string => ids.map(name).join(", ");
  // This node's own name is "you", which takes another form of the verb.
  const withVerb = (id: NodeId, thirdPerson: string, secondPerson: string): string =>
    `${name(id)} ${name(id) === "you" ? secondPerson : thirdPerson}`;

  switch (notice.type) {
    // Registration and the start.
    case "admitted":
      return `${printable(notice.displayName)} registered (${notice.registered} in total)`;
    case "registered":
      return `registered for ${printable(notice.name)}`;
    case "latecomer":
      return `${printable(notice.displayName)} joined late`;
    case "rejected":
      return styled("red", `${name(notice.node)} rejected: ${printable(notice.reason)}`);
    case "registration-rejected":
      return notice.maySignIn === true
        ? `${hinted("if you have a login, run `dikast login USERNAME` in another terminal")}\nwithout one, you cannot take part: ${printable(notice.reason)}`
        : styled("red", `the organizer's node rejected your registration: ${printable(notice.reason)}`);
    case "name-refused":
      return styled("yellow", `your name remains ${printable(notice.stays)}: ${printable(notice.reason)}`);
    case "registration-closed":
      return `the contest is starting with ${counted(notice.registered, "node")}, not counting guests`;
    case "roster":
      // A restart or a recovery repeats this, perhaps days later.
      return `start time: ${formatTime(notice.startsAt)}`;
    case "keys-released":
      // A sage's own machine reports this too.
      return "keys" in notice ? "keys released; the problems are open" : undefined;

    // Elections.
    case "session-started":
      return `session ${notice.session}: ${notice.clusters.map((members, index) => `cluster ${index} = ${nameList(members)}`).join(" · ")}`;
    case "vote-cast":
      return styled(
        "dim",
        `you vote for ${name(notice.candidate).replace(/^you$/, "yourself")} in ${scopeText(notice.scope)}, round ${notice.round}`,
      );
    case "leader-elected":
      return `${styled("cyan", withVerb(notice.leader, "leads", "lead"))} ${scopeText(notice.scope)} (elected by ${nameList(notice.voters)})`;
    case "re-election":
      return styled("yellow", `new election in ${scopeText(notice.scope)}: ${notice.reason}`);

    // Judging.
    case "submission-accepted":
      return `${name(notice.submitter)} submitted ${names.problem(notice.problem)} (${notice.submission.slice(0, 8)})`;
    case "submission-refused":
      return styled("red", `submission ${notice.submission.slice(0, 8)} refused: ${refusalText(notice.code)}`);
    case "submission-waits":
      return styled("yellow", `submission ${notice.submission.slice(0, 8)} is waiting: ${notice.reason}`);
    case "assigned":
      return styled(
        "dim",
        `${notice.submission.slice(0, 8)} → ${judgesText(notice.cluster)}${attemptText(notice.attempt)}` +
          (notice.choice === undefined ? "" : ` (${choiceText(notice.cluster, notice.choice)})`),
      );
    case "evaluation-finished":
      return styled(
        "dim",
        `evaluated ${notice.submission.slice(0, 8)}: ${notice.verdict}${notice.reason === null ? "" : ` (${printable(notice.reason)})`}`,
      );
    case "escalated":
      return styled(
        "yellow",
        `${notice.submission.slice(0, 8)}: results differ or are late, asking ${notice.asked} more`,
      );
    case "verdict-settled":
      return `${verdictText(notice.verdict)} for ${name(notice.submitter)} on ${names.problem(notice.problem)} (${notice.submission.slice(0, 8)}): ${judgesText(notice.cluster)}, signed by ${nameList(notice.voters)}, ${(notice.tookMs / 1000).toFixed(1)} s`;
    case "dead-letter":
      return styled("magenta", `${notice.submission.slice(0, 8)} could not be judged (JE)`);

    // Nodes that fail or lie.
    case "suspected":
    case "died":
      return styled("yellow", `${name(notice.peer)} ${notice.type === "died" ? "is offline" : "is not responding"}`);
    case "guest-removed":
      return styled("yellow", `the guest ${name(notice.guest)} was removed: ${printable(notice.reason)}`);
    case "excluded":
      return styled(
        "red",
        `${withVerb(notice.node, "is", "are")} excluded for ${notice.offence}: the proof is in the log`,
      );
    case "disputed":
      return `the verdict of ${notice.submission.slice(0, 8)} is disputed by ${notice.by === null ? nameList(notice.dissenters) || "a random audit" : name(notice.by)}; it will be reviewed in session ${notice.session}`;
    case "jury-drawn":
      return `${notice.members.length} judges run ${notice.submission.slice(0, 8)} again, and ${notice.quorum} must agree: ${nameList(notice.members)}`;
    case "verdicts-confirmed":
      return undefined;
    case "dispute-heard":
      if (notice.confirmedBy !== undefined && notice.outcome === "overturned") {
        const change = `${verdictText(notice.before)} → ${verdictText(notice.after)}`;
        const signers = notice.liars.length === 0 ? "" : `; the false verdict was signed by ${nameList(notice.liars)}`;
        return `an organizer's machine corrected the verdict of ${notice.submission.slice(0, 8)}: ${change}${signers}`;
      }
      return styled(
        notice.outcome === "overturned" ? "red" : "cyan",
        `the dispute about ${notice.submission.slice(0, 8)} is ${notice.outcome}: ${notice.before === notice.after ? verdictText(notice.after) : `${verdictText(notice.before)} → ${verdictText(notice.after)}`}`,
      );
    case "quarantined":
      return styled(
        "yellow",
        `${withVerb(notice.node, "is", "are")} on probation after repeatedly disagreeing with verdicts`,
      );
    case "released":
      if (notice.acquitted === true)
        return `${withVerb(notice.node, "is", "are")} no longer excluded: an organizer's machine found no lie`;
      return `${name(notice.node)} passed probation; the results count again`;

    // Outages, and the repair of the log.
    case "false-recovery":
      return styled(
        "red",
        `${nameList(notice.voters)} replaced a council that was working; this machine overrules them`,
      );
    case "recovery":
      if (notice.isClosing === true) return "contestants have left, so the organizer's machine finishes the contest";
      return styled(
        "red",
        `the council has stopped working, and is being replaced\n  new council: ${nameList(notice.council)}`,
      );
    case "fork":
      return styled(
        "red",
        [
          `the log forked at block ${notice.index}`,
          notice.cause === "lie"
            ? "a machine signed two versions of it"
            : "the sages were cut off from the other machines",
          notice.switched
            ? "this node switches to the branch that counts; submissions keep their times"
            : "this node is on the branch that counts",
        ].join("\n  "),
      );
    case "review-needed":
      return styled("yellow", hinted(REVIEW_TEXTS[notice.reason]));
    case "submission-attested":
      return `submission ${notice.submission.slice(0, 8)} has no receipt yet, but it will count at ${formatTimeOfDay(notice.at)}`;
    case "submission-delayed":
      return styled(
        "yellow",
        `${name(notice.submitter) === "you" ? "your" : `${name(notice.submitter)}'s`} submission ${notice.submission.slice(0, 8)} arrived ${formatDuration(notice.at - notice.claimedAt)} late\n  no one attested the time that it claims\n  the organizers decide on that time if it changes a result`,
      );
    case "council-recovered":
      return styled("cyan", `the log continues with the new council:\n  ${nameList(notice.council)}`);
    case "returned":
      return `${name(notice.peer)} is back`;
    case "caught-up":
      return `caught up: blocks ${notice.from} to ${notice.to}`;
    case "contest-ended":
      return styled("bold", "the contest has ended");
    case "authority-passed":
      if (notice.standby !== undefined)
        return styled(
          "cyan",
          `${withVerb(notice.to, "is", "are")} ${notice.standby ? "now" : "no longer"} a standby of the organizer's node`,
        );
      return styled(
        "cyan",
        notice.from === notice.to
          ? `${withVerb(notice.to, "is", "are")} the organizer's node again`
          : `${name(notice.to)} took over from ${name(notice.from)} as the organizer's node`,
      );
    case "final-tests-withheld":
      return doubtLines({ doubts: notice.doubts, withholdsFinalTests: true }).join("\n");
    case "roster-superseded":
      return styled(
        "red",
        "the organizer restarted the contest without this node; join again with the same invite and a different --data-dir",
      );

    // This machine's health.
    case "clock-changed":
      return notice.warning === null
        ? styled("cyan", "the clock warning no longer applies")
        : styled("yellow", clockWarningText(notice.warning));
    case "disk-changed":
      return styled(notice.level === "roomy" ? "cyan" : "red", printable(notice.text));
    case "load-changed":
      if (notice.warnings.length > 0) return styled("yellow", printable(notice.warnings.join(" ")));
      return notice.wasBehind ? styled("cyan", "the upload and the judges are keeping up again") : undefined;
    case "battery-changed":
      return styled(notice.isLow ? "yellow" : "cyan", notice.text);

    // Announcements, clarifications and the organizers' commands.
    case "notice-posted":
      return styled("bold", `announcement: ${printable(notice.text)}`);
    case "problem-replaced":
      if (notice.isEarly === true) return undefined;
      return styled("bold", `new test data for ${names.problem(notice.problem)} (revision ${notice.revision})`);
    case "question-asked":
      return `${withVerb(notice.asker, "asks", "ask")}${notice.problem === null ? "" : ` about ${names.problem(notice.problem)}`} (${notice.question.slice(0, 8)})`;
    case "question-answered":
      return `question ${notice.question.slice(0, 8)} answered${notice.toAll ? " publicly" : ""}`;
    case "contest-changed":
      if (notice.change === "message") return hinted("the jury has written to some teams; see `dikast clarify list`");
      // A judge with the invite is approved automatically, so no person may have done this.
      if (notice.change === "judge") return hinted("the trusted judges have changed: dikast judges list");
      if (notice.change === "switch-sandbox") return "the contest now uses the upgraded sandbox";
      // A pupil's first sign-in can cause this one.
      if (notice.change === "teams") return "the list of teams has changed";
      return styled("bold", `${name(notice.by)} ${COMMAND_TEXTS[notice.change] ?? "made a decision"}`);
    case "window-opened":
      return `${name(notice.team)} pressed Start`;
    case "verdict-overridden":
      return styled("bold", `the jury changed the result of submission ${notice.submission.slice(0, 8)}`);
    case "fact-refused":
      return styled(
        "yellow",
        notice.fact === "branch"
          ? "this machine cannot keep everything that was logged during the outage; ask the organizer to check for missing submissions and commands"
          : `too many records (${notice.fact}) are waiting for the log, so this machine did not keep a new one; check its connection`,
      );
    case "queued-command-failed":
      return styled(
        "yellow",
        `your queued command "${notice.command}" did not take effect: ${printable(notice.reason)}`,
      );
    case "order-void":
      // The sage and its standbys each approve a new judge, and only the first approval is needed.
      if (notice.fault === "unknown-judge") return undefined;
      return styled("yellow", `a command from ${name(notice.by)} was rejected: ${notice.action} (${notice.fault})`);
    case "rejudged":
      return `rejudged ${notice.submission.slice(0, 8)} ${verdictText(notice.before)} → ${verdictText(notice.after)}`;
    case "removed":
      return `${name(notice.node)} removed: ${printable(notice.reason)}`;

    // These are of no interest to people.
    case "contest-known":
    case "roster-signed":
    case "revealed":
    case "leading":
    case "stood-down":
    case "evaluation-started":
    case "result-received":
    case "progress":
    case "block-committed":
    case "board-changed":
    case "dead-letter-retried":
    case "judges-changed":
    case "keys-received":
    case "lobby-changed":
    case "log-replaced":
    case "repair":
    case "resume-unheard":
    case "submission-retimed":
    case "refused":
      return undefined;
  }
}

function scopeText(scope: number | "central"): string {
  return scope === "central" ? "the contest" : `cluster ${scope}`;
}

function attemptText(attempt: number): string {
  return attempt <= 1 ? "" : ` (attempt ${attempt})`;
}

/** Some cluster numbers are reserved for groups of judges that are not drawn in a session. */
function judgesText(cluster: number): string {
  const reserved = { [DISPUTE_PANEL]: "dispute panel", [TRUSTED]: "trusted judges", [PANEL]: "cluster of solvers" };
  return reserved[cluster] ?? `cluster ${cluster}`;
}
