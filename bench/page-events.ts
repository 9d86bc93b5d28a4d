/**
 * From a verdict that a node knows (its notice) to the page (the event has arrived over HTTP): a real network of nodes
 * on loopback, one page at each of them, submissions by all. Beside it the same way for an event of one line, which is
 * what the connection itself takes.
 *
 *   node bench/page-events.ts [submissions]
 */
import { request } from "node:http";
import path from "node:path";
import { FakeSandbox } from "../sandbox/index.ts";
import { NodeService } from "../src/api/service/index.ts";
import type { PageEvent } from "../src/api/operations/index.ts";
import type { Hash } from "../src/model/index.ts";
import { newAccess, type PageBackend, type PageServer, servePage } from "../src/servers/page/index.ts";
import { eventually } from "../test/support/eventually.ts";
import { writeFolder } from "../test/support/folders.ts";
import { LiveNetwork } from "../test/support/live-network.ts";

const COUNT = Number(process.argv[2] ?? 100);

await using folder = await writeFolder({
  "contest/sum/problem.yaml": "name: Sum\nlimits:\n  time_limit: 1\n",
  "contest/sum/data/secret/1.in": "20 22\n",
  "contest/sum/data/secret/1.ans": "42\n",
});
const { directory } = folder;
/** When each node knew a verdict. */
const knownMs = new Map<string, number>();
const network = await LiveNetwork.start({
  directory,
  contest: path.join(directory, "contest"),
  participants: 3,
  clusterSize: 3,
  sandbox: new FakeSandbox(),
  onNotice: (node, notice) => {
    const { submission } = notice as { readonly submission?: Hash };
    if (notice.type === "verdict-settled") knownMs.set(`${node} ${submission}`, performance.now());
  },
});

const toldOwn = new Set<Hash>();
const own: number[] = [];
const standings: number[] = [];
const bare: number[] = [];
const servers: PageServer[] = [];
for (const name of network.names) {
  const service = new NodeService({ node: network.node(name), dataDirectory: "", version: "1" });
  servers.push(await listened(service, (event) => onEvent(name, event)));
}
const tellers = new Set<(event: PageEvent) => void>();
const echo = { call: async () => undefined, file: async () => undefined };
const listen: PageBackend["listen"] = (listener) => {
  tellers.add(listener);
  return () => tellers.delete(listener);
};
servers.push(
  await listened(
    { ...echo, listen },
    (event) => void (event.type === "starting" && bare.push(performance.now() - event.done)),
  ),
);

for (let count = 0; count < COUNT; count += 1) {
  const name = network.names[count % network.names.length] as string;
  await network.verdict(name, await network.submit(name, "sum", "python3", `# @FAKE@ sum\n# ${count}\n`));
  for (const tell of tellers) tell({ type: "starting", text: "", done: performance.now(), total: 0 });
}
await eventually("every page was told", () => own.length >= COUNT && standings.length >= COUNT * 3);

console.log("ms from the node to the page        p50     p95     max");
console.log(line("own submission's verdict", own));
console.log(line("standings, at every node", standings));
console.log(line("an event of one line", bare));
await Promise.all(servers.map((server) => server.close()));
await network.stopAll();
process.exit();

function onEvent(name: string, event: PageEvent): void {
  const nowMs = performance.now();
  const since = (id: Hash): number => nowMs - (knownMs.get(`${name} ${id}`) ?? Number.NaN);
  if (event.type === "submission" && event.submission.verdict !== null) {
    const ms = since(event.submission.submission);
    // The tests come in a second event.
    if (!toldOwn.has(event.submission.submission)) own.push(ms);
    toldOwn.add(event.submission.submission);
  }
  if (event.type === "standings")
    for (const { id, verdict } of event.submissions) if (verdict !== undefined) standings.push(since(id));
}

async function listened(backend: PageBackend, onData: (event: PageEvent) => void): Promise<PageServer> {
  const access = newAccess();
  const client = { files: async () => ({ directory, script: "", imports: [], styles: [], files: [] }) };
  const server = await servePage({ access, port: 0, client, backend });
  const headers = { cookie: `dikast-${server.port}=${access.token}` };
  request(`${server.address}node/events`, { headers }, (response) => {
    let rest = "";
    response.setEncoding("utf8").on("data", (text: string) => {
      const events = (rest + text).split("\n\n");
      rest = events.pop() ?? "";
      for (const each of events) if (each.startsWith("data: ")) onData(JSON.parse(each.slice(6)) as PageEvent);
    });
  }).end();
  return server;
}

function line(what: string, values: readonly number[]): string {
  const sorted = values.toSorted((a, b) => a - b);
  const at = (share: number): string => (sorted[Math.floor(share * (sorted.length - 1))] ?? 0).toFixed(1).padStart(7);
  return `${what.padEnd(32)}${at(0.5)} ${at(0.95)} ${at(1)}`;
}
