/** A private id reaches the organizer's own exports, and what was done with ids in 0.7.0 keeps its effect. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { test } from "node:test";
import { TeamStore } from "../../../../src/node/roster/index.ts";
import { memoryNode } from "../../../support/memory-node.ts";

const LIST = "Team,ICPC ID\nAnn,icpc-ann\nBob,icpc-wrong\nCy,icpc-cy\n";

test("external ids: an organizer edits and exports them", async (t) => {
  const { node, call, until, dataDirectory } = await memoryNode(t, "name: Cup\n");
  await call("import-roster", { files: [{ name: "list.csv", bytes: btoa(LIST) }] });
  const [ann, bob, cy] = (await call("roster")).teams.map(({ id }) => id);
  await call("roster-edit", { teams: [bob], externalId: "private-bob" });
  await call("roster-edit", { teams: [cy], icpcId: "icpc-cy", externalId: "private-cy" });
  await call("open-contest");
  const logged = (team) => node.state.live?.ledger.administration.teams.get(team);
  await until("the teams are logged", () => logged(cy) !== undefined, 100);
  assert.deepEqual([logged(bob).externalId, logged(cy).externalId], [undefined, "icpc-cy"]);

  const having = [];
  for (const what of ["csv", "json", "tsv", "feed", "html", "archive"]) {
    const { file } = await call("download", { what });
    if ((await readFile(path.join(dataDirectory, "downloads", file))).includes("private-bob")) having.push(what);
  }
  assert.deepEqual(having, ["csv", "json", "tsv", "feed"]);
  const directory = path.join(dataDirectory, "package");
  await call("export-contest-package", { directory, version: "2023-06" });
  assert.match(await readFile(path.join(directory, "teams.json"), "utf8"), /"icpc_id": "private-bob"/);

  // This is how 0.7.0 stored an ICPC id.
  const store = new TeamStore(node.organizing.desk);
  await store.write([{ ...store.recordOf(ann), icpcId: undefined, externalId: "icpc-ann" }]);
  await call("roster-edit", { teams: [ann], seat: "7" });
  await until("the seat is logged", () => logged(ann).seat === "7", 100);
  assert.equal(logged(ann).externalId, "icpc-ann");
});

test("external ids: teams that were added by hand have them in the grades", async (t) => {
  const { node, call, until } = await memoryNode(t, "name: Cup\n");
  const { team } = await call("roster-add", { name: "Ann", externalId: "private-ann" });
  await call("open-contest");
  await until("the team is logged", () => node.state.live?.ledger.administration.teams.has(team.id), 100);
  assert.match((await call("grades")).csv, /private-ann/);
});
