/** Parses YAML as people save and paste it, in linear time, and explains the usual mistakes. */
import { type Document, isScalar, Lexer, LineCounter, parseDocument, Parser, visit, type YAMLError } from "yaml";

export interface YamlMistake {
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

export interface ParsedYaml {
  readonly document: Document;
  readonly lines: LineCounter;
  /** The document must not be used unless this is empty. */
  readonly errors: readonly YamlMistake[];
  /** Valid YAML that probably does not say what its author meant. */
  readonly warnings: readonly YamlMistake[];
}

const MISTAKES_MAX = 20;
/** Real files have fewer than ten levels, or a few more for nested test groups. */
const DEPTH_MAX = 100;
const QUOTED_LENGTH_MAX = 80;
/** Keys whose values are free text or colours, where `#` is likely to be part of the value. */
const TEXT_KEY = /(?:name|title|question|source|rgb|colou?r)$/i;

/** The library compares each key with all earlier ones, which takes quadratic time; `findMistakes` uses a set. */
export const YAML_OPTIONS = { schema: "core", uniqueKeys: false } as const;

/** Removes a byte order mark, and replaces old line ends and the no-break spaces of text copied from a web page. */
export function cleanYaml(text: string): string {
  return text
    .replace(/^\uFEFF/, "")
    .replaceAll(/\r\n?/g, "\n")
    .replaceAll(/[\u00A0\u202F]/g, " ");
}

/**
 * Why a text must not be parsed, if it must not. The library needs about a kilobyte for each level and each token, and
 * builds its document recursively. Call this before any of the library's own functions.
 */
export function yamlExcess(text: string, tokensMax = Number.POSITIVE_INFINITY): string | undefined {
  const parser = new Parser();
  let tokens = 0;
  for (const token of new Lexer().lex(text)) {
    Array.from(parser.next(token));
    tokens += 1;
    if (parser.stack.length > DEPTH_MAX) return `nested too deeply; the limit is ${DEPTH_MAX} levels`;
    if (tokens > tokensMax) return "it has too many keys and values";
  }
  return undefined;
}

/** With `merge`, the key `<<` inserts the entries of other maps, as in YAML 1.1. */
export function parseYamlText(
  written: string,
  { merge = false, tokensMax = Number.POSITIVE_INFINITY } = {},
): ParsedYaml {
  const text = cleanYaml(written);
  const lines = new LineCounter();
  const failed = (message: string): ParsedYaml => ({
    document: parseDocument(""),
    lines,
    errors: [{ line: 1, column: 1, message }],
    warnings: [],
  });
  if (text.trimStart().startsWith("```"))
    return failed("begins with a code fence (```) that was copied with the text; remove it and the one at the end");
  const excess = yamlExcess(text, tokensMax);
  if (excess !== undefined) return failed(`not valid YAML: ${excess}`);
  try {
    const document = parseDocument(text, { ...YAML_OPTIONS, merge, lineCounter: lines, prettyErrors: false });
    if (document.errors.length === 0) return { document, lines, ...findMistakes(document, text, lines) };
    const errors = document.errors.slice(0, MISTAKES_MAX).map((error) => at(lines, error.pos[0], explain(error, text)));
    return { document, lines, errors, warnings: [] };
  } catch (error) {
    return failed(`not valid YAML: ${String(error)}`);
  }
}

function at(lines: LineCounter, offset: number, message: string): YamlMistake {
  const { line, col } = lines.linePos(offset);
  return { line, column: col, message };
}

function lineAround(text: string, offset: number): string {
  const end = text.indexOf("\n", offset);
  return text.slice(text.lastIndexOf("\n", Math.max(0, offset - 1)) + 1, end < 0 ? undefined : end);
}

function explain(error: YAMLError, text: string): string {
  if (error.code === "TAB_AS_INDENT") return "not valid YAML: this line is indented with a tab; use spaces";
  const line = lineAround(text, error.pos[0]).trim().slice(0, QUOTED_LENGTH_MAX);
  const [, key, value = ""] = /^(?:- )?([\w-]+): +(\S.*)$/.exec(line) ?? [];
  const isText = /^[@`%]|^[^[{"'].*:(?: |$)/.test(value) || /^(?:\[.*\]|"[^"]*") *[^\s#]/.test(value);
  if (key !== undefined && isText)
    return `not valid YAML: the value contains punctuation; put it in quotes: ${key}: ${JSON.stringify(value)}`;
  if (/^[\w-]+(?::\S| ?=|：)/.test(line))
    return 'not valid YAML: write a colon and a space after the key: "key: value"';
  return `not valid YAML: ${error.message.split("\n")[0] ?? ""}`;
}

function findMistakes(document: Document, text: string, lines: LineCounter): Pick<ParsedYaml, "errors" | "warnings"> {
  const errors: YamlMistake[] = [];
  const warnings: YamlMistake[] = [];
  visit(document, {
    Map(_, map) {
      const seen = new Set<unknown>();
      for (const { key, value } of map.items) {
        if (!isScalar(key)) continue;
        const [name, offset] = [String(key.value).slice(0, QUOTED_LENGTH_MAX), key.range?.[0] ?? 0];
        if (seen.has(key.value) && errors.length < MISTAKES_MAX)
          errors.push(at(lines, offset, `not valid YAML: the key "${name}" appears twice`));
        seen.add(key.value);
        const lost = TEXT_KEY.test(name) && warnings.length < MISTAKES_MAX ? cutByComment(value, text) : undefined;
        if (lost !== undefined) {
          const advice = `put the value in quotes: ${name}: ${JSON.stringify(lost.whole)}`;
          warnings.push(at(lines, offset, `YAML ignores "${lost.comment}" because # starts a comment; ${advice}`));
        }
      }
    },
  });
  return { errors, warnings };
}

/** Finds `name: Round #3` and `rgb: #ff0000`. A real comment has a space after its `#`, and words after that. */
function cutByComment(value: unknown, text: string): { readonly whole: string; readonly comment: string } | undefined {
  if (!isScalar(value) || value.type !== "PLAIN" || value.range == null) return undefined;
  const [start, end] = value.range;
  const comment = /^ ?(#(?:[^\s#].*| \d+ *$))/.exec(text.slice(end, end + QUOTED_LENGTH_MAX).split("\n")[0] ?? "")?.[1];
  if (comment === undefined) return undefined;
  return { whole: `${text.slice(start, end).slice(0, QUOTED_LENGTH_MAX)} ${comment}`.trim(), comment: comment.trim() };
}

/** A copy in which numbers and booleans are the texts that stand in the file, such as `007` and `True`. */
export function scalarsAsWritten(document: Document): Document {
  const copy = document.clone();
  visit(copy, {
    Scalar(_, scalar) {
      if (typeof scalar.value === "number" || typeof scalar.value === "boolean") scalar.value = scalar.source;
    },
  });
  return copy;
}
