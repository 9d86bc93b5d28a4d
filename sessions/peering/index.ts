/** Whom a node stays connected to, and whom it sends gossip. The node and the simulator both follow these rules. */
export * from "./keeping.ts";
export * from "./limits.ts";
export * from "./role.ts";
export * from "./spreading.ts";
export * from "./timing.ts";
