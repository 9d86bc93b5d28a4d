/**
 * Invariant 14 for the draw itself: no leader keeps a sage's reveal out of it, and no member changes it by returning
 * once the beacon may be known. A dispute panel checks every verdict whose task was held up.
 */
import type { SageNotice } from "../../sage/index.ts";
import { decodeBody, type Hash, DISPUTE_PANEL, type NodeId, sessionOfTerm } from "../../protocol/model/index.ts";
import { hasLots, type Scenario } from "../contest/scenario.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "14-draws";

const CLOSING_LEAD_MS = 75_000;
const HELD_UP_MS = 60_000;

/** Nothing but the leader can keep a reveal out, and there is time to replace it. */
function isCalm({ faults, loss, twin, liars, timing, sessionMs }: Scenario): boolean {
  const isSteady = faults.length === 0 && loss === 0 && twin === null && Object.keys(timing).length === 0;
  const roles = Object.values(liars);
  return isSteady && sessionMs >= 60_000 && roles.length <= 1 && roles.every((role) => ROLES.includes(role));
}

const ROLES: readonly string[] = ["biasing", "steering"];

export const draws: CheckerMaker = ({ contest, isHonest, maps, model }) => {
  const { scenario } = contest;
  if (!hasLots(scenario)) return { name: NAME, kinds: [] };
  const revealed = new Map<number, number>();
  const logged = new Map<number, number>();
  const times: number[] = [];
  /** Each return from an absence: when the log recorded the absence, and when the return. */
  const returns = new Map<string, { readonly node: NodeId; readonly from: number; readonly to: number }>();
  const receipts = new Map<Hash, { readonly at: number; readonly session: number }>();
  const heldUp = new Set<string>();
  const checked = new Set<Hash>();
  let lastSession = -1;
  let isRedrawn = false;
  return {
    name: NAME,
    kinds: [],
    noticed(_host, notice) {
      const ofSage = notice as unknown as SageNotice;
      if (ofSage.type === "revealed") revealed.set(ofSage.session, (revealed.get(ofSage.session) ?? 0) + 1);
      if (notice.type === "disputed") checked.add(notice.submission);
    },
    committed({ block }) {
      times[block.index] = block.at;
      lastSession = sessionOfTerm(block.term);
      for (const entry of block.entries) {
        isRedrawn ||= entry.type === "recovery" || (entry.type === "map" && entry.session === lastSession);
        if (entry.type === "map" && entry.dead.length === 0)
          logged.set(entry.session, Math.max(entry.reveals.length, logged.get(entry.session) ?? 0));
        else if (entry.type === "receipt") receipts.set(entry.submission, { at: block.at, session: lastSession });
        else if (entry.type === "presence") {
          const { signer: node, body } = entry.message;
          const since = decodeBody("presence", body)?.since ?? -1;
          if (!returns.has(`${node}/${since}`))
            returns.set(`${node}/${since}`, { node, from: times[since] ?? 0, to: block.at });
        } else if (entry.type === "assignment" && entry.cluster < DISPUTE_PANEL) {
          const receipt = receipts.get(entry.submission) ?? { at: block.at, session: lastSession };
          if (block.at - receipt.at >= HELD_UP_MS || receipt.session < lastSession)
            heldUp.add(`${entry.submission}/${entry.attempt}`);
        }
      }
    },
    settled() {
      const ledger = contest.world.hosts
        .flatMap((host) => (isHonest(host.index) ? (contest.stateOf(host)?.live?.ledger ?? []) : []))
        .at(0);
      if (ledger === undefined) return;
      const { sessionMs } = scenario;
      for (const { node, from, to } of isRedrawn ? [] : returns.values()) {
        // A team's node also reports back if it was only marked as silent, which keeps it in the draw.
        if (scenario.teamNodes?.[contest.nodeOf.get(node) ?? -1] !== undefined) continue;
        const session = Math.floor((to - ledger.basis.startsAt) / sessionMs) + 1;
        const closedAt = ledger.basis.startsAt + session * sessionMs - Math.min(CLOSING_LEAD_MS, sessionMs / 2);
        const isDrawn = ledger.maps.anchors.some((each) => each.session === session && !each.away.has(node));
        if (from < closedAt && to >= closedAt && isDrawn && isHonest(contest.nodeOf.get(node) ?? -1))
          throw new Violation(NAME, `node ${contest.nodeOf.get(node)} got into session ${session} by returning late`);
      }
      if (!isCalm(scenario)) return;
      for (const [session, count] of revealed) {
        if (session <= lastSession && (logged.get(session) ?? 0) < count)
          throw new Violation(NAME, `the draw of session ${session} lacks a reveal`);
      }
      if (maps.membersOf(lastSession).size < 3 * scenario.clusterSize) return;
      for (const { id, first } of model.submissions.values()) {
        const isWaiting = [...ledger.disputes.unchecked].some((each) => each.id === id);
        if (ledger.submissions.get(id)?.confirmation !== undefined) continue;
        if (heldUp.has(`${id}/${first?.attempt}`) && !checked.has(id) && !isWaiting)
          throw new Violation(NAME, `the verdict of ${id.slice(0, 6)} was held up, and no panel checked it`);
      }
    },
  };
};
