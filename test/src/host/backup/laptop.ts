/** A data directory with real stores, bundles and classes, but without nodes. */
import { mkdir } from "node:fs/promises";
import path from "node:path";
import { keyOf } from "../../../../src/host/key.ts";
import { hashOfText } from "../../../../protocol/model/index.ts";
import { BundleFiles } from "../../../../src/node/bundles/index.ts";
import { freePlace, saveMembership } from "../../../../src/node/config/index.ts";
import { openStore } from "../../../../src/node/store/index.ts";
import { temporaryDirectory } from "../../../support/directories.ts";

export async function laptop(t) {
  const directory = await temporaryDirectory(t);
  const at = (...names) => path.join(directory, ...names);
  await Promise.all([mkdir(at("data")), mkdir(at("stick"))]);
  await keyOf(at("data"));
  return { root: at("data"), stick: at("stick"), at };
}

export async function addContest(root, name, pack = Buffer.from(`tests of ${name}`)) {
  const known = { contest: hashOfText(name), role: "sage", sages: [], name, directory: freePlace(root, name) };
  const bundles = new BundleFiles(path.join(known.directory, "bundles"));
  const bundle = bundles.pathOf(await bundles.add([pack]));
  await saveMembership(known.directory, known);
  await setMark(known, "none");
  return { ...known, bundle };
}

export async function setMark({ directory }, mark) {
  const store = await openStore(path.join(directory, "store"));
  await store.write([{ key: "mark", value: Buffer.from(mark) }]);
  await store.close();
}
