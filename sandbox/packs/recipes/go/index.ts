/** The Go pack: Go's compiler and the standard packages that contests use, both linked for the sandbox. */
import { readFile } from "node:fs/promises";
import path from "node:path";
import { compilerFiles, libraryFiles } from "../../../wasm/go/pack-files.ts";
import type { Recipe } from "../../recipe.ts";
import { buildArchives, buildReplacements, GO_VERSION, patchSources, REPLACEMENTS, unpackGo } from "./toolchain.ts";

/** A program may import these and whatever they import. Each package makes every run start a little later. */
export const GO_PACKAGES = `bufio bytes cmp container/heap container/list container/ring context encoding/base64
  encoding/binary encoding/hex errors flag fmt hash/crc32 hash/fnv hash/maphash index/suffixarray io io/ioutil iter log
  maps math math/big math/bits math/cmplx math/rand math/rand/v2 os path/filepath reflect regexp runtime/debug slices
  sort strconv strings sync sync/atomic text/scanner text/tabwriter time unicode unicode/utf16 unicode/utf8`.split(
  /\s+/,
);

const own = (file: string): URL => new URL(`../../../wasm/${file}`, import.meta.url);

export const GO_RECIPE: Recipe = {
  language: "go",
  version: `Go ${GO_VERSION}`,
  inputs: [
    new URL("./", import.meta.url),
    ...["binary/", "go/link/", "go/costs.ts", "go/pack-files.ts", "meter/"].map(own),
  ],
  sources: [`https://go.dev/dl/go${GO_VERSION}.src.tar.gz`],
  seconds: 60,
  async build(context) {
    const native = await unpackGo(context);
    await patchSources(native);
    const read = (file: string): Promise<Buffer> => readFile(path.join(native.root, file));
    const builtins = String(await read("src/cmd/internal/goobj/builtinlist.go")).matchAll(/^\t\{"(.*)", \d\},$/gm);
    const release = { version: `go${GO_VERSION}`, builtins: Array.from(builtins, ([, name = ""]) => name) };

    context.step("Compiling the standard library", 0.05);
    const library = await buildArchives(native, GO_PACKAGES);
    context.step("Compiling the compiler", 0.3);
    const compiler = await buildArchives(native, ["cmd/compile"]);
    context.step("Linking", 0.8);
    const replacements = await buildReplacements(native, library);
    for (const archives of [library, compiler]) archives.set(REPLACEMENTS, replacements);
    return new Map([
      ["licenses/go/LICENSE", await read("LICENSE")],
      ["licenses/go/PATENTS", await read("PATENTS")],
      ...libraryFiles(library, release),
      ...compilerFiles(compiler, release),
    ]);
  },
};
