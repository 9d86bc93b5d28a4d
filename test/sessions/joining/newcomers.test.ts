import assert from "node:assert/strict";
import { test } from "node:test";
import { AUTHORITIES_KIND } from "../../../protocol/model/index.ts";
import { handleEvent } from "../../../sessions/index.ts";
import { mayComeLate } from "../../../sessions/joining/late-joiner.ts";
import { manifestOf } from "../support/contest.ts";
import { loneNode, MEMBERS, SAGES } from "../support/lone-node.ts";

test("newcomers: a node asks to join late only if the contest allows that, and only until its end", () => {
  for (const late of [true, false]) {
    const { m, live } = loneNode(MEMBERS[0], { registration: { ...manifestOf().registration, late } });
    const endsAt = m.now + m.manifest.durationMs;
    assert.deepEqual([mayComeLate(live, endsAt - 1), mayComeLate(live, endsAt)], [late, false]);
  }
});

test("newcomers: a machine that has appointed itself shows its transfers to each new peer, and others do not", () => {
  for (const authorities of [[], undefined]) {
    const { m } = loneNode(SAGES[1]);
    m.config = { ...m.config, authorities };
    const { effects } = handleEvent(m, { type: "peer-connected", at: m.now, peer: MEMBERS[0].id });
    assert.equal(
      effects.some(({ message }) => message?.kind === AUTHORITIES_KIND),
      authorities !== undefined,
    );
  }
});
