/** Runs the node of `dikast sage` or `dikast join` in the test's process, which saves loading the product for each. */
import { planOf } from "../../bin/commands/hosting/plans.ts";
import { settingsOf } from "../../bin/support/options.ts";
import { otherTerminal } from "../../bin/support/output.ts";
import { ContestRun } from "../../src/host/contest-run.ts";
import { SharedSandboxes } from "../../src/host/shared-sandboxes.ts";

const LOCAL = { json: true, web: "off", nearby: "off", keepAwake: "off", listen: "/ip4/127.0.0.1/tcp/0" };

/**
 * `given` has the options of the command, or its `invite`. With `web: "0"`, its `showPage` must serve the page.
 * The result has the fields of its `ready` line.
 */
export async function hosted(name: "sage" | "join", dataDir: string, given = {}) {
  const { invite, showPage = async () => null, ...options } = { ...LOCAL, dataDir, ...given };
  const output = { stdout: "", stderr: "" };
  const terminal = { isTerminal: false, write: (stream, text) => void (output[stream] += text) };
  const run = await otherTerminal.run(terminal, async () => {
    const plan = await planOf({ name, invite, options, settings: await settingsOf(options) });
    return new ContestRun(plan, {
      root: dataDir,
      sandboxes: new SharedSandboxes(),
      guestServers: async () => new (await import("../../src/servers/guests/index.ts")).GuestServers(),
      showPage,
      isOfCommand: () => true,
      onStop: (stopped) => stopped.end("asked to stop"),
    });
  });
  await run.ready;
  return {
    ...JSON.parse(/^\{"type":"ready".*/m.exec(output.stdout)[0]),
    output,
    stdout: () => output.stdout,
    /** For `settled`. */
    parts: [run.node],
    async [Symbol.asyncDispose]() {
      run.end("tested");
      await run.ended;
    },
  };
}
