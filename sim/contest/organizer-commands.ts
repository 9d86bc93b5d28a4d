/** Turns each step of an agenda into a command, as an organizer would from what the dashboard shows. */
import { latestTimeline } from "../../protocol/ledger/administration/latest.ts";
import type { SageCommand } from "../../sage/index.ts";
import type { AdminCommand } from "../../sessions/index.ts";
import { elapsedMs } from "../../protocol/contest/index.ts";
import { missedByRejudgings } from "../../protocol/ledger/administration/rejudging.ts";
import { unansweredOf } from "../../protocol/ledger/administration/state.ts";
import { rankedOf } from "../../protocol/ledger/clusters/history.ts";
import { outagesOf } from "../../protocol/ledger/facts/reports.ts";
import { mayApply } from "../../protocol/ledger/administration/settling.ts";
import type { Rejudging } from "../../protocol/ledger/administration/state.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import { hashOf, hashOfText, type NodeId, type Signer, toHex, type TeamEntry } from "../../protocol/model/index.ts";
import { isSecretLevel, testsKeyOf } from "../../protocol/model/secrecy.ts";
import type { RandomStream } from "../engine/random.ts";
import type { OrganizerStep, Scenario } from "./scenario.ts";
import { rootKeysOf } from "./secrets.ts";

export interface Dashboard {
  readonly scenario: Scenario;
  readonly ledger: Ledger;
  readonly now: number;
  /** The sage whose seat takes the step. */
  readonly seat: NodeId;
  readonly random: RandomStream;
  /** Machines that the organizer may trust with a seat or with the tests. */
  readonly staff: readonly NodeId[];
  /** Makes a login key, which the team gets once the reset is logged. */
  readonly newLogin: () => Signer;
}

/** Undefined if the step does not apply at the moment. */
type Chooser = (dashboard: Dashboard) => AdminCommand | SageCommand | undefined;

const reason = "simulated";
/** An early end must still be in the future when it is logged. */
const END_NOTICE_MS = 3000;

/** Applies `make` to a random one of the items, if there are any. */
function withAny<T, R>(random: RandomStream, items: Iterable<T>, make: (item: T) => R): R | undefined {
  const all = [...items];
  return all.length === 0 ? undefined : make(random.pick(all));
}

function openRejudgings({ administration, secrecy }: Ledger, statuses: readonly string[]): readonly Rejudging[] {
  return [...administration.rejudgings.values()].filter(
    ({ id, status }) => statuses.includes(status) && !secrecy.finalRuns.has(id),
  );
}

function nextEntry({ ledger, now }: Dashboard, team: Pick<TeamEntry, "id" | "displayName">): TeamEntry {
  return { displayName: team.displayName, ...ledger.administration.teams.get(team.id), id: team.id, revision: now };
}

export const COMMANDS: Readonly<Record<OrganizerStep, Chooser>> = {
  notice: () => ({ type: "notice", problem: null, text: "Read the statement again." }),
  message: ({ ledger, random, now }) =>
    withAny(random, rankedOf(ledger.maps), ({ id, displayName }) => ({
      type: "message",
      message: hashOfText(`${id}/${now}`),
      to: [id],
      audience: displayName,
      problem: null,
      text: "Please come to the jury's room.",
    })),
  answer: ({ ledger, random }) =>
    withAny(random, unansweredOf(ledger.administration), ({ id }) => ({
      type: "answer",
      question: id,
      toAll: random.chance(0.5),
      quote: false,
      text: "Yes.",
    })),
  extend: ({ random }) => ({ type: "extend", byMs: random.between(1000, 20_000) }),
  "end-early": ({ ledger, now }) => {
    // An extension that arrives after the finalization shows only in the result that the next one would have.
    const timeline = latestTimeline(ledger);
    const byMs = elapsedMs(timeline, now) + END_NOTICE_MS - timeline.durationMs;
    return byMs < 0 ? { type: "extend", byMs } : undefined;
  },
  pause: () => ({ type: "pause", reason }),
  resume: () => ({ type: "resume" }),
  freeze: () => ({ type: "freeze" }),
  unfreeze: () => ({ type: "unfreeze" }),
  rejudge: ({ ledger, random }) =>
    withAny(random, ledger.submissions.values(), ({ id, problem }) => ({
      type: "rejudge",
      selection: { submission: random.chance(0.5) ? id : null, problem, language: null, verdict: null },
      reason,
    })),
  "rejudge-missed": ({ ledger, random }) =>
    withAny(random, missedByRejudgings(ledger), ({ id }) => ({
      type: "rejudge",
      selection: { submission: id, problem: null, language: null, verdict: null },
      reason,
    })),
  "rejudge-apply": ({ ledger, random }) =>
    withAny(
      random,
      openRejudgings(ledger, ["judging", "judged"]).filter((each) => mayApply(ledger, each)),
      ({ id }) => ({ type: "rejudge-apply", rejudging: id }),
    ),
  "rejudge-cancel": ({ ledger, random }) =>
    withAny(random, openRejudgings(ledger, ["judging", "judged"]), ({ id }) => ({
      type: "rejudge-cancel",
      rejudging: id,
    })),
  replay: ({ ledger, random }) =>
    withAny(random, ledger.administration.deadLetters.keys(), (submission) => ({ type: "replay", submission })),
  dismiss: ({ ledger, random }) =>
    withAny(random, ledger.administration.deadLetters.keys(), (submission) => ({
      type: "dismiss",
      submission,
      reason,
    })),
  "close-disputes": () => ({ type: "close-disputes" }),
  "accept-time": ({ ledger, random }) =>
    withAny(random, ledger.submissions.values(), ({ id, at, claimedAt }) => ({
      type: "accept-time",
      submission: id,
      at: claimedAt ?? at - random.between(1100, 3000),
      reason,
    })),
  "reject-outage": ({ ledger, random }) => {
    const outages = outagesOf(ledger).filter(({ isRejected, submissions }) => isRejected || submissions.length > 0);
    return withAny(random, outages, ({ machine, from, until, lockedOut, isRejected }) => ({
      type: "reject-outage",
      machine,
      from,
      until,
      ...(lockedOut && { lockedOut }),
      out: !isRejected,
      reason,
    }));
  },
  "correct-clock": ({ ledger: { facts }, random }) => {
    const last = facts.result.decided.clockCorrections.at(-1);
    if (last !== undefined && last.byMs !== 0) return { ...last, byMs: 0 };
    const marks = [...facts.result.outcomes.keys()].flatMap((id) => facts.result.marks.get(id) ?? []);
    return withAny(random, marks, ({ stamp, at }) => ({
      type: "correct-clock",
      machine: stamp.by,
      from: at,
      until: at,
      byMs: -random.between(1000, 15_000),
      reason,
    }));
  },
  replace: ({ scenario, ledger, now }) => {
    const [root] = rootKeysOf(scenario);
    const problem = ledger.basis.manifest.problems[0]?.id ?? "";
    const content = hashOfText(`tests of ${now}`);
    const bundle = hashOfText(`${content}/bundle`);
    const secret =
      root !== undefined && isSecretLevel(scenario)
        ? { secretTests: { bundle, content, keyHash: hashOf(testsKeyOf(root.key, content)) } }
        : {};
    const key = toHex(new Uint8Array(32));
    return { type: "replace", problem, sealedBundle: content, package: null, key, ...secret, reason };
  },
  disqualify: ({ ledger, random }) =>
    withAny(random, ledger.administration.disqualified.keys(), (node) => ({
      type: "disqualify" as const,
      node,
      out: false,
      reason,
    })) ?? withAny(random, rankedOf(ledger.maps), ({ id }) => ({ type: "disqualify", node: id, out: true, reason })),
  teams: (dashboard) =>
    withAny(dashboard.random, rankedOf(dashboard.ledger.maps), (team) => ({
      type: "teams",
      teams: [{ ...nextEntry(dashboard, team), category: `class ${dashboard.random.integer(9)}` }],
    })),
  "reset-login": (dashboard) => {
    const enrolled = [...dashboard.ledger.administration.teams.values()].filter((team) => team.enrolled === true);
    return withAny(dashboard.random, enrolled, (team) => ({
      type: "teams",
      teams: [{ ...nextEntry(dashboard, team), login: dashboard.newLogin().id }],
    }));
  },
  judge: ({ ledger, random, staff }) =>
    withAny(random, staff.slice(-1), (node) => ({
      type: "judge",
      node,
      name: "spare judge",
      trusted: ledger.secrecy.judges.get(node)?.trusted !== true,
    })),
  override: ({ ledger, random }) => {
    const judged = [...ledger.submissions.values()].filter(({ verdict }) => verdict !== null);
    return withAny(random, judged.slice(-3), ({ id, override }) => ({
      type: "override",
      submission: id,
      ...(override === undefined ? { verdict: random.pick(["AC", "WA", "RE"] as const) } : {}),
      reason,
    }));
  },
  "extra-time": ({ ledger, random }) =>
    withAny(random, rankedOf(ledger.maps), ({ id }) => ({
      type: "extra-time",
      node: id,
      extraMs: random.between(1000, 10_000),
      reason,
    })),
  withdraw: ({ ledger: { standings }, random }) =>
    withAny(random, standings.rules.problems, ({ id }) => ({
      type: "withdraw",
      problem: id,
      out: standings.rules.withdrawn?.includes(id) !== true,
      reason,
    })),
  adjust: ({ ledger, random }) =>
    withAny(random, rankedOf(ledger.maps), ({ id }) => {
      const amount = random.between(-3, 3);
      const isIcpc = ledger.basis.manifest.rules.type === "icpc";
      const amounts = { pointsMicros: isIcpc ? 0 : amount * 250_000, penaltyMinutes: isIcpc ? amount * 10 : 0 };
      return { type: "adjust", node: id, ...amounts, reason };
    }),
  "restart-window": ({ ledger, random }) =>
    withAny(random, Object.keys(ledger.administration.timeline.starts ?? {}) as NodeId[], (node) => ({
      type: "restart-window",
      node,
      reason,
    })),
  finalize: ({ scenario, random }) => ({
    type: "finalize",
    ...(isSecretLevel(scenario) && random.chance(0.3) ? { withholdKeys: true } : {}),
  }),
  "publish-keys": () => ({ type: "publish-keys" }),
  transfer: ({ ledger, random, staff }) => {
    const free = staff.filter((node) => !ledger.administration.seats.isHolder(node));
    return withAny(random, free, (to) => ({ type: "transfer", to, addresses: [] }));
  },
  "give-back": ({ seat }) => ({ type: "give-back", seat, addresses: [] }),
  reclaim: () => ({ type: "reclaim", addresses: [] }),
};
