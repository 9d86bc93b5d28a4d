/** VitePress's settings. `scripts/build-manual.ts` copies this file beside the pages, with `generated.json`. */
import { readFileSync } from "node:fs";

const { base, outDir, sidebar } = JSON.parse(readFileSync(new URL("generated.json", import.meta.url), "utf8"));

/** The pages link to headings as Git hosts name them. */
function slugify(heading) {
  return heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, "")
    .replaceAll(" ", "-");
}

/** Vue would take `{{name}}` in inline code for an expression. */
function keepCodeLiteral(markdown) {
  const render = markdown.renderer.rules.code_inline;
  markdown.renderer.rules.code_inline = (...args) => render(...args).replace("<code", "<code v-pre");
}

/** VitePress sends these functions to the browser as text, so they cannot use anything else in this file. */
const miniSearch = {
  options: {
    // "Wi-Fi" is found as "wifi" too.
    tokenize: (text) =>
      (text.match(/[\p{L}\p{N}]+(?:-[\p{L}\p{N}]+)*/gu) ?? []).flatMap((word) =>
        word.includes("-") ? [...word.split("-"), word.replaceAll("-", "")] : word,
      ),
  },
  searchOptions: {
    // Most readers want the guide, although the reference and the internals repeat a term more often.
    boostDocument: (id) => {
      if (/\/(?:guides|tutorials)\//.test(id)) return 4;
      return /\/internals\/|CHANGELOG|\/releases/.test(id) ? 0.3 : 1;
    },
  },
};

// oxlint-disable-next-line import/no-default-export -- VitePress reads its settings from the default export.
export default {
  title: "dikast",
  description: "Programming contests without a server",
  base,
  outDir,
  markdown: { anchor: { slugify }, attrs: { disable: true }, config: keepCodeLiteral },
  themeConfig: { sidebar, outline: [2, 3], search: { provider: "local", options: { miniSearch } } },
};
