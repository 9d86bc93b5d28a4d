import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import {
  existsSync,
  lstatSync,
  symlinkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import { buffer } from "node:stream/consumers";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { gzipSync, zstdCompressSync } from "node:zlib";
import yazl from "yazl";
import {
  buildPack,
  encodePack,
  installedPacks,
  installPack,
  openPack,
  removePack,
  verifyPack,
} from "../../../sandbox/packs/index.ts";
import { unpack } from "../../../sandbox/packs/unpack.ts";
import { NEEDS_LINKS } from "../../support/links.ts";

const DESCRIPTION = { language: "go", version: "Go 1", sources: ["https://example.org/go"] };
const FILES = new Map([
  ["tools/compile", Buffer.from("compiler ".repeat(100))],
  ["empty", Buffer.alloc(0)],
  ["licenses/go.txt", Buffer.from("BSD")],
]);

function scratch(t) {
  const directory = mkdtempSync(path.join(tmpdir(), "dikast-packs-"));
  t.after(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

function saved(directory, bytes) {
  const file = path.join(directory, "test.dikast-pack");
  writeFileSync(file, bytes);
  return file;
}

test("pack: the files come back, and their order does not change a byte", (t) => {
  const bytes = encodePack(DESCRIPTION, FILES);
  assert.deepEqual(encodePack(DESCRIPTION, new Map([...FILES].reverse())), bytes);
  const pack = openPack(saved(scratch(t), bytes));
  assert.deepEqual(pack.names, ["empty", "licenses/go.txt", "tools/compile"]);
  for (const [name, content] of FILES) assert.deepEqual(Buffer.from(pack.read(name)), content);
  assert.throws(() => pack.read("absent"), /it has no absent/);
});

test("pack: a file with any byte changed or cut off is refused, or has the same contents or another hash", (t) => {
  const directory = scratch(t);
  const bytes = encodePack(DESCRIPTION, FILES);
  const { hash } = openPack(saved(directory, bytes));
  for (let at = 0; at < bytes.length; at += 1) {
    assert.throws(() => openPack(saved(directory, bytes.subarray(0, at))), { code: "DIKAST_SANDBOX_PACK" });
    const changed = Buffer.from(bytes);
    changed[at] ^= 0x41;
    let pack;
    try {
      pack = openPack(saved(directory, changed));
      verifyPack(pack);
    } catch (error) {
      assert.equal(error.code, "DIKAST_SANDBOX_PACK");
      continue;
    }
    if (pack.hash === hash)
      for (const [name, content] of FILES) assert.deepEqual(Buffer.from(pack.read(name)), content);
  }
});

test("pack: a file that unpacks to more than the index says is refused", (t) => {
  const honest = encodePack(DESCRIPTION, new Map([["a", Buffer.alloc(10)]]));
  const bomb = zstdCompressSync(Buffer.alloc(50_000_000));
  const head = Buffer.from(honest.subarray(0, honest.indexOf("]]}") + 3 + 4));
  head.writeUInt32LE(bomb.length, head.length - 4);
  assert.throws(() => openPack(saved(scratch(t), Buffer.concat([head, bomb]))).read("a"), /a is damaged/);
  assert.throws(() => encodePack(DESCRIPTION, new Map([["a/../b", bomb]])), /invalid name/);
});

test("pack: installing replaces the language's pack, and a damaged file installs nothing", async (t) => {
  const [directory, installed] = [scratch(t), scratch(t)];
  await installPack(saved(directory, encodePack(DESCRIPTION, FILES)), installed);
  const newer = encodePack({ ...DESCRIPTION, version: "Go 2" }, FILES);
  const damaged = Buffer.from(newer).fill(7, newer.length - 3);
  await assert.rejects(installPack(saved(directory, damaged), installed), /is damaged/);
  const versions = () => installedPacks(installed).map(({ version }) => version);
  assert.deepEqual(versions(), ["Go 1"]);
  await installPack(saved(directory, newer), installed);
  assert.deepEqual(versions(), ["Go 2"]);
  assert.equal(await removePack("go", installed), true);
  assert.deepEqual(versions(), []);
});

const LONG_NAME = `lib/${"long-name-".repeat(15)}.txt`;

/** A server with one package in each format, all with the same files. */
async function registry(t) {
  const directory = scratch(t);
  mkdirSync(path.join(directory, "lib"));
  for (const name of [LONG_NAME, "unwanted"]) writeFileSync(path.join(directory, name), "content");
  const tar = execFileSync("tar", ["-cf", "-", "lib", "unwanted"], { cwd: directory });
  const zip = new yazl.ZipFile();
  zip.addBuffer(Buffer.from("{}"), "metadata.json");
  zip.addBuffer(zstdCompressSync(tar), "pkg-a.tar.zst", { compress: false });
  zip.end();
  const gzipped = gzipSync(tar);
  const header = `${"data.tar.gz".padEnd(48)}${String(gzipped.length).padEnd(10)}\`\n`;
  const packages = {
    "a.conda": await buffer(zip.outputStream),
    "a.tgz": gzipped,
    "a.deb": Buffer.concat([Buffer.from(`!<arch>\n${header}`), gzipped]),
  };
  const requests = [];
  const server = createServer((request, response) => {
    requests.push(request.url);
    const body = packages[request.url.slice(1)];
    response.writeHead(body === undefined ? 404 : 200).end(body);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  t.after(() => server.close());
  const downloads = Object.entries(packages).map(([name, bytes]) => ({
    url: `http://127.0.0.1:${server.address().port}/${name}`,
    sha256: createHash("sha256").update(bytes).digest("hex"),
    bytes: bytes.length,
  }));
  return { downloads, requests };
}

test("unpacking: on Windows a link becomes a copy, so that the pack has the same files", NEEDS_LINKS, async (t) => {
  const [source, target] = [scratch(t), scratch(t)];
  writeFileSync(path.join(source, "z"), "licence");
  symlinkSync("z", path.join(source, "a"));
  writeFileSync(path.join(source, "p.tgz"), gzipSync(execFileSync("tar", ["-cf", "-", "a", "z"], { cwd: source })));
  await unpack(path.join(source, "p.tgz"), target, () => true, "win32");
  assert.ok(lstatSync(path.join(target, "a")).isFile());
  assert.equal(readFileSync(path.join(target, "a"), "utf8"), "licence");
});

function recipeWith(input, downloads) {
  const build = async (context) => {
    const files = new Map([["licenses/a", readFileSync(input)]]);
    for (const [index, download] of downloads.entries()) {
      const directory = await context.unpack(download, (name) => name.startsWith("lib/"));
      assert.equal(existsSync(path.join(directory, "unwanted")), false);
      files.set(`file${index}`, readFileSync(path.join(directory, LONG_NAME)));
    }
    return files;
  };
  return { language: "go", version: "Go 1", inputs: [pathToFileURL(input)], seconds: 1, build };
}

test("recipe: packages are downloaded once, and the pack is built again only when an input changes", async (t) => {
  const { downloads, requests } = await registry(t);
  const cacheDirectory = scratch(t);
  const input = saved(scratch(t), "first");
  const first = await buildPack(recipeWith(input, downloads), { cacheDirectory });
  for (const index of downloads.keys()) assert.equal(Buffer.from(first.read(`file${index}`)).toString(), "content");
  assert.deepEqual(first.sources, downloads.map(({ url }) => url).sort());
  const unchanged = { ...recipeWith(input, downloads), build: assert.fail };
  assert.equal((await buildPack(unchanged, { cacheDirectory })).hash, first.hash);
  writeFileSync(input, "second");
  assert.notEqual((await buildPack(recipeWith(input, downloads), { cacheDirectory })).hash, first.hash);
  assert.equal(requests.length, downloads.length);
});

test("recipe: a package that is missing or is not the pinned one stops the build and is not kept", async (t) => {
  const { downloads } = await registry(t);
  const cacheDirectory = scratch(t);
  const build = (change) =>
    buildPack(recipeWith(saved(scratch(t), "x"), [{ ...downloads[0], ...change }]), { cacheDirectory });
  await assert.rejects(build({ sha256: "0".repeat(64) }), /it is not the package/);
  await assert.rejects(build({ bytes: 10 }), /it is not the package/);
  await assert.rejects(build({ url: `${downloads[0].url}.gone` }), /status 404/);
  assert.deepEqual(readdirSync(path.join(cacheDirectory, "downloads")), []);
  assert.deepEqual(readdirSync(path.join(cacheDirectory, "go")), []);
});
