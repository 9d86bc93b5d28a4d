/** What a central leader looks after between blocks, from protocol 3 on: the council, attendance and waiting tasks. */
import { majorityOf } from "../../src/ledger/certificates/quorum.ts";
import { councilByLot } from "../../src/ledger/clusters/attendance.ts";
import { CLUSTER_SIZE_MIN, evaluatorsOf } from "../../src/ledger/clusters/cluster-map.ts";
import { mapOf } from "../../src/ledger/clusters/history.ts";
import { assignUnassigned, moveStrandedTasks } from "../evaluation/dispatch.ts";
import { reportSilentMembers } from "../liveness/attendance.ts";
import { isHeardWithin } from "../liveness/dead-nodes.ts";
import { greet } from "../liveness/greeting.ts";
import { logReveals } from "../session.ts";
import type { Leading, Live, Machine } from "../state.ts";
import { sendBodies } from "./bodies.ts";
import { enqueue } from "./leading.ts";

/** Runs with every heartbeat. */
export function keepUp(m: Machine, live: Live): void {
  const { leading } = live;
  if (leading?.status !== "active") return;
  followLot(m, live, leading);
  // A queue that does not move must not grow.
  const isStuck = leading.inFlight !== null && m.now - leading.inFlight.since > m.timing.suspectMs;
  if (isStuck || m.now - leading.roll.lookedAt < m.timing.deadMs / 2) return;
  leading.roll.lookedAt = m.now;
  logReveals(m, live);
  reportSilentMembers(m, live, leading);
  redrawOnlyCluster(m, live);
  moveStrandedTasks(m, live, leading);
  assignUnassigned(m, live);
}

/** Proposes the council that the lot gives, once a majority of it has answered: a dead council would stop the log. */
function followLot(m: Machine, live: Live, leading: Leading): void {
  const { ledger } = live;
  const { roll } = leading;
  const council = councilByLot(ledger);
  if (council.join() === ledger.council.join() || leading.inFlight?.end.view.councils.length === 2) return;
  if (leading.queue.some(({ type }) => type === "council")) return;
  const unheard = council.filter((member) => !isHeardWithin(m, member, m.timing.deadMs));
  if (unheard.length > 0 && m.now - roll.invitedAt >= m.timing.suspectMs) {
    roll.invitedAt = m.now;
    greet(m, live, unheard);
  }
  if (council.length - unheard.length < majorityOf(council.length)) return;
  for (const member of council) {
    if (member !== m.self && !ledger.council.includes(member)) sendBodies(m, live, member, ledger.pending.keys());
  }
  enqueue(m, live, { type: "council", council });
}

/** A contest with one cluster does not wait for the next session when that cluster is short of members. */
function redrawOnlyCluster(m: Machine, live: Live): void {
  const { maps, scheduler, attendance, excluded } = live.ledger;
  if (scheduler.clusters.length > 1) return;
  const drawn = mapOf(maps, scheduler.session)?.map.clusters[0] ?? [];
  const left = drawn.filter((member) => !attendance.absent.has(member) && !excluded.has(member));
  if (left.length >= CLUSTER_SIZE_MIN && left.length > majorityOf(drawn.length)) return;
  const away = new Set([...attendance.absent.keys(), ...excluded]);
  const wanted = evaluatorsOf({ ...maps.manifest, members: [...maps.members.values()], away });
  if (wanted.length === drawn.length && wanted.every(({ id }) => drawn.includes(id))) return;
  const { session } = scheduler;
  enqueue(m, live, { type: "entry", entry: { type: "map", session, epoch: live.roster.epoch, reveals: [], dead: [] } });
}
