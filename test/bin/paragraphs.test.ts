import assert from "node:assert/strict";
import { test } from "node:test";
import { fitParagraphs } from "../../bin/support/paragraphs.ts";

test("help: paragraphs fill the terminal's width; lists and commands stay as they are", () => {
  const list = "\nExamples:\n  dikast submit sum.cpp --problem A --watch\n";
  const text = `\nA node that was stopped resumes\nwhere it was.\n${list}`;
  assert.equal(fitParagraphs(text, 20), `\nA node that was\nstopped resumes\nwhere it was.\n${list}`);
  assert.equal(fitParagraphs(text, 31), text);
});
