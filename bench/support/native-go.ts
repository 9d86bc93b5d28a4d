/** The Go release that the Go pack is made from, unchanged and built for this machine. */
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { download } from "../../sandbox/packs/download.ts";
import { GO_VERSION, NATIVE_GO } from "../../sandbox/packs/recipes/go/toolchain.ts";
import { buildCacheDirectory } from "../../sandbox/packs/store.ts";
import { unpack } from "../../sandbox/packs/unpack.ts";

export const GO_WORK = path.join(tmpdir(), `dikast-bench-go-${GO_VERSION}`);

/** Returns a function that runs the `go` command. */
export async function openNativeGo(): Promise<(...args: readonly string[]) => string> {
  const root = path.join(GO_WORK, "go");
  if (!existsSync(root)) {
    const file = await download(NATIVE_GO["linux-x64"], path.join(buildCacheDirectory(), "downloads"));
    await unpack(file, GO_WORK, (name) => !name.startsWith("go/test/"));
  }
  const env = {
    GOCACHE: path.join(GO_WORK, "cache"),
    HOME: path.join(GO_WORK, "home"),
    GOTOOLCHAIN: "local",
    CGO_ENABLED: "0",
  };
  return (...args) => execFileSync(path.join(root, "bin", "go"), args, { env, encoding: "utf8", input: "1 2\n" });
}
