/** Workbooks that are small as a file, but would take gigabytes to read. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { sheetsOf } from "../../../../src/classroom/lists/workbook.ts";
import { zipOf } from "../../../support/zips.ts";

const REPEATED =
  '<table><table-row number-rows-repeated="9000"><table-cell number-columns-repeated="60"><p>x</p></table-cell></table-row></table>';
const CONTENTS = {
  "nested too deeply": "<a>".repeat(1_000),
  "too many attributes": `<a ${Array.from({ length: 1_000 }, (_, index) => `b${index}=""`).join(" ")}/>`,
  "too long": `<a>${"x".repeat(2_000_000)}</a>`,
  "too large": "<".repeat(3_000_000),
  "more than 1000000 cells": `<a>${REPEATED.repeat(3)}</a>`,
};

for (const [reason, content] of Object.entries(CONTENTS)) {
  test(`workbook: ${reason}: it is refused`, async () => {
    await assert.rejects(sheetsOf("list.ods", zipOf([{ name: "content.xml", content }])), new RegExp(reason));
  });
}
