/** Random contests in which an honest organizer makes several decisions, before and after finalizing. */
import { stamp, signResults } from "./rigging.ts";
import * as written from "./log.ts";

const { ANN, BOB, enrolled, GUS, LOGIN, MINUTE, minute, newLog, override, problemsWith, rulesWith, SAGE } = written;

const TEAMS = [ANN, BOB, GUS];
const OUTAGE_FROM = minute(50);

function decisionAbout(log, s, { below, pick }) {
  const [node, submission] = [s.submitter, s.id];
  const from = minute(40 + below(19));
  const entry = { id: node, revision: log.head.index, displayName: pick(["Owls", "Larks"]) };
  return pick([
    { type: "accept-time", submission, at: s.claimedAt ?? s.at, reason: "" },
    { type: "dismiss", submission, reason: "" },
    override(s, pick(["AC", "WA"]), log.manifest.rules.type === "ioi" ? 0 : null),
    { type: "extra-time", node, extraMs: below(12) * MINUTE, reason: "" },
    { type: "extend", byMs: pick([-3, 4]) * MINUTE },
    { type: "resume", from, until: from + below(MINUTE) },
    { type: "reject-outage", machine: SAGE.id, from: OUTAGE_FROM, out: below(3) > 0, reason: "" },
    { type: "correct-clock", machine: SAGE.id, from, until: log.now, byMs: pick([-2, 2]) * MINUTE, reason: "" },
    { type: "disqualify", node, out: below(2) === 0, reason: "" },
    { type: "restart-window", node, reason: "" },
    { type: "teams", teams: [{ ...entry, ...pick([{}, { unofficial: true }, { division: "B" }, { hidden: true }]) }] },
    enrolled(GUS, { revision: entry.revision, login: LOGIN.id }),
  ]);
}

/** Yields the log after each step. */
export function* answeredContest(dice) {
  const { below, pick } = dice;
  const hasWindows = below(3) === 0;
  const log = newLog({
    ...rulesWith({ type: pick(["icpc", "ioi"]), freezeMs: null, submissionIntervalMs: pick([0, 0, MINUTE]) }),
    ...problemsWith({ submissionsMax: pick([null, 2]) }),
    ...(hasWindows && { windowMs: 55 * MINUTE }),
    sessionMs: 600 * MINUTE,
  });
  for (const team of hasWindows ? TEAMS : []) log.start(team);
  const made = [];
  log.at(48);
  for (let step = 0; step < 22; step += 1) {
    log.now += 1 + below(pick([3000, 4 * MINUTE]));
    if (step === 15 || (step > 15 && below(6) === 0)) signResults(log)();
    else if (made.length > 0 && below(3) === 0) log.order(decisionAbout(log, pick(made), dice));
    else {
      const s = log.judged(pick(TEAMS), pick(["AC", "WA"]), { at: log.now - below(pick([900, 9 * MINUTE])) });
      const seen = { fact: s.id, ...(!s.practice && { open: true }) };
      const councilAt = log.now;
      if (councilAt < OUTAGE_FROM || below(3) > 0) stamp(log, { ...seen, at: log.now - below(900) });
      else stamp(log, { ...seen, councilAt, at: (log.now += 20_000) }, { from: OUTAGE_FROM, until: log.now });
      made.push(s);
    }
    yield log;
  }
}
