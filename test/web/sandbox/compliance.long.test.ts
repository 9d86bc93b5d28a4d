/** The suite that every sandbox passes, in real browsers. */
import { test } from "node:test";
import { testSandbox } from "../../compliance/sandbox.ts";
import { BROWSERS, openRemoteSandbox } from "./remote.ts";

for (const browser of BROWSERS) {
  // WebKit has no multiple memories, which the meter's model of caches needs.
  const languages = browser.name === "WebKit" ? ["javascript"] : ["cpp", "python3", "javascript"];
  if (browser.skip) test(`sandbox in ${browser.name}`, { skip: browser.skip });
  else testSandbox(`in ${browser.name}`, () => openRemoteSandbox(browser), { exact: true, languages });
}
