/** Real processes and a real browser: the jury's links over HTTPS, limits behind a proxy, and a blocked fail-over. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { createServer, request } from "node:http";
import path from "node:path";
import { test } from "node:test";
import { command, contestFolder, freePort, guestAt, Machine, newStorage, until } from "../../src/host/machine.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { NO_BROWSER, startBrowser, startFullBrowser } from "../browser.ts";
import { enter, newPage } from "./actions.ts";
import { Room } from "./room.ts";

/** A reverse proxy on loopback whose client seems to be at `client`. */
async function proxyTo(t, port, client) {
  const proxy = createServer((incoming, response) => {
    const headers = { ...incoming.headers, "x-forwarded-for": client };
    const target = { host: "127.0.0.1", port, method: incoming.method, path: incoming.url, headers };
    const outgoing = request(target, (reply) => reply.pipe(response.writeHead(reply.statusCode, reply.headers)));
    incoming.pipe(outgoing.on("error", () => response.destroy()));
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  t.after(() => proxy.close().closeAllConnections());
  return `http://127.0.0.1:${proxy.address().port}`;
}

async function machines(t, ...names) {
  const all = [];
  t.after(async () => await Promise.all(all.map((machine) => machine.kill())));
  const directory = await temporaryDirectory(t);
  all.push(...names.map((name) => new Machine(path.join(directory, name))));
  return [(name) => path.join(directory, name), ...all];
}

test("a jury link works over HTTPS, and continues on the standby", { skip: NO_BROWSER }, async (t) => {
  const [at, sage, standby] = await machines(t, "sage", "standby");
  const kind = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=test".split(" ");
  execFileSync("openssl", [...kind, "-keyout", at("key.pem"), "-out", at("cert.pem")], { stdio: "ignore" });
  const tls = ["--tls-cert", at("cert.pem"), "--tls-key", at("key.pem")];
  const optionsOf = async (name) => {
    const port = String(await freePort());
    return ["--web", "off", "--jury-port", port, "--jury-url", `https://${name}.example.org:${port}`, ...tls];
  };
  await sage.start(["sage", "--contest", await contestFolder(at("c"), "Final"), ...(await optionsOf("first"))]);
  const [{ url }] = await command(sage, "helpers", "add", "Assistant", "--for", "jury");
  const [{ invite }] = await command(sage, "standby", "invite");
  await standby.start(["join", invite, ...(await optionsOf("second"))]);
  await until("the standby has the link", async () => (await command(standby, "helpers")).length === 1);

  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const page = await (await browser.newContext({ ignoreHTTPSErrors: true })).newPage();
  page.setDefaultTimeout(90_000);
  await page.goto(url);
  await page.getByText("This link also works at second.example.org").waitFor();
  await sage.kill();
  await page.getByRole("link", { name: /^Continue at second\.example\.org/ }).click();
  await page.waitForURL(/second\.example\.org/);
  await page.getByRole("navigation", { name: "Assistant" }).waitFor();
});

test("login_addresses checks the forwarded address, and refuses a proxy that was not named", async (t) => {
  const [at, sage] = await machines(t, "sage");
  const roster = { "roster.csv": "Name,Username,Password\nTeam,team1,a long password\n" };
  const folder = await contestFolder(at("c"), "Exam", "login_addresses: [127.0.0.0/8, 192.0.2.0/24]\n", roster);
  const port = await freePort();
  const start = ["sage", "--contest", folder, "--guests", `127.0.0.1:${port}`];
  // A contest that names no proxy at all stays on its own network.
  const { contest } = await sage.start([...start, "--trusted-proxies", "10.42.0.0/16"]);
  const readFrom = async (client) => {
    const guest = await guestAt(await proxyTo(t, port, client), contest, newStorage());
    await guest.signIn("team1", "a long password");
    await guest.call("problems");
  };
  await assert.rejects(readFrom("198.51.100.1"), /--trusted-proxies.*via 127\.0\.0\.1/);
  await sage.kill("SIGTERM");
  await sage.start([...start, "--trusted-proxies", "127.0.0.1"]);
  await assert.rejects(readFrom("198.51.100.1"), /do not work from this network.*198\.51\.100\.1/);
  await readFrom("192.0.2.1");
});

test("a page from a public address continues at a host in the room", { skip: NO_BROWSER }, async (t) => {
  const room = await Room.open();
  t.after(async () => await room.close());
  const [cloud, local] = [await room.serveGuests("p1"), await room.serveGuests("sage")];
  const spaces = `127.0.0.1:${new URL(cloud).port}=public,127.0.0.1:${new URL(local).port}=local`;
  const browser = await startFullBrowser(`--ip-address-space-overrides=${spaces}`);
  t.after(async () => await browser.close());
  const page = await newPage(browser);
  await page.goto(cloud);
  await enter(page, "Ada");
  await page.getByRole("button", { name: "Signed in as Ada" }).waitFor();
  await until("the page knows the other host", async () =>
    (await page.evaluate("JSON.stringify(localStorage)")).includes(local),
  );
  await room.kill("p1");
  await page.getByRole("button", { name: /^Continue at/ }).click();
  await page.waitForURL((url) => url.href.startsWith(local));
  await page.getByRole("button", { name: "Signed in as Ada" }).waitFor();
});
