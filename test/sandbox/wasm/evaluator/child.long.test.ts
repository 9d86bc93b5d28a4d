/** A process that cannot start or dies at the wrong moment is an answer, and never ends the node. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import path from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { temporaryDirectory } from "../../../support/directories.ts";

const EVALUATOR = path.resolve(import.meta.dirname, "../../../../sandbox/wasm/evaluator");

const moduleUrl = (name) => JSON.stringify(pathToFileURL(path.join(EVALUATOR, name)).href);

/** In a process of its own: an unhandled rejection would end it. */
function run(script: string, options = {}): string {
  const source = `import { Child } from ${moduleUrl("child.ts")};\n${script}\nconsole.log("lives on");`;
  return execFileSync(process.execPath, ["--input-type=module-typescript", "--eval", source], {
    encoding: "utf8",
    timeout: 60_000,
    ...options,
  });
}

test("child process: no file descriptor is left to start it: an error is reported", {
  skip: process.platform === "win32" && "Windows does not limit them",
}, () => {
  const said = run(`
    import { openSync } from "node:fs";
    try { for (;;) openSync("/dev/null", "r"); } catch {}
    const child = new Child({ entry: "./compile-process", execArgv: [], arguments: ["/nowhere"] });
    await child.started().catch((error) => console.log(error.code));
    await child.kill();
    await new Promise((resolve) => setTimeout(resolve, 100));`);
  assert.equal(said, "DIKAST_SANDBOX_PROCESS\nlives on\n");
});

test("child process: killed before the first request: its exit is reported", () => {
  const said = run(`
    const child = new Child({ entry: "./compile-process", execArgv: ["--eval", "process.kill(process.pid, 'SIGKILL')"], arguments: ["/nowhere"] });
    child.send({ type: "warm" });
    await child.started().catch((error) => console.log(error.code));
    child.send({ type: "warm" });
    await child.kill();
    await new Promise((resolve) => setTimeout(resolve, 100));`);
  assert.equal(said, "DIKAST_SANDBOX_PROCESS\nlives on\n");
});

test("child process: killed while it starts: the wait for it ends", () => {
  const said = run(`
    const child = new Child({ entry: "./compile-process", execArgv: [], arguments: ["/nowhere"] });
    await Promise.all([child.started().catch((error) => console.log(error.code)), child.kill()]);`);
  assert.equal(said, "DIKAST_SANDBOX_CLOSED\nlives on\n");
});

test("compile service: closed during a compilation: nothing keeps the process alive", () => {
  const said = run(`
    import { CompileService } from ${moduleUrl("compile-service.ts")};
    import { defaultCacheDirectory } from ${moduleUrl("options.ts")};
    const service = new CompileService({ processes: 1, cacheDirectory: defaultCacheDirectory(), execArgv: [], lowPriority: false });
    await service.warm([]);
    void service.compile({ language: "c", sources: [], limits: { timeMs: 60_000, memoryMiB: 2048 } });
    await service.close();`);
  assert.equal(said, "lives on\n");
});

test("child process: a terminal's signals reach the whole group: it lives on for the hand-over", {
  skip: process.platform === "win32" && "Windows has no process groups",
}, async (t) => {
  const script = `
    const cache = ${JSON.stringify(await temporaryDirectory(t))};
    const children = [cache, undefined].map(
      (cacheDirectory) => new Child({ entry: "./compile-process", execArgv: [], arguments: [cache], cacheDirectory }),
    );
    await Promise.all(children.map((child) => child.started()));
    for (const signal of ["SIGINT", "SIGHUP"]) process.on(signal, () => {}).kill(-process.pid, signal);
    await new Promise((resolve) => setTimeout(resolve, 200));
    console.log(children.map((child) => child.isAlive).join());
    await Promise.all(children.map((child) => child.kill()));`;
  assert.equal(run(script, { detached: true }), "true,true\nlives on\n");
});
