/** Whether this machine has an engine and the image; tests that need them say why they are skipped. */
import { createDockerSandbox } from "../../../sandbox/docker/index.ts";

/** `false`, or the reason. The image's name comes from `DIKAST_DOCKER_IMAGE`. */
export async function reasonToSkip(): Promise<string | false> {
  // Hostile programs run only on an engine that was chosen for them.
  if (process.env["DOCKER_HOST"] === undefined && process.env["DIKAST_TEST_DOCKER"] !== "required")
    return `needs a Docker engine: ${process.env["DIKAST_TEST_NO_ENGINE"] ?? "set DOCKER_HOST, or use scripts/with-engine"}`;
  try {
    await (await createDockerSandbox()).close();
    return false;
  } catch (error) {
    if (process.env["DIKAST_TEST_DOCKER"] === "required") throw error;
    return `needs a Docker engine: ${error instanceof Error ? error.message : String(error)}`;
  }
}
