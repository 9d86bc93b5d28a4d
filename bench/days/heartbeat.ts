/**
 * Loaded into a node of its own process: its hearts beat as quickly as those of the other nodes of the bench, which no
 * setting offers.
 */
import process from "node:process";
import { DEFAULT_TIMING } from "../../sessions/index.ts";

const heartbeatMs = Number(process.env["BENCH_HEARTBEAT_MS"]);
if (heartbeatMs > 0) Object.assign(DEFAULT_TIMING, { heartbeatMs });
