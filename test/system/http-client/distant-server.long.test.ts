/** Names with several addresses, in a network namespace where every handshake takes a second. */
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { temporaryDirectory } from "../../support/directories.ts";

const ISOLATED = ["--map-root-user", "--net", "--mount"];
const skip = spawnSync("unshare", [...ISOLATED, "nft", "list", "tables"]).status !== 0 && "needs namespaces and nft";

/** 192.0.2.1 loses each connection's first packet, 2001:db8::1 never answers, and 2001:db8::2 has no route. */
const NETWORK = `
  ip link set lo up
  ip address add 192.0.2.1/32 dev lo
  ip address add 2001:db8::1/128 dev lo nodad
  nft 'table inet far {
    set seen { type inet_service; flags dynamic; }
    chain input {
      type filter hook input priority 0
      ip6 daddr 2001:db8::1 drop
      tcp flags == syn tcp sport != @seen add @seen { tcp sport } drop
    }
  }'
  mount --bind "$1" /etc/hosts
  exec "$2" "$3"`;
const HOSTS = "192.0.2.1 far.test half.test\n2001:db8::1 half.test silent.test\n2001:db8::2 far.test\n";

test("dialling: a distant server with a useless IPv6 address: every client reaches it", { skip }, async (t) => {
  const hosts = path.join(await temporaryDirectory(t), "hosts");
  writeFileSync(hosts, HOSTS);
  const clients = path.join(import.meta.dirname, "distant-clients.ts");
  // The clients exit only if no losing attempt is left open.
  const options = { env: { PATH: process.env.PATH }, encoding: "utf8", timeout: 100_000 };
  const said = execFileSync(
    "unshare",
    [...ISOLATED, "sh", "-ec", NETWORK, "sh", hosts, process.execPath, clients],
    options,
  );
  const reached = { http: "ok", proxy: "ok", tcp: "ok", websocket: "ok" };
  assert.deepEqual(JSON.parse(said), { far: reached, half: reached, closed: "ECONNREFUSED", silent: "ABORT_ERR" });
});
