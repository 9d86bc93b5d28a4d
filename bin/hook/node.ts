/** The hook's requests to a contest's node. */
import path from "node:path";
import { readProgram } from "../../src/model/index.ts";
import { type KnownContest, rootOf } from "../../src/node/config/index.ts";
import { checked, withApi } from "../support/api.ts";
import type { SharedOptions } from "../support/options.ts";
import { CommandError } from "../support/output.ts";
import type { HookNode } from "./run.ts";

/** Git waits for the hook. A node that is slower than this sends the commit itself when it can. */
const ANSWER_MS_MAX = 5_000;

export const RUNNING_NODES: HookNode = {
  outline: async (known) =>
    await withApi(optionsFor(known), async (api) => {
      const signal = AbortSignal.timeout(ANSWER_MS_MAX);
      try {
        const { startsAt, clock } = (await api.call("status", {}, { signal })).status;
        const { problems } = await api.call("outline", {}, { signal });
        return { problems, startsAt: startsAt === null ? null : startsAt - clock.offsetMs };
      } catch (error) {
        throw signal.aborted ? new CommandError("DIKAST_API_BUSY", "your node has not answered yet") : error;
      }
    }),
  submit: async (known, { path: file, problem, language }, bytes) => {
    const read = readProgram([{ filename: path.posix.basename(file), source: bytes }], language);
    if (read.type !== "program") throw new CommandError("DIKAST_BAD_SOURCE", read.reason);
    const [{ filename, source }] = read.files;
    const command = {
      type: "submit",
      problem,
      language,
      filename,
      source: Buffer.from(source).toString("base64"),
    } as const;
    return await withApi(optionsFor(known), async (api) => checked(await api.request(command)).submission);
  },
};

function optionsFor({ directory, contest }: KnownContest): SharedOptions {
  return { dataDir: rootOf(directory), contest };
}
