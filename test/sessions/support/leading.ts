/** Makes a lone node the central leader. A block is in flight, so whatever it proposes stays in its queue. */
export function lead(live) {
  live.leading = {
    status: "active",
    inFlight: {},
    queue: [],
    queued: new Set(),
    settling: new Set(),
    missingBodies: new Set(),
    bodiesAsked: new Map(),
    backgroundQueued: new Map(),
    offlineJudges: new Map(),
  };
  return live.leading;
}
