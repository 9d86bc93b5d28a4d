/** Reads and cuts one PDF with pdf.js. The build bundles this file, so the package does not depend on pdf.js. */
import assert from "node:assert/strict";
import { on } from "node:events";
import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { parentPort, workerData } from "node:worker_threads";
import { getDocument, OPS, version } from "pdfjs-dist/legacy/build/pdf.mjs";
import "pdfjs-dist/legacy/build/pdf.worker.min.mjs";
import { type Line, type Page, refused, type Replies, type Request, usualSize } from "./model.ts";

/** The booklet of a long contest has about 50 pages. */
const PAGES_MAX = 300;
/** CJK fonts need these. The package has them among the page's assets. */
const CHARACTER_MAPS = import.meta.url.endsWith(".ts")
  ? new URL("cmaps", import.meta.resolve("pdfjs-dist/package.json"))
  : new URL(`../../../../web/pdfjs-${version}`, import.meta.url);
const DRAWS_FIGURE = new Set([OPS.paintImageXObject, OPS.paintImageMaskXObject, OPS.paintFormXObjectBegin]);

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
    const { items } = await (await pdf.getPage(number)).getTextContent();
    const runs = items.flatMap((item) => {
      if (!("str" in item) || item.str.trim() === "") return [];
      return [{ text: item.str, size: item.height, x: Number(item.transform[4]), y: Number(item.transform[5]) }];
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
    return { text: texts.join(" "), size: usualSize(row) };
  });
}

async function extract(pages: readonly number[]): Promise<Uint8Array> {
  const bytes = await pdf.extractPages([{ document: null, includePages: [...pages] }]);
  assert.ok(bytes instanceof Uint8Array, "its pages cannot be copied");
  return bytes;
}

async function cut(pages: readonly number[]): Promise<Replies["cut"]> {
  // pdf.js copies attachments, which may be the sources of the whole contest.
  if ((await pdf.getAttachments()) !== null) return refused("it has attached files");
  for (const page of pages)
    if (await carriesOtherFigures(page)) return refused(`page ${page + 1} contains figures that it does not show`);
  return { type: "pdf", bytes: await extract(pages) };
}

/** Some programs give all pages one list of figures, so a copy of one page would contain those of every problem. */
async function carriesOtherFigures(page: number): Promise<boolean> {
  // A figure is a stream, and the dictionary of a stream is never compressed.
  const source = Buffer.from(await extract([page])).toString("latin1");
  const masks = new Set(source.match(/\/S?Mask \d+ 0 R/g)).size;
  const carried = (source.match(/\/Subtype \/(?:Image|Form)\b/g)?.length ?? 0) - masks;
  if (carried === 0) return false;
  const { fnArray } = await (await pdf.getPage(page + 1)).getOperatorList();
  return carried > fnArray.filter((operator) => DRAWS_FIGURE.has(operator)).length;
}

assert.ok(parentPort !== null, "this file runs in a thread");
for await (const [request] of on(parentPort, "message") as AsyncIterable<[Request]>)
  parentPort.postMessage(request.type === "read" ? await read() : await cut(request.pages), []);
