/**
 * Statements in Markdown: CommonMark with tables, footnotes, formulas and a subset of HTML. markdown-it writes HTML
 * with placeholders for formulas, links, images and samples, and the sanitizer turns that into the tree.
 */
import MarkdownIt from "markdown-it";
import footnote from "markdown-it-footnote";
import type { Budget } from "../budget.ts";
import { Equations } from "../equations.ts";
import { element, type Html } from "../html.ts";
import type { Images } from "../images.ts";
import { linkTo } from "../links.ts";
import type { SamplePlaces } from "../sample-places.ts";
import { decodePath, PLACEHOLDER_TAG, sanitize, widthOf } from "../sanitize.ts";
import { formulas } from "./formulas.ts";
import { samplePlaces } from "./samples.ts";
import { protectTableCells } from "./tables.ts";
import { imageWidths, tags } from "./tags.ts";

export const NESTING_MAX = 40;
/** markdown-it takes more than linear time on nested brackets. */
export const CHARACTERS_MAX = 200_000;

export interface Surroundings {
  readonly images: Images;
  readonly samples: SamplePlaces;
  readonly budget: Budget;
}

export function readMarkdown(source: string, { images, samples, budget }: Surroundings): Html[] {
  const builders: ((children: readonly Html[]) => Html[])[] = [];
  const open = (build: (typeof builders)[number]): string => `<${PLACEHOLDER_TAG} n="${builders.push(build) - 1}">`;
  const close = `</${PLACEHOLDER_TAG}>`;
  const write = (nodes: readonly Html[]): string => open(() => [...nodes]) + close;
  const equations = new Equations(budget);
  const markdown = new MarkdownIt({ html: false, linkify: false, typographer: false, maxNesting: NESTING_MAX });
  markdown.use(footnote);
  formulas(markdown, (tex, display) => write([equations.formula(tex, display)]));
  samplePlaces(markdown, samples, write);
  tags(markdown);
  imageWidths(markdown);
  // `linkTo` checks every address. One that markdown-it refused would be shown as source text.
  markdown.validateLink = () => true;
  const { rules } = markdown.renderer;
  // A reference can repeat a long address many times, so addresses are counted before they are processed.
  rules["image"] = (tokens, index) => {
    const token = tokens[index];
    const [name, width] = [String(token?.attrGet("src") ?? ""), widthOf(String(token?.attrGet("width") ?? ""))];
    return budget.address(name.length) ? write([images.image(decodePath(name), token?.content ?? "", width)]) : "";
  };
  rules["link_open"] = (tokens, index) => {
    const address = String(tokens[index]?.attrGet("href") ?? "");
    return open((children) => {
      if (!budget.address(address.length)) return [...children];
      images.mention(decodePath(address.replace(/[#?].*/, "")));
      return [linkTo(address, children, budget)];
    });
  };
  rules["link_close"] = () => close;
  rules["fence"] = rules["code_block"] = (tokens, index) => {
    const { content = "", info = "" } = tokens[index] ?? {};
    if (info.trim() === "math") return write([element("p", [equations.formula(content, true)])]);
    return write([element("pre", [content.replace(/\n$/, "")])]);
  };
  // Footnotes are plain numbers, because the page's router would follow a link to #fn1.
  rules["footnote_ref"] = (tokens, index) =>
    `<sup class="note">${((tokens[index]?.meta as { id: number } | null)?.id ?? 0) + 1}</sup>`;
  rules["footnote_anchor"] = () => "";
  rules["footnote_block_open"] = () => '<section class="notes"><ol>';
  rules["footnote_block_close"] = () => "</ol></section>";
  rules["footnote_open"] = () => "<li>";
  rules["footnote_close"] = () => "</li>";
  if (source.length > CHARACTERS_MAX)
    budget.warn(`only the first ${CHARACTERS_MAX} characters of the statement are shown`);
  const html = markdown.render(protectTableCells(source.slice(0, CHARACTERS_MAX).toWellFormed(), budget));
  return sanitize(html, { images, budget, placeholder: (index, children) => builders[index]?.(children) ?? [] });
}
