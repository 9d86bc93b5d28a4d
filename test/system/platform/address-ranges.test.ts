import assert from "node:assert/strict";
import { test } from "node:test";
import { AddressRanges } from "../../../system/platform/index.ts";

test("address ranges: subnets, spans and single addresses end where they say", () => {
  const ranges = new AddressRanges("10.1.0.0/16; 192.0.2.20 - 192.0.2.60\n2001:db8::/64,198.51.100.7");
  assert.equal(ranges.invalid, undefined);
  for (const inside of ["10.1.255.255", "192.0.2.20", "192.0.2.60", "2001:db8::1:2", "198.51.100.7"])
    assert.ok(ranges.has(inside), inside);
  for (const outside of ["10.2.0.0", "192.0.2.19", "192.0.2.61", "2001:db8:0:1::", "198.51.100.8", ""])
    assert.ok(!ranges.has(outside), outside);
});

test("address ranges: an invalid entry is named", () => {
  for (const entry of [
    "10.1.*.*",
    "10.0.0.0/33",
    "10.0.0.9-10.0.0.1",
    "10.0.0.1-20",
    "10.0.0.1-::1",
    "lab",
    "10.0.0.0/",
  ])
    assert.equal(new AddressRanges(`10.0.0.1, ${entry}`).invalid, entry);
});
