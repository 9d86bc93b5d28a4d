/** Requests to the running node. */
import {
  type AnswerTo,
  type ApiClient,
  type ApiCommand,
  connectApi,
  type Failed,
  isUnknownRequest,
  otherRelease,
} from "../../src/api/client/index.ts";
import { expectError } from "../../system/errors/index.ts";
import { askProcess } from "../../src/host/control-client.ts";
import { version } from "../../src/host/version.ts";
import { contestsIn, scheduleIn } from "../../src/node/config/index.ts";
import { notRunningText } from "./contests.ts";
import { dataDirectory, rootDirectory, runningDirectory, settingsSources, type SharedOptions } from "./options.ts";
import { CommandError, printNote } from "./output.ts";
import { ensureOwnNode } from "./own-node.ts";
import { warnUnknown } from "./unknown.ts";

/** More submissions than one team makes. */
const SEARCHED_MAX = 10_000;

type Use<T> = (api: ApiClient) => Promise<T>;

export async function withApi<T>(options: SharedOptions, use: Use<T>): Promise<T> {
  const directory = runningDirectory(options);
  await wake(options, directory);
  return await withApiAt(directory, use).catch(async (error: unknown) => {
    if ((error as { code?: string }).code !== "DIKAST_NOT_RUNNING") throw error;
    // Such a contest can never run, so starting its node would allow nothing more.
    if (await isClosedEarlierContest(options, directory)) return await withReading(options, use);
    const text = whyNotRunning(options, directory);
    throw text === undefined ? error : new CommandError("DIKAST_NOT_RUNNING", text);
  });
}

/**
 * For submitting. A contest that is not running can still judge practice, from its store. Until it is final, late work
 * may count, so that happens only if the user has asked for practice.
 */
export async function withJudge<T>(options: SharedOptions & { readonly isPractice?: true }, use: Use<T>): Promise<T> {
  const all = contestsIn(rootDirectory(options));
  const meant = options.contest !== undefined || all.length === 1 ? dataDirectory(options) : undefined;
  const closed = all.find(({ directory, isRunning }) => directory === meant && !isRunning)?.directory;
  if (closed === undefined || !(options.isPractice ?? scheduleIn(closed)?.isFinal)) return await withApi(options, use);
  return await withReading(options, use).catch(async (error: unknown) => {
    // It lacks the tests, and so needs the network.
    expectError(error, "DIKAST_READ_ONLY");
    return await withApi(options, use);
  });
}

async function isClosedEarlierContest(options: SharedOptions, directory: string): Promise<boolean> {
  const all = contestsIn(rootDirectory(options));
  const onlyContest = all.length === 1 ? all[0] : undefined;
  const known = options.contest === undefined ? onlyContest : all.find((each) => each.directory === directory);
  if (known === undefined || known.isRunning) return false;
  const summarized = scheduleIn(known.directory)?.isEarlier;
  if (summarized !== undefined) return summarized;
  await ensureOwnNode();
  return await (await import("../../src/host/earlier.ts")).isEarlierContest(known.directory);
}

/** The process closes a finished contest that no one uses, and opens it again when it is asked to. */
export async function wake(options: SharedOptions, directory: string): Promise<void> {
  const root = rootDirectory(options);
  const all = contestsIn(root);
  const known = all.find((each) => each.directory === directory);
  const isMeant = options.contest !== undefined || all.length === 1 || all.some(({ isRunning }) => isRunning);
  if (isMeant && known?.isRunning === false) await askProcess(root, { type: "wake", contest: known.contest });
}

/** Undefined if the data directory has no contests. */
function whyNotRunning(options: SharedOptions, directory: string): string | undefined {
  const root = rootDirectory(options);
  const all = contestsIn(root);
  const known = all.find((each) => each.directory === directory);
  if (known?.isRunning === true) return "the contest's node is starting or stopping; try again in a moment";
  const isMeant = options.contest !== undefined || all.some(({ isRunning }) => isRunning);
  if (known !== undefined && isMeant) return notRunningText(known);
  if (all.length === 0) return undefined;
  return `no node is running with the data directory ${root}; \`dikast web\` resumes its contests, and \`dikast contest list\` shows them`;
}

/** For commands that only read. A contest that is not running is opened from its store, without a network. */
export async function withReading<T>(
  options: SharedOptions,
  use: Use<T>,
  onDamage = (text: string): void => printNote(`warning: ${text}\n`),
): Promise<T> {
  const directory = dataDirectory(options);
  const known = contestsIn(rootDirectory(options)).find((each) => each.directory === directory);
  if (known === undefined || known.isRunning) return await withApiAt(directory, use);
  await ensureOwnNode();
  const { loadSettings, whileReading } = await import("../../src/host/reading.ts");
  const settings = await loadSettings(settingsSources({ dataDirectory: rootDirectory(options) }));
  return await whileReading(known, settings, async () => await withApiAt(directory, use), onDamage);
}

async function ownSubmissions(api: ApiClient): Promise<readonly string[]> {
  const { node } = await api.request({ type: "node" });
  const { submissions } = checked(await api.request({ type: "submissions", of: node, countMax: SEARCHED_MAX }));
  return submissions.map(({ submission }) => submission);
}

/** The id of a submission or a question also tells which of several running contests is meant. */
export async function withContestOf(
  prefix: string | undefined,
  options: SharedOptions,
  idsAt: Use<readonly string[]> = ownSubmissions,
): Promise<SharedOptions> {
  if (prefix === undefined || options.contest !== undefined) return options;
  const running = contestsIn(rootDirectory(options)).filter(({ isRunning }) => isRunning);
  if (running.length < 2) return options;
  const hasIt: Use<boolean> = async (api) => (await idsAt(api)).some((id) => id.startsWith(prefix.toLowerCase()));
  const found = await Promise.all(
    running.map(({ directory }) =>
      withApiAt(directory, hasIt).catch(warnUnknown("whether another contest has that id", "DIKAST_NOT_RUNNING")),
    ),
  );
  const [only, other] = running.filter((_, index) => found[index]);
  return only === undefined || other !== undefined ? options : { ...options, contest: only.contest };
}

export async function withApiAt<T>(directory: string, use: Use<T>): Promise<T> {
  const api = await connectApi(directory);
  try {
    return await use(api);
  } catch (error) {
    if (!isUnknownRequest(error)) throw error;
    const running = (await api.request({ type: "node" })).version;
    throw running === version() ? error : otherRelease(running, "dikast stop");
  } finally {
    api.close();
  }
}

/** @throws CommandError with the node's reason if the command fails. */
export async function ask<Command extends ApiCommand>(
  options: SharedOptions,
  command: Command,
): Promise<Exclude<AnswerTo<Command>, Failed>> {
  return await withApi(options, async (api) => checked(await api.request(command)));
}

/** Returns the node's reply. @throws CommandError if the reply is a failure. */
export function checked<Reply>(reply: Reply): Exclude<Reply, Failed> {
  const { type, code, reason, details } = (reply ?? {}) as Partial<Failed>;
  if (type !== "failed") return reply as Exclude<Reply, Failed>;
  const named = `DIKAST_${(code ?? "failed").toUpperCase().replaceAll("-", "_")}` as const;
  const remedy = code === "not-a-participant" ? "; to take part, run the `dikast join` line of the invite" : "";
  const error = new CommandError(named, (reason ?? code ?? "the node could not complete the request") + remedy);
  throw Object.assign(error, { details });
}
