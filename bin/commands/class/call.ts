/** Runs an operation on classes: in the data directory's process if there is one, and otherwise here. */
import type { ClassOperations as Operations } from "../../../src/classroom/operations/operations.ts";
import type { ClassHost } from "../../../src/classroom/operations/contests.ts";
import { askProcess, type ControlRequest } from "../../../src/host/control-client.ts";
import { rootDirectory, settingsOf, type SharedOptions } from "../../support/options.ts";
import { CommandError, printable, printNote } from "../../support/output.ts";

/** An option that was not given is undefined. */
type Loose<Request> = { readonly [Key in keyof Request]: Request[Key] | undefined };

export async function callClasses<Name extends keyof Operations>(
  options: SharedOptions,
  name: Name,
  request: Loose<Operations[Name]["request"]>,
): Promise<Operations[Name]["reply"]> {
  const root = rootDirectory(options);
  const reply = await askProcess(root, { ...request, type: name } as ControlRequest);
  if (reply?.type === "failed") throw new CommandError(reply.code as `DIKAST_${string}`, reply.message);
  return (reply?.result ?? (await runHere(root, name, request))) as Operations[Name]["reply"];
}

/** Removes what a restore or a repair has brought back of erased people. */
export async function eraseAgain(root: string, contest: string): Promise<void> {
  const { readRegistry } = await import("../../../src/classroom/store/index.ts");
  if (!readRegistry(root).erasing.has(contest)) return;
  const { warnings } = await callClasses({ dataDir: root }, "finish-erasing", {});
  for (const warning of warnings) printNote(`warning: ${printable(warning)}\n`);
}

async function runHere(root: string, name: string, request: object): Promise<unknown> {
  const { callClassOperation } = await import("../../../src/classroom/operations/operations.ts");
  const withNode: ClassHost["opener"]["withNode"] = async (known, use) => {
    const { whileReading } = await import("../../../src/host/reading.ts");
    return await whileReading(known, await settingsOf({ dataDir: root }), use);
  };
  const host = { options: { root }, opener: { withNode } };
  return await callClassOperation(host, name, request);
}
