/** An adapter renames a program's `main`, but only the real `main` returns 0 when it reaches its closing brace. */

const COMMENT_OR_LITERAL =
  /\/\/.*|\/\*[^]*?(?:\*\/|$)|R"(\w{0,16})\([^]*?(?:\)\1"|$)|"(?:\\.|[^"\\\n])*"?|'(?:\\.\w{0,8}|[^'\\\n])'/g;
const MAIN = /\bmain\s{0,9}\([^()]{0,200}\)(?=\s*\{)/g;

/** Adds the return type and the final `return 0` to each `main` that returns a value. Lines keep their numbers. */
export function withExplicitReturn(source: string): string {
  const code = source.replaceAll(COMMENT_OR_LITERAL, (text) => " ".repeat(text.length));
  let [result, copied] = ["", 0];
  for (const { index, 0: head } of code.matchAll(MAIN)) {
    const start = index + head.length;
    if (start < copied) continue;
    const end = closingBrace(code, start);
    if (end === undefined) break;
    const body = source.slice(start, end);
    const returns = /\breturn\b\s*[^\s;]/.test(code.slice(start, end));
    result += source.slice(copied, start) + (returns ? ` -> int${body}return 0; ` : body);
    copied = end;
  }
  return result + source.slice(copied);
}

function closingBrace(code: string, from: number): number | undefined {
  for (let [at, depth] = [from, 0]; at < code.length; at += 1) {
    if (code[at] === "{") depth += 1;
    else if (code[at] === "}" && (depth -= 1) === 0) return at;
  }
  return undefined;
}
