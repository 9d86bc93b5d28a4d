/**
 * Loaded into a separate node process, to give it the same heartbeat interval as the other nodes. No setting offers
 * that.
 */
import process from "node:process";
import { DEFAULT_TIMING } from "../../sessions/index.ts";

const heartbeatMs = Number(process.env["BENCH_HEARTBEAT_MS"]);
if (heartbeatMs > 0) Object.assign(DEFAULT_TIMING, { heartbeatMs });
