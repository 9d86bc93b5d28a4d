/** Reads and cuts one PDF with pdf.js. The build bundles this file, so the package does not depend on pdf.js. */
import assert from "node:assert/strict";
import { on } from "node:events";
import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { parentPort, workerData } from "node:worker_threads";
import { getDocument, version } from "pdfjs-dist/legacy/build/pdf.mjs";
import "pdfjs-dist/legacy/build/pdf.worker.min.mjs";
import { hiddenIn } from "./hidden.ts";
import { type Line, type Page, refused, type Replies, type Request, usualSize } from "./model.ts";

/** The booklet of a long contest has about 50 pages. */
const PAGES_MAX = 300;
/** CJK fonts need these. The package has them among the page's assets. */
const CHARACTER_MAPS = import.meta.url.endsWith(".ts")
  ? new URL("cmaps", import.meta.resolve("pdfjs-dist/package.json"))
  : new URL(`../../../../web/pdfjs-${version}`, import.meta.url);

interface Run extends Line {
  readonly x: number;
  readonly y: number;
}

const pdf = await getDocument({
  data: new Uint8Array(await readFile(workerData as string)),
  cMapUrl: `${fileURLToPath(CHARACTER_MAPS)}/`,
  useWasm: false,
}).promise;

async function read(): Promise<Replies["read"]> {
  if (pdf.numPages > PAGES_MAX) return refused(`it has more than ${PAGES_MAX} pages`);
  const pages: Page[] = [];
  for (let number = 1; number <= pdf.numPages; number += 1) {
    const { items, styles } = await (await pdf.getPage(number)).getTextContent();
    const runs = items.flatMap((item) => {
      if (!("str" in item) || item.str.trim() === "") return [];
      const isCode = styles[item.fontName]?.fontFamily === "monospace";
      return [
        { text: item.str, size: item.height, isCode, x: Number(item.transform[4]), y: Number(item.transform[5]) },
      ];
    });
    pages.push(linesOf(runs));
  }
  return { type: "pages", pages };
}

function linesOf(runs: readonly Run[]): Line[] {
  const rows: Run[][] = [];
  for (const run of runs.toSorted((a, b) => b.y - a.y)) {
    const row = rows.at(-1);
    if (row?.[0] !== undefined && row[0].y - run.y < run.size / 2) row.push(run);
    else rows.push([run]);
  }
  return rows.map((row) => {
    const texts = row.toSorted((a, b) => a.x - b.x).map(({ text }) => text);
    return { text: texts.join(" "), size: usualSize(row), isCode: row.every(({ isCode }) => isCode) };
  });
}

async function cut(pages: readonly number[]): Promise<Replies["cut"]> {
  if ((await pdf.getPermissions()) !== null) return refused("it is encrypted");
  const bytes = await pdf.extractPages([{ document: null, includePages: [...pages] }]);
  assert.ok(bytes instanceof Uint8Array, "its pages cannot be copied");
  const hidden = hiddenIn(bytes, pages.length);
  return hidden === undefined ? { type: "pdf", bytes } : refused(`a copy of its pages would contain ${hidden}`);
}

assert.ok(parentPort !== null, "this file runs in a thread");
for await (const [request] of on(parentPort, "message") as AsyncIterable<[Request]>)
  parentPort.postMessage(request.type === "read" ? await read() : await cut(request.pages), []);
