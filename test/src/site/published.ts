/** Writes a publication's data without the page and the compilers, and reads it back as a visitor could. */
import { mkdir, readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { gunzipSync } from "node:zlib";
import { FakeSandbox } from "../../../sandbox/index.ts";
import { writeContest } from "../../../src/site/contest-files.ts";
import { DataFolder } from "../../../src/site/data-folder.ts";
import type { Publication } from "../../../src/site/index.ts";
import { evidenceOf } from "../../../web/site/evidence.ts";

export async function written(publication: Publication, directory: string) {
  await mkdir(directory, { recursive: true });
  const name = await writeContest(new DataFolder(directory), publication, {
    version: "test",
    profile: new FakeSandbox().profile,
  });
  const files = new Map<string, Buffer>();
  for (const each of await readdir(directory)) {
    const bytes = await readFile(path.join(directory, each));
    files.set(each, each.endsWith(".bin") ? gunzipSync(bytes) : bytes);
  }
  const json = (each: string) => JSON.parse(String(files.get(each)));
  const site = json(name);
  const plain = [...files.values()].map((bytes) => bytes.toString("latin1")).join("\n");
  const decoded = plain
    .match(/[A-Za-z0-9+/]{12,100000}={0,2}/g)
    ?.map((text) => Buffer.from(text, "base64").toString("latin1"));
  return {
    site,
    json,
    files,
    /** All that is published, with whatever looks like base64 decoded too. */
    text: [plain, ...(decoded ?? [])].join("\n"),
    evidence: Object.entries(site.submissions).map(([id, each]) => evidenceOf(site, id, json(each))),
  };
}
