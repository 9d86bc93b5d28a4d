/** A machine that is busy, stalls or loses a container gives the right result or none. */
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { DEFAULT_IMAGE } from "../../../sandbox/docker/docker-sandbox.ts";
import { connectEngine, findImage, isPodman, LABEL, ownerLabel } from "../../../sandbox/docker/engine-client.ts";
import { Pool } from "../../../sandbox/docker/pool.ts";
import { Session } from "../../../sandbox/docker/session.ts";
import { eventually } from "../../support/eventually.ts";
import { reasonToSkip } from "./engine.ts";

/** 200 ms of processor time, and so 1.6 s on the wall clock. */
const LIMITS = { costMax: 200_000, memoryBytesMax: 2 ** 26, stdoutBytesMax: 1024, stderrBytesMax: 1024 };
const INPUT = { args: [], stdin: new Uint8Array(0) };
const ENDED = { type: "exited", code: 0 };
const HEADERS = ["stdio", "time", "unistd"].map((name) => `#include <${name}.h>\n`).join("");
const computing = (ms) => `while (clock() < ${ms} * (CLOCKS_PER_SEC / 1000));`;
/** A tenth of a processor, which is what nine other programs would leave. */
const throttle = (container) => container.update({ CpuPeriod: 50_000, CpuQuota: 5_000 });

/** Compiles each body of `main`. Every later container goes through `disturb` before it is used. */
async function sessionWith(t, disturb, ...bodies) {
  const docker = await connectEngine();
  const image = process.env.DIKAST_DOCKER_IMAGE ?? DEFAULT_IMAGE;
  const { hasOldRunner } = await findImage(docker, image);
  const programs = [];
  class DisturbedPool extends Pool {
    async take(memoryMiB) {
      const taken = await super.take(memoryMiB);
      const [newest] = await docker.listContainers({ filters: { label: [`${LABEL}=${ownerLabel()}`] } });
      if (programs.length === bodies.length) await disturb(docker.getContainer(newest.Id));
      return taken;
    }
  }
  const session = new Session(new DisturbedPool(docker, { image, hasOldRunner, memoryMiB: 256 }, 0));
  t.after(() => session.close());
  for (const body of bodies) {
    const sources = [{ name: "main.c", bytes: Buffer.from(`${HEADERS}int main(void) { ${body} }`) }];
    const { program, log } = await session.compile("c", sources, { timeMs: 60_000, memoryMiB: 256 });
    programs.push(program ?? assert.fail(log));
  }
  return [session, ...programs];
}

const skip =
  (await reasonToSkip()) ||
  ((await isPodman(await connectEngine())) && "needs a Docker engine: Podman 4 cannot throttle a running container");

describe("docker: a busy machine", { skip }, () => {
  for (const [what, body, type] of [
    ["keeps its limit", computing(150), "exited"],
    ["ends shortly after its limit", computing(280), "abstained"],
    ["never ends", "for (;;);", "cost-exceeded"],
    ["sleeps", "pause();", "cost-exceeded"],
  ]) {
    test(`a program that ${what}: ${type}`, async (t) => {
      const [session, program] = await sessionWith(t, throttle, body);
      assert.equal((await session.run(program, INPUT, LIMITS)).status.type, type);
    });
  }

  test("an interactor waits for a processor: that time is not the submission's", async (t) => {
    const bodies = ["return getchar() != 'x';", `${computing(300)} puts("x");`];
    const [session, program, interactor] = await sessionWith(t, throttle, ...bodies);
    const ran = await session.interact(
      program,
      LIMITS,
      interactor,
      { ...INPUT, files: {} },
      { ...LIMITS, costMax: 1e7 },
    );
    assert.deepEqual([ran.submission.status, ran.interactor.status], [ENDED, ENDED]);
  });

  test("the machine stalls for longer than the wall-clock limit: the program continues", async (t) => {
    const { promise, resolve } = Promise.withResolvers();
    const [session, program] = await sessionWith(t, resolve, "for (int i = 0; i < 30; i++) usleep(100000);");
    const running = session.run(program, INPUT, { ...LIMITS, costMax: 1_200_000 });
    const container = await promise;
    await eventually("it runs", async () => JSON.stringify(await container.top()).includes("./program"));
    await container.pause();
    await delay(5_000);
    await container.unpause();
    assert.deepEqual((await running).status, ENDED);
  });

  test("a container is lost: the run is repeated once, and then there is no verdict", async (t) => {
    let losses = 3;
    const lose = async (container) => losses-- > 0 && (await container.kill());
    const [session, program] = await sessionWith(t, lose, "return 0;");
    await assert.rejects(session.run(program, INPUT, LIMITS), { code: "DIKAST_SANDBOX_RUNNER" });
    assert.deepEqual((await session.run(program, INPUT, LIMITS)).status, ENDED);
  });
});
