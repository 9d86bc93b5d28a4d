/** Mutants with which a clean stop is as bad as a crash, or judges use up places. */

/** Name, what is wrong, file, the text to find, and its replacement. */
export const STOPPING_MUTANTS: readonly (readonly [string, string, string, string, string])[] = [
  [
    "stop-without-departure",
    "a node stops without signing its departure",
    "sessions/stopping/hand-over.ts",
    "return mayDepart(live.ledger, m.self);",
    "return false;",
  ],
  [
    "seat-not-handed-over",
    "a node stops before the council has changed",
    "sessions/stopping/hand-over.ts",
    "return votersOf(live).includes(m.self) ||",
    "return",
  ],
  [
    "tasks-not-finished",
    "a node stops in the middle of a task",
    "sessions/stopping/hand-over.ts",
    " && !hasUnfinishedTasks(m, live)",
    "",
  ],
  [
    "deserted-clusters-stay",
    "clusters are not drawn again after most of their members have left",
    "sessions/council/redrawing.ts",
    "isDeserted(ledger) ||",
    "",
  ],
  [
    "departure-without-successor",
    "the council moves to a sage that is stopping too",
    "sessions/stopping/departures.ts",
    "if (isMajority(council, isReady)) return",
    "return",
  ],
  [
    "judges-keep-places",
    "a trusted judge that is gone keeps its place",
    "protocol/ledger/secrecy/judges.ts",
    "for (const node of nodes) secrecy.away.add(node);",
    "",
  ],
];
