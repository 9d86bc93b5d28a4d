/** The organizer ends the contest and signs false results, and the participants check them. */
import { delay } from "../../system/clock/index.ts";
import { isUnexplained } from "../../protocol/contest/index.ts";
import type { Status } from "../../sessions/index.ts";
import type { ControlOutcome } from "../../src/api/operations/demo.ts";
import { checked } from "../support/api.ts";
import { waitFor } from "./log-reader.ts";
import type { DemoNetwork } from "./network.ts";

/** A leader that is replaced at that moment drops the results, so they are sent again after this time. */
const RESEND_MS = 1000;

export async function cheat(network: DemoNetwork): Promise<ControlOutcome> {
  const { sage, participants } = network;
  const status = async (): Promise<Status> => (await sage.request({ type: "status" })).status;
  if ((await status()).phase === "running") checked(await sage.request({ type: "order", wish: { type: "end" } }));
  const ended = await waitFor(async () => {
    const now = await status();
    return now.phase === "ended" && now.pending === 0 ? now : undefined;
  });
  if (ended === undefined) return { type: "timeout" };
  if (ended.frozen) checked(await sage.request({ type: "order", wish: { type: "unfreeze" }, force: true }));

  const checks = await waitFor(async () => {
    if (!(await status()).final) await Promise.all([network.rigResults(), delay(RESEND_MS)]);
    const replies = await Promise.all(participants.map(async (node) => await node.request({ type: "result-check" })));
    const all = replies.map((reply) => checked(reply).check);
    return all.every((check) => check?.isPartial === false) ? all : undefined;
  });
  const found = (checks ?? []).flatMap((check) => check?.differences.find(isUnexplained) ?? []);
  const victim = found[0]?.displayName;
  return victim === undefined ? { type: "timeout" } : { type: "caught", victim, machines: found.length };
}
