import assert from "node:assert/strict";
import { test } from "node:test";
import { connectEngine, LABEL, ownerLabel } from "../../../sandbox/docker/engine-client.ts";
import { createDockerSandbox } from "../../../sandbox/docker/index.ts";
import { testHostilePrograms } from "../hostile/suite.ts";
import { reasonToSkip } from "./engine.ts";

/** One that is warm, and one whose removal is under way. */
const CONTAINERS_MAX = 3;

const skip = await reasonToSkip();
if (skip === false) testHostilePrograms(() => createDockerSandbox({ workers: 1 }), { kind: "docker", inspect });
else test("docker: hostile programs", { skip }, () => undefined);

async function inspect(): Promise<void> {
  const filters = { label: [`${LABEL}=${ownerLabel()}`] };
  const containers = await (await connectEngine()).listContainers({ all: true, filters });
  assert.ok(containers.length <= CONTAINERS_MAX, `${containers.length} containers`);
}
