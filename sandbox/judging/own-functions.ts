/** Where a program's functions are, in any language. It is a guess, which is good enough to explain a verdict. */
import { has, isWord, Source, type Token } from "./functions/source.ts";

export interface OwnFunction {
  readonly name: string;
  /** From its name to the end of its body. */
  readonly start: number;
  readonly end: number;
}

const NOT_NAMES = ["if", "for", "while", "switch", "catch", "try", "when", "function", "func", "async"];
/** More than there is between a function's name and its body. */
const HEAD_TOKENS_MAX = 12;

export function ownFunctionsIn(text: string): readonly OwnFunction[] {
  const indented = Array.from(text.matchAll(/^([ \t]*)def (\w+).*(?:\r?\n(?:\1[ \t].*|[ \t]*$))*/gm), (found) => ({
    name: found[2] ?? "",
    start: found.index,
    end: found.index + found[0].length,
  }));
  if (indented.length > 0) return indented;
  // One byte for each character keeps the positions.
  const bytes = new TextEncoder().encode(text.replaceAll(/[\u0080-\uffff]/g, "_"));
  const { topLevel, tokens } = new Source({ name: "", bytes }, "go");
  return [topLevel, ...tokens.map(({ inside }) => inside)].flatMap((siblings) =>
    siblings.flatMap((name, at) => {
      const end =
        isWord(name) && !NOT_NAMES.includes(name.text) && endOf(siblings.slice(at + 1, at + HEAD_TOKENS_MAX), text);
      return end ? [{ name: name.text, start: name.at, end }] : [];
    }),
  );
}

/** Undefined unless the tokens after a name define a function. */
function endOf(following: readonly Token[], text: string): number | undefined {
  const stop = following.findIndex((token) => ["{", ";", "if", "for", "while"].includes(token.text));
  const head = stop < 0 ? following : following.slice(0, stop + 1);
  const isArrow = head.slice(1, 5).some(({ at }) => text.startsWith("=>", at));
  const isAssigned = head[0]?.text === "=" && (isArrow || has(head.slice(1, 3), "function", "func", "lambda"));
  if (isAssigned || (head[0]?.text === "(" && head.at(-1)?.text === "{")) return head.at(-1)?.end;
  return undefined;
}
