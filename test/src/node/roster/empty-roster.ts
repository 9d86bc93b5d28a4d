/** A roster before the start, in a temporary data directory. `save` imports a list whose lines end with "|". */
import assert from "node:assert/strict";
import { readRoster } from "../../../../src/classroom/lists/index.ts";
import { LwwMap } from "../../../../src/node/desk/index.ts";
import { Roster, TeamStore } from "../../../../src/node/roster/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";
import { MemoryStore } from "../../../support/memory-store.ts";

export async function emptyRoster(t) {
  const cwd = await temporaryDirectory(t);
  const options = {
    dataDirectory: cwd,
    store: new TeamStore(new LwwMap(new MemoryStore(), () => undefined, Date.now)),
    machine: { manifest: () => ({ protocol: 7 }), sage: () => null, nodesNamed: () => [], participant: { live: null } },
    appearance: async () => null,
    onError: assert.ifError,
  };
  const roster = new Roster(options);
  const save = async (text, answers) => {
    const { rows } = await readRoster([{ name: "list.csv", bytes: Buffer.from(text.replaceAll("|", "\n")) }]);
    await roster.import(rows, answers);
  };
  return { cwd, options, roster, save };
}
