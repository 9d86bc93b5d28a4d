/** Windows programs under Wine 10 from Debian 13, for a user whose name is not ASCII. */
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { unpackDebianPackages } from "../../scripts/release/debian.ts";
import { cachedFolder, tool } from "../../scripts/release/tools.ts";
import { QUIET, startWith, succeeds, workFolder } from "./machines.ts";

export const USER = "Zoë Müller 李";
export const PROFILE = `C:\\users\\${USER}`;

/** Wine's other dependencies are for sound and graphics, and would take minutes to install. */
const PACKAGES = [
  ["base-files", "dash", "libc-bin", "libc6", "libgcc-s1", "liblzma5", "libunwind8"],
  ["libwine", "libz-mingw-w64", "wine", "wine64"],
  // A console needs a font. With FreeType but without Fontconfig, every program that asks for one crashes.
  ["fonts-wine", "libfreetype6", "libbrotli1", "libbz2-1.0", "libpng16-16t64", "zlib1g", "libfontconfig1", "libexpat1"],
].flat();

const PROCESSES_MAX = 60;

function windowsProcesses(): number {
  return readdirSync("/proc").filter((pid) => {
    try {
      return /^\d/.test(pid) && /\.exe$|^wine/.test(readFileSync(`/proc/${pid}/comm`, "utf8").trim());
    } catch {
      return false;
    }
  }).length;
}

function wineRoot(): Promise<string> {
  return cachedFolder("wine-10-with-fonts", async (root) => {
    await unpackDebianPackages(root, "amd64", PACKAGES);
    // Debian's installation script does the same: it marks this library as a part of Wine.
    const zlib = readFileSync(path.join(root, "usr/x86_64-w64-mingw32/lib/zlib1.dll"));
    zlib.fill(0, 0x40, 0x60).write("Wine builtin DLL", 0x40);
    writeFileSync(path.join(root, "usr/lib/x86_64-linux-gnu/wine/x86_64-windows/zlib1.dll"), zlib);
    writeFileSync(
      path.join(root, "usr/share/fonts.conf"),
      "<fontconfig><dir>/usr/share/wine/fonts</dir><cachedir>/tmp</cachedir></fontconfig>",
    );
  });
}

/** @param mounts more arguments for bubblewrap. A Linux path is visible to Windows programs on drive Z:. */
export async function openWindows(mounts: readonly string[] = []) {
  const [root, work] = [await wineRoot(), workFolder()];
  const prefix = path.join(work, "prefix");
  mkdirSync(path.join(work, "tmp"));
  // The commands share this machine's processes, so that they find one Wine server, and its loopback.
  const container = [
    ["bwrap", "--ro-bind", path.join(root, "usr"), "/usr", "--ro-bind", "/etc/hosts", "/etc/hosts"],
    ["bin", "lib", "lib64"].flatMap((name) => ["--symlink", `usr/${name}`, `/${name}`]),
    ["--proc", "/proc", "--dev", "/dev", "--ro-bind", "/sys", "/sys", "--bind", path.join(work, "tmp"), "/tmp"],
    ["--bind", work, work, "--chdir", work, ...mounts],
  ].flat();
  const environment = {
    ...QUIET,
    PATH: "/usr/bin",
    HOME: work,
    USER,
    WINEPREFIX: prefix,
    WINEDEBUG: "-all",
    WINELOADER: "/usr/lib/wine/wine64",
    // A crash would start the debugger, and if that crashed for the same reason, another one, without end.
    WINEDLLOVERRIDES: "mscoree,mshtml,winemenubuilder.exe,winedbg.exe=",
    FONTCONFIG_FILE: "/usr/share/fonts.conf",
  };
  const linux = (...command: string[]) => startWith(work, [...container, ...command], environment);
  const start = (command: readonly string[], more = {}, timeoutMs?: number) =>
    startWith(work, [...container, "/usr/lib/wine/wine64", ...command], { ...environment, ...more }, timeoutMs);
  const run = (...command: string[]) => succeeds(start(command));
  const stop = async () => void (await linux("/usr/lib/wine/wineserver64", "--kill").ended);

  // The server would outlive a test that fails before it can call `stop`.
  const kill = () =>
    spawnSync(container[0], [...container.slice(1), "/usr/lib/wine/wineserver64", "--kill"], { env: environment });
  process.prependOnceListener("exit", kill);
  // A Wine that cannot start its desktop or its debugger tries again without end, and would overload the machine.
  setInterval(() => {
    if (windowsProcesses() <= PROCESSES_MAX) return;
    kill();
    throw new Error(`Wine has started more than ${PROCESSES_MAX} processes`);
  }, 1000).unref();

  mkdirSync(prefix);
  await succeeds(linux("/usr/lib/wine/wineserver64", "--persistent=1800"));
  await run("wineboot", "--init");
  // Without a graphics driver no window can be made, not even a hidden one.
  await run("reg", "add", "HKCU\\Software\\Wine\\Drivers", "/v", "Graphics", "/d", "null", "/f");
  await stop();
  await succeeds(linux("/usr/lib/wine/wineserver64", "--wait"));
  await succeeds(linux("/usr/lib/wine/wineserver64", "--persistent=1800"));

  /** Where a path below the user's folder is on Linux. */
  const at = (...parts: string[]) => path.join(prefix, "drive_c", "users", USER, ...parts);
  return {
    work,
    start,
    run,
    stop,
    at,
    /** Copies a file into the user's folder, and returns its path on Windows. */
    copyIn(file: string): string {
      copyFileSync(file, at(path.basename(file)));
      return `${PROFILE}\\${path.basename(file)}`;
    },
    /** Unpacks the portable download, and returns the command. */
    async unpack(zip: string): Promise<string[]> {
      await tool("unzip", ["-q", zip, "-d", at("dikast")]);
      return [`${PROFILE}\\dikast\\runtime\\node.exe`, `${PROFILE}\\dikast\\app\\bin\\launch\\start.cjs`];
    },
  };
}
