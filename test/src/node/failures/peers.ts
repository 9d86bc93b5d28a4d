/** What the tests of a hurt network ask of their machines. Each machine has one contest, which its commands find. */
import { writeFile } from "node:fs/promises";
import path from "node:path";
import { temporaryDirectory } from "../../../support/directories.ts";
import { command, contestFolder, gather, Machine, SOURCES, until } from "../../host/machine.ts";

const LONG_MS = 120_000;

export const ask = async (machine, ...args) => (await command(machine, ...args)).at(-1);
export const statusOf = async (machine) => (await ask(machine, "status")).status;

/** A running contest with one cluster and a leader. `timing` shortens the timeouts that a test waits for. */
export async function openPeers(t, names, { timing = {}, argsOf } = {}) {
  const directory = await temporaryDirectory(t);
  const environment = { DIKAST_TEST_TIMING: JSON.stringify(timing) };
  const machine = (name) => new Machine(path.join(directory, name), environment);
  const [sage, ...nodes] = ["sage", ...names].map(machine);
  const settings = `session_length: 1:00:00\ncluster_size: ${names.length}\n`;
  const folder = await contestFolder(path.join(directory, "contest"), "Trouble", settings);
  const { contest, invite } = await gather(t, folder, [sage, ...nodes], argsOf);
  await sage.open(contest);
  for (const node of nodes) {
    await node.said("roster");
    node.id = (await statusOf(node)).node;
  }
  await leaderAt(nodes[0], nodes);
  return { contest, invite, sage, nodes, machine };
}

/** Waits until the last central leader that `witness` has reported is one of `candidates`, and returns that one. */
export async function leaderAt(witness, candidates) {
  const leader = () => witness.lines("leader-elected").findLast(({ scope }) => scope === "central")?.leader;
  return await until("one of them leads", async () => candidates.find(({ id }) => id === leader()), LONG_MS);
}

/** `script` has further instructions for the fake sandbox. */
export async function submit(machine, verdict, script = "") {
  const file = `${machine.root}-${verdict}.py`;
  await writeFile(file, `# ${machine.name}\n${script}${SOURCES[verdict]}`);
  await command(machine, "submit", file, "--problem", "sum");
}

export async function hasVerdicts(machine, count) {
  await until(`${count} verdicts at ${machine.name}`, async () => (await statusOf(machine)).judged === count, LONG_MS);
}
