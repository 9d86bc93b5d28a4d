/** A sage and two standbys that share one address. */
import assert from "node:assert/strict";
import path from "node:path";
import { lineOf, start } from "../../support/command.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { eventually } from "../../support/eventually.ts";
import { run } from "../../support/in-process.ts";
import { freePort } from "../../support/ports.ts";
import { publicYaml } from "../../support/public-settings.ts";
import { writeTree } from "../../support/trees.ts";

export const LONG_MS = 120_000;
const ENVIRONMENT = { DIKAST_SANDBOX: "fake", DIKAST_WEB: "off", DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0" };
export const PICTURE = `<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"><!-- ${"picture ".repeat(80_000)} --></svg>`;
const FILES = {
  "standby.secret": "s".repeat(32),
  "contest/contest.yaml": publicYaml("name: Marathon\nproblems: [sum]\nregistration: token\nlate_registration: true\n"),
  "contest/sum/problem.yaml": "name: Sum\nlimits:\n  time_limit: 1\n",
  "contest/sum/problem_statement/problem.en.md": "Add two numbers.\n\n![figure](figure.svg)\n",
  "contest/sum/problem_statement/figure.svg": PICTURE,
  "contest/sum/data/sample/1.in": "1 2\n",
  "contest/sum/data/sample/1.ans": "3\n",
  "contest/sum/data/secret/1.in": "20 22\n",
  "contest/sum/data/secret/1.ans": "42\n",
};

export async function fleetAt(t, url, ports) {
  const root = await writeTree(await temporaryDirectory(t), FILES);
  const at = (name) => path.join(root, name);
  const machines = [];
  t.after(() => Promise.all(machines.map(({ running }) => running.process.kill("SIGKILL") && running.ended)));
  const sageAt = `/ip4/127.0.0.1/tcp/${await freePort()}`;
  const ofSage = [
    "sage",
    "--contest",
    at("contest"),
    "--listen",
    sageAt,
    "--standby-secret-file",
    at("standby.secret"),
  ];
  const ofStandby = ["join", "--from", sageAt, "--secret-file", at("standby.secret")];
  for (const [index, port] of ports.entries()) {
    const options = ["--json", "--data-dir", at(`${index}`), "--guests", `127.0.0.1:${port}`, "--guests-url", url];
    const machine = { port, running: start([...(index === 0 ? ofSage : ofStandby), ...options], ENVIRONMENT, 900_000) };
    machines.push(machine);
  }
  for (const machine of machines) Object.assign(machine, await lineOf(machine.running, "ready", LONG_MS));

  const [{ contest, guests }] = machines;
  const homesAt = async ({ port }) => {
    const response = await fetch(`http://127.0.0.1:${port}/guest/invitation?contest=${contest}`, { method: "POST" });
    return (await response.json()).homes?.length;
  };
  await eventually(
    "they know each other",
    async () => (await Promise.all(machines.map(homesAt))).every((count) => count === ports.length),
    LONG_MS,
  );

  async function organize(...args) {
    const { code, lines, stdout, stderr } = await run(...args, "--json", "--data-dir", at("0"));
    assert.equal(code, 0, stdout + stderr);
    return lines.at(-1);
  }
  return { at, contest, link: guests[0], token: guests[0].split("#token=")[1], machines, organize };
}
