/** The class library that Java and Kotlin programs run on. */
import { buildImage, JVM_COST_TABLE } from "../../../wasm/jvm/index.ts";
import { type ClassArchive, writeArchive } from "../../../wasm/jvm/languages/class-archive.ts";
import { PACK_FILES } from "../../../wasm/jvm/languages/pack-files.ts";
import { createResourceHost, Resources } from "../../../wasm/jvm/languages/resources.ts";
import { CUT, EMPTY, EXPORTED, REFLECTED } from "./class-lists.ts";
import type { Jdk } from "./jdk.ts";

const TIME_ZONES = "lib/tzdb.dat";
/** Programs use only the geometry of the desktop module. */
const DESKTOP = /^(java|sun)\/awt\/(geom\/|(Dimension|Point|Polygon|Rectangle|Shape)\b)/;

export async function buildLibrary(jdk: Jdk, base: ClassArchive): Promise<readonly (readonly [string, Uint8Array])[]> {
  const desktop = [...(await jdk.merge(jdk.module("java.desktop")))].filter(([name]) => DESKTOP.test(name));
  const classes = new Map([...desktop, ...base]);
  const built = buildImage({
    classPath: (name) => classes.get(name),
    classNames: [...classes.keys()].filter((name) => !name.includes(".") && !name.includes("_Patch")),
    boot: "dikast/rt/Launcher#boot",
    entry: "dikast/rt/Launcher#run",
    cut: CUT,
    empty: EMPTY,
    reflected: REFLECTED,
    exported: EXPORTED,
    costs: JVM_COST_TABLE,
    host: createResourceHost(new Resources(new Map([[TIME_ZONES, jdk.read(TIME_ZONES)], await jdk.locales()])))
      .functions,
  });
  const needed = new Set(built.classes);
  return [
    [PACK_FILES.library, built.image],
    [PACK_FILES.libraryClasses, writeArchive([...classes].filter(([name]) => needed.has(name)))],
  ];
}
