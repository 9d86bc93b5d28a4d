/** Connects to one contest of a running dikast, which it chooses as the commands do. */
import process from "node:process";
import { type ApiClient, ApiError, connectApi as connectToFolder } from "../api/client/index.ts";
import { askProcess } from "../host/control-client.ts";
import { contestsNamed, dataDirectoryOf, likelyContests } from "../node/config/index.ts";

/** `contest` is a name or the beginning of an id. @throws ApiError if it is not running, or several could be meant */
export async function connectApi(
  dataDirectory?: string,
  { contest }: { readonly contest?: string } = {},
): Promise<ApiClient> {
  const flags = dataDirectory === undefined ? {} : { dataDirectory };
  const root = dataDirectoryOf({ flags, environment: process.env, workingDirectory: process.cwd() });
  const found = contest === undefined ? likelyContests(root) : contestsNamed(root, contest);
  if (contest !== undefined && found.length === 0)
    throw new ApiError("DIKAST_NO_CONTEST", `there is no contest "${contest}" in ${root}`);
  if (found.length > 1) {
    const names = found
      .map((each) => `${JSON.stringify(each.name)} (${(each.contest as string).slice(0, 8)})`)
      .join(", ");
    throw new ApiError("DIKAST_WHICH_CONTEST", `choose a contest with the option "contest": ${names}`);
  }
  const [known] = found;
  // The process closes a finished contest that no one uses.
  if (known?.isRunning === false) await askProcess(root, { type: "wake", contest: known.contest });
  return await connectToFolder(known?.directory ?? root);
}
