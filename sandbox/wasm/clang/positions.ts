/**
 * Sign-extends the library's 32-bit positions, so that "not found" is -1 for programs that store it in a `long long`,
 * as in `int p = s.find("x"); if (p == -1)` after `#define int long long`. It adds an operator that binds as tightly as
 * the call. It also widens pointer differences that may be multiplied: `(lower_bound(a, a + n, x) - a) * n`.
 */
import { endOfGroup } from "./variable-arrays.ts";

export const POSITIONS = `struct dikast_position {};
template <class T> constexpr T operator->*(T&& value, dikast_position) { return static_cast<T&&>(value); }
constexpr unsigned long long operator->*(unsigned long value, dikast_position) { return (long long)(long)value; }
template <class T> struct dikast_pointer {
  T* at;
  constexpr operator T*() const { return at; }
  template <class U> friend constexpr long long operator-(dikast_pointer left, U* right) { return left.at - right; }
  template <class U> friend constexpr long long operator-(U* left, dikast_pointer right) { return left - right.at; }
};
template <class T> constexpr dikast_pointer<T> operator->*(T* value, dikast_position) { return {value}; }
`;

const FIND = String.raw`(?<find>(?:\.|->)\s{0,9}r?find(?:_(?:first|last)(?:_not)?_of)?\s{0,9}\()`;
const BOUND = String.raw`(?<before>[-(]\s{0,9})(?:std\s{0,9}::\s{0,9})?(?:low|upp)er_bound\s{0,9}\(`;
const WIDE = /\b(?:long|int64_t|size_t)\b/;
const ARGUMENTS_MAX = 500;

/**
 * @param source one character for each byte.
 * @param skipped an expression for comments and texts.
 */
export function withWidePositions(source: string, skipped: string): string {
  // `npos` has 32 bits too, so a source that uses it keeps both sides of its comparisons unchanged.
  const keepsPositions = /\bnpos\b/.test(source) || !WIDE.test(source);
  const ends = new Set<number>();
  for (const { 0: token, index, groups } of source.matchAll(new RegExp(`${skipped}|${FIND}|${BOUND}`, "g"))) {
    const { find, before } = groups ?? {};
    if (before === undefined && (find === undefined || keepsPositions)) continue;
    const from = index + token.length;
    const near = source.slice(from, from + ARGUMENTS_MAX);
    const length = endOfGroup(near, 0, 1);
    const next = near.slice(length);
    if (length === near.length || /^\s{0,9}(?:\.|->|\[)/.test(next)) continue;
    if (before === undefined || before.startsWith("-") || /^\s{0,9}-\s{0,9}[A-Za-z_]/.test(next))
      ends.add(from + length);
  }
  let text = "";
  let at = 0;
  for (const end of [...ends].sort((a, b) => a - b)) {
    text += `${source.slice(at, end)}->*dikast_position{}`;
    at = end;
  }
  return text + source.slice(at);
}
