/** The command lines in `examples/` are ones that the program takes. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { parse } from "yaml";
import { dikast } from "../../../support/in-process.ts";

const SAGE = path.resolve(import.meta.dirname, "../../../../examples", "sage");

test("examples: the options of the systemd unit and of the compose file are the sage's", async () => {
  const unit = /^ExecStart=(.+)$/m.exec(readFileSync(path.join(SAGE, "dikast-sage.service"), "utf8"))?.[1] ?? "";
  const compose = parse(readFileSync(path.join(SAGE, "compose.yaml"), "utf8")) as {
    readonly services: { readonly sage: { readonly command: readonly string[] } };
  };
  const { stdout } = await dikast(["sage", "--help"]);
  const known = new Set(stdout.match(/--[a-z][a-z-]+/g));
  for (const words of [unit.split(" ").slice(2), compose.services.sage.command]) {
    assert.equal(words[0], "sage");
    const options = words.filter((word) => word.startsWith("--")).map((word) => word.split("=")[0] ?? "");
    assert.ok(options.length > 3);
    for (const option of options) assert.ok(known.has(option), option);
  }
});

test("examples: the systemd unit has no setting that stops bubblewrap", () => {
  const unit = readFileSync(path.join(SAGE, "dikast-sage.service"), "utf8");
  assert.doesNotMatch(
    unit,
    /^(ProtectKernel(Tunables|Logs)|ProtectHostname|ProcSubset|Restrict(Namespaces|SUIDSGID)|SystemCallFilter)=/m,
  );
  // bubblewrap sets up the new loopback interface through netlink.
  assert.match(unit, /^RestrictAddressFamilies=.*AF_NETLINK/m);
});
