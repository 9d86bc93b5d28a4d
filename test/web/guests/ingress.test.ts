/** The jury's links over HTTPS, and limits behind a proxy. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { createServer, request } from "node:http";
import { test } from "node:test";
import { command, contestFolder, guestAt, newStorage, until } from "../../src/host/machine.ts";
import { openWorld } from "../../support/world/index.ts";
import { openWorldWithPages } from "../rendering/browser.ts";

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

test("a jury link works over HTTPS, and continues on the standby", async (t) => {
  const { world, browser } = await openWorldWithPages(t);
  const [sage, standby] = [world.machine("sage"), world.machine("standby")];
  const kind = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=test".split(" ");
  execFileSync("openssl", [...kind, "-keyout", world.at("key.pem"), "-out", world.at("cert.pem")], { stdio: "ignore" });
  const tls = ["--tls-cert", world.at("cert.pem"), "--tls-key", world.at("key.pem")];
  const optionsAt = (host, port) => [
    "--web",
    "off",
    "--jury-port",
    port,
    "--jury-url",
    `https://${host}:${port}`,
    ...tls,
  ];
  await sage.start([
    "sage",
    "--contest",
    await contestFolder(world.at("c"), "Final"),
    ...optionsAt("first.example.org", "8441"),
  ]);
  const [{ url }] = await command(sage, "helpers", "add", "Assistant", "--for", "jury");
  const [{ invite }] = await command(sage, "standby", "invite");
  await standby.start(["join", invite, ...optionsAt("second.example.org", "8442")]);
  await until("the standby has the link", async () => (await command(standby, "helpers")).length === 1);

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
  const world = await openWorld(t);
  const sage = world.machine("sage");
  const roster = { "roster.csv": "Name,Username,Password\nTeam,team1,a long password\n" };
  const folder = await contestFolder(world.at("c"), "Exam", "login_addresses: [127.0.0.0/8, 192.0.2.0/24]\n", roster);
  const port = 8080;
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
