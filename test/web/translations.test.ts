/**
 * A missing translation shows in English without any error, so only this test notices it. A commit needs only English.
 * The full form, which runs before a release, demands the translations.
 */
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { translated, translation } from "../../web/texts/translated.ts";
import { sized } from "../support/forms.ts";

const TEXTS = new URL("../../web/texts/", import.meta.url);
/** Programming languages and operating systems have the same name everywhere. */
const PROPER_NAME = /^main\.editor\.languages\.(?!text$)|^install\.kinds\./;

function textsIn(value, path) {
  if (typeof value !== "object") return [[path, value]];
  return Object.entries(value).flatMap(([key, each]) => textsIn(each, `${path}.${key}`));
}

const english = [];
for (const file of readdirSync(new URL("en/", TEXTS)).filter((name) => name.endsWith(".ts"))) {
  const parts = Object.values(await import(new URL(`en/${file}`, TEXTS).href));
  for (const part of parts.filter((each) => typeof each === "function" && each.length === 0))
    english.push(...textsIn(part(), file.replace(/\.ts$/, "")));
}
const languages = readdirSync(TEXTS).filter((name) => !name.includes(".") && name !== "en");

test("translations: the texts and the languages are found", () => {
  assert.ok(english.length > 800 && languages.length >= 7);
});

test("translations: a text that is not translated yet: shows in English", (t) => {
  const texts = translated("example", { form: { send: "Send", cancel: "Cancel" }, title: "Questions" });
  t.after(() => (translation.value = {}));
  translation.value = { example: { form: { send: "Senden" } } };
  assert.deepEqual(texts(), { form: { send: "Senden", cancel: "Cancel" }, title: "Questions" });
});

for (const language of sized([], languages))
  test(`translations: web/texts/${language} has every text that a contestant sees`, async () => {
    const parts = Object.entries(await import(new URL(`${language}/index.ts`, TEXTS).href));
    const translated = new Map(parts.flatMap(([part, texts]) => textsIn(texts, part)));
    const missing = english
      .filter(([key, text]) => text !== "" && !PROPER_NAME.test(key) && typeof translated.get(key) !== typeof text)
      .map(([key]) => key);
    assert.deepEqual(missing, []);
  });
