/** The REST routes, socket commands and API token of the releases from f2bfc31 on keep working. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { connectApi } from "../../src/api/client/index.ts";
import { allows } from "../../src/api/operations/table.ts";
import { lineOf, start } from "../support/command.ts";
import { eventually } from "../support/eventually.ts";
import { RELEASED_COMMITS, releasedSample } from "../support/released.ts";

const SUBMISSION =
  "id problem language state submitted received judged verdict points completed total time memory compiler waits";

/** Each route that was released, with the fields of its reply or of its first item. */
const READS = {
  status: "contest phase starts ends paused frozen waiting judged own_waiting",
  problems: "id label name open",
  "problems/A": "id label name languages time_limit memory_limit statements samples",
  board: "rules frozen rows",
  submissions: SUBMISSION,
  "submissions/ID": SUBMISSION,
  "submissions/ID/events": SUBMISSION,
  questions: "notices questions",
};

const COMMANDS = `node connections problems statement readiness transfer-authority export export-contest-package export-feed file
  submit watch submission submissions withdraw status board peers ask order clarifications rejudgings rejudging life dispute
  disputes open-contest registrations ban`;

test("released f2bfc31: its socket commands: each is still an operation", () => {
  assert.deepEqual(
    COMMANDS.split(/\s+/).filter((name) => !allows(name, ["owner", "socket"])),
    [],
  );
});

test("released f2bfc31: a route's answer takes the released argument", async () => {
  const { ROUTES } = await import("../../src/tools/rest/index.ts");
  const page = { label: "A", name: "Sum", languages: [], limits: {}, statements: [], samples: [] };
  const backend = { service: { ask: async (_, { problem }) => ({ page: { ...page, id: problem } }) } };
  const route = ROUTES.find((each) => each.path === "/problems/{problem}");
  const { status, body } = await route.answer({
    backend,
    response: { on() {} },
    query: new URLSearchParams(),
    id: "sum",
  });
  assert.deepEqual([status, body.id], [200, "sum"]);
});

for (const release of RELEASED_COMMITS.slice(1))
  test(`released ${release}: its token and its REST routes: they work on its data directory`, () => useRest(release));

async function useRest(release: string) {
  using sample = releasedSample(release);
  const { token } = JSON.parse(readFileSync(path.join(sample.directory, "token.json"), "utf8"));
  const directory = path.join(sample.directory, "ada");
  const offline = ["--json", "--web", "off", "--sandbox", "fake", "--listen", "/ip4/127.0.0.1/tcp/0"];
  const node = start(["join", "--data-dir", directory, "--api", "127.0.0.1:0", ...offline]);
  try {
    const { api: url } = (await lineOf(node, "ready")) as { api?: string };
    const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
    const read = async (route: string) =>
      [JSON.parse((await (await fetch(`${url}rest/${route}`, { headers })).text()).split("\n")[0] ?? "")].flat()[0];
    await eventually("the problem is open", async () => (await read("problems"))?.open === true);
    const { id } = await read("submissions");
    for (const [route, fields] of Object.entries(READS)) {
      const reply = await read(route.replace("ID", id));
      assert.deepEqual(
        fields.split(" ").filter((field) => !(field in reply)),
        [],
        `${route}: ${JSON.stringify(reply)}`,
      );
    }
    for (const [route, body] of Object.entries({
      submissions: { problem: "A", files: [{ filename: "a.py", text: "print(1)\n" }] },
      questions: { problem: "A", text: "May it be zero?" },
    })) {
      const response = await fetch(`${url}rest/${route}`, { method: "POST", headers, body: JSON.stringify(body) });
      const text = await response.text();
      assert.deepEqual([response.status, /"id":"[0-9a-f]{64}"/.test(text)], [201, true], `${route}: ${text}`);
    }
    const api = await connectApi(directory);
    const replies = [
      await api.request({ type: "invite", untilMs: null }),
      await api.request({ type: "submission", submission: "0".repeat(64) }),
    ];
    api.close();
    assert.partialDeepStrictEqual(replies, [
      { type: "invite", invite: null },
      { type: "failed", code: "unknown-submission" },
    ]);
  } finally {
    node.process.kill();
    await node.ended;
  }
}
