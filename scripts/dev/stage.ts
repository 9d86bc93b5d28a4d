/** A real contest on this machine, with an organizer, a contestant's node, a jury link and a link for guests. */
import { spawn } from "node:child_process";
import path from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as delay } from "node:timers/promises";
import { contestPath } from "../../protocol/model/contest-path.ts";
import { connectApi } from "../../src/api/client/index.ts";
import type { HelpersReply } from "../../src/api/operations/serving.ts";
import { ask } from "../../test/support/ask-page.ts";
import { fillContest } from "../screenshots/contest.ts";

const POLL_MS = 200;

/** The first line of `dikast sage --json` and `dikast join --json`. */
interface Ready {
  readonly type: string;
  readonly contest: string;
  readonly invite: string;
  readonly page: string;
  readonly guests: readonly string[];
}

export interface StagedContest {
  readonly links: Readonly<Record<string, string>>;
  /** Adds submissions, questions and an announcement. */
  readonly fill: () => Promise<void>;
}

/** `signal` kills the nodes. */
export async function stageContest(root: string, directory: string, signal: AbortSignal): Promise<StagedContest> {
  const start = async (name: string, args: readonly string[]): Promise<Ready> => {
    const flags = ["--json", "--no-open", "--listen", "/ip4/127.0.0.1/tcp/0", "--data-dir", path.join(directory, name)];
    const child = spawn(process.execPath, ["bin/main.ts", ...args, ...flags], {
      cwd: root,
      stdio: ["ignore", "pipe", "inherit"],
    });
    signal.addEventListener("abort", () => child.kill("SIGKILL"));
    for await (const line of createInterface({ input: child.stdout })) {
      const event = JSON.parse(line) as Ready;
      if (event.type !== "ready") continue;
      child.stdout.resume();
      return event;
    }
    throw new Error(`dikast ${args[0]} ended before it was ready`);
  };

  const folder = path.join(root, "examples", "demo");
  const sage = await start("sage", ["sage", folder, "--guests", "127.0.0.1:0", "--open-at", "1", "--lead", "1"]);
  const contestant = await start("contestant", ["join", sage.invite, "--name", "Contestant"]);
  const { origin, search } = new URL(sage.page);

  const links = {
    organizer: sage.page,
    contestant: contestant.page,
    guest: sage.guests[0] ?? "",
    jury: await juryLink(`${origin}${contestPath(sage.contest)}/${search}`),
    "home page": `${origin}/home/${search}`,
  };
  const fill = async (): Promise<void> => {
    await untilRunning(path.join(directory, "contestant"));
    await fillContest({ sage: path.join(directory, "sage"), directories: [path.join(directory, "contestant")] });
  };
  return { links, fill };
}

async function juryLink(page: string): Promise<string> {
  const reply = await ask(page, "invite-helper", { name: "Jury", scopes: ["jury"], place: "machine" });
  const [link] = (reply as Partial<HelpersReply>).links ?? [];
  if (link === undefined) throw new Error(`the jury's link was not created: ${JSON.stringify(reply)}`);
  return link.url;
}

async function untilRunning(directory: string): Promise<void> {
  const api = await connectApi(directory);
  const isReady = async (): Promise<boolean> => (await api.call("status", {})).status.phase === "running";
  while (!(await isReady())) await delay(POLL_MS);
  api.close();
}
