import assert from "node:assert/strict";
import { test } from "node:test";
import { contestFolder } from "../../src/host/machine.ts";
import { openWindow } from "./window.ts";
import { openWorld } from "../../support/world/index.ts";

test("a class's cards have the address of its open contest, in a browser that has handed none out", async (t) => {
  const world = await openWorld(t);
  const teacher = world.machine("teacher");
  const address = "127.0.0.1:8080";
  const folder = await contestFolder(world.at("loops"), "Loops", "evaluators: organizers\n");
  const args = ["sage", "--contest", folder, "--guests", address, "--web", "0"];
  const { contest } = await teacher.start(args);
  await teacher.ask(null, "create-class", { name: "9A", kind: "class" });
  await teacher.ask(null, "add-person", { class: "9A", name: "Ada" });
  await teacher.ask(null, "group-contests", { only: { contest, class: "9A" } });

  await using page = await openWindow(teacher.pageOf(null));
  page.document.defaultView.print = () => {};
  (await page.find(".classes-tabs a", "People")).click();
  await page.click("Print login cards");
  assert.ok((await page.find(".login-cards article", address)).querySelector("svg"));
});
