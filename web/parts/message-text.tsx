/**
 * Shows an announcement or an answer with basic Markdown: code, bold, italic, headings and links. A Markdown library
 * would turn `a*b*c` into emphasis and drop the asterisks, which changes what a clarification says.
 */
import type { ComponentChildren } from "preact";

/** Every part excludes its own delimiter, so a failed match never scans far. */
const MARKUP = new RegExp(
  [
    /```[\w+]*\n(?<block>[^`]+?)\n?```/,
    /`(?<code>[^`\n]+)`/,
    /^#{1,3} (?<heading>[^\n]+)/,
    /(?<![^\s(])\*\*(?<bold>[^\s*](?:[^*\n]*[^\s*])?)\*\*(?![\w(])/,
    /(?<![^\s(])\*(?<italic>[^\s*](?:[^*\n]*[^\s*])?)\*(?![\w(])/,
    /\[(?<label>[^[\]\n]+)\]\((?<target>https?:\/\/[^\s()]+)\)/,
    /(?<url>https?:\/\/[^\s<>()]*[^\s<>().,;:!?])/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "gm",
);

function render(groups: Readonly<Record<string, string | undefined>>): ComponentChildren {
  const { block, code, heading, bold, italic, label, target, url } = groups;
  if (block !== undefined) return <code class="block">{block}</code>;
  if (code !== undefined) return <code>{code}</code>;
  if (italic !== undefined) return <em>{italic}</em>;
  if ((heading ?? bold) !== undefined) return <strong>{heading ?? bold}</strong>;
  return (
    <a href={target ?? url ?? ""} title={target ?? ""} target="_blank" rel="noreferrer">
      {label ?? url}
    </a>
  );
}

export function MessageText({ text }: { readonly text: string | null }) {
  const parts: ComponentChildren[] = [];
  let at = 0;
  for (const match of (text ?? "").matchAll(MARKUP)) {
    parts.push(text?.slice(at, match.index), render(match.groups ?? {}));
    at = match.index + match[0].length;
  }
  return <p class="said">{[...parts, text?.slice(at)]}</p>;
}

/** The same text without its markup, for a notification. */
export function plainMessage(text: string): string {
  return text.replace(
    MARKUP,
    (match, ...groups: (string | undefined)[]) => groups.find((each) => each !== undefined) ?? match,
  );
}
