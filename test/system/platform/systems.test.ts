/**
 * What differs on Windows and macOS, as far as it shows without them. test/deployment/ runs the Windows Node itself.
 */
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, globSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { noticeLine } from "../../../bin/support/notices.ts";
import { whySageIsUnreachable } from "../../../src/node/network/connectivity.ts";
import { openCommand } from "../../../src/servers/page/open-browser.ts";
import { isTunnel } from "../../../system/platform/adapters.ts";
import { ownAddresses } from "../../../src/servers/page/own-addresses.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { eventually } from "../../support/eventually.ts";

const ROOT = path.resolve(import.meta.dirname, "../../..");
const adapter = (address, mac) => [{ family: "IPv4", internal: false, address, mac }];

for (const [name, mac] of [
  ["VirtualBox Host-Only Network", "0a:00:27:00:00:0b"],
  ["Ethernet 2", "0A:00:27:00:00:0B"],
  ["VMware Network Adapter VMnet8", "00:50:56:c0:00:08"],
  ["vEthernet (WSL)", "00:15:5d:01:02:03"],
  ["Radmin VPN", "02:50:01:02:03:04"],
]) {
  test(`addresses: ${name} is listed before the Wi-Fi: guests get the Wi-Fi's`, () => {
    const found = ownAddresses({
      [name]: adapter("192.168.56.1", mac),
      WLAN: adapter("192.168.1.23", "a4:c3:f0:00:00:01"),
    });
    assert.deepEqual(found, ["192.168.1.23", "192.168.56.1"]);
  });
}

for (const [kind, vpn] of Object.entries({
  "without a hardware address": { mac: "00:00:00:00:00:00", netmask: "255.255.255.0" },
  "with a network of one address": { mac: "3a:11:22:33:44:55", netmask: "255.255.255.255" },
})) {
  test(`addresses: a VPN ${kind}: guests get the room's public address first`, () => {
    const corp = [{ family: "IPv4", internal: false, address: "10.99.0.5", ...vpn }];
    assert.equal(ownAddresses({ corp, wlan0: adapter("198.51.100.7", "a4:c3:f0:00:00:01") })[0], "198.51.100.7");
  });
}

test("addresses: a VPN that poses as an Ethernet card: its driver gives it away", () => {
  assert.ok(isTunnel("Ethernet 3", "00:05:9A:3C:7A:00", "win32"));
  assert.ok(isTunnel("corp", "3a:11:22:33:44:55", "linux", (file) => file === "/sys/class/net/corp/tun_flags"));
  assert.ok(!isTunnel("Ethernet 3", "a4:c3:f0:00:00:01", "win32"));
});

test("addresses: inside a VMware machine: its own adapter is the real one", () => {
  const interfaces = {
    docker0: adapter("172.17.0.1", "02:42:00:00:00:01"),
    ens1: adapter("10.0.0.5", "00:50:56:8a:00:01"),
  };
  assert.equal(ownAddresses(interfaces)[0], "10.0.0.5");
});

test("browser: a Windows user with an accent: the shell gets the plain path", () => {
  const file = "C:\\Users\\Müller\\.dikast\\dikast-page-1.html";
  assert.equal(openCommand(file, "win32").at(-1), `"${file}"`);
});

test("network: no route on the own subnet: only macOS blames the Local Network permission", () => {
  const failures = [{ address: "/ip4/192.168.1.9/tcp/9000", reason: "no-route", message: "" }];
  const interfaces = [{ address: "192.168.1.23", prefix: 24 }];
  assert.match(whySageIsUnreachable(failures, interfaces, "darwin"), /Local Network/);
  assert.match(whySageIsUnreachable(failures, interfaces, "linux"), /firewall/);
});

test("notices: about this node: the verb agrees with you", () => {
  const names = { node: () => "you", problem: (id) => id };
  const line = noticeLine({ type: "leader-elected", leader: "a", voters: ["a"], scope: { type: "contest" } }, names);
  assert.match(line, /^you lead /);
});

const matching = (folders, pattern) =>
  globSync(`{${folders}}/**/*.ts`, { cwd: ROOT })
    .map((file) => file.replaceAll("\\", "/"))
    .filter((file) => pattern.test(readFileSync(path.join(ROOT, file), "utf8")));

test("sources: nothing renames files without the retry, or uses a URL's pathname as a path", () => {
  const renames = matching("bin,src,sandbox,problems,system", /import \{[^}]*\brename(Sync)?\b[^}]*\} from "node:fs/);
  assert.deepEqual(
    renames.filter((file) => !file.startsWith("system/files/")),
    [],
    "use `move` from system/files",
  );
  assert.deepEqual(
    matching("bin,src,sandbox,problems,system,test,bench", /import\.meta\.url\)\.pathname/),
    [],
    "use fileURLToPath",
  );
});

const hasScript = process.platform === "linux" && spawnSync("script", ["--version"]).status === 0;

test("terminal: paused with Ctrl-S: the process keeps working, and its output is bounded and in order", {
  skip: !hasScript && "needs `script` from util-linux",
}, async (t) => {
  const directory = await temporaryDirectory(t);
  writeFileSync(
    path.join(directory, "server.mjs"),
    `import { existsSync, writeFileSync } from "node:fs";
    import { setTimeout } from "node:timers/promises";
    import { unblockTerminal } from ${JSON.stringify(import.meta.resolve("../../../system/platform/terminal.ts"))};
    unblockTerminal();
    console.log("Zoë is ready");
    await new Promise((resolve) => process.stdin.once("data", resolve));
    for (let line = 0; line < 3000; line++) (line % 2 ? console.log : console.error)(line, "x".repeat(1000));
    writeFileSync("worked", "");
    while (!existsSync("drained")) await setTimeout(20);
    console.log("the end");
    process.exit();`,
  );
  const terminal = spawn("script", ["-qc", `"${process.execPath}" server.mjs`, "/dev/null"], {
    cwd: directory,
    env: { ...process.env, NO_COLOR: "1" },
  });
  t.after(() => terminal.kill("SIGKILL"));
  let shown = "";
  terminal.stdout.setEncoding("utf8").on("data", (text) => (shown += text));
  await eventually("it starts", () => shown.includes("Zoë is ready"), 60_000);
  terminal.stdin.write("\x13\n");
  await eventually("it works while the terminal is paused", () => existsSync(path.join(directory, "worked")));
  terminal.stdin.write("\x11");
  await eventually("the waiting lines appear", () => shown.includes("\n1000 x"));
  writeFileSync(path.join(directory, "drained"), "");
  await once(terminal, "close");
  const numbers = [...shown.matchAll(/^(\d+) x/gm)].map(([, number]) => Number(number));
  assert.ok(numbers.length < 1100 && numbers.every((number, index) => number === index));
  assert.match(shown, /lines were left out.*\sthe end/s);
});
