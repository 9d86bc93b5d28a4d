/** Random honest contests, and what a dishonest organizer can sign to change their results. */
import { boardOf } from "../../../../protocol/contest/index.ts";
import { nextFindings } from "../../../../protocol/ledger/facts/finalizing.ts";
import { hashOfText, requestIdOf, TRUSTED } from "../../../../protocol/model/index.ts";
import { sealStatement } from "../../../../protocol/model/sealed-verdict.ts";
import { loggedNode } from "../../../sessions/support/logged-node.ts";
import * as written from "./log.ts";

const { ANN, EVERYTHING, keyOf, MEMBERS, MINUTE, minute, override, rulesWith, SAGE, sign, STRANGER } = written;

export const LEVELS = ["all", "solvers", "organizers"];
const TEAMS = MEMBERS.slice(0, 4);
const RESULT_KEY = keyOf(5);

export function stamp(log, item, outage) {
  const body = { previous: null, at: log.now, items: [{ at: log.now, ...item }], ...(outage && { outage }) };
  log.carry(sign(SAGE, "stamp", body), "fact");
}

export function correct(log, submission, verdict) {
  const { attempt, block: _, ...said } = log.statement(submission, verdict, { cluster: TRUSTED, witness: null });
  const correction = log.certificate({ ...said, attempt: attempt + 1 }, [SAGE.id]);
  const verdicts = [{ submission: submission.id, attempt, exact: false, correction }];
  log.carry(sign(SAGE, "confirmation", { head: log.head, verdicts }));
}

/** Returns a function that logs the finalization, so that the log can grow in between. */
export function signResults(log, edit = () => {}, head = log.head) {
  const [findings] = structuredClone(nextFindings(log.ledger, log.ledger.facts));
  edit(findings);
  const part = sign(SAGE, "findings", findings);
  const action = { type: "finalize", board: hashOfText("board"), parts: [requestIdOf(part)] };
  const decision = { counter: log.now, previous: null, replaces: [] };
  const order = sign(SAGE, "order", { nonce: log.nonce(), at: log.now, action, head, decision });
  return () => log.commit({ type: "fact", message: part }, { type: "order", message: order });
}

function judge(log, submission, verdict) {
  log.assign(submission);
  const plain = log.statement(submission, verdict);
  log.settle(submission, verdict, submission.sealed ? sealStatement(plain, RESULT_KEY, log.manifest.rules.type) : {});
}

const opposite = (verdict) => (verdict === "AC" ? "WA" : "AC");
const findingOf = ({ submissions }, { id }) => submissions.find(({ submission }) => submission === id) ?? {};
const aboutTeam = (log, { submitter }, details) =>
  log.order({ type: "teams", teams: [{ id: submitter, revision: 1, displayName: "Owls", ...details }] });

/**
 * Each one acts on a submission `s`, its team, or everyone. `act` comes after the end, `edit` changes the finalization,
 * and `at` is a random time of the contest.
 */
export const TRICKS = {
  "early stamp": { act: (log, s, at) => stamp(log, { fact: s.id, at, open: true }) },
  "late stamp": { delaysStamp: true },
  "open stamp": { act: (log, s) => stamp(log, { fact: s.id, at: s.at, open: true }) },
  "invented outage": {
    act: (log, s, at) => stamp(log, { fact: s.id, councilAt: at, open: true }, { from: at, until: log.now }),
  },
  "accepted time": { act: (log, s, at) => log.order({ type: "accept-time", submission: s.id, at, reason: "" }) },
  "corrected clock": {
    act: (log, s, at) =>
      log.order({
        type: "correct-clock",
        machine: SAGE.id,
        from: s.at,
        until: s.at + 999,
        byMs: at - s.at,
        reason: "",
      }),
  },
  dismissal: { act: (log, s) => log.order({ type: "dismiss", submission: s.id, reason: "" }) },
  ruling: {
    act: (log, s) =>
      log.order(override(s, opposite(s.verdict.statement.verdict), log.manifest.rules.type === "ioi" ? 0 : null)),
  },
  "false correction": { act: (log, s) => correct(log, s, opposite(s.verdict.statement.verdict)) },
  rejudging: {
    act(log, s) {
      const rejudging = log.order({ type: "rejudge", selection: { ...EVERYTHING, submission: s.id }, reason: "" });
      judge(log, s, opposite(s.verdict.statement.verdict));
      log.order({ type: "rejudge-apply", rejudging });
    },
  },
  "withheld key": { withholdsKey: true },
  "false key": { hasFalseKey: true },
  disqualification: {
    of: "team",
    act: (log, s) => log.order({ type: "disqualify", node: s.submitter, out: true, reason: "" }),
  },
  adjustment: {
    of: "team",
    act: (log, s) =>
      log.order({ type: "adjust", node: s.submitter, pointsMicros: 5e6, penaltyMinutes: 90, reason: "x" }),
  },
  "hidden team": { of: "team", act: (log, s) => aboutTeam(log, s, { hidden: true }) },
  "unofficial team": { of: "team", act: (log, s) => aboutTeam(log, s, { unofficial: true }) },
  "other division": { of: "team", act: (log, s) => aboutTeam(log, s, { division: "B" }) },
  "backdated extra time": {
    of: "team",
    act: (log, s) => backdated(log, { type: "extra-time", node: s.submitter, extraMs: 30 * MINUTE, reason: "" }),
  },
  "backdated extension": { of: "all", act: (log) => backdated(log, { type: "extend", byMs: 15 * MINUTE }) },
  "invented pause": { of: "all", act: (log, _, at) => log.order({ type: "resume", from: at, until: at + 9 * MINUTE }) },
  withdrawal: {
    of: "all",
    act: (log, s) => log.order({ type: "withdraw", problem: s.problem, out: true, reason: "" }),
  },
  "omitted submission": {
    edit: (all, s) => (all.submissions = all.submissions.filter((each) => each.submission !== s.id)),
  },
  "other time": { edit: (all, s, at) => all.submissions.push({ ...findingOf(all, s), submission: s.id, at }) },
  "other verdict": {
    edit(all, s) {
      const { figures = {} } = findingOf(all, s);
      Object.assign(figures, { verdict: opposite(figures.verdict), scoreMicros: 1e6 - figures.scoreMicros });
    },
  },
  "omitted team": { of: "team", edit: (all, s) => (all.teams = all.teams.filter(({ id }) => id !== s.submitter)) },
  "invented team": { of: "all", edit: (all) => all.teams.push({ id: STRANGER.id, displayName: "Ghost" }) },
  "swapped names": {
    of: "team",
    edit({ teams }, s) {
      const [one, other] = [teams.find(({ id }) => id === s.submitter), teams.at(-1)];
      [one.displayName, other.displayName] = [other.displayName, one.displayName];
    },
  },
  "other start": {
    of: "team",
    edit: (all, s, at) => Object.assign(all.starts.find(({ team }) => team === s.submitter) ?? {}, { at }),
  },
};

function backdated(log, action) {
  const message = log.at(30).command(action);
  log.at(80).carry(message);
}

/** The same dice give the same contest, apart from the trick. Returns a contestant's node. */
export function play({ below, pick }, level, trick = {}) {
  const hasWindows = below(4) === 0;
  const node = loggedNode(ANN, {
    ...(level !== "all" && written.secretLevel(level)),
    ...rulesWith({ type: pick(["icpc", "icpc", "ioi"]), freezeMs: pick([null, 30 * MINUTE]), submissionIntervalMs: 0 }),
    ...(hasWindows && { windowMs: 55 * MINUTE }),
    sessionMs: 600 * MINUTE,
  });
  const { log } = node;
  for (const team of hasWindows ? TEAMS : []) log.start(team);
  const [target, at, lie] = [below(8), minute(1 + below(58)) + 30_000, pick([null, null, "old", "unknown"])];
  const oldHead = log.head;
  const made = Array.from({ length: 8 }, (_, index) => {
    // The last two are late, and their teams claim an earlier time.
    log.at(1 + 10 * index + below(4));
    const submission = log.submit(pick(TEAMS), {
      problem: pick(log.manifest.problems).id,
      ...(index > 5 && { at: minute(1) }),
    });
    const seen = { fact: submission.id, at: log.now + below(900), ...(!submission.practice && { open: true }) };
    stamp(log, trick.delaysStamp && index === target ? { fact: submission.id, at: log.now + 25 * MINUTE } : seen);
    judge(log, submission, pick(["AC", "AC", "WA"]));
    return submission;
  });
  const victim = made[target];
  log.at(80).order({ type: "unfreeze", isOver: true });
  const opened = [...log.ledger.secrecy.sealed].filter((id) => !trick.withholdsKey || id !== victim.id);
  const keys = opened.map((submission) => ({
    submission,
    key: trick.hasFalseKey && submission === victim.id ? keyOf(6) : RESULT_KEY,
  }));
  if (keys.length > 0) log.order({ type: "open-verdicts", keys });
  trick.act?.(log, victim, at);
  const heads = { old: oldHead, unknown: { ...log.head, hash: hashOfText("another branch") } };
  signResults(log.at(82), (findings) => trick.edit?.(findings, victim, at), trick.edit && heads[lie])();
  const ranks = boardOf(log.ledger.standings, null).rows.map(({ rank, displayName }) => `${rank} ${displayName}`);
  return { ...node, victim, ranks: ranks.join(), claimsOldLog: lie === "old" };
}
