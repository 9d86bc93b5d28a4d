/**
 * `scripts/with-cluster api node test/deployment/fleet/validate.ts` gives every manifest to the program that reads it.
 */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { enterCopyOfExample, shell } from "./organizer.ts";

const edit = (file, before, after) => writeFileSync(file, readFileSync(file, "utf8").replace(before, after));
// A pod that breaks the namespace's security standard causes a warning.
const apply = () => shell("kubectl apply -k . --dry-run=server --validate=strict --warnings-as-errors");

enterCopyOfExample();
await shell("docker compose config --quiet");
const balanced = JSON.parse(await shell("docker compose -f compose.yaml -f one-address.yaml config --format json"));
const { sage, standby, balancer } = balanced.services;
assert.equal(sage.environment.DIKAST_GUESTS_URL, standby.environment.DIKAST_GUESTS_URL);
const publishesGuests = ({ ports }) => ports.some(({ target }) => target === 8080);
assert.deepEqual([sage, standby, balancer].map(publishesGuests), [false, false, true]);
await shell("touch judge.secret standby.secret contest.keys.json; kubectl apply -f kubernetes/namespace.yaml");
assert.match(await apply(), /deployment.apps\/judge created/);

edit("kustomization.yaml", "# components:", "components:");
edit("kustomization.yaml", "  - kubernetes\n", "  - kubernetes\n  - autoscaler.yaml\n");
const created = await apply();
assert.match(created, /^ingress.* created/m);
assert.match(created, /^horizontalpodautoscaler.* created/m);

edit("kubernetes/every-node.yaml", "runAsNonRoot: true", "runAsNonRoot: false");
await assert.rejects(apply, /would violate PodSecurity/);
edit("kubernetes/every-node.yaml", "readinessProbe", "readynessProbe");
await assert.rejects(apply, /unknown field/);
