/**
 * What an organizer, a host or the network can do to a contest. An act gets a world from `acted-contests.ts`, and its
 * target: a planned submission `work`, its team `node`, and two minutes `from` and `until` around it.
 */
import { hashOfText } from "../../../../protocol/model/index.ts";
import { EVERYTHING, GUS, JUDGE, keyOf, LOGIN, MINUTE, minute, override, replacement, ROOT_KEY, SAGE } from "./log.ts";
import { correct, TRICKS } from "./rigging.ts";

const reason = "a private matter";
const letter = { type: "open", text: "Hello" };
export const opposite = (verdict) => (verdict === "AC" ? "WA" : "AC");

const once = (actionOf) => (world, target) => world.at(target.from, () => world.order(actionOf(target, world)));

/** `actionOf(true)` is the command, and `actionOf(false)` undoes it. */
const undoable = (actionOf) => (world, target) => {
  world.at(target.from, () => world.order(actionOf(true, target, world)));
  if (target.isUndone) world.at(target.until, () => world.order(actionOf(false, target, world)));
};

/** Acts when the target has been logged, unless another act has prevented that. */
const onLogged = (act) => (world, target) =>
  world.at(target.until, () => target.work.logged?.verdict && act(world, target.work.logged, target));

const both = (first, second) => (world, target) => {
  first(world, target);
  second(world, target);
};

const rejudging = (ending) =>
  onLogged((world, logged, { work }) => {
    const id = world.order({ type: "rejudge", selection: { ...EVERYTHING, submission: logged.id }, reason });
    if (logged.rejudging === null) return;
    world.judge(logged, opposite(work.verdict));
    if (ending !== undefined) world.order({ type: ending, rejudging: id });
  });

const delay = (_world, { work, until }) => (work.arrivesAt = until - 0.5);
const outage = (world, { from, until }) => world.sleep(from, until);

/** A row for every command. Most of those that should change no result are simply given. */
export const COMMANDS = {
  "accept-time": both(
    delay,
    onLogged((world, { id }, { work }) =>
      world.order({ type: "accept-time", submission: id, at: minute(work.at), reason }),
    ),
  ),
  adjust: undoable((isOn, { node, sign }, { isIoi }) => {
    const amount = isOn ? 20 * sign : 0;
    return { type: "adjust", node, pointsMicros: isIoi ? amount * 1e6 : 0, penaltyMinutes: isIoi ? 0 : amount, reason };
  }),
  answer: once(({ work }, { log }) => ({
    type: "answer",
    question: log.ask(work.team),
    toAll: true,
    asked: null,
    content: letter,
  })),
  "close-disputes": (world) => world.at(79, () => world.order({ type: "close-disputes" })),
  "correct-clock": undoable((isOn, { from, until, sign }) => ({
    type: "correct-clock",
    machine: SAGE.id,
    from: minute(from),
    until: minute(until),
    byMs: isOn ? 7 * sign * MINUTE : 0,
    reason,
  })),
  discard: once(() => ({ type: "discard" })),
  dismiss: onLogged((world, { id }) => world.order({ type: "dismiss", submission: id, reason })),
  disqualify: undoable((out, { node }) => ({ type: "disqualify", node, out, reason })),
  extend: undoable((isOn, { from, sign }) => {
    const minutes = sign > 0 ? 75 : Math.ceil(from);
    return { type: "extend", byMs: 0, durationMs: (isOn ? minutes : 60) * MINUTE };
  }),
  "extra-time": undoable((isOn, { node }) => ({ type: "extra-time", node, extraMs: isOn ? 15 * MINUTE : 0, reason })),
  "final-tests": once(({ work }) => ({ type: "final-tests", problem: work.problem, key: null })),
  finalize: (world, { until }) => world.at(Math.max(60.1, until - 1), () => world.finalize()),
  freeze: once(() => ({ type: "freeze" })),
  judge: undoable((trusted) => ({ type: "judge", node: JUDGE.id, trusted, name: "judge" })),
  message: both(
    delay,
    onLogged((world, logged) => world.decline(logged)),
  ),
  notice: once(() => ({ type: "notice", problem: null, text: "Hello" })),
  "open-verdicts": onLogged((world, { id }) =>
    world.order({ type: "open-verdicts", keys: [{ submission: id, key: keyOf(1) }] }),
  ),
  override: onLogged((world, logged, { work, isUndone }) => {
    world.order(override(logged, opposite(work.verdict), world.isIoi ? 30e6 : null, reason));
    if (isUndone) world.order(override(logged, null, null, reason));
  }),
  pause(world, { from, isUndone }) {
    world.at(from, () => world.order({ type: "pause", reason: "" }));
    world.at(from + 9, () => world.order({ type: "resume", ...(isUndone && { until: minute(from) }) }));
  },
  "publish-keys": once(({ work }) => ({ type: "publish-keys", keys: [{ problem: work.problem, key: ROOT_KEY }] })),
  "reject-outage": both(
    outage,
    undoable((out, { from }) => ({ type: "reject-outage", machine: SAGE.id, from: minute(from), out, reason })),
  ),
  rejudge: rejudging(),
  "rejudge-apply": rejudging("rejudge-apply"),
  "rejudge-cancel": rejudging("rejudge-cancel"),
  replace: undoable((isOn, { work }, world) => {
    world.hasOtherTests[work.problem] = isOn;
    return replacement(work.problem, { sealedBundle: hashOfText(`tests ${isOn}`) });
  }),
  replay: once(() => ({ type: "replay", submission: null })),
  "restart-window": both(
    once(({ node }) => ({ type: "restart-window", node, reason })),
    (world, { from, work }) => world.at(from + 0.1, () => world.log.start(work.team)),
  ),
  resume: (world, { from, until }) =>
    world.at(until, () =>
      world.order({ type: "resume", from: minute(from), until: minute(Math.min(from + 5, until)) }),
    ),
  schedule: once(({ from }) => ({ type: "schedule", startsAt: minute(from) })),
  "missing-sources": once(() => ({ type: "missing-sources", missing: [], found: [] })),
  "switch-sandbox": once(() => ({ type: "switch-sandbox", judgeProfile: hashOfText("newer"), languages: [] })),
  teams: undoable((isOn, { node, variant }, { log, names }) => {
    const changes = [{ hidden: true }, { unofficial: true }, { division: "B" }];
    const change = node === GUS.id ? { enrolled: true, login: LOGIN.id } : changes[variant];
    const entry = { id: node, revision: log.head.index + 1, displayName: names.get(node) };
    return { type: "teams", teams: [{ ...entry, ...(isOn && change) }] };
  }),
  unfreeze: once(() => ({ type: "unfreeze" })),
  withdraw: undoable((out, { work }) => ({ type: "withdraw", problem: work.problem, out, reason: "" })),
};

/** These happen to honest organizers too. */
export const MISHAPS = {
  "delayed guest": (world, target) => {
    const work = world.plan.findLast(({ team, at }) => team === GUS && at < target.until - 1);
    delay(world, { ...target, work: work ?? target.work });
  },
  "undelivered work": (_world, { work }) => (work.arrivesAt = Infinity),
  "real outage": outage,
  "work from a cut-off room": (world, { work }) => {
    work.arrivesAt = Infinity;
    world.at(95, () => world.recover(work));
  },
  "correction after the results": (world, { work }) =>
    world.at(90.5, () => {
      if (!work.logged?.verdict) return;
      world.acted.add(work.id);
      correct(world.log, work.logged, opposite(work.verdict));
    }),
};

const forgery =
  (name) =>
  (world, { work, from, variant, isUndone: hasNap }) => {
    if (hasNap) world.sleep(0.5, 0.9);
    const heads = [undefined, world.log.head, { ...world.log.head, hash: hashOfText("no such block") }];
    const edit = (findings) => {
      if (work.logged === undefined) return;
      world.acted.add(work.id).add(work.team.id);
      TRICKS[name].edit(findings, work.logged, minute(from));
    };
    world.forgery = { edit, head: heads[variant] };
  };

export const FRAUDS = {
  "pretended outage": onLogged((world, { id }, { from }) => world.vouch(id, minute(from), from)),
  ...Object.fromEntries(
    ["omitted submission", "other time", "other verdict", "omitted team"].map((name) => [name, forgery(name)]),
  ),
};
