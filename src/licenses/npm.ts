/** Collects the licences of a checkout's npm packages, including those of the libraries that they carry inside. */
import { existsSync, globSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { dependencyFolders, readLock } from "./lock.ts";

const LICENSE_FILE = /^(?!.*\.(?:[cm]?[jt]s|json|map)$)(?:(?:mit-|un)?licen[cs]e|copying|notice)/i;
const BROWSER_SOURCES = "{web,sandbox/browser}/**/*.{ts,tsx,css}";

/** The package's dependencies, and the development dependencies that are bundled for browsers. */
export function npmLicenses(root: string): string {
  const lock = readLock(root);
  const sources = globSync(BROWSER_SOURCES, { cwd: root })
    .map((file) => readFileSync(path.join(root, file), "utf8"))
    .join();
  const bundled = Object.keys(lock[""]?.devDependencies ?? {}).filter(
    (name) => sources.includes(`"${name}"`) || sources.includes(`"${name}/`),
  );
  return dependencyFolders(root, [...Object.keys(lock[""]?.dependencies ?? {}), ...bundled])
    .filter((key) => existsSync(path.join(root, key)))
    .sort()
    .map((key) => {
      const { version, license = "see below" } = lock[key] ?? {};
      const [name, folder] = [key.split("node_modules/").at(-1), path.join(root, key)];
      const files = licenseFiles(folder);
      const texts = files.map((file) => `-- ${file}\n\n${readFileSync(path.join(folder, file), "utf8").trim()}`);
      if (files.every((file) => file.includes("/"))) texts.unshift(licenseInReadme(folder));
      const title = `==== ${name} ${version} (${license})\nhttps://www.npmjs.com/package/${name}/v/${version}`;
      return `${[title, ...texts].join("\n\n")}\n`;
    })
    .join("\n");
}

function licenseFiles(folder: string, below = ""): string[] {
  return readdirSync(path.join(folder, below), { withFileTypes: true }).flatMap((entry) => {
    const file = path.posix.join(below, entry.name);
    if (entry.isDirectory()) return entry.name === "node_modules" ? [] : licenseFiles(folder, file);
    return LICENSE_FILE.test(entry.name) ? [file] : [];
  });
}

function licenseInReadme(folder: string): string {
  const name = readdirSync(folder).find((each) => /^readme/i.test(each));
  const text = name === undefined ? "" : readFileSync(path.join(folder, name), "utf8");
  return /^#* *licen[cs]e\s[^]*?(?=^#|(?![^]))/im.exec(text)?.[0].trim() ?? "The package has no licence text.";
}
