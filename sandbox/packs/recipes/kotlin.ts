/** The Kotlin pack: Kotlin's compiler and standard library, and the class library of the Java pack. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { buildImage } from "../../wasm/jvm/index.ts";
import { type ClassArchive, readArchive, writeArchive } from "../../wasm/jvm/languages/class-archive.ts";
import { PACK_FILES } from "../../wasm/jvm/languages/pack-files.ts";
import { createResourceHost, inFolder, Resources } from "../../wasm/jvm/languages/resources.ts";
import { conda, type Recipe } from "../recipe.ts";
import { JAVA_RECIPE } from "./java.ts";
import { CUT, EMPTY, REFLECTED } from "./jvm/class-lists.ts";
import { Jdk, patchFiles, sourceFolder } from "./jvm/jdk.ts";
import { CUT_FROM_KOTLINC, EMPTY_IN_KOTLINC, REFLECTED_IN_KOTLINC } from "./jvm/kotlinc-lists.ts";

const VERSION = "2.3.20";
const KOTLIN = conda(
  "noarch/kotlin-2.3.20-hc364b38_0.conda",
  "9d1d8d4da4cb92c76e90ad336c364334d8ebf1e4acfc7f14b5397de388da8ddc",
  55_074_721,
);
const JARS = ["kotlin-compiler", "kotlin-stdlib", "annotations-13.0"].map((name) => `libexec/kotlin/lib/${name}.jar`);
const DRIVER = "compilers/kotlinc";
const LICENSES = ["AL2.0", "LICENSE", "NOTICE"];
/** What the compiler reads from its own class path. */
const OWN_RESOURCES = /^META-INF\/(compiler\.version|services\/org\.jetbrains\.)|\.kotlin_builtins$/;

export const KOTLIN_RECIPE: Recipe = {
  language: "kotlin",
  version: `Kotlin ${VERSION}`,
  inputs: [new URL(import.meta.url), ...JAVA_RECIPE.inputs],
  sources: [`https://github.com/JetBrains/kotlin/tree/v${VERSION}`],
  seconds: 120,
  async build(context) {
    context.step("Building the Java pack", 0);
    const java = await context.pack("java");
    context.step("Preparing Kotlin", 0.3);
    const unpacked = await context.unpack(KOTLIN, (name) => JARS.includes(name));
    const jars = JARS.map((name) => path.join(unpacked, name));
    const jdk = await Jdk.prepare(context);
    const standardLibrary = await jdk.merge(...jars.slice(1));
    const driver = await jdk.compile(DRIVER, ["-cp", jars.join(path.delimiter), ...jdk.runtimeFlags("ALL-UNNAMED")]);
    const kotlinc = await jdk.shrink(driver, ...jars);
    const resources = resourcesOf(readArchive(java.read(PACK_FILES.compilerResources)), standardLibrary, kotlinc);
    context.step("Translating Kotlin's compiler", 0.4);
    const compiler = buildKotlinc(kotlinc, await jdk.merge(jdk.runtime, jdk.module("java.base")), resources);
    const shared = java.names.filter((name) => name.startsWith("licenses/") || name.startsWith("library."));
    return new Map([
      ...shared.map((name) => [name, java.read(name)] as const),
      [PACK_FILES.classPath, writeArchive([...standardLibrary].filter(([name]) => !/\.|^META-INF/.test(name)))],
      [PACK_FILES.compiler, compiler],
      [PACK_FILES.compilerResources, writeArchive(resources)],
      ...LICENSES.map((name) => [`licenses/kotlin/${name}`, kotlinc.get(`META-INF/${name}`)!] as const),
      ...patchFiles(DRIVER),
    ]);
  },
};

export function resourcesOf(
  jdkSignatures: ClassArchive,
  standardLibrary: ClassArchive,
  kotlinc: ClassArchive,
): ClassArchive {
  const signatures = new Map([...jdkSignatures, ...inFolder("signatures", standardLibrary)]);
  const packages = new Set<string>();
  for (const name of signatures.keys()) {
    const folders = name.split("/").slice(1, -1);
    if (folders[0] !== "META-INF") folders.forEach((_, i) => packages.add(folders.slice(0, i + 1).join(".")));
  }
  return new Map([
    ...signatures,
    ...[...kotlinc].filter(([name]) => OWN_RESOURCES.test(name)),
    ["packages", Buffer.from([...packages].toSorted().join("\n"))],
  ]);
}

function buildKotlinc(kotlinc: ClassArchive, base: ClassArchive, resources: ClassArchive): Uint8Array {
  const warmUp = inFolder("warm-up", [["WarmUp.kt", readFileSync(sourceFolder(`${DRIVER}/WarmUp.kt.txt`))]]);
  return buildImage({
    classPath: (name) => kotlinc.get(name) ?? base.get(name),
    boot: "dikast/kotlinc/Driver#boot",
    entry: "dikast/kotlinc/Driver#run",
    cut: [...CUT, ...CUT_FROM_KOTLINC],
    empty: [...EMPTY, ...EMPTY_IN_KOTLINC],
    reflected: [...REFLECTED, ...REFLECTED_IN_KOTLINC],
    host: createResourceHost(new Resources(warmUp), new Resources(resources)).functions,
  }).image;
}
