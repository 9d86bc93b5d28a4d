/** Connects contest authoring on the start page to the CLI's sandbox, checks and rehearsal. */
import path from "node:path";
import { answerMaking, ContestMaker, isMakingOperation, type Registration } from "../../../src/contest-making/index.ts";
import { contestsIn, type Settings } from "../../../src/node/config/index.ts";
import { openSandbox } from "../../../src/node/runtime/index.ts";
import type { MakingPage } from "../../../src/servers/page/index.ts";
import { checkRules } from "../contest/rules.ts";
import { verifyPackage } from "../contest/verification.ts";
import { settleTimeLimit } from "../judging/verification.ts";
import { rehearse } from "./rehearsal.ts";

export function makerFor(
  root: string,
  settings: Settings,
  openRegistration: (registration: Registration) => void,
): ContestMaker {
  return new ContestMaker({
    home: path.resolve(root),
    rules: checkRules,
    openSandbox: async () => await openSandbox(settings),
    measure: async (read, sandbox, signal) => {
      const { timeMs, slowestAcceptedMs } = await settleTimeLimit(
        { ...read, timeLimitSource: "default" },
        sandbox,
        signal,
      );
      return slowestAcceptedMs === undefined ? undefined : { timeMs, slowestMs: slowestAcceptedMs };
    },
    verify: async (read, sandbox, hooks) =>
      await verifyPackage(read, { prefix: `${path.basename(read.directory)}/`, sandbox, ...hooks }),
    rehearse: async (folder, hooks) => await rehearse(folder, settings.sandbox, hooks),
    servedFrom: (folder) => {
      const served = contestsIn(root).find(({ role, source }) => role === "sage" && source === folder);
      return served === undefined ? null : (served.name ?? path.basename(folder));
    },
    openRegistration,
  });
}

export function makingPage(maker: ContestMaker): MakingPage {
  return {
    answers: isMakingOperation,
    call: async (operation, request) =>
      isMakingOperation(operation) ? await answerMaking(maker, operation, request) : undefined,
    file: async (problem, file) => await maker.file(problem, file),
    listen: (listener) => maker.listen(listener),
  };
}
