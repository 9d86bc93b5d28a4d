/** The Java pack: OpenJDK's class library and javac, translated to WebAssembly. */
import { readFileSync } from "node:fs";
import { buildImage } from "../../wasm/jvm/index.ts";
import { type ClassArchive, writeArchive } from "../../wasm/jvm/languages/class-archive.ts";
import { PACK_FILES } from "../../wasm/jvm/languages/pack-files.ts";
import { createResourceHost, inFolder, Resources } from "../../wasm/jvm/languages/resources.ts";
import type { Recipe } from "../recipe.ts";
import { CUT, CUT_FROM_JAVAC, EMPTY, EMPTY_IN_JAVAC, REFLECTED } from "./jvm/class-lists.ts";
import { JDK_SOURCE_CODE, JDK_VERSION, Jdk, JVM_INPUTS, patchFiles, sourceFolder } from "./jvm/jdk.ts";
import { buildLibrary } from "./jvm/library.ts";

const DRIVER = "compilers/javac";

export const JAVA_RECIPE: Recipe = {
  language: "java",
  version: `OpenJDK ${JDK_VERSION}`,
  inputs: [new URL(import.meta.url), ...JVM_INPUTS],
  sources: [JDK_SOURCE_CODE],
  seconds: 55,
  async build(context) {
    context.step("Preparing OpenJDK", 0);
    const jdk = await Jdk.prepare(context);
    const base = await jdk.merge(jdk.runtime, jdk.module("java.base"));
    const resources = new Map([...inFolder("signatures", await jdk.signatures()), await jdk.locales()]);
    context.step("Translating the class library", 0.35);
    const library = await buildLibrary(jdk, base);
    context.step("Translating javac", 0.7);
    const compiler = await buildJavac(jdk, base, resources);
    return new Map([
      ...library,
      [PACK_FILES.compiler, compiler],
      [PACK_FILES.compilerResources, writeArchive(resources)],
      ...jdk.licenses(),
      ...patchFiles("runtime", "tools", DRIVER),
    ]);
  },
};

async function buildJavac(jdk: Jdk, base: ClassArchive, resources: ClassArchive): Promise<Uint8Array> {
  const patch = `--patch-module=jdk.compiler=${sourceFolder(DRIVER)}`;
  const driver = await jdk.compile(DRIVER, [patch, ...jdk.runtimeFlags("jdk.compiler")]);
  const javac = await jdk.merge(driver, jdk.module("jdk.compiler"), jdk.module("java.compiler"));
  const warmUp = inFolder("warm-up", [["WarmUp.java", readFileSync(sourceFolder(`${DRIVER}/WarmUp.java.txt`))]]);
  return buildImage({
    classPath: (name) => javac.get(name) ?? base.get(name),
    boot: "dikast/javac/Driver#boot",
    entry: "dikast/javac/Driver#run",
    cut: [...CUT, ...CUT_FROM_JAVAC],
    empty: [...EMPTY, ...EMPTY_IN_JAVAC],
    reflected: REFLECTED,
    host: createResourceHost(new Resources(warmUp), new Resources(resources)).functions,
  }).image;
}
