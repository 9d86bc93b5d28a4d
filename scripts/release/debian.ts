/** Fetches packages of Debian 13 from this machine's own mirror, without installing them. apt verifies them. */
import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { parseEnv } from "node:util";
import { cachedFolder, tool } from "./tools.ts";

export const DEBIAN_SUITE = "trixie";
const KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg";

export type DebianArchitecture = "amd64" | "arm64";

export async function debianMirror(): Promise<string> {
  const system = parseEnv(readFileSync("/etc/os-release", "utf8"));
  // This reads only apt's configuration, so it works before the first `apt-get update`.
  const targets = await tool("apt-get", ["indextargets", "--no-release-info", "--format", "$(RELEASE) $(REPO_URI)"]);
  const releases = new Set([system["VERSION_CODENAME"], "stable", "oldstable"]);
  const own = targets
    .split("\n")
    .map((line) => line.split(" "))
    .filter(([release]) => releases.has(release));
  // Other vendors name their repositories after the release too.
  const mirror = own.find(([, uri = ""]) => /\/debian\/?$/.test(uri))?.[1] ?? own[0]?.[1];
  if (system["ID"] !== "debian" || mirror === undefined)
    throw new Error("this needs Debian, with a mirror in apt's sources");
  return mirror;
}

const RECORDS = "var/lib/dpkg/status.d";

/** Fetches the list of binary or source packages into `work`, and returns the options with which apt uses it. */
async function prepareApt(work: string, architecture: DebianArchitecture, type: "deb" | "deb-src"): Promise<string[]> {
  mkdirSync(path.join(work, "lists", "partial"), { recursive: true });
  const source = `${type} [signed-by=${KEYRING}] ${await debianMirror()} ${DEBIAN_SUITE} main\n`;
  writeFileSync(path.join(work, "sources.list"), source);
  const options = [
    `Dir::Etc::SourceList=${path.join(work, "sources.list")}`,
    "Dir::Etc::SourceParts=/dev/null",
    `Dir::State=${work}`,
    "Dir::State::status=/dev/null",
    `Dir::Cache=${work}`,
    `APT::Architecture=${architecture}`,
    `APT::Architectures=${architecture}`,
    "Acquire::Languages=none",
    "Acquire::Retries=3",
  ].flatMap((option) => ["-o", option]);
  await tool("apt-get", [...options, "--error-on=any", "update"]);
  return options;
}

/** Downloads exactly these packages, without their dependencies, and returns their files. */
export async function downloadPackages(
  work: string,
  architecture: DebianArchitecture,
  names: readonly string[],
): Promise<string[]> {
  const options = await prepareApt(work, architecture, "deb");
  await tool("apt-get", [...options, "download", ...names], { cwd: work });
  return readdirSync(work)
    .filter((name) => name.endsWith(".deb"))
    .map((name) => path.join(work, name));
}

/** Unpacks the packages into `root`, and records them where scanners for vulnerabilities look. */
export async function unpackDebianPackages(
  root: string,
  architecture: DebianArchitecture,
  names: readonly string[],
  check?: (file: string) => void,
): Promise<void> {
  const work = path.join(root, ".apt");
  const records = path.join(root, RECORDS);
  mkdirSync(records, { recursive: true });
  for (const file of await downloadPackages(work, architecture, names)) {
    check?.(file);
    await tool("dpkg-deb", ["--extract", file, root]);
    writeFileSync(
      path.join(records, path.basename(file).split("_")[0] ?? ""),
      await tool("dpkg-deb", ["--field", file]),
    );
  }
  rmSync(work, { recursive: true });
}

/** The source packages of everything that was unpacked into `root`, as `name=version`. */
export function sourcePackages(root: string): string[] {
  const sources = readdirSync(path.join(root, RECORDS)).map((name) => {
    const record = readFileSync(path.join(root, RECORDS, name), "utf8");
    // The field leaves out a name or version that is the binary package's own (Debian Policy 5.6.1).
    const [, source, version] = /^Source: (\S+)(?: \((.+)\))?$/m.exec(record) ?? [];
    return `${source ?? name}=${version ?? /^Version: (.+)$/m.exec(record)?.[1]}`;
  });
  return [...new Set(sources)].sort();
}

export async function downloadSources(folder: string, packages: readonly string[]): Promise<void> {
  const work = path.join(folder, ".apt");
  const options = await prepareApt(work, "amd64", "deb-src");
  await tool("apt-get", [...options, "source", "--download-only", "--only-source", ...packages], { cwd: folder });
  rmSync(work, { recursive: true });
}

/** A cached folder with the files of these packages. */
export function debianFiles(architecture: DebianArchitecture, names: readonly string[]): Promise<string> {
  const id = createHash("sha256").update(names.join()).digest("hex").slice(0, 8);
  return cachedFolder(`${DEBIAN_SUITE}-${architecture}-${id}`, (root) =>
    unpackDebianPackages(root, architecture, names),
  );
}
