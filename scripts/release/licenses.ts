/** Collects the licences of everything in a download, except Node's. */
import { cpSync, existsSync, globSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { openPack } from "../../sandbox/packs/index.ts";
import { dependencyFolders, readLock } from "../bundle-dependencies.ts";
import { ROOT } from "./tools.ts";

/** The texts that some packages only name. */
const COMMON = ["Apache-2.0", "MPL-2.0"];

export function writeLicenses(folder: string, app: string): void {
  mkdirSync(folder, { recursive: true });
  writeFileSync(path.join(folder, "npm-packages.txt"), npmLicenses());
  cpSync(path.join(ROOT, "sandbox/wasm/clang/prebuilt/LICENSE-LLVM.txt"), path.join(folder, "llvm.txt"));
  cpSync(path.join(ROOT, "sandbox/wasm/javascript/prebuilt/LICENSE-QuickJS.txt"), path.join(folder, "quickjs.txt"));
  cpSync(path.join(import.meta.dirname, "licenses"), folder, { recursive: true });
  for (const name of COMMON) cpSync(`/usr/share/common-licenses/${name}`, path.join(folder, `${name}.txt`));
  for (const file of globSync(path.join(app, "languages", "*"))) {
    const pack = openPack(file);
    const write = (name: string, content: string | Uint8Array): void => {
      const target = path.join(folder, pack.language, name);
      mkdirSync(path.dirname(target), { recursive: true });
      writeFileSync(target, content);
    };
    write("SOURCES.txt", `${pack.version} is built from:\n${pack.sources.join("\n")}\n`);
    for (const name of pack.names)
      if (name.startsWith("licenses/")) write(name.slice("licenses/".length), pack.read(name));
  }
}

/** The package's dependencies, and the development dependencies that are bundled into the page. */
function npmLicenses(): string {
  const lock = readLock(ROOT);
  const page = globSync("web/**/*.{ts,tsx,css}", { cwd: ROOT })
    .map((file) => readFileSync(path.join(ROOT, file), "utf8"))
    .join();
  const inPage = Object.keys(lock[""]?.devDependencies ?? {}).filter(
    (name) => page.includes(`"${name}"`) || page.includes(`${name}/`),
  );
  return dependencyFolders(ROOT, [...Object.keys(lock[""]?.dependencies ?? {}), ...inPage])
    .filter((key) => existsSync(path.join(ROOT, key)))
    .sort()
    .map((key) => {
      const { version, license = "see below" } = lock[key] ?? {};
      const texts = readdirSync(path.join(ROOT, key), { withFileTypes: true })
        .filter((entry) => entry.isFile() && /^(licen[cs]e|copying|notice)/i.test(entry.name))
        .map(({ name }) => readFileSync(path.join(ROOT, key, name), "utf8").trim());
      if (texts.length === 0) texts.push(licenseInReadme(path.join(ROOT, key, "README.md")));
      return [`==== ${key.split("node_modules/").at(-1)} ${version} (${license})`, ...texts].join("\n\n");
    })
    .join("\n\n");
}

function licenseInReadme(file: string): string {
  const text = existsSync(file) ? readFileSync(file, "utf8") : "";
  return /^#+ *licen[cs]e\s[^]*?(?=^#|(?![^]))/im.exec(text)?.[0].trim() ?? "";
}
