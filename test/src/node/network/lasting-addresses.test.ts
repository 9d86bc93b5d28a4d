import assert from "node:assert/strict";
import { test } from "node:test";
import { byScope } from "../../../../src/node/network/addresses.ts";
import { temporaryAddresses } from "../../../../system/platform/index.ts";

const TABLE = `20010db800010000000000000000000a 02 40 00 01     eth0
20010db800010000000000000000000b 02 40 00 21     eth0
20010db8000100000000000000000010 02 40 00 00     eth0
`;

for (const platform of ["linux", "win32"])
  test(`addresses: two temporary IPv6 addresses on ${platform}: the lasting one comes first`, () => {
    const own = ["a", "b", "10"].map((end) => ({ address: `2001:db8:1::${end}`, prefix: end === "10" ? 64 : 128 }));
    const all = own.map(({ address }) => `/ip6/${address}/tcp/1`);
    assert.deepEqual(
      byScope(
        all,
        temporaryAddresses(own, platform, () => TABLE),
      ),
      [all[2], all[0]],
    );
  });

test("addresses: a lasting private one is kept rather than a second, temporary public one", () => {
  const [lasting, temporary, local] = ["2a01::1", "2a01::2", "fd00::3"].map((host) => `/ip6/${host}/tcp/1`);
  assert.deepEqual(byScope([temporary, local, lasting], ["2a01::2"]), [lasting, local]);
});
