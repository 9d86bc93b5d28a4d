/** A coach makes a round from her club's bank. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setupPage } from "../../../bin/commands/web/setup.ts";
import { CLASS_OPERATIONS } from "../../../src/api/operations/classes.ts";
import { callClassOperation } from "../../../src/classroom/operations/operations.ts";
import { startPage } from "../../../src/host/page.ts";
import { writeClientManifest } from "../../../src/servers/page/client-build.ts";
import { FirstPage } from "../../../src/servers/page/index.ts";
import { addToBank } from "../../../src/setup/index.ts";
import { clubRig, packageFiles } from "../../src/classroom/bank/rig.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { eventually } from "../../support/eventually.ts";
import { writeTree } from "../../support/trees.ts";
import { openWindow } from "./window.ts";

test("the bank: ticks outlast a change of filters, and the draft says whose tests are not secret", async (t) => {
  const { root, outside, hold } = await clubRig(t);
  await addToBank(root, await writeTree(outside, { ...packageFiles("a", "Roads"), ...packageFiles("b", "Rivers") }));
  await hold("One", packageFiles("a", "Roads"), { schedule: { testsGivenOut: { a: "published" } } });

  process.env.DIKAST_DEV_PAGE = await temporaryDirectory(t);
  await writeClientManifest(process.env.DIKAST_DEV_PAGE, { script: "", imports: [], styles: [], files: [] });
  await using opened = new AsyncDisposableStack();
  opened.defer(() => void delete process.env.DIKAST_DEV_PAGE);
  const making = opened.adopt(setupPage(root, { sandbox: "fake" }, assert.fail), ({ close }) => close());
  const home = new FirstPage({ version: "0", earlier: () => [], making });
  const backend = {
    call: async (name, request) =>
      await (name in CLASS_OPERATIONS
        ? callClassOperation({ options: { root } }, name, request)
        : home.call(name, request)),
    listen: (listener) => home.listen(listener),
  };
  const server = opened.adopt(await startPage({ dataDirectory: root, port: 0, backend }), (each) => each.close());
  const page = opened.use(await openWindow(server.addressWithToken));
  const tick = async (text, within = "li") => (await page.find(within, text)).querySelector("input").click();

  (await page.find(".classes-tabs a", "Problems")).click();
  await page.find("li", "Seen · Tests not secretOne");
  await tick("Roads");
  await tick("No member has seen it", "label");
  await eventually(
    "Roads is hidden",
    () => !page.document.querySelector(".classes-people").textContent.includes("Roads"),
  );
  await tick("Rivers");
  await page.find("span", "2 ticked");
  await page.click("Make a round");
  await page.find("h3", "B. Rivers");
  await page.find(".draft-summary", "Secret tests, except for A");
  await page.find(".setup-problem", "The tests of A are not secret. They were published after “One”.");
});
