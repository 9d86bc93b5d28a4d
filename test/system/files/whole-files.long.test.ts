/** Atomic writes: after a kill or on a full disk, the file has either the old or the new content. */
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync, statfsSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { type TestContext, test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { writeAtomic } from "../../../system/files/index.ts";
import { loadOrCreateKey } from "../../../src/node/identity/index.ts";
import { BundleFiles } from "../../../src/node/bundles/index.ts";
import { openStore } from "../../../src/node/store/index.ts";

function folder(context: TestContext): string {
  const made = mkdtempSync(path.join(tmpdir(), "dikast-files-"));
  context.after(() => rmSync(made, { recursive: true, force: true }));
  return made;
}

/** A file system of its own, or undefined where this user may not mount one. */
function smallDisk(context: TestContext, mebibytes: number): string | undefined {
  const at = mkdtempSync(path.join(tmpdir(), "dikast-disk-"));
  try {
    execFileSync("mount", ["-t", "tmpfs", "-o", `size=${mebibytes}m`, "tmpfs", at], { stdio: "ignore" });
  } catch {
    rmSync(at, { recursive: true });
    return undefined;
  }
  context.after(() => {
    execFileSync("umount", ["-l", at]);
    rmSync(at, { recursive: true });
  });
  return at;
}

const NO_DISK = "needs the right to mount a small file system (root on Linux)";

/** Leaves `left` bytes free, and returns a function that frees the space again. */
function fill(disk: string, left: number): () => void {
  const { bavail, bsize } = statfsSync(disk);
  writeFileSync(path.join(disk, "filler"), Buffer.alloc(Math.max(0, bavail * bsize - left)));
  return () => rmSync(path.join(disk, "filler"));
}

test("files: the writer is killed at any moment: one whole content is there", async (context) => {
  const file = path.join(folder(context), "file");
  // A fixed sequence of moments, spread over some writes.
  for (let round = 0; round < 8; round += 1) {
    const writer = spawn(process.execPath, [path.join(import.meta.dirname, "writer.ts"), file], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    await once(writer.stdout, "data");
    await delay((round * 7) % 23);
    writer.kill("SIGKILL");
    await once(writer, "exit");
    const text = readFileSync(file, "utf8");
    assert.equal(text.length, 300_000);
    assert.equal(text, text.charAt(0).repeat(300_000));
  }
});

test("files: a full disk: the write fails, the old content stays and nothing is left behind", async (context) => {
  const disk = smallDisk(context, 4);
  if (disk === undefined) return context.skip(NO_DISK);
  const file = path.join(disk, "file");
  await writeAtomic(file, "old");
  const makeRoom = fill(disk, 8 * 4096);
  await assert.rejects(writeAtomic(file, "new".repeat(100_000)), { code: "ENOSPC" });
  assert.equal(readFileSync(file, "utf8"), "old");
  assert.deepEqual(readdirSync(disk).toSorted(), ["file", "filler"]);
  makeRoom();
  await writeAtomic(file, "new".repeat(100_000));
  assert.equal(readFileSync(file, "utf8").length, 300_000);
});

async function* content(): AsyncGenerator<Uint8Array> {
  yield new Uint8Array(400_000).fill(1);
}

test("files: the disk was full at the first start: the next one has a key and a whole bundle", async (context) => {
  const disk = smallDisk(context, 8);
  if (disk === undefined) return context.skip(NO_DISK);
  let makeRoom = fill(disk, 0);
  await assert.rejects(loadOrCreateKey(disk), { code: "ENOSPC" });
  makeRoom();
  // As 85cd43f left it behind.
  writeFileSync(path.join(disk, "key"), "");
  const key = await loadOrCreateKey(disk);
  assert.deepEqual(await loadOrCreateKey(disk), key);

  const files = new BundleFiles(path.join(disk, "bundles"));
  makeRoom = fill(disk, 100 * 1024);
  await assert.rejects(files.add(content()), { code: "ENOSPC" });
  makeRoom();
  assert.ok(await files.verify(await files.add(content())));
});

test("store: a write failed on a full disk: nothing is acknowledged that is not there after a restart", async (context) => {
  const disk = smallDisk(context, 16);
  if (disk === undefined) return context.skip(NO_DISK);
  const directory = path.join(disk, "store");
  let store = await openStore(directory);
  await store.write([{ key: "before", value: new Uint8Array(200) }]);
  const makeRoom = fill(disk, 8 * 1024);
  await assert.rejects(store.write([{ key: "too much", value: new Uint8Array(200_000) }]), {
    code: "DIKAST_STORE_WRITE",
  });
  makeRoom();
  const acknowledged = ["before"];
  for (let vote = 0; vote < 20; vote += 1) {
    const key = `vote ${vote}`;
    await store.write([{ key, value: new Uint8Array(200) }]).then(
      () => acknowledged.push(key),
      () => undefined,
    );
  }
  await store.close();
  store = await openStore(directory);
  const there = (await store.read({ from: "", to: "\u007f" })).map(({ key }) => key);
  assert.deepEqual(there, acknowledged);
  await store.write([{ key: "continues", value: new Uint8Array(1) }]);
  await store.close();
});
