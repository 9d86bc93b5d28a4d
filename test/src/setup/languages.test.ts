import assert from "node:assert/strict";
import { test } from "node:test";
import { LanguageChoice } from "../../../src/setup/languages.ts";
import { eventually } from "../../support/eventually.ts";

test("setup: a pack's build shows its progress, then its failure, and can be tried again", async () => {
  let build;
  let isInstalled = false;
  const tools = {
    stateOf: (language) => (language !== "go" ? "docker" : isInstalled ? "ready" : "addable"),
    add: (_language, hooks) => (build = { ...Promise.withResolvers(), ...hooks }).promise,
  };
  const choice = new LanguageChoice(
    tools,
    () => {},
    async () => void (isInstalled = true),
  );
  const go = () => choice.view.find(({ language }) => language === "go");
  assert.throws(() => choice.add("rust"), /there is no pack to add for Rust/);

  choice.add("go");
  build.onProgress(0.5);
  assert.deepEqual(go(), { language: "go", state: "adding", share: 0.5, fault: null });
  build.reject(new Error("no network"));
  await eventually("the build has failed", () => !choice.isBusy);
  assert.deepEqual(go(), { language: "go", state: "addable", share: 0, fault: "no network" });

  choice.add("go");
  build.resolve();
  await eventually("the build has ended", () => !choice.isBusy);
  assert.deepEqual(go(), { language: "go", state: "ready", share: 0, fault: null });
});
