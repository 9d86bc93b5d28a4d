/** The JDK as the Java and Kotlin recipes use it: its classes, and its tools, which compile our Java sources. */
import { existsSync, globSync, readFileSync } from "node:fs";
import { mkdir, readFile } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { SandboxError } from "../../../sandbox.ts";
import { type ClassArchive, readArchive } from "../../../wasm/jvm/languages/class-archive.ts";
import { conda, type Download, type RecipeContext } from "../../recipe.ts";

export const JDK_VERSION = "21.0.10";
export const JDK_SOURCE_CODE = `https://github.com/openjdk/jdk21u/tree/jdk-${JDK_VERSION}-ga`;
const JVM_FOLDER = new URL("../../../wasm/jvm/", import.meta.url);
/** What both recipes depend on. */
export const JVM_INPUTS: readonly URL[] = [
  new URL("./", import.meta.url),
  JVM_FOLDER,
  new URL("../binary/", JVM_FOLDER),
  new URL("../meter/", JVM_FOLDER),
];

export const JDK: Download = conda(
  "linux-64/openjdk-21.0.10-ha668962_0.conda",
  "87126a0022812fb81df02f6807a6c844bf43bffbf51a1320fbc41647cae0fcb2",
  186_176_709,
);
const HOME = "lib/jvm";
const UNUSED = /^lib\/jvm\/(man|include|lib\/(src\.zip|fonts|ct\.sym))/;
/** The tools run for seconds only, so the optimizing compiler and a parallel collector would not pay off. */
const JVM_FLAGS = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData"];
const ASM = ["jdk.internal.org.objectweb.asm", "jdk.internal.org.objectweb.asm.tree"];
const ASM_FLAGS = ASM.map((name) => `--add-exports=java.base/${name}=ALL-UNNAMED`);
const LOCALE_FLAGS = ["--add-exports=java.base/sun.util.locale.provider=ALL-UNNAMED"];
const LICENSED_MODULES = ["java.base", "jdk.compiler"];

export class Jdk {
  readonly #context: RecipeContext;
  readonly #home: string;
  readonly #programs: string;
  readonly #tools: string;
  /** The compiled classes of `runtime/`. */
  readonly runtime: string;

  private constructor(context: RecipeContext, home: string, toolHome: string = home) {
    this.#context = context;
    this.#home = home;
    this.#programs = path.join(toolHome, "bin");
    this.#tools = path.join(context.workDirectory, "tools");
    this.runtime = path.join(context.workDirectory, "runtime");
  }

  static async prepare(context: RecipeContext): Promise<Jdk> {
    const toolHome = installedJdk(`${process.platform}-${process.arch}`, process.env.JAVA_HOME);
    const unpacked = await context.unpack(JDK, (name) => name.startsWith(`${HOME}/`) && !UNUSED.test(name));
    const jdk = new Jdk(context, path.join(unpacked, HOME), toolHome);
    await jdk.compile("tools", [...ASM_FLAGS, ...LOCALE_FLAGS]);
    await jdk.compile("runtime", [`--patch-module=java.base=${sourceFolder("runtime")}`]);
    return jdk;
  }

  module(name: string): string {
    return path.join(this.#home, "jmods", `${name}.jmod`);
  }

  /** Compiles the sources in a folder of `sandbox/wasm/jvm`, and returns the directory of the classes. */
  async compile(folder: string, flags: readonly string[]): Promise<string> {
    const output = path.join(this.#context.workDirectory, path.basename(folder));
    const cwd = sourceFolder(folder);
    const sources = globSync("**/*.java", { cwd }).toSorted();
    const options = ["-g:none", "-nowarn", "-proc:none", "-encoding", "UTF-8", "-XDstringConcat=inline", "-d", output];
    await mkdir(output, { recursive: true });
    const args = [...JVM_FLAGS.map((flag) => `-J${flag}`), ...options, ...flags, ...sources];
    await this.#context.run(path.join(this.#programs, "javac"), args, { cwd });
    return output;
  }

  /** The flags with which sources in `module` can call the runtime. */
  runtimeFlags(module: string): readonly string[] {
    const exports = ["dikast.rt", "dikast.vm"].map((name) => `--add-exports=java.base/${name}=${module}`);
    return [`--patch-module=java.base=${this.runtime}`, ...exports];
  }

  /** All files of directories, jars and modules. Of files with the same name, the first one counts. */
  async merge(...inputs: readonly string[]): Promise<ClassArchive> {
    return await this.#runTool("merge", inputs);
  }

  /** As `merge`, but without the checks that Kotlin puts into every method. */
  async shrink(...inputs: readonly string[]): Promise<ClassArchive> {
    return await this.#runTool("shrink", inputs);
  }

  /** The public API of all modules, without code. */
  async signatures(): Promise<ClassArchive> {
    const modules = globSync("*.jmod", { cwd: path.join(this.#home, "jmods") }).toSorted();
    const usable = modules.filter((name) => !name.startsWith("jdk.incubator."));
    return await this.#runTool(
      "signatures",
      usable.map((name) => this.module(path.basename(name, ".jmod"))),
    );
  }

  /** The data of all locales, under the name by which the runtime reads it. */
  async locales(): Promise<readonly [string, Uint8Array]> {
    const output = path.join(this.#context.workDirectory, "locales");
    const key = [sourceFolder("tools/LocaleTable.java"), path.join(this.#programs, "..", "release")];
    const flags = [...JVM_FLAGS, ...LOCALE_FLAGS, "--add-opens=java.base/java.text=ALL-UNNAMED"];
    const record = async (): Promise<Uint8Array> => {
      await this.#context.run(path.join(this.#programs, "java"), [...flags, "-cp", this.#tools, "LocaleTable", output]);
      return await readFile(output);
    };
    return [
      "locales",
      await this.#context.cached(
        "locales",
        key.map((file) => readFileSync(file)),
        record,
      ),
    ];
  }

  read(name: string): Uint8Array {
    return readFileSync(path.join(this.#home, name));
  }

  licenses(): readonly (readonly [string, Uint8Array])[] {
    const patterns = LICENSED_MODULES.map((name) => `${name}/*`);
    const names = globSync(patterns, { cwd: path.join(this.#home, "legal") }).toSorted();
    return names.map((name) => [`licenses/openjdk/${name.replaceAll(path.sep, "/")}`, this.read(`legal/${name}`)]);
  }

  async #runTool(command: string, inputs: readonly string[]): Promise<ClassArchive> {
    const output = path.join(this.#context.workDirectory, "archive");
    const args = [...JVM_FLAGS, ...ASM_FLAGS, "-cp", this.#tools, "PackTool", command, output, ...inputs];
    await this.#context.run(path.join(this.#programs, "java"), args);
    return readArchive(await readFile(output));
  }
}

/**
 * The pack's classes always come from the pinned JDK, but its programs run only on x86-64 Linux. Other systems use the
 * programs of their own JDK, whose directory this returns.
 * @throws SandboxError if that is needed and missing.
 */
export function installedJdk(host: string, javaHome: string | undefined): string | undefined {
  if (host === "linux-x64") return undefined;
  const release = path.join(javaHome ?? "", "release");
  if (javaHome && existsSync(release) && /^JAVA_VERSION="21\b/m.test(readFileSync(release, "utf8"))) return javaHome;
  const advice = 'Set JAVA_HOME to one, or add a pack that was built elsewhere with "dikast languages add FILE"';
  throw new SandboxError("DIKAST_SANDBOX_PACK_BUILD", `building this pack on ${host} needs a JDK 21. ${advice}`);
}

/** The source code of our changes in these folders, as files of a pack. The GPL requires it beside the result. */
export function patchFiles(...folders: readonly string[]): readonly (readonly [string, Uint8Array])[] {
  const patterns = folders.map((folder) => `${folder}/**/*.{java,txt}`);
  const cwd = sourceFolder("");
  return [
    ["licenses/PATCHES.txt", readFileSync(new URL("PATCHES.txt", import.meta.url))],
    ...globSync(patterns, { cwd }).map(
      (name) => [`licenses/patches/${name.replaceAll(path.sep, "/")}`, readFileSync(path.join(cwd, name))] as const,
    ),
  ];
}

export function sourceFolder(name: string): string {
  return fileURLToPath(new URL(name, JVM_FOLDER));
}
