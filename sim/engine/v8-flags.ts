/** V8 flags for simulator processes. With thousands of nodes, they are mostly bound by memory latency. */
export const V8_FLAGS: readonly string[] = [
  // Most of the nodes' objects are short-lived. The space grows only as far as a run needs it.
  "--max-semi-space-size=128",
  // Starting nodes create long-lived objects, and V8 would then also put messages made by the same code into the old
  // generation.
  "--no-allocation-site-pretenuring",
  // A run has one core: the others are for other runs.
  "--no-parallel-scavenge",
];
