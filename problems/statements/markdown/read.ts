/**
 * Statements in Markdown: CommonMark with tables, footnotes, formulas and a subset of HTML. markdown-it writes HTML
 * with placeholders for formulas, links, images and samples, and the sanitizer turns that into the tree.
 */
import MarkdownIt, { type MarkdownIt as Parser } from "markdown-it";
import footnote from "markdown-it-footnote";
import type { Budget } from "../budget.ts";
import { element, type Html, paragraphs } from "../html.ts";
import type { Images } from "../images.ts";
import { Latex } from "../latex/latex.ts";
import { commandsIn } from "../latex/tokens.ts";
import { linkTo } from "../links.ts";
import type { SamplePlaces } from "../sample-places.ts";
import { PLACEHOLDER_TAG, sanitize, widthOf } from "../sanitize.ts";
import { reportRawMarkup } from "../raw-markup.ts";
import { type Words, wordsOf } from "../words.ts";
import { comments, emptyComments } from "./comments.ts";
import { formulas, type WriteFormula } from "./formulas.ts";
import { latexPieces, readPiece } from "./latex.ts";
import { samplePlaces } from "./samples.ts";
import { protectTableCells } from "./tables.ts";
import { imageWidths, tags } from "./tags.ts";
import { percentDecoded } from "../../../protocol/model/decoding.ts";

export const NESTING_MAX = 40;
/** markdown-it takes more than linear time on nested brackets. */
export const CHARACTERS_MAX = 200_000;

export interface Surroundings {
  readonly images: Images;
  readonly samples: SamplePlaces;
  readonly budget: Budget;
  readonly words?: Words;
}

/** Rendering and removing comments use the same parser, so they agree on where code, formulas and LaTeX are. */
export function markdownParser(writeFormula: WriteFormula = () => ""): Parser {
  const markdown = new MarkdownIt({ html: false, linkify: false, typographer: false, maxNesting: NESTING_MAX });
  markdown.use(footnote);
  formulas(markdown, writeFormula);
  latexPieces(markdown);
  tags(markdown);
  comments(markdown);
  return markdown;
}

export function withoutMarkdownComments(text: string): string {
  const cleaned = emptyComments(text, markdownParser(), CHARACTERS_MAX);
  // A fence inside a comment makes the later comments look like code until it is gone.
  return cleaned === text ? text : emptyComments(cleaned, markdownParser(), CHARACTERS_MAX);
}

export function readMarkdown(source: string, { images, samples, budget, words = wordsOf("en") }: Surroundings): Html[] {
  const builders: ((children: readonly Html[]) => Html[])[] = [];
  const open = (build: (typeof builders)[number]): string => `<${PLACEHOLDER_TAG} n="${builders.push(build) - 1}">`;
  const close = `</${PLACEHOLDER_TAG}>`;
  const write = (nodes: readonly Html[]): string => open(() => [...nodes]) + close;
  const latex = new Latex("", { name: "", images, samples, words, budget });
  const formula = (tex: string, display: boolean): Html => {
    const usesMacros = commandsIn(tex).some((name) => latex.macros.has(name));
    return usesMacros ? latex.formula(tex, display) : latex.equations.formula(tex, display);
  };
  const markdown = markdownParser((tex, display) => write([formula(tex, display)]));
  samplePlaces(markdown, samples, write);
  // This runs while an escaped character is still a token of its own.
  markdown.core.ruler.after("inline", "raw-markup", ({ tokens }) => {
    for (const { children } of tokens) {
      const texts = (children ?? []).filter(({ type }) => type === "text");
      reportRawMarkup(texts.map(({ content }) => content).join("\n"), budget);
    }
  });
  imageWidths(markdown);
  // `linkTo` checks every address. One that markdown-it refused would be shown as source text.
  markdown.validateLink = () => true;
  const { rules } = markdown.renderer;
  rules["latex"] = (tokens, index) => {
    const { content = "", block = false } = tokens[index] ?? {};
    const nodes = readPiece(content, latex);
    return write(block ? paragraphs(nodes) : nodes);
  };
  // A reference can repeat a long address many times, so addresses are counted before they are processed.
  rules["image"] = (tokens, index) => {
    const token = tokens[index];
    const [name, width] = [String(token?.attrGet("src") ?? ""), widthOf(String(token?.attrGet("width") ?? ""))];
    return budget.address(name.length) ? write([images.image(percentDecoded(name), token?.content ?? "", width)]) : "";
  };
  rules["link_open"] = (tokens, index) => {
    const address = String(tokens[index]?.attrGet("href") ?? "");
    return open((children) => {
      if (!budget.address(address.length)) return [...children];
      images.mention(percentDecoded(address.replace(/[#?].*/, "")));
      return [linkTo(address, children, budget)];
    });
  };
  rules["link_close"] = () => close;
  rules["fence"] = rules["code_block"] = (tokens, index) => {
    const { content = "", info = "" } = tokens[index] ?? {};
    if (info.trim() === "math") return write([element("p", [formula(content, true)])]);
    if (info.trim().startsWith("{=")) budget.warn(`the block "${info.trim()}" is shown as source text`);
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
  const text = withoutMarkdownComments(source);
  if (text.length > CHARACTERS_MAX)
    budget.warn(`only the first ${CHARACTERS_MAX} characters of the statement are shown`);
  const html = markdown.render(protectTableCells(text.slice(0, CHARACTERS_MAX).toWellFormed(), budget));
  const nodes = sanitize(html, { images, budget, placeholder: (index, children) => builders[index]?.(children) ?? [] });
  return [...nodes, ...latex.footnotes()];
}
