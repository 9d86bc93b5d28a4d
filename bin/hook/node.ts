/** The hook's requests to a contest's node. */
import { timeoutSignal } from "../../system/clock/index.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import type { GivenFile } from "../../protocol/model/index.ts";
import { type KnownContest, rootOf } from "../../src/node/config/index.ts";
import { checked, withApi } from "../support/api.ts";
import type { SharedOptions } from "../support/options.ts";
import { CommandError } from "../support/output.ts";
import { encodedFiles } from "../support/program-files.ts";
import type { HookNode } from "./run.ts";
import { warnUnknown } from "../support/unknown.ts";

/** Git waits for the hook. A node that is slower than this sends the commit itself when it can. */
const ANSWER_MS_MAX = 5_000;

export const RUNNING_NODES: HookNode = {
  outline: async (known) =>
    await withApi(optionsFor(known), async (api) => {
      const signal = timeoutSignal(ANSWER_MS_MAX);
      try {
        const { startsAt, clock } = (await api.call("status", {}, { signal })).status;
        const { problems, sourceLimits } = await api.call("outline", {}, { signal });
        return { problems, sourceLimits, startsAt: startsAt === null ? null : startsAt - clock.offsetMs };
      } catch (error) {
        throw signal.aborted ? new CommandError("DIKAST_API_BUSY", "your node has not answered yet") : error;
      }
    }),
  submit: async (known, { problem, language }, files) => {
    const command = { type: "submit", problem, language, ...encodedFiles(files) } as const;
    return await withApi(optionsFor(known), async (api) => {
      // If the earlier source cannot be read in time, a repeated attempt is better than a missing one.
      if (await repeatsLatest(api, command, files).catch(warnUnknown("whether this was already submitted")))
        throw new CommandError("DIKAST_EXISTS", "the same content was already submitted");
      return checked(await api.request(command)).submission;
    });
  },
  isCutOff: async (known) =>
    await withApi(optionsFor(known), async (api) => {
      const { count, reason } = await api.request({ type: "undelivered" }, timeoutSignal(ANSWER_MS_MAX));
      return count > 0 && reason !== null;
    }),
};

/** People commit what they have just submitted by hand or in the page. That must not cost a second penalty. */
async function repeatsLatest(
  api: ApiClient,
  { problem, language }: Record<"problem" | "language", string>,
  given: readonly GivenFile[],
): Promise<boolean> {
  const signal = timeoutSignal(ANSWER_MS_MAX);
  const { node } = await api.call("node", {}, { signal });
  const { submissions } = await api.call("submissions", { of: node }, { signal });
  const latest = submissions.find((each) => each.problem === problem);
  if (latest?.language !== language || latest.refusal !== null || latest.practice) return false;
  const { files } = await api.call("source", { submission: latest.submission }, { signal });
  return given.every(({ source }, index) => files[index]?.text === Buffer.from(source).toString());
}

function optionsFor({ directory, contest }: KnownContest): SharedOptions {
  return { dataDir: rootOf(directory), contest };
}
