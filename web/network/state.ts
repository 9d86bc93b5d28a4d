/** The current clusters, their leaders and the recent activity. */
import { computed, signal } from "@preact/signals";
import type { PeerView } from "../../sessions/index.ts";
import { onEvent } from "../events.ts";
import { resource } from "../resource.ts";
import { hello, labelOf, status } from "../state/contest.ts";
import { t } from "../texts/index.ts";
import { DISPUTE_PANEL, PANEL, TRUSTED } from "../../src/model/messages/evaluation.ts";
import { networkTexts } from "../texts/en/network.ts";
import type { Tone } from "../parts/verdict.tsx";
import { describeResult } from "../state/results.ts";
import { type Group, GROUPS_MAX } from "./layout.ts";

const peersReply = resource("peers", {});

export const peers = computed<ReadonlyMap<string, PeerView>>(
  () => new Map(peersReply.value?.peers.map((peer) => [peer.peer, peer])),
);

export function isSelf(node: string): boolean {
  return node === hello.value?.node;
}

export function nameOf(node: string): string {
  if (isSelf(node)) return t().common.you;
  const name = peers.value.get(node)?.displayName ?? "";
  return name === "" ? `…${node.slice(-5)}` : name;
}

/** The clusters to draw, always including this node's, and the number of omitted ones. */
export const groups = computed<{ readonly shown: readonly Group[]; readonly hidden: number }>(() => {
  const members = new Map<number, string[]>();
  const own = status.value?.cluster ?? null;
  const self = hello.value?.node;
  if (own !== null) members.set(own.index, [...own.members]);
  else if (self == null) return { shown: [], hidden: 0 };
  for (const { peer, cluster } of peers.value.values()) {
    if (cluster === null || cluster === own?.index) continue;
    const known = members.get(cluster);
    if (known === undefined) members.set(cluster, [peer]);
    else known.push(peer);
  }
  const all = [...members].map(([index, of]) => ({ index, members: of })).toSorted((a, b) => a.index - b.index);
  const first = all.filter(({ index }) => index === own?.index);
  const shown = [...first, ...all.filter(({ index }) => index !== own?.index)].slice(0, GROUPS_MAX);
  return { shown: shown.toSorted((a, b) => a.index - b.index), hidden: all.length - shown.length };
});

export function isGroupLeader(node: string): boolean {
  return status.value?.cluster?.leader === node || peers.value.get(node)?.isClusterLeader === true;
}

/** Dispute panels, trusted judges and panels of solvers have reserved numbers beyond those of the clusters. */
export function nameOfGroup(cluster: number): string {
  const words = networkTexts();
  return (
    { [DISPUTE_PANEL]: words.jury, [TRUSTED]: words.trusted, [PANEL]: words.solvers }[cluster] ??
    words.group(cluster + 1)
  );
}

/** One event of the live activity. `group` is null for a submission on its way to the leader. */
export interface Move {
  readonly id: number;
  readonly type: "submitted" | "assigned" | "judged";
  readonly group: number | null;
  readonly submitter: string | null;
  readonly tone: Tone;
  /** A function, because names can arrive after the event. */
  readonly text: () => string;
  readonly submission: string;
}

const MOVES_MAX = 12;

/** Newest first. */
export const moves = signal<readonly Move[]>([]);
let count = 0;

function add(move: Omit<Move, "id">): void {
  moves.value = [{ ...move, id: (count += 1) }, ...moves.peek()].slice(0, MOVES_MAX);
}

const SOON_MS = 1_000;
let isReading = false;

/** Reloads the peers once for a burst of changes. */
function readSoon(): void {
  if (isReading) return;
  isReading = true;
  setTimeout(() => {
    isReading = false;
    void peersReply.reload();
  }, SOON_MS);
}

/** Records activity until the returned function is called. */
export function watch(): () => void {
  return onEvent((event) => {
    if (event.type !== "notice") return;
    const { notice } = event;
    if (notice.type === "submission-accepted") {
      const { submission, submitter, problem } = notice;
      const text = (): string =>
        isSelf(submitter)
          ? networkTexts().moves.submittedByYou(labelOf(problem))
          : networkTexts().moves.submitted(nameOf(submitter), labelOf(problem));
      add({ type: "submitted", group: null, submitter, tone: "pending", text, submission });
    } else if (notice.type === "assigned") {
      const { submission, cluster } = notice;
      const text = (): string => networkTexts().moves.assigned(nameOfGroup(cluster));
      add({ type: "assigned", group: cluster, submitter: null, tone: "pending", text, submission });
    } else if (notice.type === "verdict-settled") {
      const { submission, submitter, cluster, voters, problem } = notice;
      const text = (): string =>
        networkTexts().moves.judged(nameOfGroup(cluster), labelOf(problem), describeResult(notice).text, voters.length);
      add({ type: "judged", group: cluster, submitter, tone: describeResult(notice).tone, text, submission });
    } else if (["session-started", "leader-elected", "died", "returned", "excluded"].includes(notice.type)) readSoon();
  });
}
