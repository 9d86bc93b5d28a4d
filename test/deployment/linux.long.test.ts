/** The downloads for Linux, on systems that have no Node and no network. */
import assert from "node:assert/strict";
import { chownSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { parse } from "yaml";
import { connectEngine } from "../../sandbox/docker/engine-client.ts";
import { DEBIAN_SUITE, debianFiles, debianMirror } from "../../scripts/release/debian.ts";
import { NODE_LIBRARIES } from "../../scripts/release/image-libraries.ts";
import { ROOT, tool } from "../../scripts/release/tools.ts";
import { reasonToSkip } from "../sandbox/docker/engine.ts";
import { eventually } from "../support/eventually.ts";
import { downloads, lacking, QUIET, startWith, succeeds, workFolder } from "./machines.ts";
import { assertSameRun, PORTABLE_PROGRAMS } from "./programs.ts";

let built;
const download = async (ending) =>
  (await (built ??= downloads("deb-x64", "image-x64", "linux-arm64", "sources")))(ending);

/** Runs commands with `root` as their file system, and only loopback as their network. */
function inside(root, { user, environment = {}, mounts = [], timeoutMs } = {}) {
  const work = workFolder();
  const container = ["bwrap", "--bind", root, "/", "--proc", "/proc", "--dev", "/dev", ...mounts];
  const isolation = ["--unshare-net", "--unshare-pid", "--die-with-parent", "--chdir", "/"];
  const identity = user === undefined ? [] : ["--unshare-user", "--uid", user, "--gid", user];
  const env = { ...QUIET, PATH: "/usr/sbin:/usr/bin", HOME: "/root", DIKAST_KEEP_WARM: "off", ...environment };
  return (...command) => startWith(work, [...container, ...isolation, ...identity, ...command], env, timeoutMs);
}

test("the .deb in a clean Debian: it installs, judges C++ and Go, and is removed", {
  skip: lacking("mmdebstrap"),
}, async () => {
  const root = path.join(workFolder(), "root");
  await tool("mmdebstrap", ["--variant=apt", "--include=desktop-file-utils", DEBIAN_SUITE, root, await debianMirror()]);
  const run = inside(root, { mounts: ["--ro-bind", await download("linux-x64.deb"), "/tmp/dikast.deb"] });
  await succeeds(run("sh", "-c", "! command -v node && ! command -v cc && dpkg --install /tmp/dikast.deb"));
  await succeeds(run("desktop-file-validate", "/usr/share/applications/dikast.desktop"));
  assert.ok(existsSync(path.join(root, "usr/lib/systemd/system/dikast-sage.service")));
  assert.ok(!existsSync(path.join(root, "etc/systemd/system/multi-user.target.wants/dikast-sage.service")));

  assert.match((await succeeds(run("dikast", "doctor"))).stdout, /the sandbox works/);
  await assertSameRun("shallow.cpp", path.join(root, "root"), (args) => run("dikast", ...args("/root/")).ended);
  writeFileSync(path.join(root, "root", "main.go"), 'package main\nimport "fmt"\nfunc main() { fmt.Println(6 * 7) }\n');
  assert.equal((await succeeds(run("dikast", "run", "/root/main.go"))).stdout, "42\n");

  await succeeds(run("dpkg", "--remove", "dikast"));
  assert.deepEqual(
    ["usr/lib/dikast", "root/.dikast"].map((name) => existsSync(path.join(root, name))),
    [false, true],
  );
});

test("the .deb: lintian accepts its fields and documents", { skip: lacking("lintian") }, async () => {
  // The other checks are for Debian's own archive, which allows no bundled libraries.
  const checks = "fields/mail-address,fields/required,fields/version,debian/changelog,debian/copyright,md5sums";
  await tool("lintian", ["--check-part", checks, "--fail-on", "error,warning", await download("linux-x64.deb")]);
});

test("the image: its digests are right, and it serves the Compose example's contest", {
  skip: lacking("umoci"),
}, async () => {
  const work = workFolder();
  const [layout, bundle] = [path.join(work, "layout"), path.join(work, "bundle")];
  mkdirSync(layout);
  await tool("tar", ["-xf", await download("image-x64.tar"), "-C", layout]);
  // umoci verifies every digest while it unpacks.
  await tool("umoci", ["unpack", "--image", `${layout}:dikast:latest`, bundle]);
  const { process: entry } = JSON.parse(readFileSync(path.join(bundle, "config.json"), "utf8"));
  assert.deepEqual([entry.args, entry.user.uid], [["/usr/bin/dikast"], 1000]);

  const root = path.join(bundle, "rootfs");
  const licenses = path.join(root, "usr/lib/dikast/licenses");
  assert.ok(existsSync(path.join(licenses, "java/patches/tools/PackTool.java")));
  const [, glibc] = /^glibc=(.+)$/m.exec(readFileSync(path.join(licenses, "debian.txt"), "utf8"));
  const sources = await tool("tar", ["-tf", await download("gpl-sources.tar")]);
  assert.ok(sources.includes(`/debian/glibc_${glibc}.dsc`) && sources.includes("/openjdk-"), sources);
  assert.equal((await tool("stat", ["--format=%u", path.join(root, "data")])).trim(), "1000");
  // The container's user is this test's user outside.
  chownSync(path.join(root, "data"), 0, 0);
  const environment = Object.fromEntries(entry.env.map((line) => line.split("=")));
  const run = inside(root, { user: "1000", environment });
  await succeeds(run(...entry.args, "contest", "new", "/contest"));
  await assertSameRun("shallow.cpp", path.join(root, "data"), (args) => run(...entry.args, ...args("/data/")).ended);

  const { sage } = parse(readFileSync(path.join(ROOT, "examples/sage/compose.yaml"), "utf8")).services;
  assert.equal(sage.image, "dikast:latest");
  const command = sage.command.map((word) => word.replace(/\$\{\w+:-(\w+)\}/, "$1"));
  const [health, ...healthArgs] = sage.healthcheck.test.slice(1);
  const engine = `const { spawn, spawnSync } = require("node:child_process");
    const sage = spawn("dikast", ${JSON.stringify(command)}, { stdio: "inherit" }).on("exit", () => process.exit(1));
    setInterval(() => spawnSync(${JSON.stringify(health)}, ${JSON.stringify(healthArgs)}).status === 0 && process.exit(0), 1000);`;
  await succeeds(
    inside(root, { user: "1000", environment: { ...environment, DIKAST_LISTEN: undefined } })("node", "-e", engine),
  );
});

const docker = async (...args) => (await tool("docker", args)).trim();

test("the image on an engine: the Compose example becomes healthy, stops in time and keeps its contest", {
  skip: lacking() || (await reasonToSkip()),
}, async (t) => {
  const { sage } = parse(readFileSync(path.join(ROOT, "examples/sage/compose.yaml"), "utf8")).services;
  const contest = path.join(workFolder(), "contest");
  await tool("cp", ["-R", path.join(ROOT, "examples/demo"), contest]);
  await docker("load", "--input", await download("image-x64.tar"));
  const container = await (await connectEngine()).createContainer({
    Image: sage.image,
    Cmd: sage.command.map((word) => word.replace(/\$\{\w+:-(\w+)\}/, "$1")),
    Healthcheck: {
      Test: sage.healthcheck.test,
      Interval: 1e9,
      Timeout: Number.parseInt(sage.healthcheck.timeout) * 1e9,
    },
    HostConfig: { Init: sage.init, NetworkMode: "none", Binds: [sage.volumes[0].replace("./contest", contest)] },
  });
  t.after(() => container.remove({ force: true, v: true }));
  const invites = [];
  while (invites.length < 2) {
    await container.start();
    const isHealthy = async () => {
      const { State } = await container.inspect();
      assert.ok(State.Running, String(await container.logs({ stdout: true, stderr: true })));
      return State.Health.Status === "healthy";
    };
    await eventually("it is healthy", isHealthy, 120_000);
    invites.push(/dikast:\/\/\S+/.exec(await docker("exec", container.id, "dikast", "invite"))[0]);
    await container.stop({ t: Number.parseInt(sage.stop_grace_period) });
    assert.equal((await container.inspect()).State.ExitCode, 0);
  }
  assert.equal(invites[1], invites[0]);
});

test("arm64 under qemu: each built-in language gets the same verdict, output and cost as on x64", {
  skip: lacking(),
}, async (t) => {
  const root = workFolder();
  await tool("cp", ["-a", `${await debianFiles("arm64", NODE_LIBRARIES)}/.`, root]);
  await tool("cp", [path.join(await debianFiles("amd64", ["qemu-user"]), "usr/bin/qemu-aarch64"), root]);
  await tool("tar", [
    "-xf",
    await download("linux-arm64.tar.gz"),
    "-C",
    path.join(root, "root"),
    "--strip-components=1",
  ]);
  // Without binfmt_misc, which would change this whole machine, Node's children have to be started through qemu too.
  writeFileSync(
    path.join(root, "emulate.cjs"),
    `const processes = require("node:child_process");
    const { spawn } = processes;
    processes.spawn = (program, args, options) => spawn("/qemu-aarch64", [program, ...args], options);
    require("node:module").syncBuiltinESMExports();`,
  );
  const command = [
    "/qemu-aarch64",
    "/root/runtime/node",
    "--require",
    "/emulate.cjs",
    "/root/app/bin/launch/start.cjs",
  ];
  // Emulated, compiling Python or Clang to machine code takes many minutes.
  const emulated = (args) => inside(root, { timeoutMs: 25 * 60_000 })(...command, ...args("/tmp/")).ended;
  for (const name of Object.keys(PORTABLE_PROGRAMS))
    await t.test(name, async () => await assertSameRun(name, path.join(root, "tmp"), emulated));
});
