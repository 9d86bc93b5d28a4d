/** The page of an installed `dikast`, asked for as a browser does. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

/** A demo that does not end when it is asked to fails its test. */
const DEMO_MS_MAX = 5 * 60 * 1000;

/** Starts a demo in `cwd`, opens the address that it prints, loads all that the page names, and ends the demo. */
export async function checkPage(cwd: string, environment: NodeJS.ProcessEnv): Promise<void> {
  // Nothing is submitted here, and the real sandbox would load and optimize every compiler meanwhile.
  const demo = spawn("dikast", ["demo", "--nodes", "3", "--sandbox", "fake", "--no-open", "--json"], {
    cwd,
    env: environment,
    stdio: ["ignore", "pipe", "inherit"],
    timeout: DEMO_MS_MAX,
    killSignal: "SIGKILL",
  });
  const ended = once(demo, "exit");
  try {
    const address = await printedAddress(createInterface({ input: demo.stdout }));
    // Its other lines would fill the pipe, and it would wait.
    demo.stdout.resume();
    const entered = await fetch(address, { redirect: "manual" });
    assert.equal(entered.status, 303);
    const cookie = entered.headers.getSetCookie()[0]?.split(";")[0] ?? "no cookie";
    const page = await fetch(new URL(entered.headers.get("location") ?? "", address), { headers: { cookie } });
    const html = await page.text();
    assert.equal(page.status, 200, html);
    const assets = Array.from(html.matchAll(/"(\/assets\/[^"]+)"/g), ([, asset]) => asset ?? "");
    assert.ok(assets.some((asset) => asset.endsWith(".js")));
    for (const asset of assets) {
      const answer = await fetch(new URL(asset, address), { headers: { cookie } });
      assert.equal(answer.status, 200, asset);
      assert.ok((await answer.text()).length > 0, asset);
    }
    const manual = await fetch(new URL("/manual/?role=organizer", address), { headers: { cookie } });
    assert.match(await manual.text(), /<h2 id="during-the-contest">/);
  } finally {
    demo.kill();
    await ended;
  }
  assert.equal(demo.exitCode, 0);
}

async function printedAddress(lines: AsyncIterable<string>): Promise<string> {
  for await (const line of lines) {
    const event = JSON.parse(line) as { readonly type?: string; readonly address?: string };
    if (event.type === "page" && event.address !== undefined) return event.address;
  }
  return assert.fail("the demo ended without an address of its page");
}
