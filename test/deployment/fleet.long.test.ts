/** examples/fleet/ with the real image, on real engines, under steady submissions. */
import { test } from "node:test";
import { runInCluster } from "./fleet/cluster.ts";
import { downloads, lacking } from "./machines.ts";

let built;
const image = async () => (await (built ??= downloads("image-x64")))("image-x64.tar");
const options = { skip: lacking() };

test("Compose: judges and the sage stop, and no verdict is lost or late", options, async (t) => {
  runInCluster(t, "compose", "compose.ts", await image());
});

test("Kubernetes: judges scale and restart, pods are deleted, and no verdict is lost or late", options, async (t) => {
  runInCluster(t, "kubernetes", "kubernetes.ts", await image());
});
