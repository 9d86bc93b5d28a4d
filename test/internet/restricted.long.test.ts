/** Networks that stand in the way, and what people are told about them. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { ask } from "../../bin/support/api.ts";
import { repeats, sized } from "../support/forms.ts";
import { Contest, missing, type Node, until } from "./contest.ts";
import { homeThatForwards } from "./forwarding-router.ts";
import type { Machine } from "./internet.ts";

const NAME = "contest.example.org";

function file(contest: Contest, name: string, text: string): string {
  writeFileSync(path.join(contest.directory, name), text);
  return path.join(contest.directory, name);
}

/** Homes with port 443 only, with nothing but a web proxy, and without restrictions. */
async function restrictedHomes(contest: Contest): Promise<{ homes: Machine[]; proxy: Machine }> {
  const { internet } = contest;
  const proxy = internet.public("proxy");
  const homes = ["web", "proxied", "free"].map((name) => internet.home(name));
  internet.filter(homes[0]!, "iifname lan tcp dport 443 accept", "iifname lan drop");
  internet.filter(homes[1]!, `iifname lan ip daddr ${proxy.ip} tcp dport 3128 accept`, "iifname lan drop");
  const settings = "Port 3128\nConnectPort 443\nBasicAuth ada secret\nTimeout 600\n";
  internet.resolve(proxy, NAME, "11.0.0.1");
  internet.serve("proxy", ["tinyproxy", "-d", "-c", file(contest, "tinyproxy.conf", settings)]);
  await until("the proxy listens", () => internet.isListening("proxy", 3128));
  return { homes, proxy };
}

async function takePart(contest: Contest, sage: Node, homes: Machine[], proxy: Machine, environment = {}) {
  const proxied = { ...environment, HTTPS_PROXY: `http://ada:secret@${proxy.ip}:3128` };
  const joined = homes.map(async (home, at) => await contest.join([home], [], at === 1 ? proxied : environment));
  const nodes = (await Promise.all(joined)).flat();
  await contest.open(sage, nodes);
  for (const node of nodes.slice(0, 2)) {
    await node.getsAccepted();
    assert.partialDeepStrictEqual(await node.pathsTo([sage]), [{ type: "direct", transport: "websocket" }]);
  }
}

test("internet: only port 443, or only a proxy: joins by WebSocket", {
  skip:
    repeats("test/internet/restricted.long.test.ts", "test/src/node/network/internet-parts.test.ts").skip ||
    missing("tinyproxy"),
}, async (t) => {
  const contest = new Contest(t);
  const sage = await contest.sage(contest.internet.public("sage"), ["--websocket", "443"]);
  const { homes, proxy } = await restrictedHomes(contest);
  await takePart(contest, sage, homes, proxy);
});

test("internet: the same behind the guide's nginx", { skip: missing("tinyproxy", "nginx", "openssl") }, async (t) => {
  const contest = new Contest(t);
  const { internet, directory } = contest;
  const host = internet.public("sage");
  const guide = readFileSync(new URL("../../docs/guides/networking.md", import.meta.url), "utf8");
  const flags = /--websocket \S+ --websocket-url \S+/.exec(guide)?.[0].split(" ") ?? [];
  const server = /```nginx\n([^`]*location \/nodes[^`]*)```/.exec(guide)?.[1]?.replaceAll("/etc/ssl", directory);
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${NAME}`;
  const files = `-addext subjectAltName=DNS:${NAME} -out contest.pem -keyout contest.key`;
  execFileSync("openssl", `${request} ${files}`.split(" "), { cwd: directory, stdio: "ignore" });
  const settings = `daemon off; master_process off; pid nginx.pid; events {} http { access_log off; ${server} }`;
  internet.serve("sage", ["nginx", "-e", "stderr", "-p", directory, "-c", file(contest, "nginx.conf", settings)]);
  const sage = await contest.sage(host, flags);
  const { homes, proxy } = await restrictedHomes(contest);
  // The machine behind the web proxy cannot even resolve the name.
  internet.resolve(homes[0]!, NAME, host.ip);
  await takePart(contest, sage, homes, proxy, { NODE_EXTRA_CA_CERTS: path.join(directory, "contest.pem") });
});

// The recovery below uses UPnP too.
for (const protocol of sized(["NAT-PMP"], ["UPnP", "NAT-PMP"])) {
  test(`internet: a sage at home: opens its port by ${protocol}`, { skip: missing("miniupnpd") }, async (t) => {
    const contest = new Contest(t);
    const { internet } = contest;
    const home = await homeThatForwards(contest, protocol);
    const sage = await contest.sage(home, ["--internet"]);
    assert.match(JSON.stringify(sage.notices("ready")), new RegExp(`forwards ${home.ip}:\\d+ .*${protocol}`));
    // They can punch a hole only if the STUN port is forwarded as well.
    const nodes = await contest.join([internet.home("a"), internet.home("b")]);
    await until("the two homes are direct", async () => await nodes[0]!.isDirectTo([sage, ...nodes]));
  });
}

const adviceOf = async ({ running }) => {
  await until("it waits for a node", () => running.stderr().includes("--connect"));
  return running.stderr();
};

test("internet: a recovery at home: opens its port, and shows an address that other homes can reach", {
  skip: missing("miniupnpd"),
}, async (t) => {
  const contest = new Contest(t);
  const { internet } = contest;
  const home = await homeThatForwards(contest, "UPnP");
  const lost = await contest.sage(internet.public("lost"));
  const [node] = await contest.join([internet.home("a")]);
  await contest.open(lost, [node]);
  const { dataDir } = lost;
  const { key } = await ask({ dataDir }, { type: "recovery-key" });
  await node.getsAccepted();
  await until("the node has the keys", async () => (await ask({ dataDir }, { type: "standbys" })).copies > 0);
  await lost.kill();

  const closed = contest.launch(internet.home("closed"), ["recover", key]);
  assert.match(await adviceOf(closed), /only on this network.*--internet/);
  await closed.kill();
  const recovered = contest.launch(home, ["recover", key, "--internet"]);
  const [, address] = /--connect (\S+)/.exec(await adviceOf(recovered));
  assert.ok(address.startsWith(`${home.ip}:`), address);
  assert.equal((await node.command("peers", "--connect", address)).code, 0);
  await until("it has taken over", () => recovered.notices("ready").length > 0);
  await until("it has the log", async () => (await recovered.status()).phase === "running");
});

test("internet: a sage behind a silent router: both sides are told what to do", { skip: missing() }, async (t) => {
  const contest = new Contest(t);
  const sage = await contest.sage(contest.internet.home("sage"), ["--internet", "--port", "9000"]);
  const doctor = await sage.command("doctor");
  assert.equal(doctor.code, 1);
  assert.match(doctor.stdout, /only private addresses.*no router answered[^]*--announce PUBLIC_IP:9000/);
  const { stdout } = await contest.command(contest.internet.cloud("far"), "doctor", contest.invite);
  assert.match(stdout, /the invite holds only private addresses \(192\.168\.1\.10:9000\)/);
});

test("internet: a campus with the sage inside: client isolation is named", { skip: missing() }, async (t) => {
  const contest = new Contest(t);
  const [host, laptop] = contest.internet.campus(["sage", "a"]);
  await contest.sage(host!);
  const [node] = await contest.join([laptop!]);
  await until("it is said", () =>
    /isolates its clients.*hotspot/.test(JSON.stringify(node!.notices("network-changed"))),
  );
});

test("internet: a campus with the sage outside: relayed, and honest about it", {
  skip: repeats("test/internet/restricted.long.test.ts", "test/src/node/network/relay.test.ts").skip || missing(),
}, async (t) => {
  const contest = new Contest(t);
  const sage = await contest.sage(contest.internet.public("sage"));
  const nodes = await contest.join(contest.internet.campus(["a", "b", "c"]));
  const node = nodes[0]!;
  await contest.open(sage, nodes);
  await node.getsAccepted();
  await until("the sage knows", () => sage.notices("network-changed").at(-1)?.["dependents"] === 3);
  assert.match((await sage.command("status")).stdout, /3 nodes depend on this machine/);
  assert.match((await node.command("peers")).stdout, /^b .* relayed by /m);
  await until("doctor names the cause", async () => /isolates its clients/.test((await node.command("doctor")).stdout));

  assert.match((await sage.command("stop")).stderr, /3 nodes depend on this machine/);
  await sage.running.ended;
  await node.submit();
  await until("the submission waits", async () => (await node.status()).waits !== undefined);
  assert.match((await node.status()).waits ?? "", /^the relay is gone: .* isolates its clients/);
});

test("internet: a sage at home gets a new address: all find it through a reachable node", {
  skip: missing(),
}, async (t) => {
  const contest = new Contest(t);
  const { internet } = contest;
  const home = internet.home("sage");
  const forward = "iifname eth0 th dport 9000 dnat to 192.168.1.10";
  internet.rules(
    "sage",
    `table ip open { chain in { type nat hook prerouting priority dstnat; meta l4proto { tcp, udp } ${forward}; }; }`,
  );
  const sage = await contest.sage(home, ["--port", "9000", "--announce", `${home.ip}:9000`]);
  const nodes = await contest.join([internet.public("pub"), internet.home("a")]);
  await until("all are direct", async () => await nodes[1]!.isDirectTo([sage, ...nodes]));
  const before = `"${home.ip}:`;
  internet.renumber(home);
  const isBack = async (): Promise<boolean> =>
    (await nodes[1]!.pathsTo([sage])).every((each) => each !== undefined && !JSON.stringify(each).includes(before));
  t.diagnostic(`back after ${await until("the home is back at the sage", isBack, 30_000)} ms`);
});
