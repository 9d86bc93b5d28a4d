/** The entry point of a crowd's processes. The clock is replaced before any module of the product can keep it. */
import { enableCompileCache, flushCompileCache } from "node:module";
import process from "node:process";
import { followTimers } from "./activity.ts";
import { stopClockAt } from "./clock.ts";
import type { Requests } from "./requests.ts";

enableCompileCache();
const startMs = process.env["CROWD_CLOCK"];
if (startMs !== undefined) stopClockAt(Number(startMs));
followTimers();
const { requests } = await import("./requests.ts");
flushCompileCache();

async function answer([serial, name, args]: [number, keyof Requests, unknown[]]): Promise<void> {
  process.send?.([serial, await Reflect.apply(requests[name], undefined, args)]);
}

process.on("message", (request: Parameters<typeof answer>[0]) => void answer(request));
process.on("disconnect", () => process.kill(process.pid, "SIGKILL"));
