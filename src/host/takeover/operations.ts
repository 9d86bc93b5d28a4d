/** The home page's handlers that take a contest over from a lost machine. */
import { timeoutSignal } from "../../../system/clock/index.ts";
import { handledElsewhere } from "../../../system/errors/index.ts";
import { ApiError } from "../../api/client/index.ts";
import type { HOME_OPERATIONS } from "../../api/operations/home.ts";
import type { Handlers } from "../../api/operations/router.ts";
import { nodeAddresses } from "../../api/service/index.ts";
import type { PageHost } from "../pages.ts";
import { isRestored } from "../restored.ts";

type Contracts = Pick<typeof HOME_OPERATIONS, "continue-restored" | "recover">;

const RECOVERY_WAIT_MS = 20_000;

export const TAKEOVER_HANDLERS: Handlers<Contracts, { readonly host: PageHost }> = {
  "continue-restored": async ({ host }, { contest }) => {
    const { continueAll } = await import("./from-backup.ts");
    await host.opener.summarizeAll();
    const chosen = host.opener
      .contests()
      .filter((known) => isRestored(known.directory) && (contest === null || known.contest === contest));
    try {
      await continueAll(chosen, async ({ directory }) => {
        const run = host.runIn(directory);
        run?.end("continued");
        await run?.ended.catch(handledElsewhere);
      });
    } finally {
      await host.opener.resumeAll();
    }
  },
  recover: async ({ host }, { key, from, force }) => {
    const { findRecoverable, SAGE_ALIVE } = await import("./from-escrow.ts");
    const request = { key, from: nodeAddresses(from), signal: timeoutSignal(RECOVERY_WAIT_MS) };
    const { contest, isSageAlive, takeOver } = await findRecoverable(request, host.opener.settings());
    if (isSageAlive && !force) throw new ApiError("DIKAST_SAGE_ALIVE", SAGE_ALIVE);
    await takeOver();
    return { type: "recovered", contest };
  },
};
