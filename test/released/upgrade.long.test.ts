/** A contest that a release started is continued with today's sandbox. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { lineOf, run, start } from "../support/command.ts";
import { RELEASED_COMMITS, releasedSample } from "../support/released.ts";

const LOCAL = ["--json", "--web", "off", "--listen", "/ip4/127.0.0.1/tcp/0"];

for (const release of RELEASED_COMMITS.slice(2)) {
  test(`released ${release}: after an upgrade, the organizer's machine still judges a secret contest`, async () => {
    using sample = releasedSample(release);
    const file = (name) => path.join(sample.directory, "secret", name);
    const nodes = [start(["sage", "--data-dir", file("sage"), ...LOCAL])];
    try {
      const { invite } = await lineOf(nodes[0], "ready");
      nodes.push(start(["join", invite, "--slots", "0", "--data-dir", file("ada"), ...LOCAL]));
      await lineOf(nodes[1], "ready");
      writeFileSync(file("zero.js"), "console.log(0);\n");
      const submitted = await run("submit", file("zero.js"), "--problem", "A", "--watch", "--data-dir", file("ada"));
      assert.match(submitted.stdout, /^WA /m, submitted.stderr);
    } finally {
      for (const node of nodes) node.process.kill();
      await Promise.all(nodes.map(({ ended }) => ended));
    }
  });
}
