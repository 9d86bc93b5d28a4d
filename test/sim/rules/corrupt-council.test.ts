/** Liars who also hold the leader and the council can log whatever the fold accepts, and keep sources to themselves. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { confirmationProgress } from "../../../sessions/index.ts";
import { decodeBody } from "../../../src/model/index.ts";
import { ATTEMPTS_MAX } from "../../../src/model/messages/evaluation.ts";
import { begin } from "../forks/script.ts";
import { finalize, lie, range, verdictOf, wait } from "./liars.ts";

const SMALL = { participants: 4, clusterSize: 4, problems: 2, durationMs: 100_000 };
const ALL = range(1, 4);
const progress = (s) => confirmationProgress(s.state(), s.state().live);

/** Stands for entries that an honest council would have refused. */
function editLogged(s, id, nodes, fields) {
  for (const node of nodes) Object.assign(s.ledger(node).submissions.get(id), fields);
}

function withholdSource(s, id) {
  const inbound = (event) => {
    if (event.message?.kind !== "submission-request") return event;
    const { kind, body, signer } = event.message;
    const submissions = decodeBody(kind, body).submissions.filter((each) => each !== id);
    if (submissions.length === 0) return undefined;
    return { ...event, message: s.sign(s.contest.nodeOf.get(signer), kind, { submissions }) };
  };
  for (const node of ALL) s.world.hosts[node].interceptors = [{ name: "withholding", inbound }];
}

for (const field of ["problem", "language", "submitter"])
  test(`a receipt names another ${field} than its source: the verdict is not confirmed, and a person decides`, () => {
    const s = begin(SMALL);
    const id = s.submit(1, "AC", 2000);
    wait(s, 1);
    editLogged(s, id, [0], { [field]: { problem: "p1", language: "c", submitter: "a rival" }[field] });
    s.until(110);
    assert.deepEqual([verdictOf(s, id, 0), progress(s).confirmed, finalize(s)], ["AC", 0, "unconfirmed"]);
    assert.match(progress(s).stuck[0].reason, /receipt/);
  });

test("a receipt names another problem than its source: no honest machine signs a verdict", () => {
  const s = begin(SMALL);
  const id = s.submit(1, "AC", 2000);
  wait(s, 1);
  editLogged(s, id, range(0, 4), { problem: "p1" });
  wait(s, 60);
  assert.equal(verdictOf(s, id), undefined);
});

test("the leader has used up the attempts that a correction needs: the sage keeps running, and a person decides", () => {
  const s = begin(SMALL);
  lie(s, ALL);
  const id = s.submit(1, "WA");
  wait(s, 0.4);
  const [first] = s.ledger().submissions.get(id).assignments;
  editLogged(s, id, range(0, 4), { assignments: Array.from({ length: ATTEMPTS_MAX }, () => first) });
  s.until(110);
  assert.equal(finalize(s), "unconfirmed");
});

test("the liars delay their verdict, withhold the source and leave: finalizing stops", () => {
  const s = begin(SMALL);
  lie(s, ALL);
  const id = s.submit(1, "WA", 200_000);
  withholdSource(s, id);
  s.world.runWhile(() => s.ledger().judged === 0, 900e6, 1e6);
  assert.equal(verdictOf(s, id, 0), "AC");
  for (const node of ALL) s.world.crash(node);
  wait(s, 400);
  assert.equal(finalize(s), "unconfirmed");
});

test("the liars withhold a source and leave, and the sage restarts: finalizing stops", () => {
  const s = begin(SMALL);
  const reform = lie(s, ALL);
  const id = s.submit(1, "WA");
  withholdSource(s, id);
  wait(s, 1);
  reform();
  s.submit(2, "AC");
  s.until(220);
  assert.deepEqual([verdictOf(s, id), progress(s).confirmed], ["AC", 1]);
  for (const node of range(0, 4)) s.world.crash(node);
  s.world.start(0);
  wait(s, 400);
  assert.equal(finalize(s), "unconfirmed");
});
