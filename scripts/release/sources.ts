/** The source code that the GPL requires beside the downloads: OpenJDK's classes, and the image's libraries. */
import { mkdirSync, renameSync } from "node:fs";
import path from "node:path";
import { download } from "../../sandbox/packs/download.ts";
import { JDK, JDK_VERSION } from "../../sandbox/packs/recipes/jvm/jdk.ts";
import { buildCacheDirectory } from "../../sandbox/packs/store.ts";
import { unpack } from "../../sandbox/packs/unpack.ts";
import { downloadSources, sourcePackages } from "./debian.ts";
import { type Packing, tarOptions } from "./formats.ts";
import { imageLibraries } from "./image-libraries.ts";
import { ROOT, tool } from "./tools.ts";

const JDK_SOURCES = "lib/jvm/lib/src.zip";
/** Our changes to OpenJDK, and the scripts that build the packs. */
const OWN_SOURCES = ["sandbox/packs", "sandbox/wasm/jvm", "sandbox/wasm/binary", "sandbox/wasm/meter"];

export async function sources({ file, scratch, isQuick }: Packing): Promise<void> {
  const name = path.basename(file, ".tar");
  const folder = path.join(scratch, name);
  const roots = [await imageLibraries("amd64", isQuick), await imageLibraries("arm64", isQuick)];
  await downloadSources(path.join(folder, "debian"), [...new Set(roots.flatMap(sourcePackages))]).catch(
    (cause: unknown) => {
      const advice = `If Debian has replaced these versions, delete ${roots.join(" and ")}, and build again.`;
      throw new Error(`cannot download the source code of the image's libraries. ${advice}`, { cause });
    },
  );

  const jdk = await download(JDK, path.join(buildCacheDirectory(), "downloads"), {});
  await unpack(jdk, scratch, (each) => each === JDK_SOURCES);
  renameSync(path.join(scratch, JDK_SOURCES), path.join(folder, `openjdk-${JDK_VERSION}.zip`));
  mkdirSync(path.join(folder, "dikast"));
  await tool("cp", ["--recursive", "--parents", "LICENSE", ...OWN_SOURCES, path.join(folder, "dikast")], { cwd: ROOT });
  await tool("tar", [...tarOptions(), "--file", file, name], { cwd: scratch });
}
