/** The network diagram and the proof of a verdict, in a real browser. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { layoutOf } from "../../../web/network/layout.ts";
import { NO_BROWSER } from "../browser.ts";
import { leave, newContext, openAt } from "./browser.ts";
import { hashOf, fakeContest, nodeOf } from "../contest.ts";
import { checkView } from "../pictures.ts";
import { openStage } from "../stage.ts";

test("page: network: any groups at any width: nothing overlaps, nothing leaves the picture", () => {
  for (const width of [280, 390, 700, 1200])
    for (const sizes of [[3], [5, 4], [7, 7, 6, 6, 6], [1, 12, 30, 2, 5, 5, 5, 9], Array(67).fill(3)]) {
      const groups = sizes.map((size, index) => ({
        index,
        members: Array.from({ length: size }, (_, at) => `${index}/${at}`),
      }));
      const places = layoutOf(width, groups);
      for (const [at, one] of places.groups.entries()) {
        assert.ok(
          one.x >= 0 && one.x + one.width <= width + 0.01 && one.y + one.height <= places.height,
          `${width}: ${sizes.join()}`,
        );
        for (const { x, y } of one.places) {
          assert.ok(
            x > one.x && x < one.x + one.width && y > one.y && y < one.y + one.height,
            `${width}: ${sizes.join()}`,
          );
        }
        for (const other of places.groups.slice(at + 1)) {
          const isApart =
            other.x >= one.x + one.width || one.x >= other.x + other.width || other.y >= one.y + one.height;
          assert.ok(isApart, `${width}: ${sizes.join()}: ${at}`);
        }
      }
    }
});

test("page: network: activity is listed; a proof names the signers and reports a failed verification", {
  skip: NO_BROWSER,
}, async () => {
  const made = fakeContest({ teams: 11, problems: 3 });
  const at = made.rules.startsAt + 60_000;
  const members = [nodeOf(1), nodeOf(3), nodeOf(5)];
  const submission = { submission: hashOf(8), submitter: nodeOf(2), problem: "problem-b", verdict: "WA" };
  const certificate = {
    digest: hashOf(2),
    signers: members.slice(0, 2),
    quorum: 2,
    clusterSize: 3,
    block: 5,
    checked: true,
    fault: null,
  };
  let isForged = false;
  const stage = await openStage(
    {
      ...made.answers,
      connections: {
        type: "connections",
        peers: [
          { id: nodeOf(1), path: { type: "direct" } },
          { id: nodeOf(3), path: { type: "relayed", relay: nodeOf(1) } },
        ],
        network: { directPeers: 1, relayedPeers: 1, dependents: [nodeOf(1)], trouble: null },
      },
      proof: () => ({
        type: "proof",
        proof: {
          submission,
          receipt: { block: 4, at },
          attempts: [{ attempt: 1, cluster: 1, session: 1, jury: false, leader: nodeOf(0), at, members }],
          certificate: isForged ? { ...certificate, checked: false, fault: "a signature does not fit" } : certificate,
        },
      }),
    },
    made.hello,
  );
  try {
    const page = await (await newContext({ reducedMotion: "no-preference" })).newPage();
    await openAt(page, stage, "network");
    await page.waitForSelector(".picture svg");
    assert.equal(await page.locator(".picture .group").count(), 2);
    assert.equal(await page.locator(".picture .machine").count(), 11);
    assert.equal(await page.getByRole("button", { name: "Kill the leader" }).count(), 0, "only the demo has controls");
    for (const text of ["1 direct, 1 relayed", "Relayed by", "1 node depends on this machine"])
      await page.getByText(text).waitFor();
    const judged = { ...submission, type: "judged", cluster: 1, scoreMicros: 0, signers: certificate.signers };
    made.answers.network.network.events.push({ ...judged, block: 5, at });
    await page.getByRole("link", { name: /got Wrong answer on B, signed by .* and / }).press("Enter");
    await page.getByText("2 of 3 machines signed the same result; 2 are needed").waitFor();
    await page.getByText("Your machine verified every signature.").waitFor();
    await page.locator(".replay .parcel.at-log").waitFor({ state: "attached" });
    assert.equal(await page.locator(".picture .signed").count(), 2);
    isForged = true;
    await page.reload();
    await page.getByText("Verification failed: a signature does not fit").waitFor();
  } finally {
    await leave(stage);
  }
});

test("page: network: 3 and 200 machines: all are drawn, also on a phone", { skip: NO_BROWSER }, async () => {
  for (const teams of [3, 200]) {
    const made = fakeContest({ teams, problems: 3 });
    const stage = await openStage(made.answers, made.hello);
    try {
      const page = await (await newContext({ reducedMotion: "no-preference" })).newPage();
      await openAt(page, stage, "network");
      await page.waitForSelector(".picture svg");
      assert.equal(await page.locator(".picture .machine").count(), teams);
      await checkView(page, `network-${teams}`);
    } finally {
      await leave(stage);
    }
  }
});
