/**
 * Statements for a terminal: the commands that problem statements use, turned into plain text; formulas stay as they
 * are.
 */

import type { StatementType } from "../../src/model/statement-files.ts";

export function plainStatement(text: string, type: StatementType): string {
  const lines = (type === "tex" ? fromTex(text) : type === "html" ? fromHtml(text) : text).replaceAll("\r\n", "\n");
  return lines.replaceAll(/\n{3,}/g, "\n\n").trim();
}

const RULES: readonly (readonly [RegExp, string])[] = [
  [/(^|[^\\])%.*$/gm, "$1"],
  [/\\problemname\{[^{}]*\}\s*/g, ""],
  [/\\(?:section|subsection|paragraph)\*?\{([^{}]*)\}/g, "\n$1\n"],
  [/\\(?:begin|end)\{(?:itemize|enumerate|center|figure|quote)\}(?:\[[^\]]*\])?/g, ""],
  [/\\item\s*/g, "  - "],
  [/\\includegraphics(?:\[[^\]]*\])?\{([^{}]*)\}/g, "[image $1]"],
  [/\\illustration\{[^{}]*\}\{([^{}]*)\}\{[^{}]*\}/g, "[image $1]"],
  [/\\(?:emph|textbf|textit|texttt|verb|underline)\{([^{}]*)\}/g, "$1"],
  [/\\href\{([^{}]*)\}\{([^{}]*)\}/g, "$2 ($1)"],
  [/\\url\{([^{}]*)\}/g, "$1"],
  [/``|''/g, '"'],
  [/---/g, "—"],
  [/\\([%&#_$])/g, "$1"],
  [/\\\\$/gm, ""],
  [/~/g, " "],
];

function fromTex(text: string): string {
  return RULES.reduce((done, [pattern, replacement]) => done.replaceAll(pattern, replacement), text);
}

const MARKS = new Map(Object.entries({ sup: "^", sub: "_", img: "[image]" }));
const ENTITIES = new Map(
  Object.entries({ lt: "<", gt: ">", amp: "&", quot: '"', nbsp: " ", le: "≤", ge: "≥", times: "×" }),
);

function fromHtml(html: string): string {
  return html
    .replaceAll(/<(style|script|title)\b[^<>]*>[^<]*/gi, "")
    .replaceAll(/<\/?([a-z][a-z0-9]*)\b[^<>]*>|<![^<>]*>/gi, (tag, name: string | undefined = "") => {
      if (/^(?:p|div|br|tr|li|pre|h\d)$/i.test(name)) return "\n";
      return /^<(?:sup|sub|img|t[dh])\b/i.test(tag) ? (MARKS.get(name.toLowerCase()) ?? "\t") : "";
    })
    .replaceAll(/&(\w{1,8});/g, (entity, name: string) => ENTITIES.get(name) ?? entity);
}
