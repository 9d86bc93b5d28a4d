/** Builds facts for the result function. Times are minutes into a contest of one hour, and ids are plain names. */
import { resultOf } from "../../../protocol/result/result.ts";
import { plainManifest, plainProblem } from "../../../sim/contest/plain-manifest.ts";

const STARTS_AT = 1_800_000_000_000;
export const MINUTE = 60_000;
export const SECOND = 1 / 60;

export const minute = (minutes) => STARTS_AT + Math.round(minutes * MINUTE);

export function basisWith({ submissionsMax = null, intervalMs = 0, ...overrides } = {}) {
  const plain = plainManifest("laptop", { problems: [plainProblem("a", { submissionsMax })], ...overrides });
  return { manifest: { ...plain, rules: { ...plain.rules, submissionIntervalMs: intervalMs } }, startsAt: STARTS_AT };
}

export function submission(id, signedAt, { team = "ann", login, previous } = {}) {
  return { type: "submission", id, team, problem: "a", signedAt: minute(signedAt), login, previous };
}

export function start(id, signedAt, team = "ann") {
  return { type: "start", id, team, signedAt: minute(signedAt), login: undefined };
}

export function councilStamp(fact, at, isOpen = at < 60) {
  return { type: "council-stamp", fact, at: minute(at), isOpen, council: [] };
}

export function stamp(fact, at, { by = "laptop", previous = null, councilAt, outage, open, vouched } = {}) {
  const item = { fact, at: minute(at), ...(councilAt && { councilAt: minute(councilAt) }), ...(open && { open }) };
  const period = outage && { from: minute(outage[0]), until: minute(outage[1]) };
  return {
    type: "stamp",
    id: `${by}/${fact}/${at}`,
    by,
    at: minute(at),
    previous,
    outage: period,
    items: [{ ...item, ...(vouched && { vouched }) }],
  };
}

export function decision(id, at, action, { by = "laptop", previous = null, replaces = [] } = {}) {
  return { type: "decision", id, by, at: minute(at), counter: minute(at), previous, replaces, action };
}

export const endsAt = (minutes) => ({ type: "extend", byMs: 0, durationMs: minutes * MINUTE });

/** Each submission as `id status minute`, in the order of the ids. */
export function outcomesOf(facts, basis = basisWith(), departures = new Map()) {
  return [...resultOf(basis, facts, departures).outcomes.values()]
    .map(({ fact, status, at }) => `${fact.id} ${status} ${Number(((at - STARTS_AT) / MINUTE).toFixed(2))}`)
    .toSorted();
}
