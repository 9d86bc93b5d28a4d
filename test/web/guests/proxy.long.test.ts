/** Runs the nginx example of docs/guides/networking.md on loopback, with a wildcard certificate and a real browser. */
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test, type TestContext } from "node:test";
import { machineTagOf } from "../../../protocol/model/contest-path.ts";
import { freePort } from "../../support/ports.ts";
import { certificateWarning } from "../../../src/servers/guests/addresses.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { eventually } from "../../support/eventually.ts";
import { repeats } from "../../support/forms.ts";
import { writeTree } from "../../support/trees.ts";
import { NO_BROWSER, startBrowser } from "../browser.ts";
import { User } from "../organizer/user.ts";
import { openContest } from "../organizer/dashboard/steps.ts";
import { ANSWERS_REQUEST_BYTES_MAX } from "../../../src/servers/http/request-body.ts";
import { enter, PHONE, storageOf, write } from "./actions.ts";
import { fleetAt, LONG_MS } from "./fleet.ts";
import { RIGHT, Room } from "./room.ts";

const NGINX = "/usr/sbin/nginx";
const SKIP = NO_BROWSER || (existsSync(NGINX) ? false : "nginx is not installed");
const DOCUMENT = readFileSync(new URL("../../../docs/guides/networking.md", import.meta.url), "utf8");
const EXAMPLE = /## Guests behind a reverse proxy.*?```nginx\n(.*?)```/s.exec(DOCUMENT)?.[1] ?? "";

test("the guide's nginx example lets the largest submission through", () => {
  assert.ok(Number(/client_max_body_size (\d+)m/.exec(EXAMPLE)[1]) * 2 ** 20 >= ANSWERS_REQUEST_BYTES_MAX);
});

test("guests behind nginx with TLS and a sub-path compete, fail over and sign out", { skip: SKIP }, async (t) => {
  const room = await Room.open();
  t.after(async () => await room.close());
  const port = await freePort();
  const [first, second] = [`https://contest.example.org:${port}/round1`, `https://b.example.org:${port}/round1`];
  const ports = [await room.serveGuestsAt("p1", first), await room.serveGuestsAt("p2", second)] as const;
  const cert = await startNginx(t, port, ports);
  assert.equal(certificateWarning(cert, first), null);
  assert.match(certificateWarning(cert, "https://127.0.0.1:8080") ?? "", /\*\.example\.org.*--guests-url/);

  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const context = await browser.newContext({ ignoreHTTPSErrors: true, reducedMotion: "reduce" });
  context.setDefaultTimeout(40_000);
  const page = await context.newPage();
  await page.goto(`http://unknown.example.org:${ports[0]}/`);
  await page.getByRole("heading", { name: "This address is not accepted" }).waitFor();

  await page.goto(first);
  await enter(page, "Ada");
  await page.getByRole("link", { name: "Rules" }).click();
  await page.getByText("The ranking is by problems solved").waitFor();
  assert.equal(page.url(), `${first}/rules`);
  await page.getByRole("link", { name: "Problems" }).click();

  const organizer = new User(await context.newPage());
  await organizer.page.goto(await room.organizersPage());
  await openContest(organizer);
  // Only the event stream can tell the page that the contest has started.
  await page.getByRole("link", { name: "Sum" }).click();
  await write(page, RIGHT);
  await page.getByRole("button", { name: "Submit", exact: true }).click();
  await page.getByRole("tab", { name: /Submissions/ }).click();
  await page.locator(".mine").getByText("Accepted").waitFor();

  await room.kill("p1");
  // The second host is a contestant's, so the page takes Ada's key there only if she asks.
  await page.getByRole("button", { name: "Reload from the new host" }).click();
  await page.waitForURL((url) => url.href.startsWith(`${second}/problems/`));
  await page.locator(".cm-content").getByText("@FAKE@ sum").waitFor();

  const key = (await storageOf(page)).getItem("dikast/guest-key");
  await page.getByRole("button", { name: "Signed in as Ada" }).click();
  await page.getByRole("button", { name: "Sign out", exact: true }).click();
  await page.getByRole("button", { name: "Sign out and erase" }).click();
  await page.waitForURL(`${second}/`);
  const storage = await storageOf(page);
  const stored = JSON.stringify(storage.names().map((name) => storage.getItem(name)));
  assert.ok(!stored.includes(key) && !stored.includes("@FAKE@"), stored);

  await organizer.page.getByRole("button", { name: "Signed in as Organizer" }).click();
  await organizer.page.getByRole("button", { name: "Sign out", exact: true }).click();
  await organizer.page.getByRole("button", { name: "Sign out and erase" }).click();
  await organizer.page.getByRole("heading", { name: "This browser is not signed in" }).waitFor();
});

test("one address: a browser behind nginx outlasts its home", {
  skip: SKIP || repeats("test/web/guests/one-address.test.ts").skip,
}, async (t) => {
  const [port, ...ports] = [await freePort(), await freePort(), await freePort(), await freePort()];
  const { at, link, machines, organize } = await fleetAt(t, `http://127.0.0.1:${port}`, ports);
  const example = readFileSync(new URL("../../../examples/fleet/nginx.conf", import.meta.url), "utf8");
  const upstream = `upstream dikast { ${ports.map((own) => `server 127.0.0.1:${own};`).join(" ")} }`;
  await writeTree(at("nginx"), {
    "nginx.conf": example
      .replace(/resolver .*;/, upstream)
      .replace("guests:8080", "dikast")
      .replace(/listen \d+;/, `listen 127.0.0.1:${port};`)
      .replaceAll("/tmp/", `${at("nginx")}/`),
  });
  const nginx = spawn(NGINX, ["-c", at("nginx/nginx.conf"), "-e", at("nginx/errors"), "-g", "daemon off;"]);
  t.after(() => nginx.kill());
  await eventually("nginx answers", async () => (await fetch(link).catch(() => undefined))?.ok);

  const browser = await startBrowser();
  t.after(async () => await browser.close());
  const context = await browser.newContext(PHONE);
  context.setDefaultTimeout(LONG_MS);
  // Without channels, the page depends on the address alone.
  await context.addInitScript(() => delete globalThis.RTCPeerConnection);
  const ada = await context.newPage();
  const refused = [];
  let session;
  ada.on("response", (response) => {
    session = response.request().headers()["x-dikast"] ?? session;
    // She is refused until she has joined, as at a single host.
    if (response.status() >= 400 && response.status() !== 403) refused.push(`${response.status()} ${response.url()}`);
  });
  await ada.goto(link);
  await enter(ada, "Ada");
  await ada.getByText("The problems will appear here when the contest starts.").waitFor();
  await ada.reload();
  await ada.getByText("The problems will appear here when the contest starts.").waitFor();
  await organize("contest", "start");

  await ada.getByRole("link", { name: "Sum" }).click();
  await ada.getByText("Add two numbers.").waitFor();
  await ada.getByLabel("Language", { exact: true }).selectOption("python3");
  const submit = async (count) => {
    await write(ada, `# @FAKE@ sum\n# ${count}\n`);
    await ada.getByRole("button", { name: "Submit", exact: true }).click();
    await ada.getByRole("tab", { name: /Submissions/ }).click();
    await ada
      .locator(".mine")
      .getByText("Accepted")
      .nth(count - 1)
      .waitFor();
  };
  await submit(1);
  assert.deepEqual(refused, []);

  const home = machines.find(({ node }) => session.startsWith(machineTagOf(node)));
  home.running.process.kill("SIGKILL");
  await home.running.ended;
  await ada.reload();
  await ada.getByText("Add two numbers.").waitFor();
  await submit(2);
  assert.equal(new URL(ada.url()).origin, new URL(link).origin);
});

/** The second server removes the sub-path and rewrites the Host header. Returns the certificate. */
async function startNginx(t: TestContext, port: number, [one, two]: readonly [number, number]): Promise<string> {
  const directory = await temporaryDirectory(t);
  const at = (name: string): string => path.join(directory, name);
  const kind = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=test".split(" ");
  const files = ["-keyout", at("contest.key"), "-out", at("contest.pem")];
  execFileSync("openssl", [...kind, "-addext", "subjectAltName=DNS:*.example.org", ...files], { stdio: "ignore" });
  const local = EXAMPLE.replace("443", `127.0.0.1:${port}`).replaceAll("/etc/ssl", directory);
  const stripping = local
    .replace("contest.example.org", "b.example.org")
    .replace("/round1", "/round1/")
    .replace(":8080;", `:${two}/;`)
    .replace(/proxy_set_header Host.*/, "");
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(
    (each) => `${each}_temp_path ${at(each)};`,
  );
  const http = ["access_log off;", ...temporary, local.replace(":8080;", `:${one};`), stripping].join("\n");
  writeFileSync(at("nginx.conf"), `daemon off; master_process off; pid ${at("pid")}; events {} http { ${http} }`);
  const nginx = spawn(NGINX, ["-e", at("error.log"), "-c", at("nginx.conf")], { stdio: "ignore" });
  t.after(() => void nginx.kill("SIGKILL"));
  await eventually("nginx listens", () => existsSync(at("pid")));
  return readFileSync(at("contest.pem"), "utf8");
}
