/** How a process that simulates is started. With thousands of nodes it waits for memory most of the time. */
export const V8_FLAGS: readonly string[] = [
  // What the nodes have under way dies young. The space grows only as far as a run needs it.
  "--max-semi-space-size=128",
  // Starting nodes create long-lived objects, and V8 would then also put messages made by the same code into the old
  // generation.
  "--no-allocation-site-pretenuring",
  // A run has one core: the others are for other runs.
  "--no-parallel-scavenge",
];
