import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { type TestContext, test } from "node:test";
import { plainManifest } from "../../../sim/contest/plain-manifest.ts";
import { codec, contestIdOf, encodeMessage, signManifest, signMessage } from "../../../protocol/model/index.ts";
import { formatInvite } from "../../../src/node/config/index.ts";
import {
  DIRECTORY_BYTES_MAX,
  DIRECTORY_ENTRIES_MAX,
  downloadDirectory,
  listContests,
  signEntry,
  verifyEntry,
  withEntry,
  withoutEntry,
} from "../../../src/node/directory/index.ts";
import { fastSigner, fastVerifier } from "../../../src/node/identity/index.ts";
import { secretKeyFor } from "../../support/keys.ts";

const organizer = fastSigner(secretKeyFor("organizer"));
const stranger = fastSigner(secretKeyFor("stranger"));
const sages = [{ id: organizer.id, addresses: ["/ip4/127.0.0.1/tcp/9000"] }];
const EMPTY = new Uint8Array();

function contestNamed(name: string, startsAt: number | null = null) {
  const manifest = signManifest(organizer, { ...plainManifest(organizer.id), name, sages });
  const invite = formatInvite({ contest: contestIdOf(manifest), sages, token: "secret", protocol: 2 });
  const entry = signEntry(organizer, fastVerifier, { manifest, invite, startsAt });
  assert.ok(typeof entry !== "string", JSON.stringify(entry));
  return { manifest, invite, entry };
}

const spring = contestNamed("Spring", Date.UTC(2027, 3, 1));
const autumn = contestNamed("Autumn", Date.UTC(2027, 9, 1));
const fileOf = (contests: readonly unknown[]) => JSON.stringify({ dikastDirectory: 1, contests });
const namesIn = (bytes: Uint8Array) => listContests(fastVerifier, bytes, "file").contests.map(({ name }) => name);

function signatureOf(signer: typeof organizer, invite: string): string {
  const body = codec.encode(
    codec.struct({ invite: codec.text(4_000), startsAt: codec.nullable(codec.integer(0, 1)) }),
    { invite, startsAt: null },
  );
  const message = signMessage(signer, contestIdOf(spring.manifest), "directory-entry", body);
  return Buffer.from(encodeMessage(message)).toString("base64");
}

const resigned = (signer: typeof organizer, invite: string) => ({
  signature: signatureOf(signer, invite),
  invite,
  start: null,
});

test("directory: an entry that the organizer signed again is valid", () => {
  assert.equal(typeof verifyEntry(fastVerifier, { ...spring.entry, ...resigned(organizer, spring.invite) }), "object");
});

for (const [id, change, reason] of [
  ["another name", { name: "Free prizes" }, /"name" differs/],
  ["another start", { start: "2027-01-01T00:00:00.000Z" }, /"start" differs/],
  ["another invite", { invite: autumn.invite }, /"invite" differs/],
  ["another contest's manifest", { manifest: autumn.entry.manifest }, /does not match its contest id/],
  ["another contest's signature", { signature: autumn.entry.signature }, /signature is invalid/],
  ["a stranger's signature", resigned(stranger, spring.invite), /not signed by an organizer/],
  ["a signed invite to another contest", resigned(organizer, autumn.invite), /for another contest/],
  ["a signed invite with shell syntax", resigned(organizer, `${spring.invite} ; echo hello`), /signature is invalid/],
  ["no manifest", { manifest: 7 }, /missing or damaged/],
] as const) {
  test(`directory: an entry with ${id} is reported, and the others are still listed`, () => {
    const file = Buffer.from(fileOf([{ ...spring.entry, ...change }, autumn.entry]));
    const { contests, invalid } = listContests(fastVerifier, file, "file");
    assert.deepEqual([contests.map(({ name }) => name), invalid.length], [["Autumn"], 1]);
    assert.match(invalid[0]?.reason ?? "", reason);
  });
}

test("directory: adding replaces the contest's entry and keeps unknown ones; removing takes a name or an id", () => {
  let text = withEntry(EMPTY, "file", spring.entry);
  text = withEntry(Buffer.from(fileOf([...JSON.parse(text).contests, { future: true }])), "file", autumn.entry);
  text = withEntry(Buffer.from(text), "file", spring.entry);
  assert.equal(JSON.parse(text).contests.length, 3);
  assert.deepEqual(namesIn(Buffer.from(text)), ["Autumn", "Spring"]);
  for (const wanted of ["Autumn", autumn.entry.contest.slice(0, 8)])
    assert.deepEqual(namesIn(Buffer.from(withoutEntry(Buffer.from(text), "file", wanted))), ["Spring"]);
  assert.throws(() => withoutEntry(Buffer.from(text), "file", ""), /lists no contest/);
});

test("directory: a file that Notepad saved is read; other files are refused with the cause", () => {
  const text = `\ufeff${withEntry(EMPTY, "file", spring.entry).replaceAll("\n", "\r\n")}`;
  for (const encoding of ["utf8", "utf16le"] as const)
    assert.deepEqual(namesIn(Buffer.from(text, encoding)), ["Spring"]);
  assert.throws(() => namesIn(Buffer.from("<!doctype html>")), /it is a web page/);
  assert.throws(() => withEntry(Buffer.from('{"name":"x"}'), "package.json", spring.entry), /not a dikast contest/);
  assert.throws(() => namesIn(Buffer.from('{"dikastDirectory":2}')), /newer version/);
  const full = Array.from({ length: DIRECTORY_ENTRIES_MAX }, () => null);
  assert.throws(() => withEntry(Buffer.from(fileOf(full)), "file", spring.entry), /is full/);
  assert.throws(() => namesIn(Buffer.from(fileOf([...full, null]))), /more than 500 entries/);
});

async function serve(t: TestContext, listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test("directory: a download follows redirects, and is limited in size, time and hops", async (t) => {
  const base = await serve(t, ({ url }, response) => {
    if (url === "/moved") response.writeHead(301, { location: "list" }).end();
    else if (url === "/loop") response.writeHead(302, { location: "/loop" }).end();
    else if (url === "/local") response.writeHead(302, { location: "file:///contests.json" }).end();
    else if (url === "/list") response.end(fileOf([spring.entry]));
    else if (url === "/large") response.write(Buffer.alloc(DIRECTORY_BYTES_MAX + 1));
    else if (url === "/stalled") response.write("{");
    else response.writeHead(404).end();
  });
  assert.deepEqual(namesIn(await downloadDirectory(`${base}/moved`)), ["Spring"]);
  await assert.rejects(downloadDirectory(`${base}/loop`), /too many redirects/);
  await assert.rejects(downloadDirectory(`${base}/local`), /does not lead to an http/);
  await assert.rejects(downloadDirectory(`${base}/large`), /larger than 8 MiB/);
  await assert.rejects(downloadDirectory(`${base}/stalled`, 100), /timed out/);
  await assert.rejects(downloadDirectory(`${base}/other`), /status 404/);
});
