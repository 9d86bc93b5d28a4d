/** Requests to the running node. */
import { type AnswerTo, type ApiClient, type ApiCommand, connectApi, type Failed } from "../../src/api/client/index.ts";
import { dataDirectory, type SharedOptions } from "./options.ts";
import { CommandError } from "./output.ts";

export async function withApi<T>(options: SharedOptions, use: (api: ApiClient) => Promise<T>): Promise<T> {
  const api = await connectApi(dataDirectory(options));
  try {
    return await use(api);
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
  const { type, code, reason } = (reply ?? {}) as Partial<Failed>;
  if (type !== "failed") return reply as Exclude<Reply, Failed>;
  const named = `DIKAST_${(code ?? "failed").toUpperCase().replaceAll("-", "_")}` as const;
  throw new CommandError(named, reason ?? code ?? "the node could not complete the request");
}
