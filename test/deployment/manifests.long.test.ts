/** The manifests in examples/fleet/ are valid. This starts no container. */
import { test } from "node:test";
import { runInCluster } from "./fleet/cluster.ts";

test("manifests: Compose and a real API server accept them, under the restricted security standard", (t) => {
  runInCluster(t, "api", "validate.ts");
});
