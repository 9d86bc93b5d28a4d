/** The home page's handlers that take a contest over from a lost machine. */
import type { HOME_OPERATIONS } from "../../api/operations/home.ts";
import type { Handlers } from "../../api/operations/router.ts";
import { nodeAddresses } from "../../api/service/index.ts";
import type { PageHost } from "../pages.ts";
import { isRestored } from "../restored.ts";

type Contracts = Pick<typeof HOME_OPERATIONS, "continue-restored" | "recover">;

const RECOVERY_WAIT_MS = 20_000;

export const TAKEOVER_HANDLERS: Handlers<Contracts, { readonly host: PageHost }> = {
  "continue-restored": async ({ host }, { contest }) => {
    const { continueRestored } = await import("./from-backup.ts");
    await host.opener.summarizeAll();
    for (const known of host.opener.contests()) {
      if (!isRestored(known.directory) || (contest !== null && known.contest !== contest)) continue;
      const run = host.runIn(known.directory);
      run?.end("continued");
      await run?.ended.catch(() => undefined);
      await continueRestored(known);
    }
    await host.opener.resumeAll();
  },
  recover: async ({ host }, { key, from }) => {
    const { recoverContest } = await import("./from-escrow.ts");
    const request = { key, from: nodeAddresses(from), signal: AbortSignal.timeout(RECOVERY_WAIT_MS) };
    return { type: "recovered", contest: await recoverContest(request, host.opener.settings()) };
  },
};
