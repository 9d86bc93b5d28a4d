/**
 * Supports variable-length arrays with an initializer, `int seen[n + 1] = {0};`, which GCC accepts and clang does not.
 * The initializer becomes an assignment after the declarator. Line numbers are preserved.
 */

/** A prologue that assigns the listed values to an array, and zeroes the rest. */
export const FILL = `#include <initializer_list>
template <class T> struct dikast_same { using type = T; };
template <class T>
decltype(nullptr) dikast_fill(const T* array, decltype(sizeof 0) count, std::initializer_list<typename dikast_same<T>::type> values) {
  T* at = const_cast<T*>(array);
  for (const T& value : values) if (count != 0) *at++ = value, --count;
  for (; count != 0; --count) *at++ = T();
  return nullptr;
}
`;

/** The number of characters before an array's name that are examined. */
const DECLARATION_MAX = 200;
const OPENING = "([{";
const CLOSING = ")]}";
/** The compiler reports at most this many errors, but a source can forge text that looks like more. */
const PLACES_MAX = 20;
const REFUSED = /^([^\s:][^\n:]*):(\d+):(\d+): error: variable-sized object may not be initialized$/gm;

/**
 * @param source one character for each byte.
 * @param log the compiler's messages, which say where the arrays are.
 * @returns undefined when nothing could be changed.
 */
export function withAssignedArrays(source: string, name: string, log: string): string | undefined {
  const lines = source.split("\n");
  const starts: number[] = [];
  let at = 0;
  for (const line of lines) {
    starts.push(at);
    at += line.length + 1;
  }
  const places = Array.from(log.matchAll(REFUSED))
    .filter(([, file]) => file === name)
    .map(([, , line, column]) => (starts[Number(line) - 1] ?? source.length) + Number(column) - 1)
    .filter((place) => place < source.length)
    .slice(0, PLACES_MAX);
  let text = source;
  // Works backwards, so that earlier offsets stay valid.
  for (const place of [...new Set(places)].sort((a, b) => b - a)) text = assigned(text, place) ?? text;
  return text === source ? undefined : text;
}

/** @param place somewhere within the first pair of brackets. */
function assigned(text: string, place: number): string | undefined {
  const { name, nameAt } = nameBefore(text, place);
  if (name === "") return undefined;
  let at = endOfGroup(text, place, 1);
  let dimensions = 1;
  for (; text[skipSpace(text, at)] === "["; dimensions += 1) at = endOfGroup(text, skipSpace(text, at) + 1, 1);
  const equals = skipSpace(text, at);
  const start = text[equals] === "=" ? skipSpace(text, equals + 1) : equals;
  if (text[start] !== "{") return undefined;
  const end = endOfGroup(text, start + 1, 1);
  const values = text.slice(start, end);
  const zeros = /^[\s{}0,]*$/.test(values);
  if (dimensions > 1 && !zeros) return undefined;
  const first = name + "[0]".repeat(dimensions);
  const lines = "\n".repeat(values.split("\n").length - 1);
  const filled = `dikast_fill(&${first}, sizeof ${name} / sizeof ${first}, ${zeros ? `{}${lines}` : values})`;
  return `${withoutConst(text.slice(0, nameAt))}${text.slice(nameAt, at)}, *dikast_${name}_${place} = ${filled}${text.slice(end)}`;
}

/**
 * The elements are assigned to, so a `const` before the array's name is removed, unless it qualifies what they point
 * to.
 */
function withoutConst(text: string): string {
  const start = Math.max(0, text.length - DECLARATION_MAX);
  const own = /[^;{}(*]*$/.exec(text.slice(start))?.[0] ?? "";
  return text.slice(0, text.length - own.length) + own.replace(/\bconst\b/g, "");
}

function nameBefore(text: string, place: number): { readonly name: string; readonly nameAt: number } {
  let depth = 1;
  let at = place;
  while (at > 0 && depth > 0) {
    at -= 1;
    if (text[at] === "]") depth += 1;
    else if (text[at] === "[") depth -= 1;
  }
  const [found = "", name = ""] = /(\w+)\s*$/.exec(text.slice(Math.max(0, at - DECLARATION_MAX), at)) ?? [];
  return { name, nameAt: at - found.length };
}

function skipSpace(text: string, from: number): number {
  let at = from;
  while (at < text.length && /\s/.test(text[at] as string)) at += 1;
  return at;
}

/** The offset after the bracket that closes `depth` open ones, skipping literals. */
export function endOfGroup(text: string, from: number, depth: number): number {
  let open = depth;
  let at = from;
  for (; at < text.length && open > 0; at += 1) {
    const character = text[at] as string;
    if (OPENING.includes(character)) open += 1;
    else if (CLOSING.includes(character)) open -= 1;
    else if (character === '"' || character === "'") {
      for (at += 1; at < text.length && text[at] !== character; at += 1) if (text[at] === "\\") at += 1;
    }
  }
  return at;
}
