/** The manifests in examples/fleet/ agree with the program. manifests.long.test.ts checks them against the engines. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { parseAllDocuments } from "yaml";
import { HAND_OVER_MS_MAX } from "../../sessions/stopping/state.ts";
import { dashed, SETTINGS } from "../../src/node/config/index.ts";
import { dikast } from "../support/in-process.ts";

function documentsIn(file) {
  const text = readFileSync(new URL(`../../examples/fleet/${file}`, import.meta.url), "utf8");
  return parseAllDocuments(text.replaceAll(/\$\{\w+:-(\w+)\}/g, "$1"), { merge: true }).map((each) => each.toJS());
}

const containersIn = (file) => documentsIn(file).flatMap(({ spec }) => spec.template?.spec.containers ?? []);
const [{ services }] = documentsIn("compose.yaml");
const [shared] = containersIn("kubernetes/every-node.yaml");
const nodes = ["sage", "standby", "judge"].flatMap((name) => {
  const [{ args, volumeMounts = [] }] = containersIn(`kubernetes/${name}.yaml`);
  return [
    { name, args, mounts: [...shared.volumeMounts, ...volumeMounts].map(({ mountPath }) => mountPath) },
    { name, args: services[name].command, mounts: services[name].volumes.map((each) => each.split(":")[1]) },
  ];
});

test("manifests: every option and variable exists and has a valid value", async () => {
  const settings = Object.entries(SETTINGS);
  for (const { args } of nodes) {
    const { stdout } = await dikast([args[0], "--help"]);
    for (const [flag, value] of args.slice(1).map((each) => each.split("="))) {
      assert.ok(stdout.includes(`  ${flag} `), flag);
      const [, setting] = settings.find(([key]) => `--${dashed(key)}` === flag) ?? [];
      if (setting !== undefined) assert.notEqual(setting.read(value), undefined, flag);
    }
  }
  const ofPods = [shared, ...containersIn("ingress/addresses.yaml")].flatMap(({ env }) => env.map(Object.values));
  for (const [name, value] of [...ofPods, ...Object.entries(services.judge.environment)])
    assert.notEqual(settings.find(([, { variable }]) => variable === name)?.[1].read(value), undefined, name);
});

const urlOf = ({ env }) => env.find(({ name }) => name === "DIKAST_GUESTS_URL").value;

test("manifests: on Kubernetes, the sage and the standby have one address, whose Service selects both", () => {
  const files = ["kubernetes/sage.yaml", "kubernetes/standby.yaml"];
  for (const containers of [files.flatMap(containersIn), containersIn("ingress/addresses.yaml")])
    assert.deepEqual(containers.map(urlOf), [urlOf(containers[0]), urlOf(containers[0])]);

  const [{ metadata, spec }] = documentsIn("kubernetes/guests.yaml");
  assert.ok(urlOf(containersIn(files[0])[0]).startsWith(`http://${metadata.name}.`));
  for (const file of files)
    assert.partialDeepStrictEqual(documentsIn(file).at(-1).spec.template.metadata.labels, spec.selector);
});

test("manifests: each node gets exactly the secrets that it uses, and a judge only its own", () => {
  for (const { name, args, mounts } of nodes) {
    const used = new Set(args.join(" ").match(/\/secrets\/\w+/g));
    assert.deepEqual(new Set(mounts.filter((each) => each.startsWith("/secrets/"))), used, name);
    if (name === "judge") assert.deepEqual([...used], ["/secrets/judge"]);
  }
});

test("manifests: every supervisor waits for the hand-over", () => {
  for (const file of [
    "fleet/compose.yaml",
    "fleet/kubernetes/every-node.yaml",
    "sage/compose.yaml",
    "sage/dikast-sage.service",
  ]) {
    const text = readFileSync(new URL(`../../examples/${file}`, import.meta.url), "utf8");
    const [, seconds] = /(?:stop_grace_period: |GracePeriodSeconds: |TimeoutStopSec=)(\d+)/.exec(text);
    assert.ok(1000 * seconds > HAND_OVER_MS_MAX, file);
  }
});
